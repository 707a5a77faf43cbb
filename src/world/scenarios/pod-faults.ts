import { deepFreeze } from "../../core/base/freeze.ts"
import { hashString } from "../../core/base/hash.ts"
import { parseInstant } from "../../core/base/instant.ts"
import { listAt, textAt } from "../../core/base/json-path.ts"
import { equalJson, type JsonObject } from "../../core/base/json.ts"
import type { HostId } from "../../core/sim/types.ts"
import { hostNamed } from "./agent-client.ts"
import { podRule, removeRule } from "./faults/actions.ts"
import type { ContainerFault, FaultInput, PodFault, PodNetworkFault, Process } from "./faults/fault.ts"
import { ruleEnds, sharesNodeNetwork, type PeerSettings } from "./faults/pod-network.ts"
import { containersOf } from "./faults/pods.ts"
import { sendInput, startCommand, lineName, type RunContext } from "./run-context.ts"
import type { StepState } from "./run-state.ts"
import type { FaultAction } from "./script/actions.ts"
import { podsOf, runsImage, withReplacements } from "./targets.ts"

/** The maximum number of affected processes that a fault remembers. */
const affectedMax = 500

export const nameOf = (pod: JsonObject): string => textAt(pod, "metadata", "name")

/** The machine that a Pod is bound to. */
export const hostOf = ({ context }: RunContext, pod: JsonObject): HostId | undefined =>
  hostNamed(context, textAt(pod, "spec", "nodeName"))

/**
 * Applies a fault to the Pods that it targets now. It skips what it has already done, so it can be called on every
 * tick.
 */
export function injectIntoPods(ctx: RunContext, step: string, action: FaultAction, fault: PodFault): void {
  const state = ctx.runState.steps.get(step)
  if (!state || !ctx.reader.store) return
  const { target, settings } = action
  const eligible = podsOf(ctx, fault, target).filter((pod) => fault.cannot?.(pod, settings) === undefined)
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
    const fresh = pods
      .flatMap((pod) => running(ctx, pod, fault, action))
      .filter((process) => !state.affected.includes(process))
    for (const process of fresh) sendInput(ctx, fault.inject(processOf(process), settings))
    if (fresh.length > 0) remember([...state.affected, ...fresh].slice(-affectedMax))
    if (fault.announce)
      announce(
        ctx,
        step,
        fault,
        pods.flatMap((pod) => targetedContainers(ctx, pod, fault, action)),
      )
  }
}

/** Tells the machines when the containers that a fault targets have changed. */
function announce(ctx: RunContext, step: string, fault: ContainerFault, containers: readonly string[]): void {
  const state = ctx.runState.steps.get(step)
  const before = state?.announced ?? []
  if (!state || equalJson(containers, before)) return
  for (const input of announcements(lineName(ctx.runState, step), fault, before, containers)) sendInput(ctx, input)
  ctx.runState.steps.set(step, deepFreeze({ ...state, announced: containers }))
}

function announcements(
  id: string,
  fault: ContainerFault,
  before: readonly string[],
  after: readonly string[],
): readonly FaultInput[] {
  const hosts = new Set([...before, ...after].map((container) => processOf(container).host))
  const processes = after.map(processOf)
  return [...hosts].flatMap((host) => {
    const names = processes.filter((process) => process.host === host).map(({ name }) => name)
    return fault.announce?.(host, id, Object.freeze(names)) ?? []
  })
}

/** The inputs that undo {@link injectIntoPods}. */
export function release(
  ctx: RunContext,
  step: string,
  { affected, announced = [] }: StepState,
  fault: PodFault,
  settings: unknown,
): readonly FaultInput[] {
  if ("command" in fault) return []
  const id = lineName(ctx.runState, step)
  if ("effect" in fault) return removeRule({ id })
  return [
    ...announcements(id, fault, announced, []),
    // An announced container may have started without showing in its Pod's status yet.
    ...[...affected, ...announced].flatMap((process) => fault.release?.(processOf(process), settings) ?? []),
  ]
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

/** The containers of a Pod that a fault hits, each as "HOST PROCESS". A Pod without a machine has none. */
function targetedContainers(
  ctx: RunContext,
  pod: JsonObject,
  fault: ContainerFault,
  { target, settings }: FaultAction,
): readonly string[] {
  const host = hostOf(ctx, pod)
  if (host === undefined) return []
  return containersOf(pod)
    .filter((container) => runsImage(container, target) && (fault.selects?.(container, settings) ?? true))
    .map((container) => `${host} ${nameOf(pod)}/${textAt(container, "name")}`)
}

/** The targeted containers of a Pod that have run for long enough, each as "HOST PROCESS CONTAINER-ID". */
function running(ctx: RunContext, pod: JsonObject, fault: ContainerFault, action: FaultAction): readonly string[] {
  const now = ctx.reader.epochMicros + ctx.context.now
  const targeted = targetedContainers(ctx, pod, fault, action)
  return listAt(pod, "status", "containerStatuses").flatMap((status) => {
    const since = parseInstant(textAt(status, "state", "running", "startedAt"))
    const isDue = since !== undefined && now >= since + fault.afterMicros
    const container = targeted.find((each) => each.endsWith(`/${textAt(status, "name")}`))
    return isDue && container !== undefined ? [`${container} ${textAt(status, "containerID")}`] : []
  })
}

function processOf(affected: string): Process {
  const [host = "", name = ""] = affected.split(" ")
  return { host: Number(host) as HostId, name }
}
