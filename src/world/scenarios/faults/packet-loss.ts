import { optional, record } from "../../../core/base/shape/record.ts"
import { integerShape } from "../../../core/base/shape/scalars.ts"
import { described, type Shaped } from "../../../core/base/shape/shape.ts"
import { addRule, removeRule } from "./actions.ts"
import type { MachineFault } from "./fault.ts"
import { allHosts, peers } from "./links.ts"

const settings = record({
  to: peers,
  loss: optional(described("The percentage of packets that are dropped. Default: 30", integerShape(1, 100))),
})

/** Drops a percentage of the packets between machines. TCP retransmits them; UDP does not. */
export const packetLoss: MachineFault<Shaped<typeof settings>> = {
  hits: "machines",
  roles: ["worker", "control-plane", "etcd"],
  settings,
  begin: (scope, { to = allHosts, loss = 30 }) => addRule(scope, to, { effect: { type: "loss", percent: loss } }),
  end: removeRule,
}
