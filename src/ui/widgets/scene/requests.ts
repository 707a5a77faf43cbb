// Where each request is drawn, and when. It meets the Service at the time at which it was really sent, so the rules
// that it meets are true. Its travel before and after is only drawn, at a speed that a reader can follow.
import { isLoss, type Dot } from "../../../worker/protocol/scene.ts"
import type { Point, Rect } from "../rect.ts"
import { distancesAlong, pointsAlong } from "../wires/shape.ts"
import type { SceneLayout } from "./layout.ts"
import type { Pace } from "./pace.ts"
import type { SceneWires } from "./wires.ts"

export interface Place extends Point {
  readonly opacity: number
}

/** A part of a request's way on which it has one look. Its times are seconds of watching. */
export interface Leg {
  /** The request's index. Its legs follow each other. */
  readonly id: number
  readonly shape: "dot" | "ring" | "cross" | "retry"
  /** The Pod that it goes to, or waits for. */
  readonly pod?: number | undefined
  readonly colour?: string | undefined
  /** It is on the level way from the users to the entrance, where all requests have one speed. */
  readonly isApproach?: true
  readonly from: number
  /** Infinity if it waits beyond the end of the run. */
  readonly until: number
  /** It moves straight from each to the next, and reaches it after that `share` of its time. */
  readonly places: readonly (Place & { readonly share: number })[]
}

/** In seconds of watching. */
const spans = { toEntrance: 0.7, toPod: 0.45, sink: 0.15, bounce: 0.9, ringMin: 0.12, lossLabel: 1.2 }

const unansweredSeconds = 0.4
/** A request stops this far in front of a card. */
const cardDistance = 6
const bounceShares = [0, 0.15, 0.3, 0.45, 0.6, 0.8, 1]

function along(points: readonly Point[]): Leg["places"] {
  const distances = distancesAlong(points)
  return points.map((point, i) => ({ ...point, opacity: 1, share: (distances[i] ?? 0) / (distances.at(-1) || 1) }))
}

const standing = (point: Point, lastOpacity = 1): Leg["places"] => [
  { ...point, opacity: 1, share: 0 },
  { ...point, opacity: lastOpacity, share: 1 },
]

/** It is thrown back the way it came, and falls. The request's index spreads the crosses. */
function bouncing({ x, y }: Point, id: number, off: "pod" | "users" | "entrance"): Leg["places"] {
  const scatter = ((id * 7) % 11) / 5 - 1
  return bounceShares.map((share) => ({
    share,
    opacity: Math.min(1, 2.5 * (1 - share)),
    ...(off === "entrance"
      ? { x: x - (70 + scatter * 30) * share, y: y + 24 * share + 30 * share * share }
      : { x: x + scatter * 34 * share, y: y - (off === "pod" ? 62 : 20) * share + 44 * share * share }),
  }))
}

/** Waiting requests stand side by side over their Pod, and in further rows if there are many. */
function inQueue(end: Point, box: Rect | undefined, place: number): Point {
  const pitch = 10
  const perRow = Math.max(1, Math.floor((box?.width ?? 80) / pitch) - 1)
  const [row, column] = [Math.min(3, Math.floor(place / perRow)), place % perRow]
  const offset = box ? (column % 2 === 0 ? 1 : -1) * Math.ceil(column / 2) : -column
  return { x: end.x + offset * pitch, y: end.y - row * pitch }
}

interface Setting {
  readonly layout: SceneLayout
  readonly wires: SceneWires
  readonly pace: Pace
  readonly colourAt: (pod: number, at: number) => string
}

/** The legs of all requests of a run. `dots` are in the order in which they were sent. */
export function legsOf(dots: readonly Dot[], { layout: { users }, wires, pace, colourAt }: Setting): readonly Leg[] {
  const [start, tip] = [wires.toEntrance?.points[0], wires.toEntrance?.points.at(-1)]
  const arrival = tip
    ? { x: tip.x - cardDistance, y: tip.y }
    : { x: users.x + users.width / 2, y: users.y + users.height + 28 }
  const approach = start && along([start, arrival])
  const ways = new Map(
    [...wires.toPods].map(([pod, wire]) => [pod, { box: wire.end, places: along(pointsAlong(wire)) }]),
  )
  /** For each queue, the time until which each of its places is taken. */
  const queues = new Map<Rect | undefined, number[]>()
  const takePlace = (box: Rect | undefined, from: number, until: number): number => {
    const taken = queues.get(box) ?? []
    const free = taken.findIndex((time) => time <= from)
    const place = free < 0 ? taken.length : free
    taken[place] = until
    queues.set(box, taken)
    return place
  }
  return dots.flatMap(({ sentAt, endedAt, outcome, pod }, id) => {
    const way = pod === undefined ? undefined : ways.get(pod)
    const last = way?.places.at(-1)
    const end = last ? { x: last.x, y: last.y - cardDistance } : arrival
    const sent = pace.watchedAt(sentAt)
    const arrived = sent + (way ? spans.toPod : 0)
    const ended = outcome === "waiting" ? Infinity : Math.max(arrived, pace.watchedAt(endedAt))
    const ofPod = { id, pod, colour: pod === undefined ? undefined : colourAt(pod, sentAt) }
    const legs: Leg[] = []
    if (approach)
      legs.push({ id, shape: "dot", isApproach: true, from: sent - spans.toEntrance, until: sent, places: approach })
    if (way) legs.push({ ...ofPod, shape: "dot", from: sent, until: arrived, places: way.places })
    if (ended > arrived) {
      const places = standing(inQueue(end, way?.box, takePlace(way?.box, arrived, ended)))
      legs.push({
        ...ofPod,
        shape: ended - arrived < spans.ringMin ? "dot" : "ring",
        from: arrived,
        until: ended,
        places,
      })
    }
    if (outcome === "served")
      legs.push({ ...ofPod, shape: "dot", from: ended, until: ended + spans.sink, places: standing(end, 0) })
    else if (outcome !== "waiting") {
      const places = bouncing(end, id, way ? "pod" : approach ? "entrance" : "users")
      legs.push({ id, shape: isLoss(outcome) ? "cross" : "retry", from: ended, until: ended + spans.bounce, places })
    }
    return legs
  })
}

export const legsAt = (legs: readonly Leg[], watched: number): readonly Leg[] =>
  legs.filter(({ from, until }) => from <= watched && watched < until)

export function placeOn({ from, until, places }: Leg, watched: number): Place {
  const share = (watched - from) / (until - from)
  const index = Math.max(
    0,
    places.findLastIndex((place) => place.share <= share),
  )
  const [a = { x: 0, y: 0, opacity: 0, share }, b = a] = places.slice(index, index + 2)
  const between = (key: keyof Place): number =>
    a[key] + ((b[key] - a[key]) * (share - a.share)) / (b.share - a.share || 1)
  return { x: between("x"), y: between("y"), opacity: between("opacity") }
}

/** How the latest lost request failed at each place: a Pod's index, or undefined for the Service. */
export function recentLosses(
  dots: readonly Dot[],
  pace: Pace,
  at: number,
): ReadonlyMap<number | undefined, Dot["outcome"]> {
  const since = pace.timeAt(pace.watchedAt(at) - spans.lossLabel)
  const losses = new Map<number | undefined, Dot["outcome"]>()
  for (const { pod, outcome, sentAt, endedAt } of dots) {
    // A request that will time out is named while it waits.
    const knownAt = outcome === "timeout" ? Math.min(endedAt, sentAt + unansweredSeconds) : endedAt
    if (isLoss(outcome) && knownAt <= at && endedAt >= since) losses.set(pod, outcome)
  }
  return losses
}
