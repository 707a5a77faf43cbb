// The line that a request's dot follows through a layout.
import { groupBy } from "../../../../core/base/group.ts"
import { nodeOfPort, type Itinerary } from "../../../../worker/protocol/visits.ts"
import type { Layout } from "../layout/layout.ts"
import { pointsAlong, type Wire } from "../layout/wire.ts"
import { centre, nearestPoint, overlaps, type Point, type Rect } from "../rect.ts"

export interface Course {
  /** From the source's edge to that of the last stop. */
  readonly points: readonly Point[]
  /** The part of `points` after the stop before the last. */
  readonly lastLeg: readonly Point[]
  /** The last stop that is drawn, or the source. */
  readonly end: string
}

type Scene = Pick<Layout, "rects" | "wires" | "width">

/** How far a request goes on after the last drawn stop: if it ends at a hidden one, or nothing has its address. */
const overshoots = { hidden: 14, unsent: 8 }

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

/** Where no wire leads, as to a Pod that its Service has just dropped. */
function direct(from: Rect, to: Rect, isFrame: boolean): readonly Point[] {
  const isBelow = to.y >= from.y + from.height
  if (!isBelow) return [nearestPoint(from, centre(to)), nearestPoint(to, centre(from))]
  const start = { x: nearestPoint(from, from.width > 400 ? centre(to) : centre(from)).x, y: from.y + from.height }
  // The middle of a node is the top of its first Pod.
  const x = isFrame ? to.x + to.width - 14 : centre(to).x
  return pointsAlong({ isVertical: true, points: [start, { x, y: to.y }] })
}

const downFrom = ({ y, height }: Rect, x: number, length: number): readonly Point[] => [
  { x, y: y + height },
  { x, y: y + height + length },
]

/** Out of a card's side if there is room, so that the end is not taken for one of the Pods that its wires lead to. */
function pastWires({ rects, width }: Scene, card: Rect): readonly Point[] {
  const [right, { y }] = [card.x + card.width, centre(card)]
  const room = { x: right + 1, y, width: 2 * overshoots.hidden, height: 1 }
  const isTaken = [...rects.values()].some((rect) => rect.x >= right && overlaps(rect, room))
  if (isTaken || room.x + room.width > width) return downFrom(card, right - 16, overshoots.hidden)
  return [right, right + overshoots.hidden].map((x) => ({ x, y }))
}

/** Inside a wide card, such as a band across the nodes, the dot turns to run along its middle. */
function through(card: Rect | undefined, entry: Point | undefined, exit: Point | undefined): readonly Point[] {
  if (!card || !entry || !exit || Math.abs(entry.x - exit.x) < 1) return []
  return [entry, exit].map(({ x }) => ({ x, y: centre(card).y }))
}

/** Undefined if the source is not drawn. */
export function courseOf(scene: Scene, { source, stops }: Itinerary, isServed: boolean): Course | undefined {
  const { rects } = scene
  const start = rects.get(source)
  if (!start) return undefined
  // A node port that has no card is drawn at its node, if the request got no further.
  const final = stops.at(-1) ?? ""
  const last = rects.has(final) ? final : (nodeOfPort(final) ?? final)
  const drawn = [source, ...stops.slice(0, -1), last].filter((stop) => rects.has(stop))
  const legs = drawn.slice(1).flatMap((to, i) => {
    const from = drawn[i] ?? source
    const wires = wiresBetween(scene, from, to)
    if (wires) return wires.map((wire) => ({ from: wire.from, points: pointsAlong(wire) }))
    // The shared part of the way ends at the junction, if there is one.
    const trunk = trunkOf(scene, from)
    const rest = direct(rects.get(trunk?.to ?? from) ?? start, rects.get(to) ?? start, !to.includes("/"))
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
    const length = stops.length === 0 ? overshoots.unsent : overshoots.hidden
    legs.push({ from: end, points: hasWires ? pastWires(scene, card) : downFrom(card, centre(card).x, length) })
  }
  const points = legs.flatMap((leg, i) => [
    ...through(rects.get(leg.from), legs[i - 1]?.points.at(-1), leg.points[0]),
    ...leg.points,
  ])
  return { points, lastLeg: legs.at(-1)?.points ?? [], end }
}

/** The distance from the first point to each. */
export function distancesAlong(points: readonly Point[]): readonly number[] {
  let total = 0
  return points.map(({ x, y }, i) => (total += Math.hypot(x - (points[i - 1]?.x ?? x), y - (points[i - 1]?.y ?? y))))
}
