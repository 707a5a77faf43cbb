import type { GraphEdge } from "../../../../worker/protocol/diagram.ts"
import { centre, type Point, type Rect } from "../rect.ts"

/** An arrow between two boxes. */
export interface Wire {
  readonly from: string
  readonly to: string
  /** The phrase of the first card at which it starts. */
  readonly anchor?: string
  /** Requests take a "flow" or a "call", and a workload starts Pods by "control". Any other wire is a reference. */
  readonly purpose?: "flow" | "call" | "control" | undefined
  /** The corners of a right-angled route. Two points that are not in line are joined by a curve. */
  readonly points: readonly Point[]
  /** Whether its curves leave and arrive vertically. */
  readonly isVertical?: boolean
  readonly isTunnel?: boolean
  /** It ends at a bar instead of an arrowhead. */
  readonly isBlocked?: boolean | undefined
  /** The bar is at its start, where the connection is dropped. */
  readonly isBlockedAtStart?: boolean | undefined
  /** It ends at a cross. */
  readonly isStopped?: boolean | undefined
  readonly state: GraphEdge["state"]
  /** By default, only an active wire is solid. */
  readonly stroke?: "solid" | "dashed" | "dotted" | undefined
  readonly emphasis?: "strong" | "faint" | undefined
  /** What a click on it chooses. */
  readonly choice?: string | undefined
  readonly colour?: string | undefined
  readonly label?: string | undefined
  /** The centre of the label, if not above the first segment. */
  readonly labelAt?: Point | undefined
  /** One of too many to follow by eye. It is drawn only while one of its ends is in focus. */
  readonly isOnDemand?: boolean
}

export const labelSize = 12
/** The space that an arrowhead needs after a corner. */
export const arrowLength = 9
const cornerRadius = 6

/** The ends of a wire between the facing sides of two boxes; level where the boxes overlap enough, unless it is one of a fan. */
export function across(from: Rect, to: Rect, isFan = false): readonly Point[] {
  const [startX, endX] = from.x < to.x ? [from.x + from.width, to.x] : [from.x, to.x + to.width]
  const top = Math.max(from.y, to.y)
  const bottom = Math.min(from.y + from.height, to.y + to.height)
  const level = !isFan && bottom - top >= 0.75 * Math.min(from.height, to.height) ? (top + bottom) / 2 : undefined
  return [
    { x: startX, y: level ?? centre(from).y },
    { x: endX, y: level ?? centre(to).y },
  ]
}

/** The route between two cards of one column, at their left. */
export function alongLeft(from: Rect, to: Rect): readonly Point[] {
  const [x, startY, endY] = [Math.min(from.x, to.x) - arrowLength, centre(from).y, centre(to).y]
  return [
    { x: from.x, y: startY },
    { x, y: startY },
    { x, y: endY },
    { x: to.x, y: endY },
  ]
}

type Shape = Pick<Wire, "points" | "isVertical">
/** A cubic curve. A straight line has its ends as its control points. */
type Piece = readonly [start: Point, startControl: Point, endControl: Point, end: Point]

const isStraight = (a: Point, b: Point): boolean => a.x === b.x || a.y === b.y

function piecesOf({ points: all, isVertical }: Shape): readonly Piece[] {
  const points = all.filter(({ x, y }, i) => x !== all[i - 1]?.x || y !== all[i - 1]?.y)
  return points.slice(1).flatMap((end, i): readonly Piece[] => {
    const [before, start = end, after] = [points[i - 1], points[i], points[i + 2]]
    if (!isStraight(start, end)) {
      const middle = isVertical ? { y: (start.y + end.y) / 2 } : { x: (start.x + end.x) / 2 }
      return [[start, { ...start, ...middle }, { ...end, ...middle }, end]]
    }
    // A corner between two straight lines is rounded.
    const from = before && isStraight(before, start) ? towards(start, end) : start
    if (!after || !isStraight(end, after)) return [[from, from, end, end]]
    const to = towards(end, start)
    return [
      [from, from, to, to],
      [to, end, end, towards(end, after)],
    ]
  })
}

function towards(corner: Point, { x, y }: Point): Point {
  const share = Math.min(0.5, cornerRadius / Math.hypot(x - corner.x, y - corner.y))
  return { x: corner.x + (x - corner.x) * share, y: corner.y + (y - corner.y) * share }
}

/** The SVG path of a wire. */
export const pathOf = (shape: Shape): string =>
  piecesOf(shape)
    .map(
      ([start, ...rest], i) =>
        `${i === 0 ? `M${start.x} ${start.y}` : ""}C${rest.map(({ x, y }) => `${x} ${y}`).join(" ")}`,
    )
    .join("")

/** The point at `progress` (0 to 1) along a cubic curve. */
export function pointOnCurve([start, startControl, endControl, end]: Piece, progress: number): Point {
  const rest = 1 - progress
  const [a, b, c, d] = [rest ** 3, 3 * rest ** 2 * progress, 3 * rest * progress ** 2, progress ** 3]
  return {
    x: a * start.x + b * startControl.x + c * endControl.x + d * end.x,
    y: a * start.y + b * startControl.y + c * endControl.y + d * end.y,
  }
}

/** Enough points on a wire that straight lines between them look like it. */
export const pointsAlong = (shape: Shape): readonly Point[] =>
  piecesOf(shape).flatMap((piece) => {
    const [start, , , end] = piece
    const steps = isStraight(start, end) ? 1 : Math.min(14, Math.ceil(Math.hypot(end.x - start.x, end.y - start.y) / 8))
    return Array.from({ length: steps + 1 }, (_, i) => pointOnCurve(piece, i / steps))
  })

/** The SVG path of a wire's arrowhead or bar. */
export function arrowheadOf(wire: Shape & Pick<Wire, "isBlocked" | "isBlockedAtStart">): string {
  const { points, isVertical, isBlocked, isBlockedAtStart } = wire
  const [before, tip] = (isBlockedAtStart ? points.toReversed() : points).slice(-2)
  if (!before || !tip) return ""
  const dx = isVertical && tip.y !== before.y ? 0 : Math.sign(tip.x - before.x)
  const dy = dx === 0 ? Math.sign(tip.y - before.y) : 0
  if (isBlocked)
    return `M${tip.x + 8 * dy} ${tip.y + 8 * dx}l${-4 * dx} ${-4 * dy}l${-16 * dy} ${-16 * dx}l${4 * dx} ${4 * dy}z`
  return `M${tip.x} ${tip.y}l${-6 * dx - 3.5 * dy} ${-6 * dy - 3.5 * dx}l${7 * dy} ${7 * dx}z`
}
