import type { Layout } from "../layout/layout.ts"
import type { Rect, Size } from "../rect.ts"

/** The places in a layout without their content, which changes far more often. */
export interface Geometry extends Size {
  readonly rects: ReadonlyMap<string, Rect>
  /** What notes and labels must not cover. */
  readonly obstacles: readonly Rect[]
}

export function geometryOf({ width, height, rects, boxes }: Layout): Geometry {
  const covers = boxes.filter(({ id, frame }) => frame !== "group" && frame !== "pod" && !id.startsWith("empty:"))
  const grids = [...rects].filter(([id]) => id.startsWith("grid:"))
  return { width, height, rects, obstacles: [...covers.map(({ rect }) => rect), ...grids.map(([, rect]) => rect)] }
}
