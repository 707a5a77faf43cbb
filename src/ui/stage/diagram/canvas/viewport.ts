// Where the camera stands. These functions take React Flow's viewport and return another.
import type { Viewport } from "reactflow"
import { centre, type Rect, type Size } from "../../../widgets/rect.ts"

/** What stays visible around a card that is brought into view. */
const margin = 8
/** A lesson's camera enlarges by at most this, so that the surroundings stay recognisable. */
const closeUpMax = 1.4

/**
 * Centres the content where it is smaller than the pane, unless it is all in view and at most `tolerance` off the
 * centre. Leaves no empty edge where it is larger.
 */
export function clamped({ x, y, zoom }: Viewport, content: Size, pane: Size, tolerance = 0): Viewport {
  const along = (offset: number, length: number, available: number): number => {
    const spare = available - length
    if (spare < 0) return Math.round(Math.min(0, Math.max(spare, offset)))
    return Math.round(Math.abs(offset - spare / 2) <= Math.min(tolerance, spare / 2) ? offset : spare / 2)
  }
  return { x: along(x, content.width * zoom, pane.width), y: along(y, content.height * zoom, pane.height), zoom }
}

/** Pans by just enough to show `rect`, or its top left corner if it is larger than the pane. */
export function revealing({ x, y, zoom }: Viewport, rect: Rect, pane: Size): Viewport {
  const along = (offset: number, start: number, length: number, available: number): number =>
    Math.max(Math.min(offset, available - margin - (start + length) * zoom), margin - start * zoom)
  const isVisible = (offset: number, start: number, length: number, available: number): boolean =>
    offset + start * zoom >= 0 && offset + (start + length) * zoom <= available
  return {
    x: isVisible(x, rect.x, rect.width, pane.width) ? x : along(x, rect.x, rect.width, pane.width),
    y: isVisible(y, rect.y, rect.height, pane.height) ? y : along(y, rect.y, rect.height, pane.height),
    zoom,
  }
}

/** Pans to show all of these. If they do not fit together, the earlier ones win. */
export const revealingAll = (viewport: Viewport, rects: readonly Rect[], pane: Size): Viewport =>
  rects.reduceRight((current, rect) => revealing(current, rect, pane), viewport)

/** The height of a card that must be in the pane for its title to be read. */
const visibleMin = 20

/** The rectangles of which too little is in the pane. Those below it come first, so that panning to the first cycles. */
export function outOfView({ x, y, zoom }: Viewport, rects: readonly Rect[], pane: Size): readonly Rect[] {
  const isHidden = (offset: number, start: number, length: number, available: number): boolean =>
    Math.min(available, offset + (start + length) * zoom) - Math.max(0, offset + start * zoom) <
    Math.min(visibleMin, length / 2) * zoom
  const isAbove = (rect: Rect): number => Number(y + rect.y * zoom < 0)
  return rects
    .filter((rect) => isHidden(x, rect.x, rect.width, pane.width) || isHidden(y, rect.y, rect.height, pane.height))
    .toSorted((a, b) => isAbove(a) - isAbove(b) || a.y - b.y)
}

/** Centres `rect`, enlarged as far as it fits, but never below `baseZoom`. */
export function closeUp(rect: Rect, baseZoom: number, pane: Size): Viewport {
  const fitting = Math.min(pane.width / (rect.width + 4 * margin), pane.height / (rect.height + 4 * margin))
  const zoom = Math.max(baseZoom, Math.min(baseZoom * closeUpMax, fitting))
  const { x, y } = centre(rect)
  return revealing({ x: pane.width / 2 - x * zoom, y: pane.height / 2 - y * zoom, zoom }, rect, pane)
}
