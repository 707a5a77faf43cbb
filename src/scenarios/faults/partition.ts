import type { Shaped } from "../../base/shape/shape.ts"
import { addRule, removeRule } from "./actions.ts"
import type { MachineFault } from "./fault.ts"
import { allHosts, linkSettings } from "./links.ts"

/** Drops all packets to and from the machines. They keep running, and the other machines appear down to them. */
export const partition: MachineFault<Shaped<typeof linkSettings>> = {
  hits: "machines",
  roles: ["worker", "control-plane", "etcd"],
  silences: true,
  settings: linkSettings,
  begin: (scope, { to = allHosts }) => addRule(scope, to, { effect: { type: "partition" } }),
  end: removeRule,
}
