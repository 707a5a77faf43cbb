import type { Shaped } from "../../../core/base/shape/shape.ts"
import { addRule, removeRule } from "./actions.ts"
import type { MachineFault } from "./fault.ts"
import { allHosts, linkSettings } from "./links.ts"

/**
 * Drops all packets between the target machines and those in `to` (all by default). Both sides keep running, and each
 * appears down to the other.
 */
export const partition: MachineFault<Shaped<typeof linkSettings>> = {
  hits: "machines",
  roles: ["worker", "control-plane", "etcd"],
  silences: true,
  settings: linkSettings,
  begin: (scope, { to = allHosts }) => addRule(scope, to, { effect: { type: "partition" } }),
  end: removeRule,
}
