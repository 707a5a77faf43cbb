import type { Itinerary } from "../../../../worker/protocol/visits.ts"
import type { MapModel } from "./model.ts"

/** A request's stops as the map's cards. Undefined if no arrow leads that way, so that no dot crosses the cards. */
export function itineraryOn(
  { nodeOf, drawn, graph, insides }: MapModel,
  { source, stops }: Itinerary,
): Itinerary | undefined {
  const from = nodeOf.get(source) ?? source
  const known = stops.filter((stop) => nodeOf.has(stop))
  const nodes = [...new Set([from, ...known.map((stop) => nodeOf.get(stop) ?? stop)])]
  const isLinked = nodes.slice(1).every((to, i) => graph.links.some((link) => link.from === nodes[i] && link.to === to))
  // A visitor's request that reached no card ends just after the visitors.
  if (!isLinked || (nodes.length === 1 && source.includes("/"))) return undefined
  const cards = known.flatMap((stop) => {
    const node = nodeOf.get(stop) ?? stop
    if (drawn.has(stop)) return stop
    // In an open card, a Service that is not drawn is passed without a stop.
    return insides.has(node) && stop !== known.at(-1) ? [] : node
  })
  return { source: from, stops: [...new Set(cards)] }
}
