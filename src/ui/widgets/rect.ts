export interface Point {
  readonly x: number
  readonly y: number
}

export interface Size {
  readonly width: number
  readonly height: number
}

/** An area of a picture, in pixels at zoom 1. */
export interface Rect extends Point, Size {}

export const centre = ({ x, y, width, height }: Rect): Point => ({ x: x + width / 2, y: y + height / 2 })

export const inside = ({ x, y, width, height }: Rect, point: Point): boolean =>
  point.x >= x && point.y >= y && point.x < x + width && point.y < y + height

export const overlaps = (a: Rect, b: Rect): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

export const contains = (outer: Rect, inner: Rect): boolean =>
  inner.x >= outer.x &&
  inner.y >= outer.y &&
  inner.x + inner.width <= outer.x + outer.width &&
  inner.y + inner.height <= outer.y + outer.height

/** The rectangle with a margin on every side. A negative margin makes it smaller. */
export const widened = ({ x, y, width, height }: Rect, margin: number): Rect => ({
  x: x - margin,
  y: y - margin,
  width: width + 2 * margin,
  height: height + 2 * margin,
})

/** The point of a rectangle that is nearest to `point`. */
export const nearestPoint = ({ x, y, width, height }: Rect, point: Point): Point => ({
  x: Math.min(Math.max(point.x, x), x + width),
  y: Math.min(Math.max(point.y, y), y + height),
})

/** The smallest rectangle around all of these; undefined if there are none. */
export function boundsOf(rects: readonly Rect[]): Rect | undefined {
  if (rects.length === 0) return undefined
  const [x, y] = [Math.min(...rects.map((rect) => rect.x)), Math.min(...rects.map((rect) => rect.y))]
  const right = Math.max(...rects.map((rect) => rect.x + rect.width))
  return { x, y, width: right - x, height: Math.max(...rects.map((rect) => rect.y + rect.height)) - y }
}

export const sidesOf = (rect: Rect): readonly Rect[] => [
  { ...rect, height: 0 },
  { ...rect, width: 0 },
  { ...rect, y: rect.y + rect.height, height: 0 },
  { ...rect, x: rect.x + rect.width, width: 0 },
]

/** The rectangle between each point and the next. */
export const segmentsOf = (points: readonly Point[]): readonly Rect[] =>
  points.slice(1).map((end, i) => {
    const { x, y } = points[i] ?? end
    return { x: Math.min(x, end.x), y: Math.min(y, end.y), width: Math.abs(end.x - x), height: Math.abs(end.y - y) }
  })
