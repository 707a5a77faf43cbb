import { deepFreeze } from "../../core/base/freeze.ts"
import { millis, minutes, nextOnGrid, plus, seconds, type Micros } from "../../core/base/time.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { ApiReply } from "../client/api-client.ts"
import type { Body, Context, Read } from "../../core/sim/types.ts"
import { assume, forget, nominate } from "./cluster.ts"
import { decide, type Decision } from "./cycle.ts"
import { recordDecision } from "./decisions.ts"
import { truncated } from "./messages.ts"
import { setNominatedNode, send, markUnscheduled, recordEvent, type WriteTag } from "./pod-writes.ts"
import { preemptVictims, onVictimResponse } from "./preemption.ts"
import { defaultProfile } from "./profile.ts"
import {
  endBackoffs,
  markFailed,
  flushPeriod,
  hasNoReadyPod,
  removeFromQueue,
  nextBackoff,
  nextOverdue,
  overdue,
  markRejected,
  ungate,
  takeNext,
  requeue,
  type Entry,
} from "./queue.ts"
import type { Preparing, SchedulerState } from "./scheduler-state.ts"
import { requeueOnEvent, takeSnapshot, podOf, rules } from "./event-handlers.ts"
import { checkPlacement, checkQueue } from "./invariants.ts"

/**
 * The duration of a scheduling cycle, which the next one waits for. Real cycles take 0.2 to 2 ms, growing with cluster
 * size.
 */
const decisionMicros = millis(0.5)

/**
 * How often to check whether the PreBind writes have taken effect (`preparedPeriod`), and when to give up
 * (`preparedMax`). Upstream: the VolumeBinding plugin.
 */
const preparedPeriod = seconds(1)
const preparedMax = minutes(10)

type SchedulerTimer =
  | { readonly type: "scheduler/turn" | "scheduler/flush" }
  | { readonly type: "scheduler/prepared"; readonly uid: string }
const cycleTimer: SchedulerTimer = Object.freeze({ type: "scheduler/turn" })
const flush: SchedulerTimer = Object.freeze({ type: "scheduler/flush" })

declare module "../../core/sim/types.ts" {
  interface Messages {
    scheduler: SchedulerTimer
  }
}

export const isSchedulerTimer = (body: Body): body is SchedulerTimer =>
  ["scheduler/turn", "scheduler/flush", "scheduler/prepared"].includes(body.type)

/**
 * Handles a timer. "scheduler/turn" fires when the next cycle can start or a back-off has ended, "scheduler/prepared"
 * when a PreBind check is due, and "scheduler/flush" when a Pod has been unschedulable for five minutes.
 */
export function onSchedulerTimer(state: SchedulerState, context: Context, body: SchedulerTimer): void {
  if (body.type === "scheduler/prepared") return onPrepared(state, context, body.uid)
  if (body.type === "scheduler/flush")
    for (const uid of overdue(state.queue, context.now))
      requeue(state.queue, rules, uid, context.now, state.queue.entries.get(uid)?.trigger ?? context.cause)
  scheduleNext(state, context)
}

/** Runs the next scheduling cycle if a Pod is ready and the previous cycle is over, then arms the timers. */
export function scheduleNext(state: SchedulerState, context: Context): void {
  const { queue } = state
  if (!state.ready) return
  endBackoffs(queue, rules, context.now)
  while (context.now >= state.freeAt && !state.isReporting) {
    const entry = takeNext(queue)
    if (!entry) break
    let decided = false
    context.onBehalf(entry.trigger, () => (decided = scheduleOne(state, context, entry)))
    if (context.strict) checkQueue(queue, state.cluster)
    if (decided) state.freeAt = (context.now + decisionMicros) as Micros
  }
  arm(state, context)
}

function arm({ queue, freeAt, isReporting }: SchedulerState, context: Context): void {
  const next = hasNoReadyPod(queue) ? nextBackoff(queue) : freeAt
  if (next !== undefined && !isReporting && context.armed("turn") !== next)
    context.timer("turn", Math.max(next, context.now + 1) as Micros, cycleTimer)
  // The "flush" timer retries Pods that have been unschedulable for five minutes. It is armed only while an ungated Pod
  // is unschedulable.
  if (queue.unschedulable.size === 0) return context.cancel("flush")
  if (context.armed("flush") !== undefined) return
  const at = nextOverdue(queue)
  if (at !== undefined) context.backgroundTimer("flush", nextOnGrid(0 as Micros, flushPeriod, at), flush)
}

/** Runs the scheduling cycle for one Pod. Returns false if the Pod no longer needs one. */
function scheduleOne(state: SchedulerState, context: Context, entry: Entry): boolean {
  const pod = podOf(state, entry.key)
  if (!pod || pod.metadata.uid !== entry.uid || pod.spec.nodeName) {
    removeFromQueue(state.queue, entry.uid)
    return false
  }
  if (pod.metadata.deletionTimestamp) {
    removeFromQueue(state.queue, entry.uid)
    recordEvent(state, context, {
      regarding: pod,
      type: "Warning",
      reason: "FailedScheduling",
      action: "Scheduling",
      note: `skip schedule deleting pod: ${entry.key}`,
    })
    return false
  }
  const snapshot = takeSnapshot(state)
  const decision = decide(defaultProfile, pod, snapshot, state.startIndex, context)
  state.startIndex = decision.startIndex
  recordDecision(state.decisions, entry.uid, entry.key, context.now, decision)
  explain(context, pod, entry, decision, state)
  if (decision.node === undefined) handleFailure(state, context, pod, entry, decision)
  else bind(state, context, pod, decision.node)
  return true
}

function explain(
  context: Context,
  pod: Pod,
  entry: Entry,
  { node, message, feasible, totals, rejections, nominated }: Decision,
  state: SchedulerState,
): void {
  const read: Read[] = [
    {
      kind: "Pod",
      name: pod.metadata.name,
      namespace: pod.metadata.namespace ?? "",
      revision: pod.metadata.resourceVersion ?? "",
    },
  ]
  const chosen = state.cluster.infos.get(node ?? nominated ?? "")?.node
  if (chosen) read.push({ kind: "Node", name: chosen.metadata.name, revision: chosen.metadata.resourceVersion ?? "" })
  const about: JsonObject = {
    pod: entry.key,
    attempt: entry.attempts,
    // The event that queued the Pod for this attempt.
    woken: entry.trigger,
    fit: feasible.length,
    rejected: rejections.size,
    ...(node === undefined ? { message } : { node, ...(totals.length > 0 ? { score: Math.max(...totals) } : {}) }),
  }
  context.because(deepFreeze({ say: node === undefined ? "scheduler/unschedulable" : "scheduler/chosen", about, read }))
}

function bind(state: SchedulerState, context: Context, pod: Pod, node: string): void {
  const { uid = "", namespace = "", name } = pod.metadata
  const key = `${namespace}/${name}`
  const before = defaultProfile.plugins.flatMap((plugin) => plugin.preBind?.(pod, node, takeSnapshot(state)) ?? [])
  if (context.strict) checkPlacement(takeSnapshot(state), pod, node)
  assume(state.cluster, pod, node)
  if (before.length === 0) return sendBinding(state, context, pod, { key, node })
  setNominatedNode(state, context, pod, node)
  for (const write of before) send(state, context, write, { scheduling: "prepare", uid })
  state.preparing.set(uid, Object.freeze({ key, node, until: plus(context.now, preparedMax) }))
  context.timer(`prepared/${uid}`, plus(context.now, preparedPeriod), {
    type: "scheduler/prepared",
    uid,
  } satisfies SchedulerTimer)
}

function sendBinding(
  state: SchedulerState,
  context: Context,
  pod: Pod,
  { key, node }: Pick<Preparing, "key" | "node">,
): void {
  const write = defaultProfile.plugins.map((plugin) => plugin.bind?.(pod, node)).find((each) => each !== undefined)
  if (write) send(state, context, write, { scheduling: "bind", uid: pod.metadata.uid ?? "", key, node })
}

/**
 * Checks whether the Pod's PreBind writes have taken effect. Binds the Pod if they have, and otherwise checks again
 * later or, after an error or the timeout, releases its reservation on the node.
 */
function onPrepared(state: SchedulerState, context: Context, uid: string): void {
  const { preparing } = state
  const waiting = preparing.get(uid)
  const pod = waiting && podOf(state, waiting.key)
  if (waiting && pod?.metadata.uid === uid && !pod.metadata.deletionTimestamp) {
    const isReady = defaultProfile.plugins.every((plugin) => plugin.isPrepared?.(pod, takeSnapshot(state)) ?? true)
    const isLate = !isReady && context.now >= waiting.until
    const error = isLate
      ? "context deadline exceeded"
      : defaultProfile.plugins
          .map((plugin) => plugin.preBindError?.(pod, waiting.node, takeSnapshot(state)))
          .find(Boolean)
    if (error) {
      reportError(state, context, pod, `running PreBind plugin "VolumeBinding": binding volumes: ${error}`)
      return unreserve(state, context, uid)
    }
    if (!isReady && context.now < waiting.until)
      return context.timer(`prepared/${uid}`, plus(context.now, preparedPeriod), {
        type: "scheduler/prepared",
        uid,
      } satisfies SchedulerTimer)
    if (isReady) {
      preparing.delete(uid)
      return sendBinding(state, context, pod, waiting)
    }
  }
  unreserve(state, context, uid)
}

/**
 * Called when PreBind has failed, for example because another Pod took the volume. Releases the Pod's reservation on
 * the node and retries the Pod after a back-off.
 */
function unreserve(state: SchedulerState, context: Context, uid: string): void {
  const { preparing, cluster, queue } = state
  const pod = podOf(state, preparing.get(uid)?.key ?? "")
  context.cancel(`prepared/${uid}`)
  preparing.delete(uid)
  forget(cluster, uid)
  if (!pod) return removeFromQueue(queue, uid)
  markFailed(queue, rules, uid, context.now, context.cause)
  scheduleNext(state, context)
}

function handleFailure(
  state: SchedulerState,
  context: Context,
  pod: Pod,
  entry: Entry,
  { message, nominated, victims, rejectedBy }: Decision,
): void {
  const { queue, cluster } = state
  const snapshot = takeSnapshot(state)
  // Victims that are already terminating need no requests.
  const leaving = victims.filter(({ metadata }) => !metadata.deletionTimestamp)
  if (rejectedBy.length === 0) markFailed(queue, rules, entry.uid, context.now, context.cause)
  else markRejected(queue, entry.uid, rejectedBy, context.now, leaving.length > 0 ? "DefaultPreemption" : "")
  // The next cycle waits for this status update, because upstream writes it synchronously in the scheduling loop,
  // unlike bindings and victim deletions.
  state.isReporting = markUnscheduled(state, context, pod, "Unschedulable", message, nominated, {
    scheduling: "report",
  })
  recordEvent(state, context, {
    regarding: pod,
    type: "Warning",
    reason: "FailedScheduling",
    action: "Scheduling",
    note: truncated(message),
  })
  if (nominated) preemptVictims(state, context, pod, nominated, leaving, snapshot)
  if (nominated !== undefined) nominate(cluster, pod, nominated)
}

/** Handles the response to one of the scheduler's writes. */
export function onWriteResponse(state: SchedulerState, context: Context, tag: WriteTag, event: ApiReply): void {
  switch (tag.scheduling) {
    case "status":
      return
    case "prepare":
      if (state.preparing.has(tag.uid) && !isDone(event)) unreserve(state, context, tag.uid)
      return
    case "report":
      state.isReporting = false
      return scheduleNext(state, context)
    case "bind":
      onBound(state, context, tag, event)
      return scheduleNext(state, context)
    default: {
      const uid = tag.preemptor.metadata.uid ?? ""
      const next = onVictimResponse(state, context, tag, event)
      if (next === "wait") return
      if (next === "released") return ungate(state.queue, uid)
      requeue(state.queue, rules, uid, context.now, context.cause)
      return scheduleNext(state, context)
    }
  }
}

function onBound(
  state: SchedulerState,
  context: Context,
  { uid, key, node }: Extract<WriteTag, { scheduling: "bind" }>,
  event: ApiReply,
): void {
  const { cluster, queue } = state
  const pod = podOf(state, key)
  const same = pod?.metadata.uid === uid
  if (isDone(event)) {
    removeFromQueue(queue, uid)
    if (pod && same)
      recordEvent(state, context, {
        regarding: pod,
        type: "Normal",
        reason: "Scheduled",
        action: "Binding",
        note: `Successfully assigned ${key} to ${node}`,
      })
    return
  }
  if (!cluster.assumed.has(uid)) return
  forget(cluster, uid)
  if (!pod || !same || pod.spec.nodeName) return removeFromQueue(queue, uid)
  requeueOnEvent(state, context, {
    on: "pods",
    action: "delete",
    before: { ...pod, spec: { ...pod.spec, nodeName: node } },
  })
  markFailed(queue, rules, uid, context.now, context.cause)
  reportError(state, context, pod, `running Bind plugin "DefaultBinder": ${whyRefused(event)}`)
}

function reportError(state: SchedulerState, context: Context, pod: Pod, why: string): void {
  markUnscheduled(state, context, pod, "SchedulerError", why, "")
  recordEvent(state, context, {
    regarding: pod,
    type: "Warning",
    reason: "FailedScheduling",
    action: "Scheduling",
    note: truncated(why),
  })
}

const isDone = (event: ApiReply): boolean => event.type === "answer" && event.response.status < 300

function whyRefused(event: ApiReply): string {
  if (event.type === "answer")
    return String((event.response.body as { readonly message?: string } | undefined)?.message ?? event.response.status)
  return event.type === "failed" ? event.error.message : "the connection ended"
}
