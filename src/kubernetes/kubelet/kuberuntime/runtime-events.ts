import { runtimes } from "../../../machine/config/runtimes.ts"
import { refusal } from "../../../core/base/result.ts"
import type { Body, Context, ProcessStateChanged } from "../../../core/sim/types.ts"
import type { KubeletState } from "../kubelet-state.ts"
import { wakeProbes } from "../prober/prober.ts"
import {
  timeOutCalls,
  completeRuntimeCall,
  isRuntimeTag,
  onRuntimeLost,
  refusedCall,
  runtimeError,
  onRuntimeRecovered,
  stopRefused,
  type CallResult,
} from "./runtime-client.ts"
import { kubeletRuntime, podsIn } from "../../../machine/containers/runtime/records.ts"
import { closeOrphanedLogStreams } from "../server/container-logs.ts"
import { scheduleStatusCheck } from "../node-status/status-loop.ts"
import { structured } from "../../../machine/config/klog.ts"
import { log } from "../journal.ts"
import { resumeSync, resumeBlockedWorkers, finishExitWait, removePodFromNode } from "../pleg/pleg.ts"

/**
 * Handles a message or timer about the container runtime or the processes that it started. Returns false for any other.
 */
export function onRuntimeBody(state: KubeletState, context: Context, body: Body): boolean {
  switch (body.type) {
    case "cri/answer":
      resumeFlows(state, context, [completeRuntimeCall(state, body)])
      return true
    case "local/refused": {
      const { tag } = body
      const stopping = stopRefused(tag)
      if (stopping !== undefined) finishExitWait(state, context, stopping, false)
      else if (isRuntimeTag(tag))
        resumeFlows(state, context, [completeRuntimeCall(state, { tag, result: refusal(refusedCall(context)) })])
      return stopping !== undefined || isRuntimeTag(tag)
    }
    case "process/halted":
    case "process/continued":
    case "unit/ended":
    case "unit/began":
      onProcessStateChange(state, context, body)
      return true
    case "runtime/late":
      resumeFlows(state, context, timeOutCalls(state))
      return true
    case "runtime/back":
      onRuntimeBack(state, context)
      return true
    default:
      return false
  }
}

function resumeFlows(state: KubeletState, context: Context, results: readonly (CallResult | undefined)[]): void {
  for (const each of results) if (each) resumeSync(state, context, each.flow, each.result)
}

function onProcessStateChange(state: KubeletState, context: Context, { type, name, actor }: ProcessStateChanged): void {
  const isBack = type === "process/continued" || type === "unit/began"
  if (!runtimes[kubeletRuntime(context.disk)].units.includes(name)) return wakeProbes(state, context, actor, isBack)
  if (isBack) return runtimeError(context) === undefined ? onRuntimeRecovered(state, context) : undefined
  const err = runtimeError(context)
  if (err) log(context, "E", structured("kubelet.go:3247", "Container runtime sanity check failed", { err }))
  resumeFlows(state, context, onRuntimeLost(state, context, type === "unit/ended" ? "ended" : "hung"))
  scheduleStatusCheck(state, context)
}

/** Called when the kubelet notices that the runtime responds again. Resumes everything that was blocked on it. */
function onRuntimeBack(state: KubeletState, context: Context): void {
  state.runtime.lostAt = undefined
  scheduleStatusCheck(state, context)
  if (state.pods.informer.synced) removeOrphanedPods(state, context)
  resumeBlockedWorkers(state, context)
}

/**
 * Removes the Pods that the runtime has but the kubelet has no worker for. Such a Pod is neither in the API server nor
 * in a static Pod manifest.
 */
export function removeOrphanedPods(state: KubeletState, context: Context): void {
  for (const [uid] of podsIn(context.disk)) if (!state.pods.workers.has(uid)) removePodFromNode(context, uid)
  closeOrphanedLogStreams(state, context)
}
