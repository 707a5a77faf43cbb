import { formatTime, parseInstant, type Instant } from "../../../core/base/instant.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { objectPath } from "../../../core/api/path.ts"
import { budgetsOf, type DisruptionBudget } from "../../../core/api/rules/disruption-budgets.ts"
import { minutes, type Micros } from "../../../core/base/time.ts"
import { involving } from "../../client/event-correlation.ts"
import { readOf, settled, sources, type Controller, type ControllerEvent, type View } from "../runtime/contract.ts"

/** How long a DisruptionTarget condition may stay true on a Pod that has not been deleted. */
const staleTimeout = minutes(2)
const type = "DisruptionTarget"

/**
 * The part of the disruption controller that reconciles Pods. It resets a stale DisruptionTarget condition, since the
 * component that set it may have died before deleting the Pod. It also warns about Pods that match several
 * PodDisruptionBudgets, because such Pods cannot be evicted.
 */
export const disruptedPods: Controller = {
  name: "disrupted-pods",
  account: "disruption-controller",
  qps: 20,
  burst: 30,
  workers: 1,
  watches: ["pods", "podDisruptionBudgets"],
  wakes: ({ source, key, object }, view) =>
    source === "pods" &&
    object &&
    (markedAt(object as Pod) !== undefined || matchingBudgets(object as Pod, view).length > 1)
      ? [key]
      : [],
  reconcile(key, view) {
    const pod = view.get<Pod>("pods", key)
    if (!pod) return settled
    const [first, another] = matchingBudgets(pod, view)
    const events = first && another ? [multipleBudgetsEvent(pod, first)] : []
    const since = markedAt(pod)
    if (since === undefined) return { ...settled, events }
    const { namespace, name } = pod.metadata
    const left = since + staleTimeout - view.instant
    if (left > 0)
      return {
        type: "wait",
        until: (view.now + left) as Micros,
        why: "disruption/about-to-go",
        about: { name },
        read: [readOf(pod)],
        events,
      }
    const conditions = (pod.status?.conditions ?? []).map((each) =>
      each.type === type
        ? { type, status: "False", lastProbeTime: null, lastTransitionTime: formatTime(view.instant) }
        : each,
    )
    return {
      type: "write",
      writes: [
        {
          method: "PUT",
          path: objectPath(sources.pods, namespace, name, "status"),
          body: { ...pod, status: { ...pod.status, conditions } },
          sees: { source: "pods" },
        },
      ],
      because: { say: "disruption/stale", about: { name }, read: [readOf(pod)] },
    }
  },
}

const matchingBudgets = (pod: Pod, view: View): readonly DisruptionBudget[] =>
  budgetsOf(pod, view.inNamespace<DisruptionBudget>("podDisruptionBudgets", pod.metadata.namespace ?? ""))

function multipleBudgetsEvent({ metadata }: Pod, { metadata: { name: budget } }: DisruptionBudget): ControllerEvent {
  const message = `Pod "${metadata.namespace}"/"${metadata.name}" matches multiple PodDisruptionBudgets.  Chose "${budget}" arbitrarily.`
  return {
    component: "controllermanager",
    draft: {
      involved: involving({ apiVersion: "v1", kind: "Pod" }, metadata),
      type: "Warning",
      reason: "MultiplePodDisruptionBudgets",
      message,
    },
  }
}

/**
 * When a Pod's DisruptionTarget condition became true. Undefined if it is not true, or if the Pod is terminating or has
 * finished. Also undefined if the kubelet set the condition, because the kubelet may need longer than `staleTimeout` to
 * terminate the Pod.
 */
function markedAt(pod: Pod | undefined): Instant | undefined {
  const { phase, conditions = [] } = pod?.status ?? {}
  if (!pod || pod.metadata.deletionTimestamp || phase === "Succeeded" || phase === "Failed") return undefined
  const condition = conditions.find((each) => each.type === type)
  return condition?.status === "True" && condition.reason !== "TerminationByKubelet"
    ? parseInstant(condition.lastTransitionTime ?? "")
    : undefined
}
