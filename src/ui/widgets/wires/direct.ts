// The ways that need no search: a straight line, or a single curve.
import { centre, overlaps, segmentsOf, sidesOf, type Point, type Rect } from "../rect.ts"
import type { Shape } from "./shape.ts"
import { isWide, type Connection, type Terrain } from "./terrain.ts"

/** From the middle of a side to where a wire meets it if another wire has the middle. */
export const portPitch = 22
/** A wire meets a card no nearer than this to a corner. */
export const cornerGap = 8
/** A wire that would bend by no more than this is drawn straight. */
const kinkMax = 14
/** A curve needs a gap of this height between two rows. */
const curveHeightMin = 8

/**
 * The ways from a point to a lower or higher one, each of which curves in one gap between the rows of cards and runs
 * straight elsewhere. The highest gap comes first.
 */
export function curvesBetween(start: Point, end: Point, { obstacles, frames }: Terrain): readonly (readonly Point[])[] {
  const [area] = segmentsOf([start, end])
  if (!area || area.width === 0) return [[start, end]]
  const rows = [...obstacles, ...frames.flatMap(sidesOf).filter(({ height }) => height === 0)]
    .filter((rect) => overlaps(rect, area))
    .toSorted((a, b) => a.y - b.y)
  const gaps: { readonly top: number; readonly bottom: number }[] = []
  let top = area.y
  for (const { y, height } of [...rows, { y: area.y + area.height, height: 0 }]) {
    if (y - top >= curveHeightMin) gaps.push({ top, bottom: y })
    top = Math.max(top, y + height)
  }
  return gaps
    .toSorted((a, b) => b.bottom - b.top - (a.bottom - a.top))
    .map((gap) => {
      const [first, last] = start.y < end.y ? [gap.top, gap.bottom] : [gap.bottom, gap.top]
      const points = [start, { ...start, y: first }, { ...end, y: last }, end]
      return points.filter(({ x, y }, i) => x !== points[i - 1]?.x || y !== points[i - 1]?.y)
    })
}

/** The nearest `x` at which a wire can meet the card's top or bottom. */
function within({ x, width }: Rect, preferred: number): number {
  const inset = Math.min(cornerGap, width / 2)
  return Math.round(Math.min(x + width - inset, Math.max(x + inset, preferred)))
}

function verticalWays({ start, end, heading }: Connection, terrain: Terrain): readonly Shape[] {
  const [startY, endY] = heading === "down" ? [start.y + start.height, end.y] : [start.y, end.y + end.height]
  if (startY < endY !== (heading === "down")) return []
  return [0, portPitch, -portPitch].flatMap((offset) => {
    const preferredX = centre(isWide(end) && !isWide(start) ? start : end).x + offset
    const startX = within(start, isWide(start) ? within(end, preferredX) : centre(start).x)
    const endX = within(end, Math.abs(startX - preferredX) <= kinkMax ? startX : preferredX)
    const ways = curvesBetween({ x: startX, y: startY }, { x: endX, y: endY }, terrain)
    return ways.map((points) => ({ points, isVertical: true }))
  })
}

const transposed = ({ x, y, width, height }: Rect): Rect => ({ x: y, y: x, width: height, height: width })

/** The level lines between the sides of two cards that face each other. */
function levelWays(start: Rect, end: Rect): readonly (readonly Point[])[] {
  const [startX, endX] = start.x < end.x ? [start.x + start.width, end.x] : [start.x, end.x + end.width]
  const [top, bottom] = [Math.max(start.y, end.y), Math.min(start.y + start.height, end.y + end.height)]
  const areBeside = start.x + start.width < end.x || end.x + end.width < start.x
  if (!areBeside || bottom - top < Math.min(2 * cornerGap, start.height, end.height)) return []
  return [0, cornerGap, -cornerGap]
    .map((offset) => Math.round((top + bottom) / 2) + offset)
    .filter((y) => y > top && y < bottom)
    .map((y) => [startX, endX].map((x) => ({ x, y })))
}

function curveAcross(start: Rect, end: Rect): readonly Point[] {
  const [startX, endX] = start.x < end.x ? [start.x + start.width, end.x] : [start.x, end.x + end.width]
  return [
    { x: startX, y: centre(start).y },
    { x: endX, y: centre(end).y },
  ]
}

/** The best first. Any of them may cross a card. */
export function directWays(connection: Connection, terrain: Terrain): readonly Shape[] {
  const { start, end, heading } = connection
  if (heading === "down" || heading === "up") return verticalWays(connection, terrain)
  const upright = levelWays(transposed(start), transposed(end)).map((way) => way.map(({ x, y }) => ({ x: y, y: x })))
  const areBeside = start.x + start.width < end.x || end.x + end.width < start.x
  const others = heading === "across" && areBeside ? [curveAcross(start, end)] : upright
  return [...levelWays(start, end), ...others].map((points) => ({ points }))
}
