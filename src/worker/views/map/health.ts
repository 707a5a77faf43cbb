// Tells the cause of a failure from what fails because of it.
//
// A call fails if a gate of its path stops it, if its callee passes on the failure of a needed call, or if its real
// requests are seen to fail. A card with a failing call is affected. The cause is where the chain ends: at the card
// that a stop belongs to, or else at the last card whose answers fail although its own calls work.
import { baseName } from "../../../core/base/base-name.ts"
import { isServing } from "../../../teaching/diagnosis/facts/pods.ts"
import { arrowId, type MapCall, type SystemMap, type CardFault } from "../../protocol/map.ts"
import type { Failing } from "./call-meter.ts"
import { stopOf, stopOnOtherNode, faultOfEntrance, type CallStop } from "./call-stops.ts"
import type { FoundCall } from "./manifest-calls.ts"
import { hasNoEndpoints, faultOfCallee, faultOfWorkload, faultsOfOthers, faultsOfProxies } from "./own-faults.ts"
import type { System } from "./system.ts"

export interface Health extends Pick<SystemMap, "faults" | "failingSources"> {
  /** By the ID of the call. */
  readonly failures: ReadonlyMap<string, Pick<MapCall, "failure" | "policies">>
}

interface Evidence {
  /** The arrows whose real requests fail. */
  readonly failing: readonly Failing[]
  /** Whether the gates of the calls' paths may be used. */
  readonly withGates: boolean
}

interface Link {
  readonly call: FoundCall
  readonly callee: string
  readonly stop: CallStop | undefined
  readonly seen: Failing | undefined
}

function linksOf(calls: readonly FoundCall[], system: System, { failing, withGates }: Evidence): readonly Link[] {
  const seenFailing = new Map(failing.map((each) => [arrowId(each.from, each.to), each]))
  return calls.flatMap((call): Link | [] => {
    const { from, to, kind, client, stated } = call
    // Before profile 7 there is no directory, and stand-ins call nothing.
    const isMade = kind !== "unused" && kind !== "outside" && (system.ctx.directory || !stated?.isByStandIn)
    if (to === undefined || !client || !isMade || (kind === "start" && isServing(client))) return []
    const callee = system.cardOf(to)
    const seen = seenFailing.get(arrowId(from, callee))
    const plainStop = hasNoEndpoints(to, system) && seen ? { fault: undefined, isWaiting: false } : undefined
    const isInDoubt = seen !== undefined || failing.some((each) => each.to === from)
    const stop = withGates
      ? (stopOf(call, system) ?? (isInDoubt ? stopOnOtherNode(call, system) : undefined))
      : plainStop
    // An init container tries again after a pause, so its failed requests may be older than the callee's start.
    if (kind === "start" && withGates && !stop) return { call, callee, stop, seen: undefined }
    // While a system starts, nothing counts as failing until a request does.
    return { call, callee, stop: stop?.isWaiting && !seen ? undefined : stop, seen }
  })
}

/** A connection that was only seen may have been a test by hand, which is often meant to fail. */
const isNeeded = ({ call: { kind, from }, seen }: Link): boolean =>
  kind === "needed" || kind === "start" || (kind === "seen" && seen !== undefined && !from.startsWith("pods/"))

/** A Service of several workloads has a card of its own, before theirs. */
const cardsBehind = (card: string, { backends }: System): readonly string[] => [card, ...(backends[card] ?? [])]

/** A sidecar answers no requests, so its calls fail alone. */
function isByServer({ client, stated }: FoundCall): boolean {
  const containers = client?.spec.containers ?? []
  const servers = containers.filter(({ ports }) => ports?.length)
  return (servers.length > 0 ? servers : containers).some(({ name }) => name === stated?.container)
}

/** A stand-in answers HTTP with an error if one of its needed calls fails. A simulated program has its own rules. */
function failingLinks(links: readonly Link[], system: System): ReadonlySet<Link> {
  const failing = new Set(links.filter(({ stop, seen }) => stop ?? seen))
  for (const { call } of failing)
    if (call.kind === "needed" && call.stated?.isByStandIn && isByServer(call))
      for (const link of links)
        if (cardsBehind(link.callee, system).includes(call.from) && link.call.stated?.protocol !== "connection")
          failing.add(link)
  return failing
}

/** The gates are those of the newest Pod. During a rollout, older ones may still call a wrong address. */
function hasMixedVariables(key: string, { workloads }: System): boolean {
  const pods = workloads.find((workload) => workload.key === key)?.pods.filter(isServing) ?? []
  return new Set(pods.map(({ spec }) => JSON.stringify(spec.containers.map(({ env }) => env)))).size > 1
}

function nodesOf(card: string, system: System): string {
  const behind = system.workloads.filter(({ key }) => cardsBehind(card, system).includes(key))
  const nodes = new Set(behind.flatMap(({ pods }) => pods.filter(isServing).flatMap(({ spec }) => spec.nodeName ?? [])))
  return [...nodes].toSorted().slice(0, 4).join(", ") + (nodes.size > 4 ? ", …" : "")
}

/** The cards that the visitors' failing requests pass, nearest first. */
function reachedBy(sources: readonly Failing[], links: readonly Link[], system: System): readonly string[] {
  const reached = new Set(sources.filter(({ from }) => from.startsWith("users")).map(({ to }) => to))
  for (const key of reached) {
    for (const card of cardsBehind(key, system)) reached.add(card)
    for (const { call, callee, stop } of links) if (call.from === key) reached.add(stop?.fault?.key ?? callee)
  }
  return [...reached]
}

const rolePrecedence: readonly CardFault["role"][] = ["cause", "suspect", "affected"]

export function healthOf(calls: readonly FoundCall[], system: System, evidence: Evidence): Health {
  const failing = [...failingLinks(linksOf(calls, system, evidence), system)]
  const sources = evidence.failing.filter(({ from }) => !from.includes("/"))
  const reached = reachedBy(sources, failing.filter(isNeeded), system)
  const distanceOf = (key: string): number => (reached.includes(key) ? reached.indexOf(key) : reached.length)
  // A card keeps the first fault that is found, which should be the one that visitors meet.
  const needed = failing.filter(isNeeded).toSorted((a, b) => distanceOf(a.call.from) - distanceOf(b.call.from))
  const faults = new Map<string, CardFault>()
  const add = (fault: CardFault | undefined): void => {
    const known = fault && faults.get(fault.key)
    if (fault && (!known || rolePrecedence.indexOf(fault.role) < rolePrecedence.indexOf(known.role)))
      faults.set(fault.key, fault)
  }

  // A Pod that waits for its callee, or exits without it, is not the cause.
  const waitsForCallee = (key: string): boolean =>
    needed.some(({ call }) => call.from === key && (call.kind === "start" || !call.stated?.isByStandIn))
  for (const { key } of system.workloads) if (!waitsForCallee(key)) add(faultOfWorkload(key, system))
  for (const fault of [...faultsOfOthers(system), ...faultsOfProxies(system)]) add(fault)
  for (const { to, failure } of sources)
    if (evidence.withGates && failure === "silence") add(faultOfEntrance(to, system))
  for (const { call, stop } of needed) {
    const isSuspect = call.isDoubtful === true && stop?.fault?.key === call.from
    if (stop?.fault) add({ ...stop.fault, role: isSuspect || stop.isWaiting ? "suspect" : "cause" })
  }
  const callers = new Set(needed.map(({ call }) => call.from))
  const passesOn = (card: string): boolean => cardsBehind(card, system).some((each) => callers.has(each))
  const explain = (key: string, isDown: boolean, seen: Failing | undefined): void => {
    const [about, object] = [{ name: baseName(key) }, system.drawn.get(key)]
    if (cardsBehind(key, system).some((each) => faults.has(each)) || passesOn(key) || !object) return
    if (isDown) add(faultOfCallee(key, system))
    else if (seen?.failure === "error") add({ key, role: "cause", say: "errors", about })
    // Silence is the callee's fault only if the request got there, and the gates know of no other reason.
    else if (seen?.hasArrived && evidence.withGates)
      add({ key, role: "cause", say: "silent", about: { ...about, nodes: nodesOf(key, system) } })
  }
  for (const { call, callee, stop, seen } of needed) {
    const mayHaveOldAddress = seen?.failure !== "error" && hasMixedVariables(call.from, system)
    if (!stop?.fault) explain(callee, stop !== undefined, mayHaveOldAddress ? undefined : seen)
  }
  for (const seen of sources) {
    const services = Object.keys(system.backends).filter((service) => system.cardOf(service) === seen.to)
    explain(seen.to, services.length > 0 && services.every((service) => hasNoEndpoints(service, system)), seen)
  }
  // A Pod that cannot start makes no other calls, so its waiting comes first.
  const isForStart = ({ call }: Link): number => Number(call.kind === "start")
  for (const { call, callee } of needed.toSorted((a, b) => isForStart(b) - isForStart(a))) {
    const about = { name: baseName(call.from), callee: baseName(callee) }
    add({ key: call.from, role: "affected", say: call.kind === "start" ? "waits" : "callsFail", about })
  }

  // Without a known cause, the end of the chain says most.
  const isLast = (key: string): boolean => needed.some(({ call, callee }) => call.from === key && !passesOn(callee))
  const rank = ({ key, role }: CardFault): number =>
    role === "affected" ? 5 - Number(isLast(key)) : (reached.includes(key) ? 0 : 2) + Number(role === "suspect")
  const failureOf = ({ stop, callee, seen }: Link): MapCall["failure"] => {
    // A failed lookup never gets near the callee, so no mark stands there.
    if (stop?.fault?.say === "dnsDown" || stop?.fault?.say === "dnsPolicy") return "passes"
    if (stop) return stop.policies ? "blocked" : "stops"
    return seen && !passesOn(callee) ? "stops" : "passes"
  }
  return {
    faults: [...faults.values()]
      .map((fault): CardFault => (reached.includes(fault.key) ? { ...fault, reachesVisitors: true } : fault))
      .toSorted((a, b) => rank(a) - rank(b) || (a.role === "affected" ? 0 : distanceOf(a.key) - distanceOf(b.key))),
    failingSources: sources.map(({ from, to }) => ({ source: from, card: to })),
    failures: new Map(
      failing.map((link) => [link.call.id, { failure: failureOf(link), policies: link.stop?.policies }]),
    ),
  }
}

export const noHealth: Health = { faults: [], failingSources: [], failures: new Map() }
