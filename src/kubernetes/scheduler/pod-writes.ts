import { deepFreeze } from "../../core/base/freeze.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { formatTime, instantAt, type Instant } from "../../core/base/instant.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { sendRequest, type RequestOptions } from "../client/api-client.ts"
import { recordSeries, type SeriesDraft } from "../client/event-series.ts"
import type { Context } from "../../core/sim/types.ts"
import { schedulerRequester } from "./requester.ts"
import type { SchedulerState } from "./scheduler-state.ts"

/**
 * Identifies the request that a response belongs to. "bind" is a Binding and "prepare" a PreBind write. "report" is the
 * status patch of an unschedulable Pod, which the next cycle waits for, and "status" is a status patch that nothing
 * waits for. "disrupt" sets a preemption victim's DisruptionTarget condition, and "evict" deletes the victim.
 */
export type WriteTag =
  | { readonly scheduling: "bind"; readonly uid: string; readonly key: string; readonly node: string }
  | { readonly scheduling: "status" }
  | { readonly scheduling: "prepare"; readonly uid: string }
  | { readonly scheduling: "report" }
  | { readonly scheduling: "disrupt" | "evict"; readonly preemptor: Pod; readonly victim: Pod; readonly node: string }

export const isWriteTag = (tag: unknown): tag is WriteTag =>
  typeof tag === "object" && tag !== null && "scheduling" in tag

export function send({ net, client }: SchedulerState, context: Context, request: RequestOptions, tag: WriteTag): void {
  sendRequest(context, net, client, schedulerRequester, request, deepFreeze(tag))
}

export function recordEvent(
  { net, client, series, config }: SchedulerState,
  context: Context,
  draft: SeriesDraft,
): void {
  // The Event's reporting controller is the Pod's `schedulerName`, if that is one of this scheduler's profiles.
  const { schedulerName: controller = series.controller } = (draft.regarding as Pod).spec
  const instance = `${controller}-${context.hostName}`
  const isOwn = config.schedulerNames?.includes(controller) ?? false
  recordSeries(context, net, client, isOwn ? { ...series, controller, instance } : series, draft)
}

const pathOf = ({ metadata: { namespace, name } }: Pod): string => `/api/v1/namespaces/${namespace}/pods/${name}`

/**
 * Sets the Pod's PodScheduled condition to False, and its `nominatedNodeName` to `nominated` ("" clears the field, and
 * undefined leaves it unchanged). Returns false if nothing needed to change.
 */
export function markUnscheduled(
  state: SchedulerState,
  context: Context,
  pod: Pod,
  reason: "Unschedulable" | "SchedulerError",
  message: string,
  nominated: string | undefined,
  tag: WriteTag = { scheduling: "status" },
): boolean {
  const known = condition(pod, "PodScheduled")
  const sameCondition = known?.status === "False" && known.reason === reason && known.message === message
  const sameNode = nominated === undefined || nominated === (pod.status?.nominatedNodeName ?? "")
  if (sameCondition && sameNode) return false
  const lastTransitionTime =
    known?.status === "False" && known.lastTransitionTime ? known.lastTransitionTime : nowText(context)
  const status: JsonObject = {
    ...(sameCondition
      ? {}
      : {
          conditions: [
            {
              type: "PodScheduled",
              status: "False",
              reason,
              message,
              lastProbeTime: null,
              lastTransitionTime,
              observedGeneration: pod.metadata.generation ?? 0,
            },
          ],
        }),
    ...(sameNode ? {} : { nominatedNodeName: nominated === "" ? null : (nominated ?? null) }),
  }
  patchStatus(state, context, pod, status, tag)
  return true
}

/** Sets a Pod's `nominatedNodeName`. Used while its binding waits for the PreBind writes to take effect. */
export function setNominatedNode(state: SchedulerState, context: Context, pod: Pod, node: string): void {
  if (pod.status?.nominatedNodeName !== node)
    patchStatus(state, context, pod, { nominatedNodeName: node }, { scheduling: "status" })
}

/** Clears a Pod's nominatedNodeName. */
export function clearNominatedNode(state: SchedulerState, context: Context, pod: Pod): void {
  if (pod.status?.nominatedNodeName)
    patchStatus(state, context, pod, { nominatedNodeName: null }, { scheduling: "status" })
}

/** Sets the DisruptionTarget condition on a victim before it is deleted. Returns false if it is already set. */
export function markDisrupted(
  state: SchedulerState,
  context: Context,
  victim: Pod,
  tag: Extract<WriteTag, { scheduling: "disrupt" | "evict" }>,
): boolean {
  const message = `${tag.preemptor.spec.schedulerName}: preempting to accommodate a higher priority pod`
  if (condition(victim, "DisruptionTarget")?.message === message) return false
  const conditions = [
    {
      type: "DisruptionTarget",
      status: "True",
      reason: "PreemptionByScheduler",
      message,
      lastProbeTime: null,
      lastTransitionTime: nowText(context),
      observedGeneration: victim.metadata.generation ?? 0,
    },
  ]
  patchStatus(state, context, victim, { conditions }, tag)
  return true
}

export function evict(
  state: SchedulerState,
  context: Context,
  victim: Pod,
  tag: Extract<WriteTag, { scheduling: "disrupt" | "evict" }>,
): void {
  send(state, context, { method: "DELETE", path: pathOf(victim) }, tag)
}

function patchStatus(state: SchedulerState, context: Context, pod: Pod, status: JsonObject, tag: WriteTag): void {
  send(
    state,
    context,
    {
      method: "PATCH",
      path: `${pathOf(pod)}/status`,
      contentType: "application/strategic-merge-patch+json",
      body: { status },
    },
    tag,
  )
}

const condition = (
  { status }: Pod,
  type: string,
): NonNullable<NonNullable<Pod["status"]>["conditions"]>[number] | undefined =>
  status?.conditions?.find((each) => each.type === type)
const nowText = (context: Context): string => formatTime(instantAt(context.epochMicros as Instant, context.now))
