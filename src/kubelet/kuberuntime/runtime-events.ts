import { runtimes } from "../../config/runtimes.ts"
import { refusal } from "../../base/result.ts"
import type { LocalRefused } from "../../net/local.ts"
import type { Body, Context, ProcessTurned } from "../../sim/types.ts"
import type { KubeletState } from "../kubelet-state.ts"
import { wakeProbes } from "../prober/prober.ts"
import {
  callsLate,
  hearRuntime,
  isRuntimeTag,
  loseRuntime,
  refusedCall,
  runtimeError,
  runtimeReturns,
  stopRefused,
  type Told,
} from "./runtime-client.ts"
import type { RuntimeAnswer } from "../../containers/runtime/cri.ts"
import { kubeletRuntime, podsIn } from "../../containers/runtime/records.ts"
import { followersLeft } from "../server/container-logs.ts"
import { lookSoon } from "../node-status/status-loop.ts"
import { structured } from "../../config/klog.ts"
import { log } from "../journal.ts"
import { goOn, goOnWithAll, graceOver, takeAway } from "../pleg/pleg.ts"

/** Handles an event about the runtime or the processes that it started. Returns false for any other event. */
export function onRuntimeBody(state: KubeletState, context: Context, body: Body): boolean {
  switch (body.type) {
    case "cri/answer":
      goOnWith(state, context, [hearRuntime(state, body as RuntimeAnswer)])
      return true
    case "local/refused": {
      const { tag } = body as LocalRefused
      const stopping = stopRefused(tag)
      if (stopping !== undefined) graceOver(state, context, stopping, false)
      else if (isRuntimeTag(tag))
        goOnWith(state, context, [hearRuntime(state, { tag, result: refusal(refusedCall(context)) })])
      return stopping !== undefined || isRuntimeTag(tag)
    }
    case "process/halted":
    case "process/continued":
    case "unit/ended":
    case "unit/began":
      onTurned(state, context, body as ProcessTurned)
      return true
    case "runtime/late":
      goOnWith(state, context, callsLate(state))
      return true
    case "runtime/back":
      onBack(state, context)
      return true
    default:
      return false
  }
}

function goOnWith(state: KubeletState, context: Context, told: readonly (Told | undefined)[]): void {
  for (const each of told) if (each) goOn(state, context, each.flow, each.result)
}

function onTurned(state: KubeletState, context: Context, { type, name, actor }: ProcessTurned): void {
  const isBack = type === "process/continued" || type === "unit/began"
  if (!runtimes[kubeletRuntime(context.disk)].units.includes(name)) return wakeProbes(state, context, actor, isBack)
  if (isBack) return runtimeError(context) === undefined ? runtimeReturns(state, context) : undefined
  const err = context.firstRelease ? undefined : runtimeError(context)
  if (err) log(context, "E", structured("kubelet.go:3247", "Container runtime sanity check failed", { err }))
  goOnWith(state, context, loseRuntime(state, context, type === "unit/ended" ? "ended" : "hung"))
  lookSoon(state, context)
}

/** The kubelet has noticed that the runtime is back: resumes everything that was blocked on it. */
function onBack(state: KubeletState, context: Context): void {
  state.runtime.lostAt = undefined
  lookSoon(state, context)
  if (state.pods.informer.synced) removeStrangers(state, context)
  goOnWithAll(state, context)
}

/** Removes Pods from the runtime that are neither in the API server nor in a static Pod manifest. */
export function removeStrangers(state: KubeletState, context: Context): void {
  for (const [uid] of podsIn(context.disk)) if (!state.pods.workers.has(uid)) takeAway(context, uid)
  followersLeft(state, context)
}
