// The PodDisruptionBudgets that refuse an eviction.
import { isReady, type Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { fromObject, matches, type SelectorObject } from "../../../../core/api/selectors.ts"
import { nameOf, numberAt, textAt, valueAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { seconds } from "../../../../core/base/time.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { alone, cardOf, fact, fieldOf, kubectl, listed, pair, scopeCard, type Evidence } from "../../evidence.ts"
import { isRefusedEviction } from "../../facts/audit.ts"
import { isLive, isServing, podKey, podsIn } from "../../facts/pods.ts"
import { cardText, words } from "../../phrases.ts"
import { lastingCause } from "../../root-causes.ts"
import type { DiagnosisContext, Rule } from "../../rule.ts"

const budgetRefuses = defineCause("not/budget", {
  text: "PodDisruptionBudget {{name}} allows no disruption, so a drain cannot evict {{pod}} from {{node}}. Healthy Pods: {{healthy}}; required: {{needed}}.",
})
export const severalBudgets = defineCause("not/budgets", {
  text: "{{pod}} is selected by more than one PodDisruptionBudget ({{names}}), so a drain cannot evict it from {{node}}.",
})

const refusesCard = cardText(
  "evictionRefused",
  "Budget {{name}} refuses its eviction: {{healthy}} ready, {{needed}} required",
)
const severalCard = cardText("severalBudgets", "Cannot be evicted: it has several budgets")

/** `kubectl drain` tries again every five seconds. */
const recently = seconds(30)

/** A ready Pod on a cordoned node, which a drain cannot evict. */
export const blockedEviction: Rule = {
  kinds: ["Pod"],
  reasons: ({ object }, ctx) => blockedEvictions([object as Pod], ctx),
}

export const blockedEvictions = (pods: readonly Pod[], ctx: DiagnosisContext): readonly Reason[] =>
  pods
    .filter((pod) => isServing(pod) && isCordoned(ctx.object(`nodes/${pod.spec.nodeName}`)))
    .flatMap((pod) => evictionRefusal(pod, ctx) ?? [])

export const isCordoned = (node: JsonObject | undefined): boolean => valueAt(node, ["spec", "unschedulable"]) === true

/** Why the API server would refuse to evict the Pod now. Its card says so only while someone is trying. */
export function evictionRefusal(pod: Pod, ctx: DiagnosisContext): Reason | undefined {
  const { name, namespace } = pod.metadata
  const budgets = ctx.list("poddisruptionbudgets", namespace).filter((each) => covers(each, pod))
  const [budget] = budgets
  if (!budget || (budgets.length === 1 && numberAt(budget, "status", "disruptionsAllowed") > 0)) return undefined
  const isTried = ctx.refusal(
    (entry) =>
      isRefusedEviction(entry) && entry.name === name && entry.namespace === namespace && ctx.now - entry.at < recently,
  )
  const place = { pod: name, node: pod.spec.nodeName ?? "" }
  if (budgets.length > 1)
    return severalBudgets({ ...place, names: budgets.map(nameOf).join(", ") }, podKey(pod), {
      card: isTried && severalCard({}),
      evidence: () => ({
        cards: [scopeCard(namespace)],
        rows: [alone(fact(words("all-of", { kind: "PodDisruptionBudget" }), listed(budgets.map(nameOf))), true)],
        field: fieldOf(budget, "spec.selector"),
        command: kubectl("get pdb", namespace),
      }),
    })
  const [healthy = 0, needed = 0, all = 0] = ["currentHealthy", "desiredHealthy", "expectedPods"].map((count) =>
    numberAt(budget, "status", count),
  )
  const about = { ...place, name: nameOf(budget), healthy, needed }
  const unready = podsIn(ctx, namespace).filter((other) => isLive(other) && !isReady(other) && covers(budget, other))
  return budgetRefuses(about, podKey(pod), {
    // The budget has room again once the Pods that are on their way are ready.
    isWaiting: all > needed && !lastingCause(unready.flatMap((other) => ctx.blockersOf(podKey(other)))),
    card: isTried && refusesCard(about),
    evidence: () => againstHealthyPods(budget, healthy, all),
  })
}

function covers(budget: JsonObject, { metadata }: Pod): boolean {
  const selector = valueAt(budget, ["spec", "selector"]) as SelectorObject | undefined
  const read = selector && fromObject(selector)
  return read?.ok === true && matches(read.value, metadata.labels)
}

function againstHealthyPods(budget: JsonObject, ready: number, all: number): Evidence {
  const limit = valueAt(budget, ["spec", "maxUnavailable"]) === undefined ? "minAvailable" : "maxUnavailable"
  const own = fact(limit, valueAt(budget, ["spec", limit]) as number | string | undefined)
  return {
    cards: [cardOf(budget), { kind: words("its-pods"), name: "" }],
    rows: [pair(own, fact(words("healthy"), words("none-to-spare", { ready, all })), false)],
    field: fieldOf(budget, `spec.${limit}`),
    command: kubectl("get pdb", textAt(budget, "metadata", "namespace")),
  }
}
