// A Service whose selector matches no Pod.
import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { closestMatch } from "../../../../core/api/rules/closest-match.ts"
import { fromMap, matches, selectorText, type LabelSelector } from "../../../../core/api/selectors.ts"
import { nameOf, textAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { cardOf, fact, fieldOf, kubectl, labelTexts, listed, ownLabels, pair, type Evidence } from "../../evidence.ts"
import { podsIn, serviceKey, workloadsBehind, type Service } from "../../facts/pods.ts"
import { cardText, words } from "../../phrases.ts"
import { keyOf, type DiagnosisContext } from "../../rule.ts"
import { withoutReplicas } from "../workload/missing-pods.ts"
import { selectorRows } from "./service-evidence.ts"

const selectsNothing = defineCause("not/no-pod-matches", {
  text: {
    default: "No Pod in {{namespace}} matches the selector of {{name}}: {{selector}}.",
    nearest:
      "No Pod in {{namespace}} matches the selector of {{name}}: {{selector}}. The closest match is {{pod}} with {{labels}}.",
  },
  gate: "pods",
})
const workloadWithoutPods = defineCause("not/no-pods", {
  text: "{{name}} has no endpoints, because the workload that it selects has no Pods.",
})

const noMatchCard = cardText("noMatch", "Selector {{selector}} matches no Pods")
const nearMatchCard = cardText("nearMatch", "Selector {{selector}} matches no Pods. Pods have {{labels}}")
const scaledToZeroCard = cardText("scaledToZero", "{{kind}} {{name}} is scaled to 0")
const noPodsCard = cardText("workloadHasNoPods", "{{kind}} {{name}} has no Pods")

export function emptySelection(service: Service, ctx: DiagnosisContext): Reason {
  const workloads = workloadsBehind(ctx, service)
  const [first] = workloads
  if (!first) return mismatch(service, ctx)
  // The selector is right if it matches a Pod template, so the cause is whatever keeps those Pods from existing.
  const whyNoPods = (workload: JsonObject): readonly Reason[] =>
    withoutReplicas(workload).length > 0 ? withoutReplicas(workload) : ctx.blockersOf(keyOf(workload))
  const card = withoutReplicas(first).length > 0 ? scaledToZeroCard : noPodsCard
  return workloadWithoutPods({ name: service.metadata.name }, serviceKey(service), {
    reasons: workloads.flatMap(whyNoPods),
    card: card({ kind: textAt(first, "kind"), name: nameOf(first) }),
  })
}

function mismatch(service: Service, ctx: DiagnosisContext): Reason {
  const { name, namespace = "" } = service.metadata
  const selector = fromMap(service.spec?.selector ?? {})
  const closest = closestMatch(selector, podsIn(ctx, namespace))
  const elsewhere = podsIn(ctx).find(({ metadata }) => matches(selector, metadata.labels))
  // A Pod here that agrees with some of the selector is likelier than one that matches in another namespace.
  const isElsewhere = elsewhere && selectorRows(service, closest?.object).every(({ isWrong }) => isWrong)
  const about = { name, namespace, selector: selectorText(selector) }
  if (isElsewhere)
    return selectsNothing(about, serviceKey(service), {
      card: noMatchCard(about),
      onPath: words("pods-elsewhere", { name }),
      evidence: () => namespaceMismatch(service, elsewhere),
    })
  const near = closest && { ...about, context: "nearest", pod: closest.object.metadata.name, labels: closest.labels }
  const labels = closest?.isWeak === false ? closest.labels : valuesInUse(selector, podsIn(ctx, namespace))
  return selectsNothing(near ?? about, serviceKey(service), {
    card: labels === "" ? noMatchCard(about) : nearMatchCard({ ...about, labels }),
    evidence: () => selectorEvidence(service, closest?.object, ctx),
  })
}

const labelsShownMax = 3

/** The values that Pods do have for the selector's keys. Empty if they are many, or would leave out a workload. */
function valuesInUse(selector: LabelSelector, pods: readonly Pod[]): string {
  const labelsOf = ({ metadata: { labels = {} } }: Pod): readonly string[] =>
    selector.filter(({ key }) => Object.hasOwn(labels, key)).map(({ key }) => `${key}=${labels[key]}`)
  const found = new Set(pods.flatMap(labelsOf))
  const omitsWorkload = pods.some((pod) => pod.metadata.ownerReferences?.length && labelsOf(pod).length === 0)
  return omitsWorkload || found.size > labelsShownMax ? "" : [...found].sort().join(", ")
}

const namespaceMismatch = (service: Service, pod: Pod): Evidence => ({
  cards: [cardOf(service), cardOf(pod)],
  rows: [
    ...selectorRows(service, pod),
    pair(fact("namespace", service.metadata.namespace), fact("namespace", pod.metadata.namespace), false),
  ],
  field: fieldOf(service, "metadata.namespace"),
  command: "kubectl get pods -A --show-labels",
})

/** The selector, beside the Pod that it was most likely meant for, or else beside all. */
export function selectorEvidence(service: Service, meant: Pod | undefined, ctx: DiagnosisContext): Evidence {
  const { namespace = "" } = service.metadata
  const all = podsIn(ctx, namespace).flatMap(({ metadata }) => ownLabels(metadata.labels))
  const rows = meant
    ? selectorRows(service, meant)
    : [pair(fact("selector", listed(labelTexts(service.spec?.selector))), fact("labels", listed(all)), false)]
  const wrong = Object.keys(service.spec?.selector ?? {}).find((_, i) => rows[i]?.isWrong)
  return {
    cards: [cardOf(service), meant ? cardOf(meant) : { kind: words("pods-in"), name: namespace }],
    rows,
    field: fieldOf(service, `spec.selector${meant && wrong !== undefined ? `[${wrong}]` : ""}`),
    command: kubectl("get pods --show-labels", namespace),
  }
}
