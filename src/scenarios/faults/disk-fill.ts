import { optional, record } from "../../base/shape/record.ts"
import { whole } from "../../base/shape/scalars.ts"
import type { Shaped } from "../../base/shape/shape.ts"
import type { FillFault } from "../../containers/resources/monitor.ts"
import { actorId } from "../../sim/types.ts"
import { addonStartup } from "./deeds.ts"
import type { Deed, MachineFault, Stage } from "./fault.ts"

const settings = record({ percent: optional(whole(1, 100)) })

/** Data outside any Pod fills the node's disk, so evicting Pods does not help. */
export const diskFill: MachineFault<Shaped<typeof settings>> = {
  hits: "machines",
  roles: ["worker", "control-plane"],
  unit: "kubelet",
  needsLimits: true,
  reinjectAfter: addonStartup,
  settings,
  begin: (stage, { percent = 90 }) => fill(stage, percent),
  end: (stage) => fill(stage, 0),
}

function fill({ id, machines }: Stage, percent: number): readonly Deed[] {
  const body: FillFault = { type: "resources/fill", name: id, percent }
  return machines.map((machine) => ({ to: actorId(machine.id, 0), body }))
}
