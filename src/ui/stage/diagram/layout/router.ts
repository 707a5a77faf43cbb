// Finds right-angled routes between any two cards, through the gaps that a layout has left.
import { centre, overlaps, segmentsOf, sidesOf, type Point, type Rect, type Size } from "../rect.ts"
import type { Box } from "./sheet.ts"
import { textWidth } from "./text-width.ts"
import { labelSize, type Wire } from "./wire.ts"

export type Link = Omit<Wire, "points">

interface Scene extends Size {
  readonly boxes: readonly Pick<Box, "rect" | "subject">[]
  readonly rects: ReadonlyMap<string, Rect>
  readonly wires: readonly Wire[]
}

/** What a route avoids, and what it costs to run one pixel through it. A free pixel costs 1. */
interface Obstacle extends Rect {
  readonly cost: number
  /** For a wire, the card at which it starts. Wires from one card may share a trunk. */
  readonly from?: string
}

const costs = { card: 200, wire: 6, border: 2, bend: 24 }
/** How far a wire runs straight after its start, and before its arrowhead. */
const stubs = { start: 4, end: 9 }
/** The distances from a card's edge at which a wire may pass it. */
const clearances = [3, 12]
/** How far a route may stray from the area between its ends. */
const detourMax = 160

const widened = ({ x, y, width, height }: Rect, by: number, cost: number): Obstacle => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
  cost,
})

const obstaclesOf = ({ from, points, isOnDemand }: Wire): readonly Obstacle[] =>
  isOnDemand ? [] : segmentsOf(points).map((segment) => ({ ...widened(segment, 4, costs.wire), from }))

export function routeLinks(links: readonly Link[], scene: Scene): readonly Wire[] {
  const cards = scene.boxes.filter(({ subject }) => subject === undefined).map(({ rect }) => rect)
  const borders = scene.boxes.filter(({ subject }) => subject !== undefined).flatMap(({ rect }) => sidesOf(rect))
  const obstacles = [
    ...cards.map((card) => widened(card, 0, costs.card)),
    ...borders.map((border) => widened(border, 2, costs.border)),
    ...sidesOf({ x: 0, y: 0, width: scene.width, height: scene.height }).map((edge) => widened(edge, 2, costs.card)),
    ...scene.wires.flatMap(obstaclesOf),
  ]
  const lanes = (start: "x" | "y", length: "width" | "height"): readonly number[] => {
    const all = cards.flatMap((card) => clearances.flatMap((by) => [card[start] - by, card[start] + card[length] + by]))
    return [...new Set(all)].filter((lane) => lane > 0 && lane < scene[length])
  }
  const grid = { xs: lanes("x", "width"), ys: lanes("y", "height") }
  return links.flatMap((link) => {
    const [from, to] = [scene.rects.get(link.from), scene.rects.get(link.to)]
    if (!from || !to) return []
    const foreign = obstacles.filter((each) => each.from !== link.from)
    const points = cheapestRoute(from, to, grid, foreign)
    const label = link.label === undefined ? undefined : labelPlace(link.label, points, obstacles)
    const wire = { ...link, points, label: label && link.label, labelAt: label && centre(label) }
    obstacles.push(...obstaclesOf(wire))
    if (label && !link.isOnDemand) obstacles.push({ ...label, cost: costs.wire })
    return wire
  })
}

interface Port {
  readonly edge: Point
  readonly outside: Point
}

/** The middle of a side is left to the wires that have lanes. */
function portsOf({ x, y, width, height }: Rect, stub: number): readonly Port[] {
  const port = (edge: Point, dx: number, dy: number): Port => ({ edge, outside: { x: edge.x + dx, y: edge.y + dy } })
  const level = y + Math.min(12, Math.round(height / 2))
  const [left, right] = [x + Math.round(width / 4), x + Math.round((3 * width) / 4)]
  return [
    port({ x: left, y }, 0, -stub),
    port({ x: right, y }, 0, -stub),
    port({ x: left, y: y + height }, 0, stub),
    port({ x, y: level }, -stub, 0),
    port({ x: x + width, y: level }, stub, 0),
  ]
}

/** Tries each pair of ports with each lane between them. */
function cheapestRoute(
  from: Rect,
  to: Rect,
  { xs, ys }: Readonly<Record<"xs" | "ys", readonly number[]>>,
  obstacles: readonly Obstacle[],
): readonly Point[] {
  let best: readonly Point[] = []
  let least = Infinity
  const near = (lanes: readonly number[], a: number, b: number): readonly number[] => [
    a,
    b,
    ...lanes.filter((lane) => lane > Math.min(a, b) - detourMax && lane < Math.max(a, b) + detourMax),
  ]
  for (const { edge: start, outside: a } of portsOf(from, stubs.start))
    for (const { edge: end, outside: b } of portsOf(to, stubs.end)) {
      const shortest = costOf([start, a], obstacles) + distance(a, b) + costOf([b, end], obstacles)
      if (shortest >= least) continue
      const middles = [
        ...near(xs, a.x, b.x).map((x) => [
          { x, y: a.y },
          { x, y: b.y },
        ]),
        ...near(ys, a.y, b.y).map((y) => [
          { x: a.x, y },
          { x: b.x, y },
        ]),
      ]
      for (const middle of middles) {
        const route = corners([start, a, ...middle, b, end])
        const hasRoomForArrow = distance(route.at(-2) ?? end, end) >= stubs.end
        const cost = hasRoomForArrow ? costOf(route, obstacles, least) : Infinity
        if (cost < least) [best, least] = [route, cost]
      }
    }
  return best
}

const distance = (a: Point, b: Point): number => Math.abs(a.x - b.x) + Math.abs(a.y - b.y)

/** The route without the points at which it does not turn. */
function corners(points: readonly Point[]): readonly Point[] {
  const kept: Point[] = []
  for (const point of points) {
    const [a, b] = [kept.at(-2), kept.at(-1)]
    if (a && b && ((a.x === b.x && b.x === point.x) || (a.y === b.y && b.y === point.y))) kept.pop()
    const last = kept.at(-1)
    if (!last || distance(last, point) > 0) kept.push(point)
  }
  return kept
}

/** Stops counting at `limit`. */
function costOf(route: readonly Point[], obstacles: readonly Obstacle[], limit = Infinity): number {
  const segments = segmentsOf(route)
  let total = segments.reduce((sum, { width, height }) => sum + width + height + costs.bend, -costs.bend)
  for (const segment of segments)
    for (const obstacle of obstacles) {
      if (total >= limit) return total
      if (!overlaps(segment, obstacle)) continue
      const across = Math.min(segment.x + segment.width, obstacle.x + obstacle.width) - Math.max(segment.x, obstacle.x)
      const down = Math.min(segment.y + segment.height, obstacle.y + obstacle.height) - Math.max(segment.y, obstacle.y)
      total += obstacle.cost * (across + down)
    }
  return total
}

/** A place on the route at which the label covers no card and no other wire. */
function labelPlace(label: string, points: readonly Point[], obstacles: readonly Obstacle[]): Rect | undefined {
  const size = { width: textWidth(label, labelSize), height: labelSize }
  return segmentsOf(points)
    .filter(({ width, height }) => width > size.width + 16 || height > size.height + 16)
    .toSorted((a, b) => b.width - a.width)
    .map(centre)
    .map(({ x, y }) => ({ x: x - size.width / 2, y: y - size.height / 2, ...size }))
    .find((rect) => rect.x >= 0 && !obstacles.some((each) => each.cost > costs.border && overlaps(each, rect)))
}
