import { parseInstant } from "../../../core/base/instant.ts"
import type { Pod, PodStatus } from "../../../core/api/kinds/core/pod/types.ts"
import { involving } from "../../client/event-correlation.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import { recordEvent, type KubeletState } from "../kubelet-state.ts"
import { explain } from "../pod-workers/evidence.ts"

/** The reason and message of a Pod that exceeded activeDeadlineSeconds. */
export const deadlineExceededStatus: Pick<PodStatus, "reason" | "message"> = Object.freeze({
  reason: "DeadlineExceeded",
  message: "Pod was active on the node longer than the specified deadline",
})

/** When a Pod's activeDeadlineSeconds expires; undefined if it has no deadline or no start time yet. */
export function deadlineOf(
  { pods }: KubeletState,
  { epochMicros }: Context,
  { metadata, spec, status }: Pod,
): Micros | undefined {
  const { startTime } = pods.statuses.get(metadata.uid ?? "")?.status ?? status
  const startedAt = startTime === undefined ? undefined : parseInstant(startTime)
  return startedAt === undefined || spec.activeDeadlineSeconds === undefined
    ? undefined
    : ((startedAt + seconds(spec.activeDeadlineSeconds) - epochMicros) as Micros)
}

/**
 * Whether the deadline has passed. If so, records an Event, as upstream does each time it generates the Pod's status.
 * Upstream: ShouldEvict.
 */
export function checkActiveDeadline(state: KubeletState, context: Context, pod: Pod): boolean {
  const isOverdue = (deadlineOf(state, context, pod) ?? Infinity) <= context.now
  if (!isOverdue) return false
  explain(context, pod, "kubelet/overdue", { seconds: pod.spec.activeDeadlineSeconds ?? 0 })
  recordEvent(state, context, {
    involved: involving({ apiVersion: "v1", kind: "Pod" }, pod.metadata),
    type: "Normal",
    reason: deadlineExceededStatus.reason ?? "",
    message: deadlineExceededStatus.message ?? "",
  })
  return true
}
