// Which workloads a policy or budget applies to.
import { fromObject, matches, type Labels, type SelectorObject } from "../../../core/api/selectors.ts"
import { textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { mappingAt, namespaceOf, podOf } from "./inventory.ts"

export const selectorFields: Readonly<Record<string, string>> = {
  NetworkPolicy: "podSelector",
  PodDisruptionBudget: "selector",
}

export function covers(policy: JsonObject, workload: JsonObject): boolean {
  const pod = podOf(workload)
  if (!pod || namespaceOf(policy) !== namespaceOf(workload)) return false
  const selector = fromObject(mappingAt(policy, "spec", selectorFields[textAt(policy, "kind")] ?? "") as SelectorObject)
  return selector.ok && matches(selector.value, mappingAt(pod, "metadata", "labels") as Labels)
}
