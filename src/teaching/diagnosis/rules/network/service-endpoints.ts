import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { fromMap, matches, selectorText, type Labels } from "../../../../core/api/selectors.ts"
import { isObject, type JsonObject } from "../../../../core/base/json.ts"
import { conditionOf, listAt, nameOf, numberAt, textAt } from "../../../../core/base/json-path.ts"
import { isNear } from "../../../../core/base/spelling.ts"
import type { Reason } from "../../../why/contract.ts"
import { unready } from "../workload/controlled-pods.ts"
import { componentOutage } from "../node/components.ts"
import { isDeleting, keyOf, reason, type DiagnosisContext, type Diagnosis, type Subject } from "../../rule.ts"
import { withoutSuperseded, workloadsBehind, type Service } from "../../facts/pods.ts"

/** A Service whose selector matches no Pods, or whose Pods are not all ready endpoints. */
export const serviceEndpoints: Diagnosis = {
  kinds: ["Service"],
  reasons(subject, ctx) {
    const { object, key, name, namespace } = subject
    const selector = labelsAt(object, "spec", "selector")
    // A Service without a selector is not diagnosed. Its endpoints are managed manually or, for an ExternalName, not
    // needed.
    const isAlias = textAt(object, "spec", "type") === "ExternalName"
    if (isDeleting(subject) || isAlias || Object.keys(selector).length === 0) return []
    const all = ctx.list("pods", namespace)
    const pods = all.filter((pod) => matches(fromMap(selector), labelsAt(pod, "metadata", "labels")))
    const workloads = pods.length === 0 ? workloadsBehind(ctx, object as Service) : []
    // The selector is right if it matches a Pod template, so the cause is whatever keeps those Pods from existing.
    if (workloads.length > 0)
      return [reason("not/no-pods", { name }, key, { reasons: workloads.flatMap((each) => whyNoPods(each, ctx)) })]
    if (pods.length === 0)
      return [
        reason(
          "not/no-pod-matches",
          { name, namespace, selector: selectorText(fromMap(selector)), ...nearest(selector, all) },
          key,
        ),
      ]
    const live = pods.filter((pod) => !["Succeeded", "Failed"].includes(textAt(pod, "status", "phase")))
    if (live.length === 0) return [reason("not/all-ended", { name, count: pods.length }, key)]
    return [...unready(withoutSuperseded(live as Pod[], ctx), ctx), ...unlisted(subject, live, ctx)]
  },
}

function whyNoPods(workload: JsonObject, ctx: DiagnosisContext): readonly Reason[] {
  if (numberAt(workload, "spec", "replicas") > 0) return ctx.blockersOf(keyOf(workload))
  return [reason("not/scaled-to-zero", { kind: textAt(workload, "kind"), name: nameOf(workload) }, keyOf(workload))]
}

/** Ready Pods that the EndpointSlice controller has not listed yet. */
function unlisted(
  { key, name, namespace }: Subject,
  pods: readonly JsonObject[],
  ctx: DiagnosisContext,
): readonly Reason[] {
  const slices = ctx
    .list("endpointslices", namespace)
    .filter((slice) => labelsAt(slice, "metadata", "labels")["kubernetes.io/service-name"] === name)
  const listed = new Set(
    slices
      .flatMap((slice) => listAt(slice, "endpoints"))
      .filter((endpoint) => isObject(endpoint["conditions"]) && endpoint["conditions"]["ready"] !== false)
      .map((endpoint) => textAt(endpoint, "targetRef", "name")),
  )
  const left = pods.filter(
    (pod) =>
      textAt(conditionOf(pod, "Ready"), "status") === "True" &&
      textAt(pod, "metadata", "deletionTimestamp") === "" &&
      !listed.has(nameOf(pod)),
  )
  if (left.length === 0) return []
  const outage = componentOutage(ctx, "kube-controller-manager")
  return [
    reason("not/slice-late", { name, count: left.length, pods: left.slice(0, 5).map(nameOf).join(", ") }, key, {
      reasons: outage ? [outage] : [],
    }),
  ]
}

/** How much a Pod looks like what one term of a selector was meant for. */
function resemblance(pod: JsonObject, [label, value]: readonly [string, string]): number {
  const labels = labelsAt(pod, "metadata", "labels")
  const own = labels[label]
  if (own === value) return 4
  if ((own !== undefined && isNear(value, own)) || Object.values(labels).includes(value)) return 3
  if (`-${nameOf(pod)}-`.includes(`-${value}-`)) return 2
  return own === undefined ? 0 : 1
}

/**
 * The message values that name the Pod that the selector was most likely meant for. Empty if no Pod resembles it, or if
 * several only share its keys.
 */
function nearest(selector: Labels, pods: readonly JsonObject[]): Record<string, string> {
  const scored = pods.map((pod) => {
    const labels = Object.entries(labelsAt(pod, "metadata", "labels")).filter(
      ([label]) => !/-hash$|^topology\.kubernetes\.io\//.test(label),
    )
    const shared = labels.filter(([label]) => label in selector)
    return {
      pod,
      score: Object.entries(selector).reduce((sum, term) => sum + resemblance(pod, term), 0),
      labels: (shared.length > 0 ? shared : labels).map((pair) => pair.join("=")).join(","),
    }
  })
  const [best, ...others] = scored.toSorted((a, b) => b.score - a.score)
  if (!best || best.score === 0 || best.labels === "") return {}
  const isGuess = best.score <= Object.keys(selector).length
  if (isGuess && others.some(({ score, labels }) => score === best.score && labels !== best.labels)) return {}
  return { context: "nearest", pod: nameOf(best.pod), labels: best.labels, nearest: keyOf(best.pod) }
}

function labelsAt(object: JsonObject, ...path: readonly string[]): Labels {
  let value: unknown = object
  for (const step of path) value = isObject(value) ? value[step] : undefined
  return isObject(value) ? (value as Labels) : {}
}
