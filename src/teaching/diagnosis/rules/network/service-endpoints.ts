import { conditionOf, listAt, nameOf, textAt } from "../../../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../../../core/base/json.ts"
import { defineCause, type Reason } from "../../cause.ts"
import type { Evidence } from "../../evidence.ts"
import { selectedBy, withoutSuperseded, type Service } from "../../facts/pods.ts"
import { isDeleting, type DiagnosisContext, type Rule, type Subject } from "../../rule.ts"
import { componentOutage } from "../node/components.ts"
import { unready } from "../workload/missing-pods.ts"
import { emptySelection, selectorEvidence } from "./selector.ts"

/** The Pods of a Job have done their work, and its Service was only for that time. */
const allEnded = defineCause("not/all-ended", {
  text: {
    one: "{{count}} Pod matches the selector of {{name}}, but it has terminated.",
    other: "{{count}} Pods match the selector of {{name}}, but all have terminated.",
  },
  certainty: "harmless",
})
const notYetListed = defineCause("not/slice-late", {
  text: "The EndpointSlice controller has not yet listed {{pods}} as ready.",
  isWaiting: true,
})

/** A Service whose selector matches no Pods, or whose Pods are not all ready endpoints. */
export const serviceEndpoints: Rule = {
  kinds: ["Service"],
  reasons(subject, ctx) {
    const { object, key, name } = subject
    const selector = (object as Service).spec?.selector ?? {}
    // A Service without a selector is not diagnosed. Its endpoints are managed manually or, for an ExternalName, not
    // needed.
    const isAlias = textAt(object, "spec", "type") === "ExternalName"
    if (isDeleting(subject) || isAlias || Object.keys(selector).length === 0) return []
    const service = object as Service
    const pods = selectedBy(ctx, service)
    if (pods.length === 0) return [emptySelection(service, ctx)]
    const live = pods.filter((pod) => !["Succeeded", "Failed"].includes(textAt(pod, "status", "phase")))
    const evidence = (): Evidence => selectorEvidence(service, undefined, ctx)
    if (live.length === 0) return [allEnded({ name, count: pods.length }, key, { evidence })]
    return [...unready(withoutSuperseded(live, ctx), ctx), ...unlisted(subject, live, ctx)]
  },
}

/** Ready Pods that the EndpointSlice controller has not listed yet. */
function unlisted(
  { key, name, namespace }: Subject,
  pods: readonly JsonObject[],
  ctx: DiagnosisContext,
): readonly Reason[] {
  const slices = ctx
    .list("endpointslices", namespace)
    .filter((slice) => textAt(slice, "metadata", "labels", "kubernetes.io/service-name") === name)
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
    notYetListed({ name, count: left.length, pods: left.slice(0, 5).map(nameOf).join(", ") }, key, {
      reasons: outage ? [outage] : [],
    }),
  ]
}
