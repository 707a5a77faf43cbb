import { optional, record } from "../../../core/base/shape/record.ts"
import { duration } from "../../../core/base/shape/scalars.ts"
import { described, type Shaped } from "../../../core/base/shape/shape.ts"
import { millis, type Micros } from "../../../core/base/time.ts"
import { addRule, removeRule } from "./actions.ts"
import type { MachineFault } from "./fault.ts"
import { allHosts, peers } from "./links.ts"

const settings = record({
  to: peers,
  delay: optional(described("The delay of each packet. Default: 200ms", duration)),
  jitter: optional(described("The most that is added at random. Default: 0s", duration)),
})

/**
 * Delays every message between the target machines and those in `to` (all by default) by `delay` (200 ms by default),
 * plus up to `jitter`.
 */
export const latency: MachineFault<Shaped<typeof settings>> = {
  hits: "machines",
  roles: ["worker", "control-plane", "etcd"],
  settings,
  begin: (scope, { to = allHosts, delay = millis(200), jitter = 0 as Micros }) =>
    addRule(scope, to, { effect: { type: "latency", extraMicros: delay, jitterMicros: jitter } }),
  end: removeRule,
}
