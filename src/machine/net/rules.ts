import type { Micros } from "../../core/base/time.ts"
import type { Context, HostId } from "../../core/sim/types.ts"
import { fabricOf, latencyBetween, type FabricState, type Rule } from "./places.ts"
import { enqueue } from "./bandwidth.ts"
import { isBetweenPods, type Addresses } from "./pod-rules.ts"

/** Whether a message is delivered, and with what delay. */
export type LinkOutcome =
  | { readonly type: "pass"; readonly micros: Micros; readonly losses: number; readonly duplicateMicros?: Micros }
  | { readonly type: "drop"; readonly rule: string }

/**
 * A message that is lost this many times in a row is dropped, as in a partition. If the sender retransmits it later,
 * the faults in force at that time apply.
 */
const lossesMax = 10

/**
 * Decides whether and when a message arrives, by applying the network faults (rules) at the time of sending. Random
 * numbers come from the sending process's own random streams. Returns the hop's latency and the number of lost
 * attempts, or that the message is dropped. Connections retransmit after a loss; datagrams do not.
 */
export function sampleLink(context: Context, to: HostId, addresses?: Addresses, message?: unknown): LinkOutcome {
  const state = fabricOf(context)
  const { floor, typical } = latencyBetween(state, context.host, to)
  let micros = typical > floor ? floor + context.draw("latency", 2 * (typical - floor) + 1) : floor
  if (state.rules.length === 0) return { type: "pass", micros: micros as Micros, losses: 0 }
  let losses = 0
  let duplicateMicros: number | undefined
  const onLink = to === context.host ? [] : matching(state, context.host, to)
  const onPods = addresses ? state.rules.filter((rule) => isBetweenPods(rule, addresses)) : []
  for (const { id, effect } of [...onLink, ...onPods]) {
    if (effect.type === "partition") return { type: "drop", rule: id }
    if (effect.type === "latency")
      micros += effect.extraMicros + (effect.jitterMicros > 0 ? context.draw("jitter", effect.jitterMicros) : 0)
    else if (effect.type === "loss") {
      while (losses < lossesMax && context.draw("loss", 100) < effect.percent) losses++
      if (losses === lossesMax) return { type: "drop", rule: id }
    } else if (effect.type === "bandwidth") {
      const queued = enqueue(context, `${id} ${addresses?.[0]}`, effect.bytesPerSecond, message)
      if (queued === undefined) return { type: "drop", rule: id }
      micros += queued
    } else if (effect.type === "reorder") micros += context.draw("reorder", 100) < effect.percent ? effect.byMicros : 0
    else if (effect.type === "duplicate" && context.draw("duplicate", 100) < effect.percent)
      duplicateMicros = micros + 1 + context.draw("duplicate", 1000)
  }
  return {
    type: "pass",
    micros: micros as Micros,
    losses,
    ...(duplicateMicros === undefined ? {} : { duplicateMicros: duplicateMicros as Micros }),
  }
}

/**
 * Like {@link sampleLink}, for a TCP handshake and the request that follows it: three one-way trips. The second is the
 * server's SYN-ACK, which a one-way fault between Pods treats differently.
 */
export function sampleHandshake(context: Context, to: HostId, addresses?: Addresses, message?: unknown): LinkOutcome {
  if (!addresses || !fabricOf(context).rules.some(treatsTripsDifferently)) {
    const trip = sampleLink(context, to, addresses)
    return trip.type === "drop" ? trip : { ...trip, micros: (3 * trip.micros) as Micros }
  }
  const [client, server] = addresses
  const trips: readonly (readonly [Addresses, unknown?])[] = [[addresses], [[server, client]], [addresses, message]]
  let [micros, losses] = [0, 0]
  for (const [ends, payload] of trips) {
    const trip = sampleLink(context, to, ends, payload)
    if (trip.type === "drop") return trip
    micros += trip.micros
    losses = Math.max(losses, trip.losses)
  }
  return { type: "pass", micros: micros as Micros, losses }
}

const treatsTripsDifferently = ({ pods, oneWay, external, effect }: Rule): boolean =>
  pods === true && (oneWay === true || external !== undefined || effect.type === "bandwidth")

function* matching(state: FabricState, from: HostId, to: HostId): Generator<Rule> {
  for (const rule of state.rules) {
    if (rule.pods) continue
    const forth = isEnd(state, rule.from, from) && isEnd(state, rule.to, to)
    const back = !rule.oneWay && isEnd(state, rule.from, to) && isEnd(state, rule.to, from)
    if (forth || back) yield rule
  }
}

function isEnd(state: FabricState, end: readonly string[], host: HostId): boolean {
  const place = state.places[host - 1]
  return (
    place !== undefined &&
    end.some((name) => name === "*" || name === place.name || (name !== "" && name === place.zone))
  )
}

/** Whether a partition currently drops messages from one host to another. Used by the diagram. */
export function isPartitioned(state: FabricState, from: HostId, to: HostId): boolean {
  for (const { effect } of matching(state, from, to)) if (effect.type === "partition") return true
  return false
}
