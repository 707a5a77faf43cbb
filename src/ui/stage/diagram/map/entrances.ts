// The cards at which the map begins: who sends requests, and the ways in that nobody uses yet.
import type { MapEntrance } from "../../../../worker/protocol/map.ts"
import type { Source } from "../../../../worker/protocol/visits.ts"
import type { GraphNode } from "../layered/graph.ts"
import type { MapFacts } from "./facts.ts"
import type { Nodes } from "./nodes.ts"

export type EntranceNode = GraphNode & {
  /** The keys of the Services, routes or Pods that its requests enter at. */
  readonly stops: readonly string[]
} & (
    | { readonly source: Source; readonly offer?: undefined }
    | { readonly source?: undefined; readonly offer: MapEntrance }
  )

const offersMax = 3

/** The last stage of a source's way that is on the map. A balancer, a node port or a tunnel stands for what it leads to. */
function stopsOf({ way }: Source, { visits }: MapFacts, { nodeOf }: Nodes): readonly string[] {
  const behind = (stop: string): string => {
    const entrance = visits.entrances.find(({ id }) => id === stop)
    return entrance ? (entrance.type === "tunnel" ? entrance.pod : entrance.service) : stop
  }
  const stages = way.map((stage) => [...new Set(stage.map(behind))].filter((stop) => nodeOf.has(stop)))
  return stages.findLast(({ length }) => length > 0) ?? []
}

/** Visitors take the place of the card that offered them, so that nothing moves when they start. */
export function entranceNodes(facts: MapFacts, map: Nodes): readonly EntranceNode[] {
  const { visits, system, display, graph, offersVisitors } = facts
  if (!display.parts.includes("users")) return []
  const cardAt = (stop = ""): string => map.nodeOf.get(stop) ?? ""
  const areaAt = (stop: string | undefined): string | undefined => map.nodes.find(({ id }) => id === cardAt(stop))?.area
  const sources = visits.sources.map((source): EntranceNode => {
    const stops = stopsOf(source, facts, map)
    return { id: source.id, isEntrance: true, area: areaAt(stops[0]), stops, source }
  })
  const entered = new Set(sources.flatMap(({ stops, source }) => (source?.type === "users" ? stops.map(cardAt) : [])))
  const cardsBehind = (key: string): readonly string[] => [
    cardAt(key),
    ...graph.edges.filter(({ from, type }) => from === key && type === "routes").flatMap(({ to }) => cardsBehind(to)),
  ]
  const hasVisitors = sources.some(({ source }) => source?.type === "users")
  const offers = (offersVisitors ? system.entrances : []).flatMap((offer): EntranceNode | [] => {
    const { key, target, isExposed } = offer
    if (!isExposed && hasVisitors) return []
    const cards = cardsBehind(key)
    if (target === undefined || cardAt(key) === "" || cards.some((card) => entered.has(card))) return []
    for (const card of cards) entered.add(card)
    return { id: `entrance:${key}`, isEntrance: true, area: areaAt(key), stops: [key], offer }
  })
  return [...offers.slice(0, offersMax), ...sources].toSorted((a, b) =>
    cardAt(a.stops[0]).localeCompare(cardAt(b.stops[0]), "en"),
  )
}
