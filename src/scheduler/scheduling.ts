import { deepFreeze } from "../base/freeze.ts"
import { millis, minutes, nextOnGrid, plus, seconds, type Micros } from "../base/time.ts"
import type { JsonObject } from "../base/json.ts"
import type { Pod } from "../api/kinds/core/pod/types.ts"
import type { Heard } from "../client/api-client.ts"
import type { Body, Context, Read } from "../sim/types.ts"
import { assume, forget, nominate } from "./cluster.ts"
import { decide, type Decision } from "./cycle.ts"
import { keep } from "./decisions.ts"
import { truncated } from "./messages.ts"
import { announce, send, sayUnscheduled, tell, type WriteTag } from "./pod-writes.ts"
import { makeLeave, onVictimAnswer } from "./preempting.ts"
import { defaultProfile } from "./profile.ts"
import {
  endBackoffs,
  failed,
  flushPeriod,
  isEmptyOfReady,
  leave,
  nextBackoff,
  nextOverdue,
  overdue,
  rejected,
  release,
  takeNext,
  wake,
  type Entry,
} from "./queue.ts"
import type { Preparing, SchedulerState } from "./scheduler-state.ts"
import { happen, look, podOf, rules } from "./watching.ts"
import { checkPlacement, checkQueue } from "./invariants.ts"

/**
 * The duration of a scheduling cycle, which the next one waits for. Real cycles take 0.2 to 2 ms, growing with cluster
 * size.
 */
const decisionMicros = millis(0.5)

/** The polling interval and the timeout for PreBind. Upstream: the VolumeBinding plugin. */
const preparedPeriod = seconds(1)
const preparedMax = minutes(10)

type Turn =
  | { readonly type: "scheduler/turn" | "scheduler/flush" }
  | { readonly type: "scheduler/prepared"; readonly uid: string }
const turn: Turn = Object.freeze({ type: "scheduler/turn" })
const flush: Turn = Object.freeze({ type: "scheduler/flush" })

export const isTurn = (body: Body): body is Turn =>
  ["scheduler/turn", "scheduler/flush", "scheduler/prepared"].includes(body.type)

/**
 * Handles a timer: the next cycle can start, a back-off has ended, a PreBind poll is due, or a Pod has been
 * unschedulable for five minutes.
 */
export function onTurn(state: SchedulerState, context: Context, body: Turn): void {
  if (body.type === "scheduler/prepared") return onPrepared(state, context, body.uid)
  if (body.type === "scheduler/flush")
    for (const uid of overdue(state.queue, context.now))
      wake(state.queue, rules, uid, context.now, state.queue.entries.get(uid)?.trigger ?? context.cause)
  work(state, context)
}

/** Runs the next scheduling cycle if a Pod is ready and the previous cycle is over, then arms the timers. */
export function work(state: SchedulerState, context: Context): void {
  const { queue } = state
  if (!state.ready) return
  endBackoffs(queue, rules, context.now)
  while (context.now >= state.freeAt && !state.isReporting) {
    const entry = takeNext(queue)
    if (!entry) break
    let decided = false
    context.onBehalf(entry.trigger, () => (decided = place(state, context, entry)))
    if (context.strict) checkQueue(queue, state.cluster)
    if (decided) state.freeAt = (context.now + decisionMicros) as Micros
  }
  arm(state, context)
}

function arm({ queue, freeAt, isReporting }: SchedulerState, context: Context): void {
  const next = isEmptyOfReady(queue) ? nextBackoff(queue) : freeAt
  if (next !== undefined && !isReporting && context.armed("turn") !== next)
    context.timer("turn", Math.max(next, context.now + 1) as Micros, turn)
  // The flush timer for long-unschedulable Pods is only armed if one can become overdue.
  if (queue.unschedulable.size === 0) return context.cancel("flush")
  if (context.armed("flush") !== undefined) return
  const at = nextOverdue(queue)
  if (at !== undefined) context.round("flush", nextOnGrid(0 as Micros, flushPeriod, at), flush)
}

/** Runs the scheduling cycle for one Pod. Returns false if the Pod no longer needs one. */
function place(state: SchedulerState, context: Context, entry: Entry): boolean {
  const pod = podOf(state, entry.key)
  if (!pod || pod.metadata.uid !== entry.uid || pod.spec.nodeName) {
    leave(state.queue, entry.uid)
    return false
  }
  if (pod.metadata.deletionTimestamp) {
    leave(state.queue, entry.uid)
    tell(state, context, {
      regarding: pod,
      type: "Warning",
      reason: "FailedScheduling",
      action: "Scheduling",
      note: `skip schedule deleting pod: ${entry.key}`,
    })
    return false
  }
  const snapshot = look(state)
  const decision = decide(defaultProfile, pod, snapshot, state.startIndex, context)
  state.startIndex = decision.startIndex
  keep(state.decisions, entry.uid, entry.key, context.now, decision)
  explain(context, pod, entry, decision, state)
  if (decision.node === undefined) giveUp(state, context, pod, entry, decision)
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
  const before = defaultProfile.plugins.flatMap((plugin) => plugin.preBind?.(pod, node, look(state)) ?? [])
  if (context.strict) checkPlacement(look(state), pod, node)
  assume(state.cluster, pod, node)
  if (before.length === 0) return sendThere(state, context, pod, { key, node })
  announce(state, context, pod, node)
  for (const write of before) send(state, context, write, { scheduling: "prepare", uid })
  state.preparing.set(uid, Object.freeze({ key, node, until: plus(context.now, preparedMax) }))
  context.timer(`prepared/${uid}`, plus(context.now, preparedPeriod), {
    type: "scheduler/prepared",
    uid,
  } satisfies Turn as Body)
}

function sendThere(
  state: SchedulerState,
  context: Context,
  pod: Pod,
  { key, node }: Pick<Preparing, "key" | "node">,
): void {
  const write = defaultProfile.plugins.map((plugin) => plugin.bind?.(pod, node)).find((each) => each !== undefined)
  if (write) send(state, context, write, { scheduling: "bind", uid: pod.metadata.uid ?? "", key, node })
}

/** Polls PreBind: binds the Pod if it is done, polls again later, or unreserves the node. */
function onPrepared(state: SchedulerState, context: Context, uid: string): void {
  const { preparing } = state
  const waiting = preparing.get(uid)
  const pod = waiting && podOf(state, waiting.key)
  if (waiting && pod?.metadata.uid === uid && !pod.metadata.deletionTimestamp) {
    const isReady = defaultProfile.plugins.every((plugin) => plugin.isPrepared?.(pod, look(state)) ?? true)
    const isLate = !isReady && context.now >= waiting.until && !context.firstRelease
    const error = isLate
      ? "context deadline exceeded"
      : defaultProfile.plugins.map((plugin) => plugin.preBindError?.(pod, waiting.node, look(state))).find(Boolean)
    if (error) {
      reportError(state, context, pod, `running PreBind plugin "VolumeBinding": binding volumes: ${error}`)
      return giveBack(state, context, uid)
    }
    if (!isReady && context.now < waiting.until)
      return context.timer(`prepared/${uid}`, plus(context.now, preparedPeriod), {
        type: "scheduler/prepared",
        uid,
      } satisfies Turn as Body)
    if (isReady) {
      preparing.delete(uid)
      return sendThere(state, context, pod, waiting)
    }
  }
  giveBack(state, context, uid)
}

/**
 * PreBind failed, for example because another Pod took the volume. Unreserves the node and retries the Pod after a
 * back-off.
 */
function giveBack(state: SchedulerState, context: Context, uid: string): void {
  const { preparing, cluster, queue } = state
  const pod = podOf(state, preparing.get(uid)?.key ?? "")
  context.cancel(`prepared/${uid}`)
  preparing.delete(uid)
  forget(cluster, uid)
  if (!pod) return leave(queue, uid)
  failed(queue, rules, uid, context.now, context.cause)
  work(state, context)
}

function giveUp(
  state: SchedulerState,
  context: Context,
  pod: Pod,
  entry: Entry,
  { message, nominated, victims, rejectedBy }: Decision,
): void {
  const { queue, cluster } = state
  const snapshot = look(state)
  // Victims that are already terminating need no requests.
  const leaving = victims.filter(({ metadata }) => !metadata.deletionTimestamp)
  if (rejectedBy.length === 0) failed(queue, rules, entry.uid, context.now, context.cause)
  else rejected(queue, entry.uid, rejectedBy, context.now, leaving.length > 0 ? "DefaultPreemption" : "")
  // Upstream writes this synchronously in the scheduling loop, unlike bindings and victim deletions.
  state.isReporting = sayUnscheduled(state, context, pod, "Unschedulable", message, nominated, { scheduling: "report" })
  tell(state, context, {
    regarding: pod,
    type: "Warning",
    reason: "FailedScheduling",
    action: "Scheduling",
    note: truncated(message),
  })
  if (nominated) makeLeave(state, context, pod, nominated, leaving, snapshot)
  if (nominated !== undefined) nominate(cluster, pod, nominated)
}

/** Handles the response to one of the scheduler's writes. */
export function onWritten(state: SchedulerState, context: Context, tag: WriteTag, heard: Heard): void {
  switch (tag.scheduling) {
    case "status":
      return
    case "prepare":
      if (state.preparing.has(tag.uid) && !isDone(heard)) giveBack(state, context, tag.uid)
      return
    case "report":
      state.isReporting = false
      return work(state, context)
    case "bind":
      onBound(state, context, tag, heard)
      return work(state, context)
    default: {
      const uid = tag.preemptor.metadata.uid ?? ""
      const next = onVictimAnswer(state, context, tag, heard)
      if (next === "wait") return
      if (next === "released") return release(state.queue, uid)
      wake(state.queue, rules, uid, context.now, context.cause)
      return work(state, context)
    }
  }
}

function onBound(
  state: SchedulerState,
  context: Context,
  { uid, key, node }: Extract<WriteTag, { scheduling: "bind" }>,
  heard: Heard,
): void {
  const { cluster, queue } = state
  const pod = podOf(state, key)
  const same = pod?.metadata.uid === uid
  if (isDone(heard)) {
    leave(queue, uid)
    if (pod && same)
      tell(state, context, {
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
  if (!pod || !same || pod.spec.nodeName) return leave(queue, uid)
  happen(state, context, { on: "pods", action: "delete", before: { ...pod, spec: { ...pod.spec, nodeName: node } } })
  failed(queue, rules, uid, context.now, context.cause)
  reportError(state, context, pod, `running Bind plugin "DefaultBinder": ${whyRefused(heard)}`)
}

function reportError(state: SchedulerState, context: Context, pod: Pod, why: string): void {
  sayUnscheduled(state, context, pod, "SchedulerError", why, "")
  tell(state, context, {
    regarding: pod,
    type: "Warning",
    reason: "FailedScheduling",
    action: "Scheduling",
    note: truncated(why),
  })
}

const isDone = (heard: Heard): boolean => heard.type === "answer" && heard.response.status < 300

function whyRefused(heard: Heard): string {
  if (heard.type === "answer")
    return String((heard.response.body as { readonly message?: string } | undefined)?.message ?? heard.response.status)
  return heard.type === "failed" ? heard.error.message : "the connection ended"
}
