import type { Shaped } from "../../../core/base/shape/shape.ts"
import { addRule, removeRule } from "./actions.ts"
import type { MachineFault } from "./fault.ts"
import { allHosts, oneWaySettings } from "./links.ts"

/** Drops packets in one direction only: either those that the machines send, or those that they receive. */
export const asymmetricPartition: MachineFault<Shaped<typeof oneWaySettings>> = {
  hits: "machines",
  roles: ["worker", "control-plane", "etcd"],
  silences: true,
  settings: oneWaySettings,
  begin: (scope, { to = allHosts, loses = "sent" }) =>
    addRule(scope, to, { oneWay: true, effect: { type: "partition" } }, loses),
  end: removeRule,
}
