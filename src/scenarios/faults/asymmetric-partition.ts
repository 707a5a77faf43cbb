import type { Shaped } from "../../base/shape/shape.ts"
import { rule, unrule } from "./deeds.ts"
import type { MachineFault } from "./fault.ts"
import { everybody, oneWaySettings } from "./links.ts"

/** Drops packets in one direction only: either those that the machines send, or those that they receive. */
export const asymmetricPartition: MachineFault<Shaped<typeof oneWaySettings>> = {
  hits: "machines",
  roles: ["worker", "control-plane", "etcd"],
  silences: true,
  settings: oneWaySettings,
  begin: (stage, { to = everybody, loses = "sent" }) =>
    rule(stage, to, { oneWay: true, effect: { type: "partition" } }, loses),
  end: unrule,
}
