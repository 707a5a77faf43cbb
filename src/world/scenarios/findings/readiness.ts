// Statements about Pods, workloads and Services that are not ready.
import type { ApiObject } from "../../../core/api/meta.ts"
import { parseInstant } from "../../../core/base/instant.ts"
import { listAt, numberAt, textAt, valueAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { EvalContext } from "../conditions/eval-context.ts"
import { endpointsOf, kinds, podFacts } from "../conditions/objects.ts"
import { workloadFacts } from "../conditions/workloads.ts"
import type { Statement } from "./contract.ts"
import { leadsTo } from "./leads.ts"
import { missingObject } from "./near-misses.ts"
import { titleOf } from "./places.ts"
import { code, counted, labelsText, lastLines } from "./wording.ts"

export function podNotReady(ctx: EvalContext, pod: JsonObject): Statement {
  const status = textAt(podFacts.of(pod, 0), "reason")
  return {
    found: `${titleOf(pod)} ${status === "Running" ? "is running, but not ready" : `has the status ${code(status)}`}`,
    details: reportedProblem(ctx, pod),
    isSymptom: true,
    leads: leadsTo(ctx, pod),
  }
}

/** "Why?" does not see the copy in which a test runs, so there a Pod's own status has to explain. */
function reportedProblem({ isCopy }: EvalContext, object: JsonObject): readonly string[] {
  const containers = ["initContainerStatuses", "containerStatuses"].flatMap((field) => listAt(object, "status", field))
  const conditions = listAt(object, "status", "conditions").filter(
    ({ type }) => type === "PodScheduled" || type === "ReplicaFailure",
  )
  const message = [
    ...containers.map((each) => textAt(each, "state", "waiting", "message")),
    ...conditions.map((each) => textAt(each, "message")),
  ].find((each) => each !== "" && !each.startsWith("back-off"))
  return (isCopy || object["kind"] !== "Pod") && message ? [`It reports ${lastLines(message)}.`] : []
}

export function workloadReadiness(ctx: EvalContext, workload: JsonObject): Statement | undefined {
  const { store } = ctx.reader
  if (!store) return undefined
  const { ready, replicas, rolledOut, pods } = workloadFacts(store, workload as ApiObject)
  const createdAt = (pod: JsonObject): number =>
    parseInstant(textAt(pod, "object", "metadata", "creationTimestamp")) ?? 0
  // The newest Pod is the one with the learner's change.
  const unready = pods.toSorted((a, b) => createdAt(b) - createdAt(a)).find((pod) => !pod["ready"])
  const pod = unready && podNotReady(ctx, unready["object"] as JsonObject)
  const hasOldPods = !rolledOut && numberAt(workload, "status", "updatedReplicas") < pods.length
  const title = titleOf(workload)
  const incomplete =
    ready < replicas
      ? `${title} has ${ready} of ${counted(replicas, "Pod")} ready`
      : `The rollout of ${title} is not complete`
  return {
    found: rolledOut ? `${title} has ${counted(ready, "replica")}` : incomplete,
    details: pod ? [`${pod.found}.`, ...(pod.details ?? [])] : reportedProblem(ctx, workload),
    isSymptom: true,
    outdated: hasOldPods
      ? pods.filter((each) => each !== unready).map((each) => titleOf(each["object"] as JsonObject))
      : [],
    leads: leadsTo(ctx, workload),
  }
}

export function serviceReadiness(ctx: EvalContext, name = "", namespace = "default"): Statement {
  const { store } = ctx.reader
  const service = store?.object(kinds.services, name, namespace)
  if (!store || !service) return missingObject(ctx, "Service", name, namespace)
  const ready = numberAt(endpointsOf(store.objects(kinds.endpointSlices, namespace), name), "ready")
  return {
    found: `${titleOf(service)} has ${counted(ready, "ready endpoint")}`,
    details: [`Its selector is ${labelsText(valueAt(service, ["spec", "selector"]))}.`],
    isSymptom: true,
    leads: leadsTo(ctx, service),
  }
}

export function notAnEndpoint(ctx: EvalContext, pod: JsonObject, name = "", namespace = "default"): Statement {
  const { store } = ctx.reader
  const service = store?.object(kinds.services, name, namespace)
  if (!store || !service) return missingObject(ctx, "Service", name, namespace)
  if (!podFacts.of(pod, 0)["ready"]) return podNotReady(ctx, pod)
  const [labels, selector] = [valueAt(pod, ["metadata", "labels"]), valueAt(service, ["spec", "selector"])].map(
    labelsText,
  )
  if (numberAt(endpointsOf(store.objects(kinds.endpointSlices, namespace), name), "ready") === 0)
    return {
      found: `${titleOf(service)} has no ready endpoints`,
      details: [`Its selector is ${selector}, and the labels of ${titleOf(pod)} are ${labels}.`],
      leads: leadsTo(ctx, service),
    }
  return {
    found: `${titleOf(pod)} is not an endpoint of ${titleOf(service)}`,
    details: [`The Pod's labels are ${labels}, and the Service's selector is ${selector}.`],
    leads: leadsTo(ctx, service),
  }
}
