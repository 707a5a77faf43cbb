import { optional, record } from "../../../core/base/shape/record.ts"
import { integerShape } from "../../../core/base/shape/scalars.ts"
import { described, type Shaped } from "../../../core/base/shape/shape.ts"
import type { FillFault } from "../../../machine/containers/resources/monitor.ts"
import { actorId } from "../../../core/sim/types.ts"
import { addonStartup } from "./actions.ts"
import type { FaultInput, MachineFault, FaultScope } from "./fault.ts"

const settings = record({
  percent: optional(described("How full the disk becomes. Default: 90", integerShape(1, 100))),
})

/** Data outside any Pod fills the node's disk, so evicting Pods does not help. */
export const diskFill: MachineFault<Shaped<typeof settings>> = {
  hits: "machines",
  roles: ["worker", "control-plane"],
  unit: "kubelet",
  reinjectAfter: addonStartup,
  settings,
  begin: (scope, { percent = 90 }) => fill(scope, percent),
  end: (scope) => fill(scope, 0),
}

function fill({ id, machines }: FaultScope, percent: number): readonly FaultInput[] {
  const body: FillFault = { type: "resources/fill", name: id, percent }
  return machines.map((machine) => ({ to: actorId(machine.id, 0), body }))
}
