import { addQuantity, formatQuantity, parseQuantity } from "../../base/quantity.ts"
import { total } from "../kinds/core/pod/defaults.ts"
import type { PodSpec } from "../kinds/core/pod/types.ts"
import { isHugePages, type ResourceList } from "./resources.ts"

/**
 * A Pod's total requests or limits: the Pod-level amounts, or else the containers' sum, plus the Pod overhead. For
 * limits, the overhead is added only to those that are set.
 */
export function podTotal(spec: PodSpec, what: "requests" | "limits"): ResourceList {
  const whole = Object.fromEntries(
    Object.entries(spec.resources?.[what] ?? {}).filter(
      ([name]) => name === "cpu" || name === "memory" || isHugePages(name),
    ),
  )
  const amounts: Record<string, string | number> = { ...total(spec, what), ...whole }
  for (const [name, more] of Object.entries(spec.overhead ?? {})) {
    const [amount, extra] = [parseQuantity(amounts[name] ?? 0), parseQuantity(more)]
    if (amount && extra && (what === "requests" || amount.nanos !== 0n))
      amounts[name] = formatQuantity(amounts[name] === undefined ? extra : addQuantity(amount, extra))
  }
  return amounts
}
