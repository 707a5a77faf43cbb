// What the router is asked, and the rules by which it accepts a way.
import { contains, overlaps, widened, type Point, type Rect, type Size } from "../rect.ts"
import { pointsAlong, type Shape } from "./shape.ts"

/** A picture whose cards have their places. */
export interface Terrain extends Size {
  /** The cards and texts. No wire crosses one. */
  readonly obstacles: readonly Rect[]
  /** The borders around groups of cards. A wire enters only those that hold one of its ends. */
  readonly frames: readonly Rect[]
}

/** Wires with an end in common may run together. */
export interface Ends {
  readonly from: string
  readonly to: string
}

export type Heading = "down" | "up" | "across"

/** A wire that has no route yet. */
export interface Connection extends Ends {
  readonly start: Rect
  readonly end: Rect
  /** The way in which the picture is read. Such a wire curves, and prefers the sides that face each other. */
  readonly heading?: Heading | undefined
  /** A way that the layout has kept free. */
  readonly lane?: Shape | undefined
  readonly labelSize?: Size | undefined
  /** It is better left out than drawn on top of another wire. */
  readonly isOptional?: boolean | undefined
}

export type Segment = readonly [Point, Point]

/** A wire that is in the picture. */
export interface Drawn extends Ends {
  readonly segments: readonly Segment[]
}

/** The distance that a wire keeps from a card that it passes. */
export const clearance = 2
/** Parallel wires that are nearer than this look like one. */
export const wireGap = 4
/** Two wires that look like one for longer than this seem to join. */
export const sharedLengthMax = 12
/** Where a gap is too narrow for an arrowhead, its tip lies this far inside the card. */
export const tipDepth = 4

export function segmentsAlong(shape: Shape): readonly Segment[] {
  const points = pointsAlong(shape)
  return points.slice(1).flatMap((end, i): readonly Segment[] => {
    const start = points[i] ?? end
    return start.x === end.x && start.y === end.y ? [] : [[start, end]]
  })
}

/** Whether a part of the segment is inside the rectangle. */
export function crosses([a, b]: Segment, { x, y, width, height }: Rect): boolean {
  if (Math.max(a.x, b.x) <= x || Math.min(a.x, b.x) >= x + width) return false
  if (Math.max(a.y, b.y) <= y || Math.min(a.y, b.y) >= y + height) return false
  const sideOf = (cornerX: number, cornerY: number): number =>
    (b.x - a.x) * (cornerY - a.y) - (b.y - a.y) * (cornerX - a.x)
  const sides = [sideOf(x, y), sideOf(x + width, y), sideOf(x, y + height), sideOf(x + width, y + height)]
  return Math.min(...sides) < 0 && Math.max(...sides) > 0
}

/** Whether a wire may run inside this frame. */
export const mayEnter = ({ start, end }: Connection, frame: Rect): boolean =>
  [start, end].some((rect) => overlaps(frame, rect) && !contains(rect, frame))

/** The areas of cards and texts that a wire must not touch. */
export const cardsInTheWay = ({ start, end }: Connection, { obstacles }: Terrain): readonly Rect[] =>
  obstacles.map((each) => widened(each, overlaps(each, start) || overlaps(each, end) ? -tipDepth - 1 : clearance - 0.5))

export const framesInTheWay = (connection: Connection, { frames }: Terrain): readonly Rect[] =>
  frames.filter((frame) => !mayEnter(connection, frame)).map((frame) => widened(frame, -1))

export const isClearOf = (areas: readonly Rect[], segments: readonly Segment[]): boolean =>
  !segments.some((segment) => areas.some((area) => crosses(segment, area)))

/** For how long two straight segments look like one. */
export function sharedLength([a, b]: Segment, [c, d]: Segment): number {
  const along = (axis: "x" | "y", other: "x" | "y"): number => {
    if (a[other] !== b[other] || c[other] !== d[other] || Math.abs(a[other] - c[other]) >= wireGap) return 0
    const first = Math.max(Math.min(a[axis], b[axis]), Math.min(c[axis], d[axis]))
    return Math.max(0, Math.min(Math.max(a[axis], b[axis]), Math.max(c[axis], d[axis])) - first)
  }
  return along("x", "y") + along("y", "x")
}

/** For how long the segments run on top of any of these wires. */
export const lengthShared = (segments: readonly Segment[], wires: readonly Drawn[]): number =>
  wires
    .flatMap((wire) => wire.segments)
    .reduce((total, other) => total + segments.reduce((sum, segment) => sum + sharedLength(segment, other), 0), 0)

/** A card that is wider than this, such as a band across the nodes, has no middle at which wires should meet it. */
const centredWidthMax = 400

export const isWide = ({ width }: Rect): boolean => width > centredWidthMax
