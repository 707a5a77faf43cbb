import type { Layout } from "../layout/layout.ts"
import { solidsIn } from "../layout/sheet.ts"
import { pointsAlong } from "../../../widgets/wires/shape.ts"
import { segmentsOf, type Rect, type Size } from "../../../widgets/rect.ts"

/** The places in a layout without their content, which changes far more often. */
export interface Geometry extends Size {
  readonly rects: ReadonlyMap<string, Rect>
  /** What notes and labels must not cover. */
  readonly obstacles: readonly Rect[]
  /** Notes avoid the wires if they can, and the borders of groups if that takes them no further from their cards. */
  readonly wires: readonly Rect[]
  readonly frames: readonly Rect[]
}

export function geometryOf({ width, height, rects, boxes, wires }: Layout): Geometry {
  const covers = boxes.filter(({ id, frame }) => frame !== "group" && frame !== "pod" && !id.startsWith("empty:"))
  const frames = boxes.filter(({ frame }) => frame === "group" || frame === "pod").map(({ rect }) => rect)
  const segments = wires.filter(({ isOnDemand }) => !isOnDemand).flatMap((wire) => segmentsOf(pointsAlong(wire)))
  const labels = wires.flatMap(({ labelPlace, isOnDemand }) => (labelPlace && !isOnDemand ? labelPlace : []))
  return {
    width,
    height,
    rects,
    wires: segments,
    frames,
    obstacles: [...covers.map(({ rect }) => rect), ...solidsIn(rects), ...labels],
  }
}
