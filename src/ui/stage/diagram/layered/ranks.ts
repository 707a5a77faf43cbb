// The first step of a layered layout: which rank each node stands in.
//
// A node stands one rank after its last caller. A link that skips ranks gets a lane in each of them, which takes room
// like a card, so that no line passes behind one. With A→B, B→C and A→C, the ranks are [A], [B, lane] and [C].
import { groupBy } from "../../../../core/base/group.ts"
import type { Graph, GraphLink, GraphNode } from "./graph.ts"

/** A node, or a lane. */
export interface Item {
  readonly id: string
  readonly area: string
  readonly node?: GraphNode
}

export interface Ranking {
  readonly ranks: readonly (readonly Item[])[]
  /** For each of the graph's links, the IDs of the items that it passes, from the lower rank to the higher. */
  readonly routes: readonly (readonly string[])[]
}

export interface RankOptions {
  /** How many nodes of one area a rank may have. Further ones move on to the next. */
  readonly capacity: number
  /** Whether the links from one node share a lane until they part. */
  readonly isBundled: boolean
}

type Ends = readonly [lower: string, higher: string]

/** Turns round the links that close a cycle, as seen from the entrances. */
function withoutCycles({ nodes, links }: Graph<GraphLink>): readonly Ends[] {
  const ends = links.map(({ from, to, isReversed }): Ends => (isReversed ? [to, from] : [from, to]))
  const leaving = groupBy(ends, ([lower]) => lower)
  const states = new Map<string, "open" | "done">()
  const closing = new Set<Ends>()
  const visit = (id: string): void => {
    states.set(id, "open")
    for (const each of leaving.get(id) ?? []) {
      const state = states.get(each[1])
      if (state === "open") closing.add(each)
      else if (!state) visit(each[1])
    }
    states.set(id, "done")
  }
  const isCalled = (id: string): boolean => ends.some(([, higher]) => higher === id)
  for (const { id } of [...nodes.filter((node) => !isCalled(node.id)), ...nodes]) if (!states.has(id)) visit(id)
  return ends.map((each): Ends => (closing.has(each) ? [each[1], each[0]] : each))
}

/** The length of the longest chain of `next` from each node, or `least` for one without any. */
function depths(next: (id: string) => readonly string[], least: (id: string) => number): (id: string) => number {
  const known = new Map<string, number>()
  const depthOf = (id: string): number => {
    const depth = known.get(id) ?? Math.max(least(id), ...next(id).map((each) => depthOf(each) + 1))
    known.set(id, depth)
    return depth
  }
  return depthOf
}

/** An area's nodes without any link stand side by side in so many ranks, if the others do not take more. */
const looseRanksMin = 3

function ranksOfNodes(
  nodes: readonly GraphNode[],
  ends: readonly Ends[],
  capacity: number,
): ReadonlyMap<string, number> {
  const [arriving, leaving] = [groupBy(ends, ([, higher]) => higher), groupBy(ends, ([lower]) => lower)]
  const before = (id: string): readonly string[] => (arriving.get(id) ?? []).map(([lower]) => lower)
  const after = (id: string): readonly string[] => (leaving.get(id) ?? []).map(([, higher]) => higher)
  const entrances = new Set(nodes.flatMap(({ id, isEntrance }) => (isEntrance ? id : [])))
  // A frame must not enclose an entrance.
  const first = Number(entrances.size > 0 && nodes.some(({ area }) => area))
  const depthOf = depths(before, (id) => (entrances.has(id) ? 0 : first))
  const heightOf = depths(after, () => 0)
  // A worker that nothing calls stands just before its callees.
  const earliest = (id: string): number =>
    before(id).length > 0 || entrances.has(id) ? depthOf(id) : Math.min(...after(id).map(depthOf)) - 1
  const isLinked = ({ id }: GraphNode): boolean => before(id).length + after(id).length > 0 || entrances.has(id)

  const ranks = new Map<string, number>()
  const counts = new Map<string, number>()
  const countIn = (rank: number, area = ""): number => counts.get(`${rank} ${area}`) ?? 0
  const put = ({ id, area = "" }: GraphNode, from: number): void => {
    let rank = from
    while (countIn(rank, area) >= capacity && !entrances.has(id)) rank++
    ranks.set(id, rank)
    counts.set(`${rank} ${area}`, countIn(rank, area) + 1)
  }
  // Where a rank is full, the nodes with the fewest ranks after them move on.
  const linked = nodes
    .filter(isLinked)
    .toSorted((a, b) => earliest(a.id) - earliest(b.id) || heightOf(b.id) - heightOf(a.id))
  for (const node of linked)
    put(node, Math.max(earliest(node.id), ...before(node.id).map((id) => (ranks.get(id) ?? 0) + 1)))
  for (const node of nodes.filter((each) => !isLinked(each))) {
    const used = nodes.flatMap(({ id, area }) =>
      area === node.area && !entrances.has(id) ? (ranks.get(id) ?? []) : [],
    )
    const start = used.length > 0 ? Math.min(...used) : first
    const length = Math.max(looseRanksMin, ...used.map((rank) => rank - start + 1))
    const choices = Array.from({ length }, (_, i) => start + i)
    put(
      node,
      choices.reduce((best, rank) => (countIn(rank, node.area) < countIn(best, node.area) ? rank : best)),
    )
  }
  return ranks
}

export function rankingOf(graph: Graph<GraphLink>, { capacity, isBundled }: RankOptions): Ranking {
  const ends = withoutCycles(graph)
  const rankOf = ranksOfNodes(graph.nodes, ends, capacity)
  const areaOf = new Map(graph.nodes.map(({ id, area = "" }) => [id, area]))
  const ranks = Array.from({ length: Math.max(0, ...rankOf.values()) + 1 }, () => new Map<string, Item>())
  for (const node of graph.nodes)
    ranks[rankOf.get(node.id) ?? 0]?.set(node.id, { id: node.id, area: node.area ?? "", node })
  const routes = ends.map(([lower, higher], i) => {
    const start = (rankOf.get(lower) ?? 0) + 1
    // A line against the flow in a shared lane would seem to lead to the other lines' ends.
    const owner = isBundled && graph.links[i]?.from === lower ? lower : i
    const lanes = ranks.slice(start, rankOf.get(higher)).map((rank, offset) => {
      const id = `lane ${owner} ${start + offset}`
      rank.set(id, { id, area: areaOf.get(owner === i ? higher : lower) ?? "" })
      return id
    })
    return [lower, ...lanes, higher]
  })
  return { ranks: ranks.filter(({ size }) => size > 0).map((rank) => [...rank.values()]), routes }
}

/** The most nodes that one area has in a rank. */
export const fullestOf = ({ ranks }: Ranking): number =>
  Math.max(
    1,
    ...ranks.flatMap((rank) =>
      [
        ...groupBy(
          rank.filter(({ node }) => node),
          ({ area }) => area,
        ).values(),
      ].map(({ length }) => length),
    ),
  )
