// The map's lines: the ways in, the calls, and the references between cards that stand side by side.
import { groupBy } from "../../../../core/base/group.ts"
import type { GraphEdge } from "../../../../worker/protocol/diagram.ts"
import { arrowId, cardOfStop, type MapCall } from "../../../../worker/protocol/map.ts"
import type { DrawnLink } from "../layered/graph.ts"
import type { Link } from "../layout/wire.ts"
import type { EntranceNode } from "./entrances.ts"
import type { MapFacts } from "./facts.ts"
import type { Nodes } from "./nodes.ts"

type Style = Omit<Link, "from" | "to">

const affectedColour = "var(--affected)"
/** So many workloads must call a card as optional before those arrows are folded away. */
const foldedCallersMin = 3
/** An owner of more closed cards than this has no arrows to them. */
const ownedMax = 3

/** By the ID of a collector of traces or metrics, how many workloads call it. */
export function collectorsOf({ system }: MapFacts, { nodeOf }: Nodes): ReadonlyMap<string, number> {
  const optional = system.calls.filter(({ kind }) => kind === "optional")
  const callers = [...groupBy(optional, ({ to = "" }) => nodeOf.get(to) ?? "")].map(
    ([id, calls]) => [id, new Set(calls.map(({ from }) => from)).size] as const,
  )
  return new Map(callers.filter(([id, count]) => id !== "" && count >= foldedCallersMin))
}

const hasFault = ({ system }: MapFacts): boolean => system.faults.length > 0

function styleOfCall({ id, from, to = "", kind, failure, isDoubtful }: MapCall, facts: MapFacts): Style {
  const stroke = kind === "optional" ? "dotted" : isDoubtful || kind === "unused" ? "dashed" : "solid"
  const common = {
    purpose: "flow",
    state: "active",
    stroke,
    choice: id,
    isBlocked: failure === "blocked",
    isStopped: failure === "stops",
  } as const
  if (id === facts.chosenCall) return { ...common, emphasis: "strong", colour: "var(--accent)" }
  if (!failure) return { ...common, emphasis: kind === "unused" || hasFault(facts) ? "faint" : undefined }
  if (kind === "optional") return { ...common, colour: affectedColour }
  const isSuspect = facts.system.faults.some(
    ({ key, role }) => role === "suspect" && (key === from || key === cardOfStop(to, facts.system.backends)),
  )
  if (failure === "passes" || isSuspect) return { ...common, emphasis: "strong", colour: affectedColour }
  return { ...common, state: "broken", emphasis: "strong" }
}

const strengthOf = ({ kind, failure }: MapCall): number =>
  (failure && kind !== "optional" ? 10 : 0) + ["outside", "unused", "optional", "seen", "start", "needed"].indexOf(kind)

/** The calls from one card to another share an arrow, which shows the one that matters most. */
function callArrows(facts: MapFacts, map: Nodes): readonly DrawnLink[] {
  const collectors = collectorsOf(facts, map)
  // A collector also reads metrics from parts of the system. Those arrows would put it before the entrance.
  const needed = facts.system.calls.filter(({ kind, from }) => kind !== "optional" && !collectors.has(from))
  const system = new Set(needed.flatMap(({ from, to = "" }) => [from, map.nodeOf.get(to)]))
  const ends = facts.system.calls.flatMap((call) => {
    const [from, to] = [map.nodeOf.get(call.from), map.nodeOf.get(call.to ?? "")]
    const isFolded =
      call.kind === "optional" && (collectors.has(to ?? "") || (collectors.has(from ?? "") && system.has(to)))
    return from && to && from !== to && !isFolded ? { call, from, to } : []
  })
  const isChosen = ({ id }: MapCall): number => Number(id === facts.chosenCall)
  return [...groupBy(ends, ({ from, to }) => arrowId(from, to)).values()].flatMap((alike) => {
    const [first] = alike.toSorted(
      (a, b) => isChosen(b.call) - isChosen(a.call) || strengthOf(b.call) - strengthOf(a.call),
    )
    if (!first) return []
    const { call, from, to } = first
    return {
      from,
      to,
      wire: { ...styleOfCall(call, facts), from, to: call.to && map.drawn.has(call.to) ? call.to : to },
    }
  })
}

/** Whether the requests that enter at a card fail, there or behind its routes. */
function styleOfWay(card: string, sources: readonly string[], facts: MapFacts, map: Nodes): Style {
  const { system, graph } = facts
  const common = { purpose: "flow", state: "active" } as const
  const leadsTo = (from: string, end: string): boolean =>
    from === end ||
    system.backends[from]?.includes(end) === true ||
    graph.edges.some(
      (edge) => edge.from === from && edge.type === "routes" && leadsTo(map.nodeOf.get(edge.to) ?? "", end),
    )
  const isFailing = system.failingSources.some(
    ({ source, card: end }) => sources.includes(source) && leadsTo(card, map.nodeOf.get(end) ?? end),
  )
  if (!isFailing) return { ...common, emphasis: hasFault(facts) ? "faint" : undefined }
  const cause = system.faults.find(({ key, role }) => key === card && role === "cause")
  const isBlocked = cause?.say === "entrancePolicy"
  return {
    ...common,
    emphasis: "strong",
    colour: affectedColour,
    ...(cause && { state: "broken", stroke: "solid", isBlocked }),
  }
}

function wayArrows(entrances: readonly EntranceNode[], facts: MapFacts, map: Nodes): readonly DrawnLink[] {
  return entrances.flatMap(({ id, stops, offer }) =>
    stops.map((stop): DrawnLink => {
      const to = map.nodeOf.get(stop) ?? stop
      const style = offer ? ({ state: "inactive" } as const) : styleOfWay(to, [id], facts, map)
      return { from: id, to, wire: { ...style, from: id, to: map.drawn.has(stop) ? stop : to } }
    }),
  )
}

/** The graph's edges between two nodes. One that leaves a Pod or a Service leaves its workload's card. */
function referenceArrows(facts: MapFacts, map: Nodes): readonly DrawnLink[] {
  const { graph, system, visits } = facts
  const types = new Map(map.nodes.map(({ id, type }) => [id, type]))
  const shared = Object.entries(system.backends).flatMap(([from, all]) =>
    all.length > 1 ? all.map((to): GraphEdge => ({ from, to, type: "selects", state: "active" })) : [],
  )
  const links = [...shared, ...graph.edges.filter(({ type }) => type !== "selects")].flatMap((edge) => {
    const [from, to] = [map.nodeOf.get(edge.from), map.nodeOf.get(edge.to)]
    return from && to && from !== to ? { edge, from, to } : []
  })
  const ownedCount = (owner: string): number =>
    new Set(links.filter(({ from }) => from === owner).map(({ to }) => to)).size
  const sources = visits.sources.map(({ id }) => id)
  return links.flatMap(({ edge: { type, state, to: end }, from, to }): DrawnLink | [] => {
    if (type === "routes" || type === "selects") {
      const style = state === "active" && styleOfWay(to, sources, facts, map)
      return { from, to, wire: { purpose: "flow", state, ...style, from, to: map.drawn.has(end) ? end : to } }
    }
    const isOwning = type === "manages" || type === "owns"
    const touchesClosed = [from, to].some((id) => types.get(id) === "closed" || types.get(id) === "namespace")
    if (touchesClosed && (!isOwning || ownedCount(from) > ownedMax)) return []
    // What a workload uses stands after it, also where the arrow points at the workload.
    return { from, to, isReversed: type === "protects" || type === "scales", wire: { from, to, state } }
  })
}

export function arrowsOf(facts: MapFacts, map: Nodes, entrances: readonly EntranceNode[]): readonly DrawnLink[] {
  const all = [...wayArrows(entrances, facts, map), ...referenceArrows(facts, map), ...callArrows(facts, map)]
  const distinct = [...new Map(all.map((link) => [arrowId(link.from, link.wire.to), link])).values()]
  // Crosses side by side would run into each other, so one stands for all the calls that stop at a card.
  const stopped = groupBy(
    distinct.filter(({ wire }) => wire.isStopped),
    ({ to }) => to,
  )
  const position = new Map([...entrances, ...map.nodes].map(({ id }, i) => [id, i]))
  const positionOf = (id: string): number => position.get(id) ?? 0
  return distinct
    .map((link) =>
      link.wire.isStopped && stopped.get(link.to)?.[0] !== link
        ? { ...link, wire: { ...link.wire, isStopped: false } }
        : link,
    )
    .toSorted((a, b) => positionOf(a.from) - positionOf(b.from) || positionOf(a.to) - positionOf(b.to))
}
