// The second step of a layered layout: the order within each rank in which few lines cross.
//
// Two heuristics take turns. A sweep sorts each rank by the mean position of its items' neighbours in the rank before
// ("barycentre"). Sifting then tries each item in every place of its rank, and leaves it where the fewest lines cross.
// The sweeps alternate in direction, and the best order of all rounds is kept. The order on the screen takes part as the
// first round, so a card changes its place only if that removes a crossing. Without a new item, there is no other round.
import type { Item, Ranking } from "./ranks.ts"

interface Vertex {
  readonly item: Item
  /** Within its rank, counted across all areas. */
  position: number
  readonly before: Vertex[]
  readonly after: Vertex[]
}

/** The vertices of one area in one rank. They stay together, from position `start`. */
interface Run {
  readonly start: number
  readonly vertices: Vertex[]
}

type Side = "before" | "after"

const roundCount = 4

/** Each link's steps from one rank to the next. Links that share a lane have it once. */
export const hopsOf = ({ routes }: Ranking): readonly (readonly [string, string])[] => [
  ...new Map(
    routes.flatMap((route) =>
      route.slice(1).map((to, i) => [`${route[i]} ${to}`, [route[i] ?? "", to] as const] as const),
    ),
  ).values(),
]

function renumber({ start, vertices }: Run): void {
  for (const [i, vertex] of vertices.entries()) vertex.position = start + i
}

/** How many lines on one side cross if `first` stands before `second`. */
function crossings(first: Vertex, second: Vertex, side: Side): number {
  let count = 0
  for (const own of first[side]) for (const other of second[side]) count += Number(own.position > other.position)
  return count
}

const crossingsBetween = (first: Vertex, second: Vertex): number =>
  crossings(first, second, "before") + crossings(first, second, "after")

function crossingsIn(rank: readonly Vertex[]): number {
  let count = 0
  for (const [i, first] of rank.entries())
    for (const second of rank.slice(i + 1)) count += crossings(first, second, "after")
  return count
}

const meanOf = (vertices: readonly Vertex[]): number | undefined =>
  vertices.length > 0 ? vertices.reduce((sum, { position }) => sum + position, 0) / vertices.length : undefined

/** A vertex without a key keeps its place. */
function sortBy(run: Run, keyOf: (vertex: Vertex) => number | undefined): void {
  const keys = new Map(run.vertices.map((vertex) => [vertex, keyOf(vertex)]))
  const hasKey = (vertex: Vertex): boolean => keys.get(vertex) !== undefined
  const sorted = run.vertices.filter(hasKey).toSorted((a, b) => (keys.get(a) ?? 0) - (keys.get(b) ?? 0))
  for (const [i, vertex] of run.vertices.entries()) if (hasKey(vertex)) run.vertices[i] = sorted.shift() ?? vertex
  renumber(run)
}

/** Returns whether it has moved, which it does only to remove a crossing. */
function sift(vertex: Vertex, run: Run): boolean {
  const from = vertex.position - run.start
  // Passing a neighbour changes only the crossings between those two.
  const costs = [0]
  for (const other of run.vertices)
    if (other !== vertex)
      costs.push((costs.at(-1) ?? 0) + crossingsBetween(other, vertex) - crossingsBetween(vertex, other))
  const least = Math.min(...costs)
  if (costs[from] === least) return false
  run.vertices.splice(costs.indexOf(least), 0, ...run.vertices.splice(from, 1))
  renumber(run)
  return true
}

interface Result {
  readonly order: readonly (readonly Item[])[]
  readonly count: number
}

/** Sifts until nothing moves. */
function sifted(ranks: readonly (readonly Run[])[], canMove: (vertex: Vertex) => boolean = () => true): Result {
  for (let hasMoved = true; hasMoved;) {
    hasMoved = false
    for (const run of ranks.flat())
      for (const vertex of run.vertices.filter(canMove)) hasMoved = sift(vertex, run) || hasMoved
  }
  const order = ranks.map((rank) => rank.flatMap(({ vertices }) => vertices))
  return {
    order: order.map((rank) => rank.map(({ item }) => item)),
    count: order.reduce((sum, rank) => sum + crossingsIn(rank), 0),
  }
}

function runsOf(ranking: Ranking, areas: readonly string[]): readonly (readonly Run[])[] {
  const vertices = new Map(
    ranking.ranks.flat().map((item): [string, Vertex] => [item.id, { item, position: 0, before: [], after: [] }]),
  )
  for (const [from, to] of hopsOf(ranking)) {
    const [lower, higher] = [vertices.get(from), vertices.get(to)]
    if (!lower || !higher) continue
    lower.after.push(higher)
    higher.before.push(lower)
  }
  return ranking.ranks.map((rank) =>
    areas.map((area, i): Run => {
      const start = rank.filter((item) => areas.indexOf(item.area) < i).length
      const run = { start, vertices: rank.flatMap((item) => (item.area === area && vertices.get(item.id)) || []) }
      renumber(run)
      return run
    }),
  )
}

export interface OrderOptions {
  /** In each rank, the items of an area stand together, in this order. */
  readonly areas: readonly string[]
  /** Whether only lanes may move. */
  readonly keepsOrder?: boolean | undefined
  /** Where an item stood across this rank in the previous layout. */
  readonly placeBefore?: (id: string, rank: number) => number | undefined
}

export function orderedRanks(
  ranking: Ranking,
  { areas, keepsOrder, placeBefore = () => undefined }: OrderOptions,
): readonly (readonly Item[])[] {
  if (keepsOrder) return sifted(runsOf(ranking, areas), ({ item }) => !item.node).order
  const results: Result[] = []
  const places = new Map(
    ranking.ranks.flatMap((rank, i) => rank.map((item) => [item, placeBefore(item.id, i)] as const)),
  )
  const newCount = [...places.values()].filter((place) => place === undefined).length
  if (newCount < places.size) {
    const shown = runsOf(ranking, areas)
    for (const run of shown.flat()) sortBy(run, ({ item }) => places.get(item))
    const kept = sifted(shown)
    if (newCount === 0) return kept.order
    results.push(kept)
  }
  const ranks = runsOf(ranking, areas)
  for (let round = 0; round < roundCount && results.at(-1)?.count !== 0; round++) {
    const [runs, side]: [readonly Run[], Side] =
      round % 2 === 0 ? [ranks.flat(), "before"] : [ranks.flat().toReversed(), "after"]
    for (const run of runs) sortBy(run, (vertex) => meanOf(vertex[side]))
    results.push(sifted(ranks))
  }
  return results.reduce((best, each) => (each.count < best.count ? each : best)).order
}
