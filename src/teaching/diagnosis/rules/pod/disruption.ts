import { fromObject, matches } from "../../../../core/api/selectors.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { nameOf, numberAt, textAt } from "../../../../core/base/json-path.ts"
import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import type { Reason } from "../../../why/contract.ts"
import { keyOf, reason } from "../../rule.ts"
import { isServing, podKey } from "../../facts/pods.ts"
import type { ClusterSnapshot } from "../../facts/snapshot.ts"

/** The PodDisruptionBudgets that refuse the eviction of one of these Pods from a cordoned node. */
export function blockedEvictions(pods: readonly Pod[], ctx: ClusterSnapshot): readonly Reason[] {
  return pods
    .filter((pod) => isServing(pod) && isCordoned(ctx.object(`nodes/${pod.spec.nodeName}`)))
    .flatMap((pod) => {
      const budgets = ctx.list("poddisruptionbudgets", pod.metadata.namespace).filter((budget) => covers(budget, pod))
      const place = { pod: pod.metadata.name, node: pod.spec.nodeName ?? "" }
      if (budgets.length > 1)
        return [reason("not/budgets", { ...place, names: budgets.map(nameOf).join(", ") }, podKey(pod))]
      return budgets
        .filter((budget) => numberAt(budget, "status", "disruptionsAllowed") === 0)
        .map((budget) => {
          const healthy = numberAt(budget, "status", "currentHealthy")
          const needed = numberAt(budget, "status", "desiredHealthy")
          return reason("not/budget", { ...place, name: nameOf(budget), healthy, needed }, keyOf(budget))
        })
    })
}

export const isCordoned = (node: JsonObject | undefined): boolean =>
  (node?.["spec"] as JsonObject | undefined)?.["unschedulable"] === true

function covers(budget: JsonObject, { metadata }: Pod): boolean {
  const { selector } = budget["spec"] as { readonly selector?: Parameters<typeof fromObject>[0] }
  const read = selector && fromObject(selector)
  return (
    textAt(budget, "metadata", "namespace") === metadata.namespace &&
    read?.ok === true &&
    matches(read.value, metadata.labels)
  )
}
