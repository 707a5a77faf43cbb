import { centre, overlaps, type Point, type Rect, type Size } from "../../../widgets/rect.ts"

/** The distance that a note keeps from cards. */
const clearance = 3
const step = 4

/** The place nearest to `target`, within `bounds`, at which a note of this size covers nothing. */
export function freePlace(target: Rect, size: Size, obstacles: readonly Rect[], bounds: Rect): Point | undefined {
  const middle = centre(target)
  const near = obstacles.filter((obstacle) => overlaps(obstacle, bounds))
  let best: Point | undefined
  let least = Infinity
  for (let y = bounds.y + clearance; y + size.height + clearance <= bounds.y + bounds.height; y += step) {
    const band = { ...bounds, y: y - clearance, height: size.height + 2 * clearance }
    const inBand = near.filter((obstacle) => overlaps(obstacle, band))
    for (let x = bounds.x + clearance; x + size.width + clearance <= bounds.x + bounds.width; x += step) {
      const gapX = Math.max(0, x - target.x - target.width, target.x - x - size.width)
      const gapY = Math.max(0, y - target.y - target.height, target.y - y - size.height)
      const offCentre = Math.abs(x + size.width / 2 - middle.x) + Math.abs(y + size.height / 2 - middle.y)
      // A short gap leaves room for the line that points at the target.
      const cost = Math.abs(gapX + gapY - 10) + offCentre / 20
      const padded = { ...band, x: x - clearance, width: size.width + 2 * clearance }
      if (cost < least && !inBand.some((obstacle) => overlaps(obstacle, padded))) [best, least] = [{ x, y }, cost]
    }
  }
  return best
}
