import { meets, type Point, type Rect } from "./rect.ts"

/** Between a part's frame and what it says, and below a Pod its name. */
const gap = 14

type Size = Pick<Rect, "width" | "height">

/** Where a wish stands: to the right of its part, or else below, above or to the left of it, where it covers fewer others. All in pixels of the pane. */
export function wishPlace(part: Rect, size: Size, others: readonly Rect[], pane: Size): Point {
  const middle = part.y + (part.height - size.height) / 2
  const across = Math.max(0, Math.min(part.x, pane.width - size.width))
  const places: readonly Point[] = [
    { x: part.x + part.width + gap, y: middle },
    { x: across, y: part.y + part.height + gap },
    { x: across, y: part.y - gap - size.height },
    { x: part.x - gap - size.width, y: middle },
  ]
  const harm = ({ x, y }: Point): number => {
    const isSeen = x >= 0 && y >= 0 && x + size.width <= pane.width && y + size.height <= pane.height
    return isSeen ? others.filter((other) => meets(other, { x, y, ...size })).length : Infinity
  }
  return places.reduce((best, place) => (harm(place) < harm(best) ? place : best))
}
