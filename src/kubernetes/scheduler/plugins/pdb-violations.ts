import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { counts, type DisruptionBudget } from "../../../core/api/rules/disruption-budgets.ts"

/**
 * The Pods whose eviction, in this order, would violate a PodDisruptionBudget. As in upstream's preemption, a budget
 * with an empty selector matches no Pods. Upstream: filterPodsWithPDBViolation.
 */
export function podsViolatingPdbs(pods: readonly Pod[], budgets: readonly DisruptionBudget[]): ReadonlySet<Pod> {
  const left = new Map(budgets.filter(selects).map((budget) => [budget, budget.status?.disruptionsAllowed ?? 0]))
  const found = new Set<Pod>()
  for (const pod of pods) {
    for (const [budget, allowed] of left) {
      // Pods in disruptedPods are already subtracted from the budget.
      if (!counts(budget, pod) || budget.status?.disruptedPods?.[pod.metadata.name] !== undefined) continue
      left.set(budget, allowed - 1)
      if (allowed <= 0) found.add(pod)
    }
  }
  return found
}

const selects = ({ spec }: DisruptionBudget): boolean =>
  Object.keys(spec?.selector?.matchLabels ?? {}).length + (spec?.selector?.matchExpressions ?? []).length > 0
