import { optional, record } from "../../../core/base/shape/record.ts"
import { oneOf, text } from "../../../core/base/shape/scalars.ts"
import { described, list, type Shaped } from "../../../core/base/shape/shape.ts"
import type { PodNetworkFault } from "./fault.ts"
import { sharesNodeNetwork } from "./pod-network.ts"

const pattern = text({ max: 253, pattern: /^[\w.*?-]+$/, like: "a DNS name, in which * and ? are wildcards" })

const settings = record({
  patterns: optional(
    described(
      "The full names that fail, such as api.* or example.com. Default: all",
      list(pattern, { min: 1, max: 100 }),
    ),
  ),
  answer: optional(
    described("An error, or a random wrong address. Default: SERVFAIL", oneOf("SERVFAIL", "NXDOMAIN", "random")),
  ),
})

/** The target Pods get an error or a wrong address when they look up certain names. Other Pods are not affected. */
export const dnsError: PodNetworkFault<Shaped<typeof settings>> = {
  hits: "pods",
  settings,
  cannot: sharesNodeNetwork,
  effect: ({ patterns = ["*"], answer = "SERVFAIL" }) => ({
    type: "dns",
    patterns: patterns.map((each) => each.toLowerCase().replace(/\.$/, "")),
    answer,
  }),
}
