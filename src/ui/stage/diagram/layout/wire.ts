import type { GraphEdge } from "../../../../worker/protocol/diagram.ts"
import { centre, type Point, type Rect } from "../rect.ts"

/** An arrow between two boxes. */
export interface Wire {
  readonly from: string
  readonly to: string
  /** The phrase of the first card at which it starts. */
  readonly anchor?: string
  /** The corners of a right-angled route, or the two ends of a curve. */
  readonly points: readonly Point[]
  readonly state: GraphEdge["state"]
  readonly colour?: string | undefined
  readonly label?: string | undefined
  /** The centre of the label, if not above the first segment. */
  readonly labelAt?: Point | undefined
  /** A call starts at a ring, which sets it apart from the references between objects. */
  readonly isCall?: boolean
  /** One of too many to follow by eye. It is drawn only while one of its ends is in focus. */
  readonly isOnDemand?: boolean
  /** Whether requests went this way in the last seconds. */
  readonly requests?: "succeeding" | "failing" | undefined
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

/** The SVG path through a wire's points. */
export function pathOf(points: readonly Point[]): string {
  const [start, end] = points
  if (points.length === 2 && start && end) {
    const middle = (start.x + end.x) / 2
    return `M${start.x} ${start.y}C${middle} ${start.y} ${middle} ${end.y} ${end.x} ${end.y}`
  }
  return points
    .map((point, i) => {
      const [before, after] = [points[i - 1], points[i + 1]]
      if (!before || !after) return `${before ? "L" : "M"}${point.x} ${point.y}`
      return `L${towards(point, before)}Q${point.x} ${point.y} ${towards(point, after)}`
    })
    .join("")
}

function towards(corner: Point, { x, y }: Point): string {
  const share = Math.min(0.5, cornerRadius / Math.hypot(x - corner.x, y - corner.y))
  return `${corner.x + (x - corner.x) * share} ${corner.y + (y - corner.y) * share}`
}

/** The SVG path of the arrowhead at a wire's end. */
export function arrowheadOf(points: readonly Point[]): string {
  const [before, tip] = points.slice(-2)
  if (!before || !tip) return ""
  const dx = Math.sign(tip.x - before.x)
  const dy = dx === 0 ? Math.sign(tip.y - before.y) : 0
  return `M${tip.x} ${tip.y}l${-6 * dx - 3.5 * dy} ${-6 * dy - 3.5 * dx}l${7 * dy} ${7 * dx}z`
}
