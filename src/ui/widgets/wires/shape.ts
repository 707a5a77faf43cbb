// How a wire looks, once it has its route.
import type { Point } from "../rect.ts"

export interface Shape {
  /** The corners of a right-angled route. Two points that are not in line are joined by a curve. */
  readonly points: readonly Point[]
  /** Whether its curves leave and arrive vertically. */
  readonly isVertical?: boolean | undefined
}

/** The space that an arrowhead needs after a corner. */
export const arrowLength = 9
const cornerRadius = 6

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
function pointOnCurve([start, startControl, endControl, end]: Piece, progress: number): Point {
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

export interface Ending {
  /** It ends at a bar instead of an arrowhead. */
  readonly isBlocked?: boolean | undefined
  /** The bar is at its start, where the connection is dropped. */
  readonly isBlockedAtStart?: boolean | undefined
}

/** The SVG path of a wire's arrowhead or bar. */
export function arrowheadOf(wire: Shape & Ending): string {
  const { points, isVertical, isBlocked, isBlockedAtStart } = wire
  const [before, tip] = (isBlockedAtStart ? points.toReversed() : points).slice(-2)
  if (!before || !tip) return ""
  const dx = isVertical && tip.y !== before.y ? 0 : Math.sign(tip.x - before.x)
  const dy = dx === 0 ? Math.sign(tip.y - before.y) : 0
  if (isBlocked)
    return `M${tip.x + 8 * dy} ${tip.y + 8 * dx}l${-4 * dx} ${-4 * dy}l${-16 * dy} ${-16 * dx}l${4 * dx} ${4 * dy}z`
  return `M${tip.x} ${tip.y}l${-6 * dx - 3.5 * dy} ${-6 * dy - 3.5 * dx}l${7 * dy} ${7 * dx}z`
}

/** The distance from the first point to each. */
export function distancesAlong(points: readonly Point[]): readonly number[] {
  let total = 0
  return points.map(({ x, y }, i) => (total += Math.hypot(x - (points[i - 1]?.x ?? x), y - (points[i - 1]?.y ?? y))))
}
