import { deepFreeze } from "../../core/base/freeze.ts"
import { hashString } from "../../core/base/hash.ts"
import { textAt } from "../../core/base/json-path.ts"
import { equalJson, type JsonObject } from "../../core/base/json.ts"
import { injectIntoContainers, releaseContainers } from "./container-faults.ts"
import { podRule, removeRule } from "./faults/actions.ts"
import type { FaultInput, PodFault, PodNetworkFault } from "./faults/fault.ts"
import { ruleEnds, sharesNodeNetwork, type PeerSettings } from "./faults/pod-network.ts"
import { sendInput, startCommand, lineName, type RunContext } from "./run-context.ts"
import type { StepState } from "./run-state.ts"
import type { FaultAction } from "./script/actions.ts"
import { nameOf, podsOf, withReplacements } from "./targets.ts"
import { warnOfStep } from "./warnings.ts"

/**
 * Applies a fault to the Pods that it targets now. It skips what it has already done, so it can be called on every
 * tick.
 */
export function injectIntoPods(ctx: RunContext, step: string, action: FaultAction, fault: PodFault): void {
  const state = ctx.runState.steps.get(step)
  if (!state || !ctx.reader.store) return
  const { target, settings } = action
  const matching = podsOf(ctx, fault, target)
  const eligible = matching.filter((pod) => fault.cannot?.(pod, settings) === undefined)
  // The first Pods of a target may appear after the fault has started, as in a rollout of its image.
  if ("effect" in fault || state.affected.length === 0) warnOfUnsuitedPods(ctx, step, action, fault, matching)
  const names = withReplacements(state.names, eligible, ctx.reader.epochMicros + state.at)
  const pods = names.length === 0 ? eligible : eligible.filter((pod) => names.includes(nameOf(pod)))
  const remember = (affected: readonly string[]): void =>
    ctx.runState.steps.set(step, deepFreeze({ ...state, names, affected }))
  if ("command" in fault) {
    startCommand(ctx, `${step}/${state.at}`, fault.command(target.namespace ?? "default", pods.map(nameOf), settings))
    remember(pods.map(nameOf))
  } else if ("effect" in fault) {
    const peers = peersOf(ctx, action, fault, pods)
    const rule = ruleEnds(addressesOf(pods), peers && addressesOf(peers), settings as PeerSettings)
    const ends = [rule.from.join(), rule.to.join()]
    if (equalJson(ends, state.affected)) return
    sendInput(ctx, podRule({ id: lineName(ctx.runState, step), ...rule, effect: fault.effect(settings) }))
    remember(ends)
  } else {
    const hit = injectIntoContainers(ctx, { id: lineName(ctx.runState, step), action, fault }, state, pods)
    if (hit) ctx.runState.steps.set(step, deepFreeze({ ...state, names, ...hit }))
  }
}

/** Warns if the fault cannot act on one of the Pods, or may not have its usual effect there. */
export function warnOfUnsuitedPods(
  ctx: RunContext,
  step: string,
  { settings }: FaultAction,
  fault: PodFault,
  pods: readonly JsonObject[],
): void {
  for (const pod of pods) {
    const reason = fault.cannot?.(pod, settings) ?? fault.caveat?.(pod)
    if (reason !== undefined) return warnOfStep(ctx, step, `Pod ${nameOf(pod)} ${reason}`)
  }
}

/** The inputs that undo {@link injectIntoPods}. */
export function release(
  ctx: RunContext,
  step: string,
  state: StepState,
  fault: PodFault,
  action: FaultAction,
): readonly FaultInput[] {
  if ("command" in fault) return []
  const id = lineName(ctx.runState, step)
  return "effect" in fault ? removeRule({ id }) : releaseContainers({ id, action, fault }, state)
}

/** The Pods at the other end of a network fault; undefined if it applies to all traffic. */
export function peersOf(
  ctx: RunContext,
  { target, settings }: FaultAction,
  fault: PodNetworkFault,
  targets: readonly JsonObject[],
): readonly JsonObject[] | undefined {
  const { peers, peerNamespace, peerCount } = settings as PeerSettings
  if (peers === undefined && peerNamespace === undefined && peerCount === undefined) return undefined
  const namespace = peerNamespace ?? target.namespace ?? "default"
  const all = podsOf(ctx, fault, { selector: peers ?? "", namespace }).filter((pod) => !sharesNodeNetwork(pod))
  if (peerCount === undefined) return all
  // The rank is arbitrary but stable, so the choice changes only when Pods come or go.
  const uidOf = (pod: JsonObject): string => textAt(pod, "metadata", "uid")
  const targetUids = new Set(targets.map(uidOf))
  return all
    .filter((pod) => !targetUids.has(uidOf(pod)))
    .toSorted((a, b) => hashString(uidOf(a)) - hashString(uidOf(b)))
    .slice(0, peerCount)
}

const addressesOf = (pods: readonly JsonObject[]): readonly string[] =>
  pods.map((pod) => textAt(pod, "status", "podIP")).filter((address) => address !== "")
