import type { ActorId } from "../../../core/sim/types.ts"
import { noSettings } from "./actions.ts"
import type { MachineFault } from "./fault.ts"

const fabric = 0 as ActorId

/** The cloud terminates instances for good. No termination handler runs in the cluster, so the provider's notice would change nothing. */
export const spotReclaim: MachineFault = {
  hits: "machines",
  roles: ["worker"],
  once: true,
  needsCloud: true,
  settings: noSettings,
  begin: ({ machines }) =>
    machines.map(({ spec }) => ({ to: fabric, body: { type: "topology/remove-node", node: spec.name } })),
  end: () => [],
}
