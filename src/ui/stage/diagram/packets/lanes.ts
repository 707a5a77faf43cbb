import type { Hop } from "../../../../worker/protocol/protocol.ts"
import { endOf } from "../../../cluster/engine/traffic.ts"
import { pointOnCurve } from "../../../widgets/wires/shape.ts"
import { boundsOf, centre, inside, type Point, type Rect } from "../../../widgets/rect.ts"

/** The path of messages between two cards: a cubic curve. */
export interface Lane {
  readonly start: Point
  readonly startControl: Point
  readonly endControl: Point
  readonly end: Point
}

/** The two directions of a lane are twice this far apart. */
const sideOffset = 4
/** How far a lane between two components of one row hangs below them. */
const sagMin = 16
const sagMax = 30

/** The lanes between the cards of a layout, each computed once. */
export class Lanes {
  readonly #rects: ReadonlyMap<string, Rect>
  readonly #known = new Map<string, Lane | undefined>()

  constructor(rects: ReadonlyMap<string, Rect>) {
    this.#rects = rects
  }

  /** Undefined if an end is not drawn, or lies inside the other. */
  between(from: string, to: string): Lane | undefined {
    const key = `${from} ${to}`
    if (!this.#known.has(key)) this.#known.set(key, this.#find(from, to))
    return this.#known.get(key)
  }

  #find(from: string, to: string): Lane | undefined {
    const [start, end] = [this.#rectOf(from), this.#rectOf(to)]
    if (!start || !end || inside(start, centre(end)) || inside(end, centre(start))) return undefined
    const isInOneRow = start.y < end.y + end.height && end.y < start.y + start.height
    return isInOneRow ? sagging(start, end) : vertical(start, end)
  }

  /** A process that has no card is drawn at its machine. */
  #rectOf(end: string): Rect | undefined {
    return this.#rects.get(end) ?? this.#rects.get(end.split("/")[0] ?? "")
  }
}

/** An arc below two cards of one row. */
function sagging(start: Rect, end: Rect): Lane {
  const sign = end.x >= start.x ? 1 : -1
  const from = { x: centre(start).x + sign * (18 + sideOffset), y: start.y + start.height }
  const to = { x: centre(end).x - sign * (18 - sideOffset), y: end.y + end.height }
  const depth = Math.min(sagMax, sagMin + Math.abs(to.x - from.x) / 40) + (sign > 0 ? 0 : 6)
  return {
    start: from,
    startControl: { x: from.x, y: from.y + depth },
    endControl: { x: to.x, y: to.y + depth },
    end: to,
  }
}

/** A curve between the facing edges of two cards in different rows. */
function vertical(start: Rect, end: Rect): Lane {
  const isDownwards = end.y >= start.y
  const shift = isDownwards ? sideOffset : -sideOffset
  const from = { x: centre(start).x + shift, y: isDownwards ? start.y + start.height : start.y }
  const to = { x: centre(end).x + shift, y: isDownwards ? end.y : end.y + end.height }
  const bend = Math.max(24, Math.abs(to.y - from.y) / 2) * (isDownwards ? 1 : -1)
  return {
    start: from,
    startControl: { x: from.x, y: from.y + bend },
    endControl: { x: to.x, y: to.y - bend },
    end: to,
  }
}

/** The point at `progress` (0 to 1) along a lane. */
export const pointOn = ({ start, startControl, endControl, end }: Lane, progress: number): Point =>
  pointOnCurve([start, startControl, endControl, end], progress)

/** How far a trace's line, tip or cross can reach beyond its lane. */
const reach = 8

/** An area that holds the traces on these lanes. A curve stays within its control points. */
export const areaOf = (lanes: readonly Lane[]): Rect | undefined =>
  boundsOf(
    lanes
      .flatMap(({ start, startControl, endControl, end }) => [start, startControl, endControl, end])
      .map(({ x, y }) => ({ x: x - reach, y: y - reach, width: 2 * reach, height: 2 * reach })),
  )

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
  lanes.between(endOf(hop.from, hop.fromProcess), endOf(hop.to, hop.toProcess))
