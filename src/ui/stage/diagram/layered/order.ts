// The second step of a layered layout: the order within each rank in which few lines cross. dagre finds it.
import { Graph, layout } from "@dagrejs/dagre"
import { memoised } from "../../../../core/base/memo.ts"
import type { Item, Ranking } from "./ranks.ts"

type Structure = readonly [ids: readonly string[], hops: readonly (readonly string[])[], keepsOrder: boolean]

/** Most changes of a cluster leave the structure as it is, so its order is found once. */
const positionsIn = memoised(
  (text): ReadonlyMap<string, number> => {
    const [ids, hops, keepsOrder] = JSON.parse(text) as Structure
    // dagre keeps its nodes in an object, where a name such as "constructor" would be taken for a property.
    const nameOf = new Map(ids.map((id, i) => [id, `item ${i}`]))
    const graph = new Graph().setGraph({ nodesep: 1, edgesep: 1, ranksep: 1 })
    for (const name of nameOf.values()) graph.setNode(name, { width: 1, height: 1 })
    for (const [from = "", to = ""] of hops) graph.setEdge(nameOf.get(from) ?? "", nameOf.get(to) ?? "", {})
    layout(graph, { disableOptimalOrderHeuristic: keepsOrder })
    return new Map(ids.map((id) => [id, (graph.node(nameOf.get(id) ?? "") as { readonly x: number }).x]))
  },
  64,
  Infinity,
)

/** Each link's steps from one rank to the next. Links that share a lane have it once. */
export const hopsOf = ({ routes }: Ranking): readonly (readonly [string, string])[] => [
  ...new Map(
    routes.flatMap((route) =>
      route.slice(1).map((to, i) => [`${route[i]} ${to}`, [route[i] ?? "", to] as const] as const),
    ),
  ).values(),
]

export function orderedRanks(ranking: Ranking, keepsOrder = false): readonly (readonly Item[])[] {
  const { ranks } = ranking
  const hops = hopsOf(ranking)
  const hasChoice = hops.length > 0 && ranks.some((rank) => rank.length > 1)
  const hasLanes = ranks.some((rank) => rank.some(({ node }) => !node))
  if (!hasChoice || (keepsOrder && !hasLanes)) return ranks
  const positions = positionsIn(
    JSON.stringify([ranks.flat().map(({ id }) => id), hops, keepsOrder] satisfies Structure),
  )
  return ranks.map((rank) => rank.toSorted((a, b) => (positions.get(a.id) ?? 0) - (positions.get(b.id) ?? 0)))
}
