// The second step of a layered layout: the order within each rank in which few lines cross.
//
// Two heuristics take turns. A sweep sorts each rank by the mean position of its items' neighbours in the rank before
// ("barycentre"). Sifting then tries each item in every place of its rank, and leaves it where the fewest lines cross.
// The sweeps alternate in direction, and the best order of all rounds is kept.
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

/** A vertex without neighbours on that side keeps its place. */
function sortByNeighbours(run: Run, side: Side): void {
  const meanOf = (vertex: Vertex): number =>
    vertex[side].reduce((sum, { position }) => sum + position, 0) / vertex[side].length
  const isLinked = (vertex: Vertex): boolean => vertex[side].length > 0
  const sorted = run.vertices.filter(isLinked).toSorted((a, b) => meanOf(a) - meanOf(b))
  for (const [i, vertex] of run.vertices.entries()) if (isLinked(vertex)) run.vertices[i] = sorted.shift() ?? vertex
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

function siftAll(runs: readonly Run[], canMove: (vertex: Vertex) => boolean): void {
  for (let hasMoved = true; hasMoved;) {
    hasMoved = false
    for (const run of runs) for (const vertex of run.vertices.filter(canMove)) hasMoved = sift(vertex, run) || hasMoved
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

/** In each rank, the items of an area stand together, in the order of `areas`. With `keepsOrder`, only lanes move. */
export function orderedRanks(
  ranking: Ranking,
  areas: readonly string[],
  keepsOrder = false,
): readonly (readonly Item[])[] {
  const ranks = runsOf(ranking, areas)
  const runs = ranks.flat()
  let best = { order: ranking.ranks, count: Infinity }
  for (let round = 0; round < (keepsOrder ? 1 : roundCount) && best.count > 0; round++) {
    const isForward = round % 2 === 0
    if (!keepsOrder)
      for (const run of isForward ? runs : runs.toReversed()) sortByNeighbours(run, isForward ? "before" : "after")
    siftAll(runs, ({ item }) => !keepsOrder || !item.node)
    const order = ranks.map((rank) => rank.flatMap(({ vertices }) => vertices))
    const count = order.reduce((sum, rank) => sum + crossingsIn(rank), 0)
    if (count < best.count) best = { order: order.map((rank) => rank.map(({ item }) => item)), count }
  }
  return best.order
}
