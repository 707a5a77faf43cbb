import type { ApiReply } from "../client/api-client.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { Context } from "../../core/sim/types.ts"
import { priorityOf } from "./attempt.ts"
import { forgetNomination } from "./cluster.ts"
import type { Snapshot } from "./framework.ts"
import { clearNominatedNode, evict, markDisrupted, recordEvent, type WriteTag } from "./pod-writes.ts"
import type { SchedulerState } from "./scheduler-state.ts"

type VictimTag = Extract<WriteTag, { scheduling: "disrupt" | "evict" }>

/**
 * Preempts the victims on a node: sets each one's DisruptionTarget condition, deletes it and records an Event.
 * Lower-priority Pods nominated to the node lose their nomination.
 */
export function preemptVictims(
  state: SchedulerState,
  context: Context,
  preemptor: Pod,
  node: string,
  victims: readonly Pod[],
  snapshot: Snapshot,
): void {
  if (victims.length > 0)
    state.preemptions.set(
      preemptor.metadata.uid ?? "",
      Object.freeze({
        node,
        victims: Object.freeze(victims.map(({ metadata }) => metadata.uid ?? "")),
        unfinished: victims.length,
        failed: false,
      }),
    )
  for (const victim of victims) {
    const tag: VictimTag = { scheduling: "disrupt", preemptor, victim, node }
    if (!markDisrupted(state, context, victim, tag)) evict(state, context, victim, { ...tag, scheduling: "evict" })
  }
  for (const { pod } of snapshot.nominatedOn(node)) {
    if (priorityOf(pod) >= priorityOf(preemptor)) continue
    forgetNomination(state.cluster, pod.metadata.uid ?? "")
    clearNominatedNode(state, context, pod)
  }
}

/**
 * Handles the response to a request about a victim, and returns what to do with the preempting Pod. "wait" means that
 * requests are still outstanding. "released" means that it should be retried once the victims are gone. "again" means
 * that it should be retried now, because they are already gone or a request failed.
 */
export function onVictimResponse(
  state: SchedulerState,
  context: Context,
  tag: VictimTag,
  event: ApiReply,
): "wait" | "released" | "again" {
  const status = event.type === "answer" ? event.response.status : 0
  const done = status >= 200 && status < 300
  if (done && tag.scheduling === "disrupt") {
    evict(state, context, tag.victim, { ...tag, scheduling: "evict" })
    return "wait"
  }
  if (done) {
    const { preemptor, victim, node } = tag
    // In Kubernetes 1.36 this Event has no `related` reference to the preemptor, because upstream's recorder cannot
    // determine that object's kind.
    recordEvent(state, context, {
      regarding: victim,
      type: "Normal",
      reason: "Preempted",
      action: "Preempting",
      note: `Preempted by pod ${preemptor.metadata.uid} on node ${node}`,
    })
  }
  return finish(state, tag.preemptor.metadata.uid ?? "", !done && status !== 404)
}

function finish(state: SchedulerState, uid: string, failed: boolean): "wait" | "released" | "again" {
  const preemption = state.preemptions.get(uid)
  if (!preemption) return "wait"
  const next = { ...preemption, unfinished: preemption.unfinished - 1, failed: preemption.failed || failed }
  if (next.unfinished > 0) {
    state.preemptions.set(uid, Object.freeze(next))
    return "wait"
  }
  state.preemptions.delete(uid)
  return next.failed || next.victims.every((victim) => !state.cluster.placed.has(victim)) ? "again" : "released"
}
