import { noteFlow } from "../../../machine/net/conntrack.ts"
import { retryOpen } from "../../../machine/net/exchange.ts"
import type { Reply } from "../prober/connection.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { equalJson, type Json } from "../../../core/base/json.ts"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Requester, ApiReply } from "../../client/api-client.ts"
import { involving } from "../../client/event-correlation.ts"
import { isForInformer, startInformer, onInformerInput, informer, type Change } from "../../client/informer.ts"
import { nothing, type Body, type Context } from "../../../core/sim/types.ts"
import {
  onHookOutcome,
  onSleepHookDone,
  hooksEndedWith,
  onHooksTimeout,
  isHookOutcome,
  type HooksDone,
} from "../lifecycle/hooks.ts"
import { containerFieldPath } from "../container-field-path.ts"
import { recordEvent, type KubeletState } from "../kubelet-state.ts"
import { explain } from "./evidence.ts"
import { newPodsState, putWorker, type PodsState, type Worker } from "./state.ts"
import {
  ensureProbes,
  onProbeOutcome,
  isProbeOutcome,
  isProbeTimer,
  onProbeTimer,
  wakeProbes,
  type ProbeUpdate,
} from "../prober/prober.ts"
import type { Outcome } from "../../../machine/containers/programs/contract.ts"
import {
  whyRefused,
  whyRefusedUnderPressure,
  whyPortTaken,
  whySysctlForbidden,
  whyWrongOs,
  type Refusal,
} from "../lifecycle/pod-admission.ts"
import { isTerminalPhase } from "../status/pod-status.ts"
import { onMirrorResponse, isMirrorTag, onMirrorEvent, syncMirror, syncMirrors } from "../static-pods/mirror-pods.ts"
import { isDown } from "../kuberuntime/runtime-client.ts"
import { onRuntimeBody, removeOrphanedPods } from "../kuberuntime/runtime-events.ts"
import type { ContainerEnded } from "../../../machine/containers/runtime/cri.ts"
import { podIn } from "../../../machine/containers/runtime/records.ts"
import { logEnded, logGrown } from "../server/container-logs.ts"
import { executionsEnded, onExecOutcome, isExecOutcome } from "../server/exec.ts"
import { onForwardOutcome, isForwardOutcome } from "../server/port-forward.ts"
import { isMirror } from "../static-pods/annotations.ts"
import { onStaticBody } from "../static-pods/static-pods.ts"
import {
  onWriteResponse,
  isWriteTag,
  reconcileStatuses,
  setRejectedStatus,
  updatePodStatus,
  onPodWatchEvent,
  queuePeriodicWrite,
  writeNextStatus,
} from "../status/status-manager.ts"
import {
  startSync,
  terminatePod,
  forgetPod,
  resumeSync,
  finishExitWait,
  isSyncTimer,
  scheduleSync,
  syncAtRelist,
  syncAtResync,
} from "../pleg/pleg.ts"
import { onObjectWatchEvent, isWaiting, areObjectsSynced, podsWith, stopWaiting } from "../volumes/objects.ts"
import { reconcileSoon } from "../volumes/csi-volumes.ts"
import { onTokenResponse, isTokenTag } from "../volumes/tokens.ts"
import { admittedPods, allocate, lastAllocation } from "../allocation/allocation.ts"
import { checkAdmission } from "../invariants.ts"

export function openPods(context: Context, name: string, requester: Requester): PodsState {
  const watched = { group: "", version: "v1", plural: "pods", namespaced: true, fieldSelector: `spec.nodeName=${name}` }
  const grid = (purpose: string): Micros => (context.now + context.draw(purpose, seconds(1))) as Micros
  return newPodsState(informer("pods", watched, requester), grid("inspection grid"), grid("work grid"))
}

export const watchPods = (state: KubeletState, context: Context): void =>
  startInformer(context, state.net, state.client, state.pods.informer)

/** Handles a timer or message about Pods. Returns false for any other event. */
export function onPodsBody(state: KubeletState, context: Context, body: Body): boolean {
  if (isSyncTimer(body)) startSync(state, context, body)
  else if (isProbeTimer(body)) onProbeUpdate(state, context, onProbeTimer(state, context, body))
  else if (isForInformer(state.pods.informer, body))
    onInformerInput(context, state.net, state.client, state.pods.informer, body)
  else if (
    onObjectWatchEvent(state, context, body) ||
    onStaticBody(state, context, body) ||
    onRuntimeBody(state, context, body)
  )
    return true
  else return dispatchByType(state, context, body)
  return true
}

function dispatchByType(state: KubeletState, context: Context, body: Body): boolean {
  switch (body.type) {
    case "flow/wake":
      resumeSync(state, context, body.flow, null)
      return true
    case "cri/ended":
      onContainerExited(state, context, body)
      return true
    case "log/grown":
      logGrown(state, context, body.container)
      return true
    case "answers/changed":
      wakeProbes(state, context, body.actor, false)
      return true
    case "container/outcome":
      onOutcome(state, context, body)
      return true
    case "exchange/again":
      retryOpen(context, body)
      return true
    case "exchange/failed":
      onHandlerReply(state, context, body)
      return true
    case "local/refused":
      onOutcome(state, context, { ...body, type: "container/outcome", result: { type: "refused" } })
      return true
    case "pod/grace over":
      finishExitWait(state, context, body.flow, false)
      return true
    case "hook/slept":
      resumeAfterHooks(state, context, onSleepHookDone(state, context, body))
      return true
    case "pod/hooks over":
      resumeAfterHooks(state, context, onHooksTimeout(state, context, body.flow))
      return true
    case "pods/write":
      writeNextStatus(state, context)
      return true
    case "pods/reconcile":
      reconcileStatuses(state, context)
      return true
    default:
      return false
  }
}

/** Handles an API response or watch event about Pods. Returns false for any other. */
export function onPodsApiEvent(state: KubeletState, context: Context, event: ApiReply): boolean {
  const { informer: own } = state.pods
  if (isForInformer(own, event)) {
    const { synced } = own
    for (const change of onInformerInput(context, state.net, state.client, own, event))
      context.onBehalf(change.cause, () => onChange(state, context, change))
    retryResizes(state, context)
    if (!synced && own.synced) onPodsSynced(state, context)
  } else if (isMirrorTag(event.tag)) onMirrorResponse(state, context, event, event.tag)
  else if (isWriteTag(event.tag)) onWriteResponse(state, context, event, event.tag)
  else if (isTokenTag(event.tag)) resumeSync(state, context, onTokenResponse(state, context, event, event.tag), true)
  else return onObject(state, context, onObjectWatchEvent(state, context, event))
  return true
}

/**
 * Handles a watch update for an object that Pods reference, such as a ConfigMap. When the object is first read, the
 * syncs that wait for it resume. When it changes, the Pods' volumes are updated at their next resync. Returns false if
 * `update` is undefined.
 */
function onObject(state: KubeletState, context: Context, update: ReturnType<typeof onObjectWatchEvent>): boolean {
  if (!update) return false
  if (!update.first && !update.changed) return true
  for (const uid of podsWith(state, update.key)) {
    const worker = state.pods.workers.get(uid)
    if (!worker) continue
    if (update.changed) syncAtResync(state, context, worker)
    else if (worker.flow !== 0 && isWaiting(context, worker.flow) && areObjectsSynced(state, worker.pod))
      context.onBehalf(stopWaiting(state, context, worker.flow), () => resumeSync(state, context, worker.flow, null))
  }
  return true
}

/**
 * Called once the Pod informer has synced. A Pod in the runtime that is neither in the API server nor a static Pod was
 * deleted while the kubelet was down, and is removed.
 */
function onPodsSynced(state: KubeletState, context: Context): void {
  removeOrphanedPods(state, context)
  reconcileSoon(context)
  syncMirrors(state, context)
}

/** Handles an added, updated or deleted Pod. Status-only updates come from the kubelet itself and trigger no sync. */
function onChange(state: KubeletState, context: Context, { key, object, before }: Change): void {
  const { pods } = state
  const pod = (object ?? before) as Pod
  if (isMirror(pod)) {
    if (object) onMirrorEvent(state, context, pod, before as Pod | undefined)
    return syncMirror(state, context, key)
  }
  const uid = pod.metadata.uid ?? ""
  const worker = pods.workers.get(uid)
  const earlier = before as Pod | undefined
  // A new Pod has the same name, so the previous one was deleted.
  const replaced = earlier && earlier.metadata.uid !== uid ? pods.workers.get(earlier.metadata.uid ?? "") : undefined
  if (replaced) onPodDeleted(state, context, replaced)
  if (!object) return worker ? onPodDeleted(state, context, worker) : undefined
  if (!worker) return onPodAdded(state, context, uid, pod)
  const next = allocate(state, context, worker, pod)
  onPodWatchEvent(state, context, next, pod.metadata.resourceVersion ?? "")
  if (pod.metadata.deletionTimestamp !== undefined && next.stage === "sync") {
    explain(context, pod, "kubelet/deleted", { seconds: pod.metadata.deletionGracePeriodSeconds ?? 0 })
    return terminatePod(state, context, next)
  }
  if (next.stage === "over") return queuePeriodicWrite(state, context, uid)
  if (differs(pod, worker.deferred?.pod ?? worker.pod)) scheduleSync(state, context, next)
}

/** Whether a field that the kubelet acts on has changed. */
function differs(a: Pod, b: Pod): boolean {
  const view = ({ spec, metadata }: Pod): Json => ({
    spec,
    labels: metadata?.labels ?? {},
    annotations: metadata?.annotations ?? {},
    deletion: metadata?.deletionTimestamp ?? "",
    grace: metadata?.deletionGracePeriodSeconds ?? -1,
  })
  return !equalJson(view(a), view(b))
}

function onPodAdded(state: KubeletState, context: Context, uid: string, pod: Pod): void {
  const ending = pod.metadata.deletionTimestamp !== undefined || isTerminalPhase(pod.status.phase)
  const worker: Worker = {
    uid,
    pod: lastAllocation(pod),
    stage: ending ? "ending" : "sync",
    flow: 0,
    syncQueued: false,
    cause: nothing,
    turnedAt: undefined,
    inspected: false,
    deleted: false,
  }
  const refusal = ending ? undefined : refusalOf(state, context, uid, pod)
  if (context.strict && !ending && !refusal) checkAdmission(state, context, pod)
  if (!refusal) return scheduleSync(state, context, allocate(state, context, worker, pod))
  explain(context, pod, "kubelet/refused", { reason: refusal.reason, message: refusal.message })
  recordEvent(state, context, {
    involved: involving({ apiVersion: "v1", kind: "Pod" }, pod.metadata),
    type: "Warning",
    reason: refusal.reason,
    message: refusal.message,
  })
  setRejectedStatus(state, context, putWorker(state.pods, { ...worker, stage: "over" }), refusal)
}

/**
 * Why the kubelet rejects a new Pod; undefined if it admits the Pod. Nothing is checked if the Node is not cached yet,
 * or if the Pod has a sandbox and so was admitted earlier.
 */
function refusalOf(state: KubeletState, context: Context, uid: string, pod: Pod): Refusal | undefined {
  const node = state.nodes.cache.get(context.hostName) as Node | undefined
  if (!node || podIn(context.disk, uid).sandboxes.length > 0) return undefined
  const others = admittedPods(state)
  return (
    whyRefusedUnderPressure(pod, Object.keys(state.pressures)) ??
    whySysctlForbidden(pod) ??
    whyWrongOs(pod) ??
    whyPortTaken(pod, others) ??
    whyRefused(pod, others, node)
  )
}

/** Retries the in-place resizes that did not fit on the node, since resources may have been freed. */
function retryResizes(state: KubeletState, context: Context): void {
  for (const worker of state.pods.workers.values())
    if (worker.deferred && !allocate(state, context, worker, worker.deferred.pod).deferred)
      scheduleSync(state, context, worker)
}

/** Handles the deletion of the Pod object. Any containers that are still running are terminated first. */
function onPodDeleted(state: KubeletState, context: Context, worker: Worker): void {
  const next = putWorker(state.pods, worker, { deleted: true })
  if (next.stage === "over") forgetPod(state, context, next)
  else terminatePod(state, context, next)
}

function onContainerExited(state: KubeletState, context: Context, { uid, id: ended, exitCode }: ContainerEnded): void {
  const { pods } = state
  logEnded(state, context, ended)
  executionsEnded(state, context, ended)
  for (const [flow, ids] of pods.exitWaits.clone().entries()) {
    const left = ids.filter((id) => id !== ended)
    if (left.length === ids.length) continue
    pods.exitWaits.set(flow, Object.freeze(left))
    if (left.length === 0) finishExitWait(state, context, flow, true)
  }
  const worker = pods.workers.get(uid)
  const container = podIn(context.disk, uid).containers.find(({ id }) => id === ended)?.name ?? ""
  if (worker) explain(context, worker.pod, "kubelet/ended", { container, code: exitCode })
  for (const done of hooksEndedWith(state, context, ended)) resumeAfterHooks(state, context, done)
  syncAtRelist(state, context, uid)
}

function resumeAfterHooks(state: KubeletState, context: Context, done: HooksDone | undefined): void {
  if (done) resumeSync(state, context, done.flow, done.failed)
}

function onOutcome(state: KubeletState, context: Context, outcome: Outcome): void {
  if (isExecOutcome(outcome)) onExecOutcome(state, context, outcome)
  else if (isForwardOutcome(outcome)) onForwardOutcome(state, context, outcome)
  else onHandlerReply(state, context, outcome)
}

/** Handles the reply to a probe or a hook. */
function onHandlerReply(state: KubeletState, context: Context, reply: Reply): void {
  if (reply.passed) noteFlow(context, reply.passed.flow, reply.type === "exchange/failed" ? "refused" : "over")
  if (isProbeOutcome(reply)) return onProbeUpdate(state, context, onProbeOutcome(state, context, reply))
  if (!isHookOutcome(reply)) return
  const done = onHookOutcome(state, context, reply, (uid, warning) => {
    const metadata = state.pods.workers.get(uid)?.pod.metadata
    const involved = metadata && involving({ apiVersion: "v1", kind: "Pod" }, metadata)
    if (involved) recordEvent(state, context, { involved, type: "Warning", ...warning })
  })
  resumeAfterHooks(state, context, done)
}

/**
 * Records a probe's Event, if it has one. If the probe's result changed and the Pod is not terminating, also updates
 * the Pod's status and schedules a sync.
 */
function onProbeUpdate(state: KubeletState, context: Context, update: ProbeUpdate | undefined): void {
  const worker = update && state.pods.workers.get(update.uid)
  if (!update || !worker) return
  if (update.event) {
    const involved = {
      ...involving({ apiVersion: "v1", kind: "Pod" }, worker.pod.metadata),
      fieldPath: containerFieldPath(worker.pod, update.event.container),
    }
    const { reason = "Unhealthy", message } = update.event
    recordEvent(state, context, { involved, type: "Warning", reason, message })
  }
  if (!update.changed || worker.stage !== "sync") return
  // Probe results are reported by the sync loop, which is paused while the runtime is down.
  if (isDown(state.runtime, context.now)) return scheduleSync(state, context, worker)
  updatePodStatus(state, context, worker, false)
  ensureProbes(state, context, worker)
  scheduleSync(state, context, worker)
}
