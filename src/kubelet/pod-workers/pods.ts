import { seconds, type Micros } from "../../base/time.ts"
import { equalJson, type Json } from "../../base/json.ts"
import type { Node } from "../../api/kinds/core/node.ts"
import type { Pod } from "../../api/kinds/core/pod/types.ts"
import type { Asker, Heard } from "../../client/api-client.ts"
import { involving } from "../../client/event-correlation.ts"
import { concerns, follow, hearInformer, informer, type Change } from "../../client/informer.ts"
import type { LocalRefused } from "../../net/local.ts"
import type { FlowTimer } from "../../sim/flows.ts"
import { nothing, type Body, type Context } from "../../sim/types.ts"
import { hearHook, hookSlept, hooksEndedWith, hooksLate, isHookOutcome, type HooksDone } from "../lifecycle/hooks.ts"
import { recordEvent, type KubeletState } from "../kubelet-state.ts"
import { explain } from "./evidence.ts"
import { newPodsState, putWorker, type PodsState, type Worker } from "./state.ts"
import {
  ensureProbes,
  hearProbe,
  isProbeOutcome,
  isProbeTurn,
  probeTurn,
  wakeProbes,
  type Finding,
} from "../prober/prober.ts"
import type { AnswersChanged, LogGrown, Outcome } from "../../containers/programs/contract.ts"
import {
  whyRefused,
  whyRefusedUnderPressure,
  whyPortTaken,
  whySysctlForbidden,
  whyWrongSystem,
  type Refusal,
} from "../lifecycle/pod-admission.ts"
import { isEnded } from "../status/pod-status.ts"
import { hearMirror, isMirrorTag, mirrorSeen, settleMirror, settleMirrors } from "../static-pods/mirror-pods.ts"
import { isDown } from "../kuberuntime/runtime-client.ts"
import { onRuntimeBody, removeStrangers } from "../kuberuntime/runtime-events.ts"
import type { ContainerEnded } from "../../containers/runtime/cri.ts"
import { podIn } from "../../containers/runtime/records.ts"
import { logEnded, logGrown } from "../server/container-logs.ts"
import { executionsEnded, hearExec, isExecOutcome } from "../server/exec.ts"
import { hearForward, isForwardOutcome } from "../server/port-forward.ts"
import { isMirror } from "../static-pods/annotations.ts"
import { onStaticBody } from "../static-pods/static-pods.ts"
import {
  hearWrite,
  isWriteTag,
  reconcileTurn,
  sayRefused,
  sayStatus,
  seenByWatch,
  writeAtTurn,
  writeTurn,
} from "../status/status-manager.ts"
import { beginTurn, endSoon, forgetPod, goOn, graceOver, isTurn, wake, wakeAtLook, wakeAtSync } from "../pleg/pleg.ts"
import { hearObjects, isWaiting, knowsObjects, podsWith, stopWaiting } from "../volumes/objects.ts"
import { reconcileSoon } from "../volumes/csi-volumes.ts"
import { hearToken, isTokenTag } from "../volumes/tokens.ts"
import { admittedPods, allocate, lastAllocation } from "../allocation/allocation.ts"
import { checkAdmission } from "../invariants.ts"

export function openPods(context: Context, name: string, asker: Asker): PodsState {
  const watched = { group: "", version: "v1", plural: "pods", namespaced: true, fieldSelector: `spec.nodeName=${name}` }
  const grid = (purpose: string): Micros => (context.now + context.draw(purpose, seconds(1))) as Micros
  return newPodsState(informer("pods", watched, asker), grid("inspection grid"), grid("work grid"))
}

export const followPods = (state: KubeletState, context: Context): void =>
  follow(context, state.net, state.client, state.pods.informer)

/** Handles a timer or message about Pods. Returns false for any other event. */
export function onPodsBody(state: KubeletState, context: Context, body: Body): boolean {
  if (isTurn(body)) beginTurn(state, context, body)
  else if (isProbeTurn(body)) onFinding(state, context, probeTurn(state, context, body))
  else if (concerns(state.pods.informer, body))
    hearInformer(context, state.net, state.client, state.pods.informer, body)
  else if (
    hearObjects(state, context, body) ||
    onStaticBody(state, context, body) ||
    onRuntimeBody(state, context, body)
  )
    return true
  else return onNamed(state, context, body)
  return true
}

function onNamed(state: KubeletState, context: Context, body: Body): boolean {
  switch (body.type) {
    case "flow/wake":
      goOn(state, context, (body as FlowTimer).flow, null)
      return true
    case "cri/ended":
      onEnded(state, context, body as ContainerEnded)
      return true
    case "log/grown":
      logGrown(state, context, (body as LogGrown).container)
      return true
    case "answers/changed":
      wakeProbes(state, context, (body as AnswersChanged).actor, false)
      return true
    case "container/outcome":
      onOutcome(state, context, body as Outcome)
      return true
    case "local/refused":
      onOutcome(state, context, { ...(body as LocalRefused), type: "container/outcome", result: { type: "refused" } })
      return true
    case "pod/grace over":
      graceOver(state, context, (body as FlowTimer).flow, false)
      return true
    case "hook/slept":
      hooksOver(state, context, hookSlept(state, context, body))
      return true
    case "pod/hooks over":
      hooksOver(state, context, hooksLate(state, context, (body as FlowTimer).flow))
      return true
    case "pods/write":
      writeTurn(state, context)
      return true
    case "pods/reconcile":
      reconcileTurn(state, context)
      return true
    default:
      return false
  }
}

/** Handles an API response or watch event about Pods. Returns false for any other. */
export function onPodsHeard(state: KubeletState, context: Context, heard: Heard): boolean {
  const { informer: own } = state.pods
  if (concerns(own, heard)) {
    const { synced } = own
    for (const change of hearInformer(context, state.net, state.client, own, heard))
      context.onBehalf(change.cause, () => onChange(state, context, change))
    retryResizes(state, context)
    if (!synced && own.synced) allPodsKnown(state, context)
  } else if (isMirrorTag(heard.tag)) hearMirror(state, context, heard, heard.tag)
  else if (isWriteTag(heard.tag)) hearWrite(state, context, heard, heard.tag)
  else if (isTokenTag(heard.tag)) goOn(state, context, hearToken(state, context, heard, heard.tag), true)
  else return onObject(state, context, hearObjects(state, context, heard))
  return true
}

/**
 * An object that Pods reference was first read or has changed. Syncs waiting for it resume, and volumes are updated at
 * the Pod's next resync.
 */
function onObject(state: KubeletState, context: Context, news: ReturnType<typeof hearObjects>): boolean {
  if (!news) return false
  if (!news.first && !news.changed) return true
  for (const uid of podsWith(state, news.key)) {
    const worker = state.pods.workers.get(uid)
    if (!worker) continue
    if (news.changed) wakeAtSync(state, context, worker)
    else if (worker.flow !== 0 && isWaiting(context, worker.flow) && knowsObjects(state, worker.pod))
      context.onBehalf(stopWaiting(state, context, worker.flow), () => goOn(state, context, worker.flow, null))
  }
  return true
}

/**
 * The Pod informer has synced. Anything still running that belongs to no API Pod or static Pod was deleted while the
 * kubelet was down.
 */
function allPodsKnown(state: KubeletState, context: Context): void {
  removeStrangers(state, context)
  if (state.volumes.isEnabled) reconcileSoon(context)
  settleMirrors(state, context)
}

/** Handles an added, updated or deleted Pod. Status-only updates come from the kubelet itself and trigger no sync. */
function onChange(state: KubeletState, context: Context, { key, object, before }: Change): void {
  const { pods } = state
  const pod = (object ?? before) as unknown as Pod
  if (isMirror(pod)) {
    if (object) mirrorSeen(state, context, pod, before as unknown as Pod | undefined)
    return settleMirror(state, context, key)
  }
  const uid = pod.metadata.uid ?? ""
  const worker = pods.workers.get(uid)
  const earlier = before as unknown as Pod | undefined
  // A new Pod has the same name, so the previous one was deleted.
  const replaced = earlier && earlier.metadata.uid !== uid ? pods.workers.get(earlier.metadata.uid ?? "") : undefined
  if (replaced) gone(state, context, replaced)
  if (!object) return worker ? gone(state, context, worker) : undefined
  if (!worker) return come(state, context, uid, pod)
  const next = allocate(state, context, worker, pod)
  seenByWatch(state, context, next, pod.metadata.resourceVersion ?? "")
  if (pod.metadata.deletionTimestamp !== undefined && next.stage === "sync") {
    explain(context, pod, "kubelet/deleted", { seconds: pod.metadata.deletionGracePeriodSeconds ?? 0 })
    return endSoon(state, context, next)
  }
  if (next.stage === "over") return writeAtTurn(state, context, uid)
  if (differs(pod, worker.deferred?.pod ?? worker.pod)) wake(state, context, next)
}

/** Whether a field that the kubelet acts on has changed. */
function differs(a: Pod, b: Pod): boolean {
  const view = ({ spec, metadata }: Pod): Json =>
    ({
      spec,
      labels: metadata?.labels ?? {},
      annotations: metadata?.annotations ?? {},
      deletion: metadata?.deletionTimestamp ?? "",
      grace: metadata?.deletionGracePeriodSeconds ?? -1,
    }) as unknown as Json
  return !equalJson(view(a), view(b))
}

function come(state: KubeletState, context: Context, uid: string, pod: Pod): void {
  const ending = pod.metadata.deletionTimestamp !== undefined || isEnded(pod.status.phase)
  const worker: Worker = {
    uid,
    pod: lastAllocation(pod),
    stage: ending ? "ending" : "sync",
    flow: 0,
    again: false,
    news: nothing,
    turnedAt: undefined,
    inspected: false,
    deleted: false,
  }
  const refusal = ending ? undefined : refusalOf(state, context, uid, pod)
  if (context.strict && !ending && !refusal) checkAdmission(state, context, pod)
  if (!refusal) return wake(state, context, allocate(state, context, worker, pod))
  explain(context, pod, "kubelet/refused", { reason: refusal.reason, message: refusal.message })
  recordEvent(state, context, {
    involved: involving({ apiVersion: "v1", kind: "Pod" }, pod.metadata),
    type: "Warning",
    reason: refusal.reason,
    message: refusal.message,
  })
  sayRefused(state, context, putWorker(state.pods, { ...worker, stage: "over" }), refusal)
}

/** Why a new Pod is rejected, if it is. A Pod that already has a sandbox was admitted earlier. */
function refusalOf(state: KubeletState, context: Context, uid: string, pod: Pod): Refusal | undefined {
  const node = state.nodes.cache.get(context.hostName) as Node | undefined
  if (!node || podIn(context.disk, uid).sandboxes.length > 0) return undefined
  const others = admittedPods(state)
  return (
    whyRefusedUnderPressure(pod, Object.keys(state.pressures)) ??
    (context.firstRelease
      ? undefined
      : (whySysctlForbidden(pod) ?? whyWrongSystem(pod) ?? whyPortTaken(pod, others))) ??
    whyRefused(pod, others, node)
  )
}

/** Retries deferred resizes, since resources may have been freed. */
function retryResizes(state: KubeletState, context: Context): void {
  for (const worker of state.pods.workers.values())
    if (worker.deferred && !allocate(state, context, worker, worker.deferred.pod).deferred) wake(state, context, worker)
}

/** The Pod object was deleted. Its running containers are still terminated. */
function gone(state: KubeletState, context: Context, worker: Worker): void {
  const next = putWorker(state.pods, worker, { deleted: true })
  if (next.stage === "over") forgetPod(state, context, next)
  else endSoon(state, context, next)
}

function onEnded(state: KubeletState, context: Context, { uid, id: ended, exitCode }: ContainerEnded): void {
  const { pods } = state
  logEnded(state, context, ended)
  executionsEnded(state, context, ended)
  for (const [flow, ids] of pods.endings.clone().entries()) {
    const left = ids.filter((id) => id !== ended)
    if (left.length === ids.length) continue
    pods.endings.set(flow, Object.freeze(left))
    if (left.length === 0) graceOver(state, context, flow, true)
  }
  const worker = pods.workers.get(uid)
  const container = podIn(context.disk, uid).containers.find(({ id }) => id === ended)?.name ?? ""
  if (worker) explain(context, worker.pod, "kubelet/ended", { container, code: exitCode })
  for (const done of hooksEndedWith(state, context, ended)) hooksOver(state, context, done)
  wakeAtLook(state, context, uid)
}

function hooksOver(state: KubeletState, context: Context, done: HooksDone | undefined): void {
  if (done) goOn(state, context, done.flow, done.failed)
}

function onOutcome(state: KubeletState, context: Context, outcome: Outcome): void {
  if (isProbeOutcome(outcome)) return onFinding(state, context, hearProbe(state, context, outcome))
  if (isExecOutcome(outcome)) hearExec(state, context, outcome)
  else if (isForwardOutcome(outcome)) hearForward(state, context, outcome)
  else if (isHookOutcome(outcome)) hooksOver(state, context, hearHook(state, context, outcome))
}

/** Handles a probe result: records its Event and, if the result changed, updates the Pod's status immediately. */
function onFinding(state: KubeletState, context: Context, finding: Finding | undefined): void {
  const worker = finding && state.pods.workers.get(finding.uid)
  if (!finding || !worker) return
  if (finding.event) {
    const involved = {
      ...involving({ apiVersion: "v1", kind: "Pod" }, worker.pod.metadata),
      fieldPath: `spec.containers{${finding.event.container}}`,
    }
    recordEvent(state, context, { involved, type: "Warning", reason: "Unhealthy", message: finding.event.message })
  }
  if (!finding.turned || worker.stage !== "sync") return
  // Probe results are reported by the sync loop, which is paused while the runtime is down.
  if (isDown(state.runtime, context.now)) return wake(state, context, worker)
  sayStatus(state, context, worker, false)
  ensureProbes(state, context, worker)
  wake(state, context, worker)
}
