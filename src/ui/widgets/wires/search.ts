// Finds the cheapest right-angled way between two cards, by A* search on the grid.
import FlatQueue from "flatqueue"
import { centre, type Point, type Rect } from "../rect.ts"
import { cornerGap } from "./direct.ts"
import { laneOffsets, sharingCost, type Axis, type Grid } from "./grid.ts"
import { isClearOf, isWide, sharedLength, tipDepth } from "./terrain.ts"
import type { Connection, Drawn, Heading, Segment } from "./terrain.ts"

/** The directions in which a wire can run, clockwise. Each also names the side of a card that faces it. */
const directions = [
  { side: "top", axis: "y", sign: -1 },
  { side: "right", axis: "x", sign: 1 },
  { side: "bottom", axis: "y", sign: 1 },
  { side: "left", axis: "x", sign: -1 },
] as const

type Side = (typeof directions)[number]["side"]
type SideCosts = Readonly<Record<Side, number>>

/** Requests arrive at the top or the left of a card, and control at its bottom or its right. */
const sideCosts: Readonly<Record<Heading, Readonly<Record<"start" | "end", SideCosts>>>> = {
  down: { start: { bottom: 0, left: 400, right: 400, top: 600 }, end: { top: 0, left: 20, right: 200, bottom: 200 } },
  up: { start: { top: 0, left: 400, right: 400, bottom: 600 }, end: { bottom: 0, right: 20, left: 200, top: 200 } },
  across: { start: { left: 0, right: 0, top: 60, bottom: 60 }, end: { left: 0, right: 0, top: 60, bottom: 60 } },
}
const bendCost = 24
/** For each pixel from the middle of a side. The wires that fan out of a card leave it at one point. */
const offCentreCosts = { fanningOut: 4, otherwise: 0.2 }
/** An arrowhead that is squeezed in between two neighbours seems to come from the other one. */
const crampedCosts: Readonly<Record<Axis, number>> = { y: 90, x: 300 }
const blockedCost = 10_000

/** A place at which a wire can meet a card. */
interface Port {
  readonly tip: Point
  /** Where the wire joins the grid. */
  readonly node: number
  /** The index of the direction that leads away from the card. */
  readonly outwards: number
  readonly cost: number
}

export interface Surroundings {
  readonly grid: Grid
  /** See `cardsInTheWay`. */
  readonly cards: readonly Rect[]
  readonly drawn: readonly Drawn[]
}

function portsOf(
  connection: Connection,
  which: "start" | "end",
  { grid, cards, drawn }: Surroundings,
): readonly Port[] {
  const { heading, [which]: rect } = connection
  const middle = centre(rect)
  const isVertical = heading === "down" || heading === "up"
  const fansOut = which === "start" && isVertical
  // The Pods of a row look alike only if each is entered on the same side, and not on the one that is nearest.
  const distanceTo = (x: number): number => Math.abs(x - centre(connection.start).x)
  const farthest = Math.max(distanceTo(rect.x), distanceTo(rect.x + rect.width)) + laneOffsets.far
  const nearnessCost = ({ x }: Point): number =>
    which === "end" && isVertical && !isWide(connection.start) ? farthest - distanceTo(x) : 0
  const stubCost = (stub: Segment): number =>
    (isClearOf(cards, [stub]) ? 0 : blockedCost) +
    drawn.reduce(
      (sum, wire) =>
        sum +
        sharingCost(connection, wire) * wire.segments.reduce((length, each) => length + sharedLength(stub, each), 0),
      0,
    )
  return directions.flatMap(({ side, axis, sign }, outwards) => {
    const [across, depth, length] =
      axis === "x" ? (["y", rect.width, rect.height] as const) : (["x", rect.height, rect.width] as const)
    const at = (line: number, distance: number): Point => {
      const along = Math.round(middle[axis] + sign * (depth / 2 + distance))
      return axis === "x" ? { x: along, y: line } : { x: line, y: along }
    }
    const offCentreCost = isWide(rect) && across === "x" ? 0 : offCentreCosts[fansOut ? "fanningOut" : "otherwise"]
    const stubs = [
      { outside: which === "start" ? laneOffsets.near : laneOffsets.far, inside: 0, cost: 0 },
      ...(which === "end" ? [{ outside: laneOffsets.near, inside: tipDepth, cost: crampedCosts[axis] }] : []),
    ]
    return grid.lines[across]
      .filter((line) => Math.abs(line - middle[across]) <= Math.max(0.5, length / 2 - cornerGap))
      .flatMap((line) =>
        stubs.flatMap(({ outside, inside, cost }): Port | [] => {
          const [tip, joint] = [at(line, -inside), at(line, outside)]
          const node = grid.nodeAt(joint)
          if (node === undefined) return []
          const placeCost =
            (heading ? sideCosts[heading][which][side] : 0) + offCentreCost * Math.abs(line - middle[across])
          return {
            tip,
            node,
            outwards,
            cost: cost + outside + placeCost + nearnessCost(joint) + stubCost([tip, joint]),
          }
        }),
      )
  })
}

/** A state of the search is a node and the direction in which the wire arrives there. */
const stateOf = (node: number, direction: number): number => 4 * node + direction

/** The number of quarter turns between two directions. */
const turnsBetween = (a: number, b: number): number => Math.min((a - b + 4) % 4, (b - a + 4) % 4)

/** Returns a function that tells the least that it can cost to get from a node into one of these ports. */
function estimateFor(ports: readonly Port[], grid: Grid): (node: number) => number {
  const joints = ports.map(({ node, cost }) => ({ ...grid.pointOf(node), cost }))
  const byColumn = grid.lines.x.map((x) => Math.min(...joints.map((joint) => Math.abs(joint.x - x) + joint.cost)))
  const byRow = grid.lines.y.map((y) => Math.min(...joints.map((joint) => Math.abs(joint.y - y))))
  return (node) => (byColumn[node % byColumn.length] ?? 0) + (byRow[Math.floor(node / byColumn.length)] ?? 0)
}

/** The corners of the way. A card that is walled in is reached through its neighbours. */
export function cheapestWay(connection: Connection, surroundings: Surroundings): readonly Point[] | undefined {
  const { grid } = surroundings
  const starts = new Map(
    portsOf(connection, "start", surroundings).map((port) => [stateOf(port.node, port.outwards), port]),
  )
  const ends = new Map<number, readonly Port[]>()
  const endPorts = portsOf(connection, "end", surroundings)
  const leastCostFrom = estimateFor(endPorts, grid)
  for (const port of endPorts) ends.set(port.node, [...(ends.get(port.node) ?? []), port])
  const costOfStep = grid.costsFor(connection)
  const costs = new Float64Array(4 * grid.nodeCount).fill(Infinity)
  const previous = new Int32Array(4 * grid.nodeCount).fill(-1)
  const isDone = new Uint8Array(4 * grid.nodeCount)
  const queue = new FlatQueue<number>()
  const reach = (state: number, cost: number, from: number): void => {
    if (cost >= (costs[state] ?? 0)) return
    costs[state] = cost
    previous[state] = from
    queue.push(state, cost + leastCostFrom(state >> 2))
  }
  for (const [state, { cost }] of starts) reach(state, cost, -1)

  let best: { readonly state: number; readonly port: Port; readonly cost: number } | undefined
  while ((queue.peekValue() ?? Infinity) < (best?.cost ?? Infinity)) {
    const state = queue.pop() ?? 0
    if (isDone[state]) continue
    isDone[state] = 1
    const [node, arrival, cost] = [state >> 2, state % 4, costs[state] ?? 0]
    for (const port of ends.get(node) ?? []) {
      const turns = 2 - turnsBetween(arrival, port.outwards)
      const total = cost + port.cost + turns * bendCost
      if (turns < 2 && total < (best?.cost ?? Infinity)) best = { state, port, cost: total }
    }
    const point = grid.pointOf(node)
    for (const [direction, { axis, sign }] of directions.entries()) {
      const [next, turns] = [grid.neighbourOf(node, axis, sign), turnsBetween(arrival, direction)]
      if (next === undefined || turns === 2) continue
      const stepCost = costOfStep(node, next, axis, distance(point, grid.pointOf(next))) + turns * bendCost
      reach(stateOf(next, direction), cost + stepCost, state)
    }
  }
  if (!best) return undefined
  const states = [best.state]
  for (let state = previous[best.state] ?? -1; state >= 0; state = previous[state] ?? -1) states.unshift(state)
  const first = starts.get(states[0] ?? 0)
  return first && corners([first.tip, ...states.map((state) => grid.pointOf(state >> 2)), best.port.tip])
}

const distance = (a: Point, b: Point): number => Math.abs(a.x - b.x) + Math.abs(a.y - b.y)

/** The way without the points at which it does not turn. */
const corners = (points: readonly Point[]): readonly Point[] =>
  points.filter((_, i) => {
    const [before, after] = [points[i - 1], points[i + 1]]
    return !before || !after || (before.x !== after.x && before.y !== after.y)
  })
