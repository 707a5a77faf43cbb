// The line that a request's dot follows through a layout.
import { groupBy } from "../../../../core/base/group.ts"
import { nodeOfPort, type Itinerary } from "../../../../worker/protocol/visits.ts"
import { centre, widened, type Point, type Rect } from "../../../widgets/rect.ts"
import { pointsAlong } from "../../../widgets/wires/shape.ts"
import { isClearOf } from "../../../widgets/wires/terrain.ts"
import type { Layout } from "../layout/layout.ts"
import type { Wire } from "../layout/wire.ts"
import { routed, routeOf } from "../layout/wiring.ts"

export interface Course {
  /** From the source's edge to that of the last stop. */
  readonly points: readonly Point[]
  /** The part of `points` after the stop before the last. */
  readonly lastLeg: readonly Point[]
  /** The last stop that is drawn, or the source. */
  readonly end: string
}

type Scene = Pick<Layout, "rects" | "folded" | "wires" | "routing">

/** How far a request goes on after the last drawn stop, if it ends at a hidden one or nothing has its address. */
const overshoot = 14
/** Of the mark at the end of a lost request's course. */
export const crossRadius = 7

/** The fewest wires that lead from one card to another. */
function wiresBetween({ wires }: Scene, from: string, to: string): readonly Wire[] | undefined {
  const leaving = groupBy(wires, (wire) => wire.from)
  const ways = new Map<string, readonly Wire[]>([[from, []]])
  for (const [stop, way] of ways)
    for (const wire of leaving.get(stop) ?? []) {
      // A request does not pass through another Pod's call, nor along an arrow of control.
      const carries = wire.purpose === "flow" || (wire.purpose === "call" && stop === from)
      if (carries && !ways.has(wire.to)) ways.set(wire.to, [...way, wire])
    }
  return ways.get(to)
}

const trunkOf = ({ wires }: Scene, from: string): Wire | undefined =>
  wires.find((wire) => wire.from === from && wire.to.startsWith("junction:"))

/** Where no wire leads, as to a Pod that its Service has just dropped, the router finds a way. */
function wayBetween(scene: Scene, from: string, to: string): readonly Point[] {
  const [start, end] = [scene.rects.get(from), scene.rects.get(to)]
  // Requests come from the top. A Pod's call goes back up to a Service, and takes any side.
  const isDown = start && end && end.y >= start.y + start.height && !from.startsWith("pods/")
  return pointsAlong(routeOf({ from, to, state: "active", heading: isDown ? "down" : undefined }, scene))
}

/**
 * A short line out of a card, on a side that has room. Where wires leave the card, a side is preferred, so that the end
 * is not taken for one of the Pods that they lead to.
 */
function overshootOf({ routing: { terrain } }: Scene, card: Rect, hasWires: boolean): readonly Point[] {
  const [middle, right, bottom] = [centre(card), card.x + card.width, card.y + card.height]
  const beside = [
    { start: { x: right, y: middle.y }, dx: 1, dy: 0 },
    { start: { x: card.x, y: middle.y }, dx: -1, dy: 0 },
  ]
  const below = { start: { x: hasWires ? right - 16 : middle.x, y: bottom }, dx: 0, dy: 1 }
  const endOf = ({ start, dx, dy }: typeof below, by: number): Point => ({ x: start.x + dx * by, y: start.y + dy * by })
  const free = (hasWires ? [...beside, below] : [below, ...beside]).find((side) => {
    const end = endOf(side, overshoot + crossRadius)
    const isInside = end.x > 0 && end.x < terrain.width
    return (
      isInside &&
      isClearOf(
        terrain.obstacles.map((each) => widened(each, -1)),
        [[side.start, end]],
      )
    )
  })
  return [(free ?? below).start, endOf(free ?? below, free ? overshoot : 1)]
}

/** Inside a wide card, such as a band across the nodes, the dot turns to run along its lower edge, below the text. */
function through(card: Rect | undefined, entry: Point | undefined, exit: Point | undefined): readonly Point[] {
  if (!card || !entry || !exit || Math.abs(entry.x - exit.x) < 1) return []
  return [entry, exit].map(({ x }) => ({ x, y: card.y + card.height }))
}

/** Undefined if the source is not drawn. */
export function courseOf(scene: Scene, itinerary: Itinerary, isServed: boolean): Course | undefined {
  const { rects, folded } = scene
  const [source = "", ...stops] = [itinerary.source, ...itinerary.stops].map((stop) => folded.get(stop) ?? stop)
  const start = rects.get(source)
  if (!start) return undefined
  // A node port that has no card is drawn at its node, if the request got no further.
  const final = stops.at(-1) ?? ""
  const last = rects.has(final) ? final : (nodeOfPort(final) ?? final)
  const drawn = [source, ...stops.slice(0, -1), last].filter((stop) => rects.has(stop))
  const legs = drawn.slice(1).flatMap((to, i) => {
    const from = drawn[i] ?? source
    const wires = wiresBetween(scene, from, to)
    if (wires) return wires.map((wire) => ({ from: wire.from, points: pointsAlong(routed(wire, scene)) }))
    // The shared part of the way ends at the junction, if there is one.
    const trunk = trunkOf(scene, from)
    const rest = wayBetween(scene, trunk?.to ?? from, to)
    return [...(trunk ? [{ from, points: pointsAlong(trunk) }] : []), { from: trunk?.to ?? from, points: rest }]
  })
  const end = drawn.at(-1) ?? source
  const isCall = source.includes("/")
  if (stops.length > 0 && legs.length === 0 && isCall) return undefined
  const stopsShort = end !== last && (!isServed || legs.length === 0)
  // A junction stands for the hidden Service.
  const trunk = stops.length > 0 && trunkOf(scene, end)
  if (stopsShort && trunk) legs.push({ from: end, points: pointsAlong(trunk) })
  else if (stopsShort) {
    const card = rects.get(end) ?? start
    const hasWires = stops.length > 0 && scene.wires.some(({ from }) => from === end)
    legs.push({ from: end, points: overshootOf(scene, card, hasWires) })
  }
  const points = legs.flatMap((leg, i) => [
    ...through(rects.get(leg.from), legs[i - 1]?.points.at(-1), leg.points[0]),
    ...leg.points,
  ])
  return { points, lastLeg: legs.at(-1)?.points ?? [], end }
}
