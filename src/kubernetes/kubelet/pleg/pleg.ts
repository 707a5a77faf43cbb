import { prefixEnd } from "../../../core/base/table.ts"
import { millis, minutes, nextOnGrid, seconds, type Micros } from "../../../core/base/time.ts"
import { drop, resume, start, type FlowDriver } from "../../../core/sim/flows.ts"
import { nothing, type Body, type Context } from "../../../core/sim/types.ts"
import { deadlineOf } from "../lifecycle/active-deadline.ts"
import { podGraceSeconds } from "../lifecycle/grace-period.ts"
import { forgetHooks } from "../lifecycle/hooks.ts"
import type { KubeletState } from "../kubelet-state.ts"
import type { SyncRequest, SyncResult } from "../pod-workers/sync-requests.ts"
import { podOfFlow, syncDriver } from "../pod-workers/sync-driver.ts"
import { backoffKeyPrefix } from "../kuberuntime/backoff.ts"
import { defaultDelays } from "../../../machine/containers/delays.ts"
import { putWorker, type Worker } from "../pod-workers/state.ts"
import { ensureProbes } from "../prober/prober.ts"
import { resyncWait, type SyncFailure } from "../pod-workers/resync.ts"
import { isBlockedByRuntime, sendToRuntime } from "../kuberuntime/runtime-client.ts"
import { isStatic, nameOf } from "../static-pods/annotations.ts"
import { forgetStatus, queueWrite } from "../status/status-manager.ts"
import { registerPod, stopWaiting, unregisterPod } from "../volumes/objects.ts"
import { stopAwaitingMount } from "../volumes/retry-mounts.ts"
import { removeVolumes } from "../volumes/pod-volumes.ts"
import { forgetTokens, tokensDue } from "../volumes/tokens.ts"

interface SyncTimer {
  readonly type: "pod/turn"
  readonly uid: string
}

/** Timer to re-sync a static Pod and its mirror Pod. */
export interface StaticTimer {
  readonly type: "static/settle"
  readonly key: string
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    pleg: SyncTimer | StaticTimer
  }
}

/**
 * Every second, the kubelet's Pod Lifecycle Event Generator (PLEG) lists the runtime's containers, and the kubelet
 * checks for Pods that are due for a sync. Ticks that would find nothing are not simulated.
 */
const relistPeriod = seconds(1)
/**
 * The delay before the next sync when a sync has changed something. The runtime is then inspected almost immediately,
 * without waiting for a relist.
 */
const inspectMicros = millis(5)

/**
 * A sync that is due further ahead than this is treated as periodic work, such as a token renewal. The value is just
 * above the longest back-off, five minutes.
 */
const periodicThresholdMicros = minutes(6)

export const isSyncTimer = (body: Body): body is SyncTimer => body.type === "pod/turn"

/**
 * A sync runs as a generator flow (see `core/sim/flows.ts`), which stores the result of each of its requests. This limit on
 * the number of results is enough for the largest Pod that fits in an API request.
 */
const resultsMax = 100_000

const podDriver: FlowDriver<SyncRequest, KubeletState> = {
  ...syncDriver,
  resultsMax,
  done: (state, context, _flow, record, result) => onSyncDone(state, context, podOfFlow(record), result as SyncResult),
}

/** Resumes a sync flow with the result that it was waiting for. */
export const resumeSync = (state: KubeletState, context: Context, flow: number, result: unknown): void =>
  resume(podDriver, state, context, flow, result)

/**
 * Resumes a flow that waits for containers to exit. `all` is true if they all have exited, and false if the wait timed
 * out or the runtime refused the call to stop them.
 */
export function finishExitWait(state: KubeletState, context: Context, flow: number, all: boolean): void {
  if (!state.pods.exitWaits.delete(flow)) return
  context.cancel(`ending/${flow}`)
  resumeSync(state, context, flow, all)
}

/**
 * Schedules a sync of the Pod at `at` or as soon as possible after it, but never before the runtime has been inspected
 * since the last sync. Records the current event as the sync's cause, unless it already has one.
 */
export function scheduleSync(
  state: KubeletState,
  context: Context,
  { uid }: Worker,
  at: Micros = (context.now + 1) as Micros,
): void {
  const worker = state.pods.workers.get(uid)
  if (worker && worker.stage !== "over")
    requeue(
      state,
      context,
      worker.cause === nothing ? putWorker(state.pods, worker, { cause: context.cause }) : worker,
      at,
    )
}

/** Like {@link scheduleSync}, but records no cause. Used for periodic syncs and retries. */
function requeue(state: KubeletState, context: Context, worker: Worker, at: Micros): void {
  if (worker.flow !== 0) return void putWorker(state.pods, worker, { syncQueued: true })
  const relistAt =
    worker.inspected || worker.turnedAt === undefined
      ? 0
      : nextOnGrid(state.pods.relistOrigin, relistPeriod, worker.turnedAt)
  const due = Math.max(at, relistAt, context.now + 1) as Micros
  const armed = context.armed(`pod/${worker.uid}`)
  if (armed !== undefined && armed <= due) return
  const timer: SyncTimer = { type: "pod/turn", uid: worker.uid }
  // A sync this far ahead is periodic work, so the current event is not recorded as its cause.
  if (due > context.now + periodicThresholdMicros) context.backgroundTimer(`pod/${worker.uid}`, due, timer)
  else context.timer(`pod/${worker.uid}`, due, timer)
}

/** Schedules a sync for the next PLEG relist, after a change in the runtime. */
export function syncAtRelist(state: KubeletState, context: Context, uid: string): void {
  const worker = state.pods.workers.get(uid)
  if (worker) scheduleSync(state, context, worker, nextOnGrid(state.pods.relistOrigin, relistPeriod, context.now))
}

/**
 * Schedules the Pod's periodic resync, which recurs every 60 to 90 s after its last sync. Used for changes that the
 * kubelet only notices at a resync, such as an updated ConfigMap.
 */
export function syncAtResync(state: KubeletState, context: Context, worker: Worker): void {
  const period = (resyncWait(undefined) + context.draw("resync", resyncWait(undefined) / 2)) as Micros
  scheduleSync(
    state,
    context,
    worker,
    nextOnGrid(
      state.pods.workOrigin,
      relistPeriod,
      (nextOnGrid(worker.turnedAt ?? context.now, period, context.now) - 1) as Micros,
    ),
  )
}

/** Starts the worker's sync, unless one is running or the runtime blocks it. */
export function startSync(state: KubeletState, context: Context, { uid }: SyncTimer): void {
  const { pods } = state
  const worker = pods.workers.get(uid)
  if (!worker || worker.flow !== 0 || worker.stage === "over") return
  if (isBlockedByRuntime(state, context.now, worker.turnedAt)) return void putWorker(pods, worker, { syncQueued: true })
  const started = putWorker(pods, worker, { flow: pods.flows.next, syncQueued: false, cause: nothing })
  context.onBehalf(worker.cause, () => runSync(state, context, started))
}

function runSync(state: KubeletState, context: Context, worker: Worker): void {
  const { config } = state
  const { uid } = worker
  if (worker.stage === "sync") {
    registerPod(state, context, worker.pod)
    ensureProbes(state, context, worker)
  }
  const delays = { ...defaultDelays, ...config.delays }
  // A hard eviction does not wait for the Pod's grace period.
  const graceSeconds = podGraceSeconds(worker.pod, worker.eviction && (worker.eviction.graceSeconds ?? 0))
  start(podDriver, state, context, worker.stage, { uid, delays, graceSeconds })
}

/** Advances the worker's stage after a sync, and schedules the next sync if one is needed. */
function onSyncDone(state: KubeletState, context: Context, uid: string, result: SyncResult): void {
  const worker = state.pods.workers.get(uid)
  if (!worker) return
  const done = { flow: 0, turnedAt: context.now, inspected: false }
  if (worker.stage === "sync" && result.ended)
    return advance(state, context, putWorker(state.pods, worker, done), "ending")
  if (worker.stage === "ending" && result.ended)
    return advance(state, context, putWorker(state.pods, worker, done), "cleaning")
  if (worker.stage === "cleaning")
    return finishWorker(state, context, putWorker(state.pods, worker, { ...done, stage: "over" }))
  const reinspect = result.changed && result.failure === undefined
  const next = putWorker(state.pods, worker, { ...done, inspected: reinspect })
  if (reinspect) scheduleSync(state, context, next, (context.now + inspectMicros) as Micros)
  else if (worker.syncQueued) scheduleSync(state, context, next)
  if (result.failure) requeue(state, context, next, dueAfter(state, context, result.failure))
  const renewal = tokensDue(state, worker.pod)
  if (renewal !== undefined) requeue(state, context, next, renewal)
  const deadline = worker.stage === "sync" ? deadlineOf(state, context, worker.pod) : undefined
  if (deadline !== undefined)
    requeue(state, context, next, nextOnGrid(state.pods.workOrigin, relistPeriod, (deadline - 1) as Micros))
  // After a failed sync, sync again at the next relist if there may be something new to report, such as a new sandbox
  // or a container that exited during the sync.
  if (result.failure && (result.changed || isStatusStale(state, worker))) syncAtRelist(state, context, worker.uid)
}

/** Whether the Pod's status may lag behind the runtime, which is assumed for as long as the status has no Pod IP. */
function isStatusStale({ pods }: KubeletState, { uid }: Worker): boolean {
  return pods.statuses.get(uid)?.status.podIP === undefined
}

function dueAfter({ pods }: KubeletState, context: Context, failure: SyncFailure): Micros {
  const wait = resyncWait(failure)
  const jitter = context.draw("resync", Math.max(1, Math.floor(wait / 2)))
  return nextOnGrid(pods.workOrigin, relistPeriod, (context.now + wait + jitter - 1) as Micros)
}

function advance(state: KubeletState, context: Context, worker: Worker, stage: Worker["stage"]): void {
  scheduleSync(state, context, putWorker(state.pods, worker, { stage }))
}

/** Moves the Pod to termination, cancelling any sync in progress. */
export function terminatePod(state: KubeletState, context: Context, worker: Worker): void {
  if (worker.stage !== "sync") return
  const { flow } = worker
  const next = putWorker(state.pods, worker, { stage: "ending", flow: 0, syncQueued: false })
  if (flow !== 0) {
    drop(podDriver, state, context, flow)
    context.cancel(`ending/${flow}`)
    stopWaiting(state, context, flow)
    stopAwaitingMount(context, flow)
    state.pods.exitWaits.delete(flow)
    forgetHooks(state, context, flow)
  }
  // After a cancelled sync, the runtime counts as inspected, so the next sync does not wait for a relist.
  scheduleSync(state, context, flow === 0 ? next : putWorker(state.pods, next, { inspected: true }))
}

/** Cleans up after a worker's last sync. The worker's state is kept until the Pod object is deleted. */
function finishWorker(state: KubeletState, context: Context, worker: Worker): void {
  unregisterPod(state, context, worker.pod)
  if (worker.deleted) return forgetPod(state, context, worker)
  // The containers of an evicted Pod are removed at once, with their logs, to free the disk.
  if (worker.eviction) removePodFromNode(context, worker.uid)
  queueWrite(state, context, worker.uid)
}

export function scheduleStaticSync(context: Context, key: string, at: Micros): void {
  const timer: StaticTimer = { type: "static/settle", key }
  context.timer(`static/${key}`, at, timer)
}

/** Syncs the Pods that were blocked while the runtime was unavailable. */
export function resumeBlockedWorkers(state: KubeletState, context: Context): void {
  for (const worker of state.pods.workers.values())
    if (worker.syncQueued && worker.flow === 0 && worker.stage !== "over")
      requeue(state, context, worker, (context.now + 1) as Micros)
}

/** Removes a Pod's sandbox, containers and volumes from the node, even if containers are still running. */
export function removePodFromNode(context: Context, uid: string): void {
  sendToRuntime(context, { type: "cri/RemovePodSandbox", uid })
  removeVolumes(context, uid)
}

/** Drops all state of a Pod that is deleted and fully stopped. A static Pod's manifest may then start a replacement. */
export function forgetPod(state: KubeletState, context: Context, { uid, pod }: Worker): void {
  const { pods } = state
  pods.workers.delete(uid)
  const restarts = backoffKeyPrefix(pod)
  for (const key of pods.backoffs.keys(restarts, prefixEnd(restarts))) pods.backoffs.delete(key)
  for (const table of [pods.failures, pods.pullErrors, pods.pullBackoffs])
    for (const key of table.keys(`${uid}/`, `${uid}0`)) table.delete(key)
  forgetStatus(state, uid)
  forgetTokens(state, uid)
  context.cancel(`pod/${uid}`)
  removePodFromNode(context, uid)
  if (isStatic(pod)) scheduleStaticSync(context, nameOf(pod), (context.now + 1) as Micros)
}
