import { optional, record } from "../../../core/base/shape/record.ts"
import { duration } from "../../../core/base/shape/scalars.ts"
import { described, type Shaped } from "../../../core/base/shape/shape.ts"
import { millis } from "../../../core/base/time.ts"
import type { DiskDelay } from "../../../core/sim/disk.ts"
import { actorId } from "../../../core/sim/types.ts"
import type { FaultInput, MachineFault, FaultScope } from "./fault.ts"

const settings = record({ delay: optional(described("What each fsync takes longer. Default: 500ms", duration)) })

/** Every fsync takes longer. Only etcd waits for its disk here, so only its machines can be hit. */
export const slowDisk: MachineFault<Shaped<typeof settings>> = {
  hits: "machines",
  roles: ["control-plane", "etcd"],
  everywhere: true,
  unit: "etcd",
  settings,
  begin: (scope, { delay = millis(500) }) => delaySyncs(scope, delay),
  end: (scope) => delaySyncs(scope, 0),
}

function delaySyncs({ id, machines }: FaultScope, micros: number): readonly FaultInput[] {
  const body: DiskDelay = { type: "disk/delay", id, micros }
  return machines.map((machine) => ({ to: actorId(machine.id, 0), body }))
}
