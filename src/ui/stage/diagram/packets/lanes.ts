import type { Hop } from "../../../../worker/protocol/protocol.ts"
import { endOf } from "../../../cluster/engine/traffic.ts"
import { distancesAlong, pointsAlong, type Shape } from "../../../widgets/wires/shape.ts"
import { boundsOf, centre, inside, type Point, type Rect } from "../../../widgets/rect.ts"
import { floorId } from "../cluster/request-links.ts"
import type { Layout } from "../layout/layout.ts"
import { routeOf } from "../layout/wiring.ts"

/** The way of messages from one card to another. */
export type Lane = readonly Point[]

type Traits = Partial<Pick<Hop, "lost" | "followed">>

type Scene = Pick<Layout, "rects" | "wires" | "routing">

/** How far a lane between two components of one row hangs below them. */
const sag = 13
/** With more machines than this, nobody could follow their lanes, so their routine messages share one from the line below them. */
const machinesMax = 12

/** The lanes between the cards of a layout, each found once. Both directions have the same. */
export class Lanes {
  readonly #scene: Scene
  readonly #joined: ReadonlySet<string>
  readonly #known = new Map<string, Lane | undefined>()

  constructor(scene: Scene, workers: readonly string[] = []) {
    this.#scene = scene
    this.#joined = new Set(workers.length > machinesMax && scene.rects.has(floorId) ? workers : [])
  }

  /** Undefined if an end is not drawn, or lies inside the other. */
  between(sender: string, receiver: string, { lost, followed }: Traits = {}): Lane | undefined {
    const [from = "", to = ""] = [sender, receiver].map((end) => this.#cardOf(end, !lost && !followed))
    return this.#betweenCards(from, to)
  }

  #betweenCards(from: string, to: string): Lane | undefined {
    const key = `${from} ${to}`
    if (!this.#known.has(key))
      this.#known.set(key, from > to ? this.#betweenCards(to, from)?.toReversed() : this.#find(from, to))
    return this.#known.get(key)
  }

  #find(from: string, to: string): Lane | undefined {
    const { rects, wires } = this.#scene
    const [start, end] = [rects.get(from), rects.get(to)]
    // The users' requests travel along the wires, as dots.
    if (!start || !end || to === "users" || from === "users") return undefined
    if (from === to || inside(start, centre(end)) || inside(end, centre(start))) return undefined
    const wire = wires.find((each) => !each.isOnDemand && [each.from, each.to].toSorted().join() === `${from},${to}`)
    if (wire) return wire.from === from ? pointsAlong(wire) : pointsAlong(wire).toReversed()
    const isInOneRow = start.y < end.y + end.height && end.y < start.y + start.height
    const way = isInOneRow ? { lane: sagging(start, end) } : ({ heading: end.y > start.y ? "down" : "up" } as const)
    return pointsAlong(routeOf({ from, to, state: "active", ...way }, this.#scene))
  }

  /** A process that has no card is drawn at its machine. */
  #cardOf(end: string, isRoutine: boolean): string {
    const [machine = end] = end.split("/")
    if (isRoutine && this.#joined.has(machine)) return floorId
    return this.#scene.rects.has(end) ? end : machine
  }
}

/** Neighbours have no room for a message between them, so their lane runs below their row. */
function sagging(start: Rect, end: Rect): Shape {
  const y = Math.max(start.y + start.height, end.y + end.height) + sag
  const [from, to] = [start, end].map((rect) => ({ x: Math.round(centre(rect).x), y: rect.y + rect.height }))
  return { points: from && to ? [from, { ...from, y }, { ...to, y }, to] : [] }
}

/** The point at `progress` (0 to 1) along a lane. */
export function pointOn(lane: Lane, progress: number): Point {
  const distances = distancesAlong(lane)
  const distance = progress * (distances.at(-1) ?? 0)
  const next = distances.findIndex((each) => each > distance)
  const [from, to] = [lane[next - 1], lane[next]]
  if (!from || !to) return lane.at(-1) ?? { x: 0, y: 0 }
  const share = (distance - (distances[next - 1] ?? 0)) / Math.hypot(to.x - from.x, to.y - from.y)
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share }
}

/** How far a trace's line, tip or cross can reach beyond its lane. */
const reach = 8

/** An area that holds the traces on these lanes. */
export const areaOf = (lanes: readonly Lane[]): Rect | undefined =>
  boundsOf(lanes.flat().map(({ x, y }) => ({ x: x - reach, y: y - reach, width: 2 * reach, height: 2 * reach })))

/** How far a message has come at a simulated time; undefined unless it is in flight. A lost one stops half-way. */
export function progressOf(
  { sentAt, arrivesAt, lost }: Pick<Hop, "sentAt" | "arrivesAt" | "lost">,
  now: number,
): number | undefined {
  if (now < sentAt || now >= arrivesAt) return undefined
  const progress = (now - sentAt) / (arrivesAt - sentAt)
  return lost ? Math.min(0.5, progress) : progress
}

export const laneOf = (lanes: Lanes, hop: Hop): Lane | undefined =>
  lanes.between(endOf(hop.from, hop.fromProcess), endOf(hop.to, hop.toProcess), hop)
