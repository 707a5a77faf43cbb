import { deepFreeze } from "../base/freeze.ts"
import { parseInstant } from "../base/instant.ts"
import { listAt, textAt } from "../base/json-path.ts"
import { equalJson, type JsonObject } from "../base/json.ts"
import type { HostId } from "../sim/types.ts"
import { hostNamed } from "./agent-client.ts"
import { podRule, unrule } from "./faults/deeds.ts"
import type { ContainerFault, Deed, PodFault, PodNetworkFault, Process } from "./faults/fault.ts"
import { containersOf, sharesNodeNetwork } from "./faults/pods.ts"
import { act, enter, lineName, type Hand } from "./hand.ts"
import type { CueState } from "./performance.ts"
import type { FaultAct } from "./script/acts.ts"
import { podsOf, withHeirs } from "./targets.ts"

/** The maximum number of affected processes that a fault remembers. */
const struckMax = 500

export const nameOf = (pod: JsonObject): string => textAt(pod, "metadata", "name")

/** The machine that a Pod is bound to. */
export const hostOf = ({ context }: Hand, pod: JsonObject): HostId | undefined =>
  hostNamed(context, textAt(pod, "spec", "nodeName"))

/**
 * Applies a fault to the Pods that it targets now. It skips what it has already done, so it can be called on every
 * tick.
 */
export function strike(at: Hand, step: string, wanted: FaultAct, fault: PodFault): void {
  const state = at.performance.cues.get(step)
  if (!state || !at.sight.store) return
  const { target, settings } = wanted
  const eligible = podsOf(at, fault, target).filter((pod) => fault.cannot?.(pod, settings) === undefined)
  const names = withHeirs(state.names, eligible, at.sight.epochMicros + state.at)
  const pods = names.length === 0 ? eligible : eligible.filter((pod) => names.includes(nameOf(pod)))
  const remember = (struck: readonly string[]): void =>
    at.performance.cues.set(step, deepFreeze({ ...state, names, struck }))
  if ("command" in fault) {
    enter(at, `${step}/${state.at}`, fault.command(target.namespace ?? "default", pods.map(nameOf), settings))
    remember(pods.map(nameOf))
  } else if ("effect" in fault) {
    const peers = peersOf(at, wanted, fault)
    const from = addressesOf(pods)
    const to = peers ? addressesOf(peers) : ["*"]
    const ends = [from.join(), to.join()]
    if (equalJson(ends, state.struck)) return
    act(at, podRule({ id: lineName(at.performance, step), from, to, effect: fault.effect(settings) }))
    remember(ends)
  } else {
    const fresh = pods
      .flatMap((pod) => running(at, pod, fault, settings))
      .filter((process) => !state.struck.includes(process))
    for (const process of fresh) act(at, fault.strike(processOf(process), settings))
    if (fresh.length > 0) remember([...state.struck, ...fresh].slice(-struckMax))
  }
}

/** The inputs that undo {@link injectIntoPods}. */
export function release(
  at: Hand,
  step: string,
  { struck }: CueState,
  fault: PodFault,
  settings: unknown,
): readonly Deed[] {
  if ("command" in fault) return []
  if ("effect" in fault) return unrule({ id: lineName(at.performance, step) })
  return struck.flatMap((process) => fault.release?.(processOf(process), settings) ?? [])
}

/** The Pods at the other end of a network fault; undefined if it applies to all traffic. */
export function peersOf(
  at: Hand,
  { target, settings }: FaultAct,
  fault: PodNetworkFault,
): readonly JsonObject[] | undefined {
  const { peers, peerNamespace } = settings as { readonly peers?: string; readonly peerNamespace?: string }
  if (peers === undefined && peerNamespace === undefined) return undefined
  const namespace = peerNamespace ?? target.namespace ?? "default"
  return podsOf(at, fault, { selector: peers ?? "", namespace }).filter((pod) => sharesNodeNetwork(pod) === undefined)
}

const addressesOf = (pods: readonly JsonObject[]): readonly string[] =>
  pods.map((pod) => textAt(pod, "status", "podIP")).filter((address) => address !== "")

/** The containers of a Pod that have run for long enough, each as "HOST PROCESS CONTAINER-ID". */
function running(at: Hand, pod: JsonObject, fault: ContainerFault, settings: unknown): readonly string[] {
  const host = hostOf(at, pod)
  if (host === undefined) return []
  const now = at.sight.epochMicros + at.context.now
  const chosen = containersOf(pod).filter((container) => fault.selects?.(container, settings) ?? true)
  return listAt(pod, "status", "containerStatuses").flatMap((status) => {
    const since = parseInstant(textAt(status, "state", "running", "startedAt"))
    const isDue = since !== undefined && now >= since + fault.afterMicros
    return isDue && chosen.some(({ name }) => name === status["name"])
      ? [`${host} ${nameOf(pod)}/${textAt(status, "name")} ${textAt(status, "containerID")}`]
      : []
  })
}

function processOf(struck: string): Process {
  const [host = "", name = ""] = struck.split(" ")
  return { host: Number(host) as HostId, name }
}
