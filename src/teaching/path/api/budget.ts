// The disruption budget that has refused an eviction.
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { fromObject, matches, type SelectorObject } from "../../../core/api/selectors.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { nameOf, numberAt, valueAt } from "../../../core/base/json-path.ts"
import type { AuditEntry } from "../../../kubernetes/apiserver/audit.ts"
import type { DiagnosisContext } from "../../diagnosis/rule.ts"
import type { Evidence, Gate } from "../contract.ts"
import { alone, cardOf, fact, fieldOf, kubectl, listed, pair, scopeCard, words } from "../../diagnosis/evidence.ts"

export function budgetGate({ namespace, name, code }: AuditEntry, ctx: DiagnosisContext): Gate {
  const pod = ctx.object(`pods/${namespace}/${name}`) as Pod | undefined
  const budgets = ctx.list("poddisruptionbudgets", namespace).filter((budget) => {
    const selector = fromObject((valueAt(budget, ["spec", "selector"]) ?? {}) as SelectorObject)
    return pod !== undefined && selector.ok && matches(selector.value, pod.metadata.labels)
  })
  const hadSeveral = code === 500
  const sentence = words("budget-refuses", { name, context: hadSeveral ? "several" : "" })
  const stopped = { name: "budget", state: "stopped", word: String(code) } as const
  const [budget] = budgets
  const stillRefuses = hadSeveral ? budgets.length > 1 : numberAt(budget, "status", "disruptionsAllowed") === 0
  if (!pod || !budget || !stillRefuses) return { ...stopped, sentences: [sentence, words("no-cause-now")] }
  const command = kubectl("get pdb", namespace)
  const evidence: Evidence = hadSeveral
    ? {
        cards: [scopeCard(namespace)],
        rows: [alone(fact(words("all-of", { kind: "PodDisruptionBudget" }), listed(budgets.map(nameOf))), true)],
        field: fieldOf(budget, "spec.selector"),
        command,
      }
    : { ...againstHealthyPods(budget), command }
  return { ...stopped, sentences: [sentence], evidence }
}

function againstHealthyPods(budget: JsonObject): Evidence {
  const limit = valueAt(budget, ["spec", "maxUnavailable"]) === undefined ? "minAvailable" : "maxUnavailable"
  const [ready = 0, all = 0] = ["currentHealthy", "expectedPods"].map((count) => numberAt(budget, "status", count))
  const own = fact(limit, valueAt(budget, ["spec", limit]) as number | string | undefined)
  return {
    cards: [cardOf(budget), { kind: words("its-pods"), name: "" }],
    rows: [pair(own, fact(words("healthy"), words("none-to-spare", { ready, all })), false)],
    field: fieldOf(budget, `spec.${limit}`),
  }
}
