// Gives every wire of a picture its route, once the cards have their places.
//
// A wire crosses no card and no text. It stays out of frames that hold neither of its ends, and runs together only with
// wires that have one of its ends. It takes the first of these that keeps those rules:
//
// 1. The lane that the layout has kept free for it.
// 2. A straight line, or one curve between two rows of cards.
// 3. The cheapest right-angled way through the gaps. Its first two corners become a curve if there is room.
//
// For example, a Service's wire curves straight to the top Pod of a node. For the Pod below that one, it curves to the
// node's left edge, descends there and enters the Pod from the side.
//
// Labels are placed last, beside their wires and outside other frames. A label that has no free place is left out.
import { centre, nearestPoint, type Point, type Rect } from "../rect.ts"
import { curvesBetween, directWays } from "./direct.ts"
import { Grid } from "./grid.ts"
import { firstFreePlace, placesAlong } from "./labels.ts"
import { cheapestWay } from "./search.ts"
import type { Shape } from "./shape.ts"
import { cardsInTheWay, framesInTheWay, isClearOf, lengthShared, segmentsAlong, sharedLengthMax } from "./terrain.ts"
import type { Connection, Drawn, Terrain } from "./terrain.ts"

export interface Route extends Shape {
  readonly labelPlace?: Rect | undefined
  /** Set for an optional wire that found no room of its own. Other wires do not avoid it. */
  readonly isCrowded?: boolean | undefined
}

/** Returns a route for each connection, in their order. `existing` has the wires that the picture has already. */
export function routesOf(
  connections: readonly Connection[],
  terrain: Terrain,
  existing: readonly Drawn[] = [],
): readonly Route[] {
  const drawn = [...existing]
  const shapes = new Map<Connection, Route>()
  let grid: Grid | undefined
  const settle = (connection: Connection, shape: Shape | undefined): void => {
    if (!shape) return
    const { from, to, isOptional } = connection
    const wire = { from, to, segments: segmentsAlong(shape) }
    const unrelated = drawn.filter((other) => other.from !== from && other.to !== to)
    const isCrowded = isOptional && lengthShared(wire.segments, unrelated) > sharedLengthMax
    shapes.set(connection, isCrowded ? { ...shape, isCrowded } : shape)
    if (isCrowded) return
    drawn.push(wire)
    grid?.add(wire)
  }
  for (const connection of connections) settle(connection, plainWay(connection, terrain, drawn))
  const blocked = connections.filter((connection) => !shapes.has(connection))
  if (blocked.length > 0) {
    grid = new Grid(terrain, blocked)
    for (const wire of drawn) grid.add(wire)
    for (const connection of blocked) settle(connection, searchedWay(connection, terrain, grid, drawn))
  }

  const obstacles = [...terrain.obstacles]
  const segments = drawn.flatMap((wire) => wire.segments)
  return connections.map((connection) => {
    const { labelSize } = connection
    const shape: Route = shapes.get(connection) ?? { points: [] }
    const labelPlace =
      labelSize &&
      firstFreePlace(
        placesAlong(shape, labelSize),
        { ...terrain, obstacles: [...obstacles, ...framesInTheWay(connection, terrain)] },
        [...segments, ...segmentsAlong(shape)],
      )
    if (labelPlace && !shape.isCrowded) obstacles.push(labelPlace)
    return labelPlace ? { ...shape, labelPlace } : shape
  })
}

/** The first of these ways that keeps the rules. One that has its end to itself is preferred. */
function firstAllowed(
  ways: readonly Shape[],
  connection: Connection,
  terrain: Terrain,
  drawn: readonly Drawn[],
): Shape | undefined {
  const areas = [...cardsInTheWay(connection, terrain), ...framesInTheWay(connection, terrain)]
  const clear = ways.filter((way) => isClearOf(areas, segmentsAlong(way)))
  const avoiding = (wires: readonly Drawn[]): Shape | undefined =>
    clear.find((way) => lengthShared(segmentsAlong(way), wires) === 0)
  const others = drawn.filter(({ from }) => from !== connection.from)
  return avoiding(others) ?? avoiding(others.filter(({ to }) => to !== connection.to))
}

function plainWay(connection: Connection, terrain: Terrain, drawn: readonly Drawn[]): Shape | undefined {
  const { lane } = connection
  if (lane && isClearOf(cardsInTheWay(connection, terrain), segmentsAlong(lane))) return lane
  return firstAllowed(directWays(connection, terrain), connection, terrain, drawn)
}

function searchedWay(connection: Connection, terrain: Terrain, grid: Grid, drawn: readonly Drawn[]): Shape {
  const { start, end, heading } = connection
  const points = cheapestWay(connection, { grid, cards: cardsInTheWay(connection, terrain), drawn })
  if (!points) return { points: [nearestPoint(start, centre(end)), nearestPoint(end, centre(start))] }
  const [first, second, third, fourth, ...rest] = points
  const follows = (a: Point, b: Point): boolean => (heading === "down" ? b.y > a.y : heading === "up" && b.y < a.y)
  if (!first || !second || !third || !fourth || !follows(first, second) || !follows(third, fourth)) return { points }
  const curves = curvesBetween(first, fourth, terrain).map((curve) => ({ points: curve, isVertical: true }))
  const curve = firstAllowed(curves, connection, terrain, drawn)
  return curve ? { ...curve, points: [...curve.points, ...rest] } : { points }
}
