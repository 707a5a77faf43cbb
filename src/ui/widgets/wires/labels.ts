// Where words can stand beside a line.
import { contains, overlaps, sidesOf, widened, type Point, type Rect, type Size } from "../rect.ts"
import { distancesAlong, pointsAlong, type Shape } from "./shape.ts"
import { isClearOf, type Segment, type Terrain } from "./terrain.ts"

/** The places along a wire that are tried, as shares of its length. */
const shares = [0.5, 0.35, 0.65, 0.2, 0.8, 0.08, 0.92]
/** The directions from a point in which its label may stand. */
const sides = [
  [1, 0],
  [-1, 0],
  [0, -1],
  [0, 1],
  [1, -1],
  [-1, -1],
  [1, 1],
  [-1, 1],
] as const

function pointsToTry(shape: Shape): readonly Point[] {
  const points = pointsAlong(shape)
  const distances = distancesAlong(points)
  return shares.flatMap((share) => {
    const distance = share * (distances.at(-1) ?? 0)
    const next = distances.findIndex((each) => each > distance)
    const [a, b, start = 0, end = 1] = [points[next - 1], points[next], distances[next - 1], distances[next]]
    if (!a || !b) return []
    const part = (distance - start) / (end - start)
    return { x: a.x + part * (b.x - a.x), y: a.y + part * (b.y - a.y) }
  })
}

/** The places around a point, at this distance from it. */
export const placesAround = ({ x, y }: Point, { width, height }: Size, gap: number): readonly Rect[] =>
  sides.map(([dx, dy]) => ({
    x: Math.round(x - width / 2 + dx * (width / 2 + gap)),
    y: Math.round(y - height / 2 + dy * (height / 2 + gap)),
    width,
    height,
  }))

/** The first place that covers no card, and that no border and none of these segments crosses. */
export function firstFreePlace(
  places: readonly Rect[],
  terrain: Terrain,
  segments: readonly Segment[],
): Rect | undefined {
  const taken = [...terrain.obstacles, ...terrain.frames.flatMap(sidesOf)]
  const whole = { x: 0, y: 0, width: terrain.width, height: terrain.height }
  return places.find(
    (place) =>
      contains(whole, place) &&
      !taken.some((each) => overlaps(each, place)) &&
      isClearOf([widened(place, 1)], segments),
  )
}

export const placesAlong = (shape: Shape, size: Size): readonly Rect[] =>
  pointsToTry(shape).flatMap((point) => placesAround(point, size, 5))
