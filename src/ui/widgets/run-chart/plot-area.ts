// Where a chart may draw a line that runs through its rows: an action, the grid, a playhead or the keyboard's cursor.
// All of them are clipped to this one shape, which leaves out every text, so none has to know where the texts are.
import type { FigureRow } from "../../../worker/protocol/figure.ts"
import { delaysTopOf, laneTextBoxes } from "./lanes-row.tsx"
import { stackTextBoxes } from "./plot-row.tsx"
import type { RowProps } from "./row-plan.ts"
import type { Box } from "./labels.ts"

/** Half of a line at either end of the axis lies outside it. */
const overhang = 2

export interface PlotArea {
  /** The rows without their headings and the captions of their delays. */
  readonly drawings: readonly Box[]
  /** The texts that are written inside those. */
  readonly holes: readonly Box[]
}

/** `top` is that of the first row. */
export function plotAreaOf(rows: readonly RowProps<FigureRow>[], top: number): PlotArea {
  const drawings: Box[] = []
  const holes: Box[] = []
  for (const { row, place, scale } of rows) {
    if (place.sample.type === "bins") continue
    const origin = top + place.top + place.heading
    const addDrawing = (from: number, until: number): void => {
      const width = scale.right - scale.left + 2 * overhang
      if (until > from) drawings.push({ x: scale.left - overhang, y: origin + from, width, height: until - from })
    }
    const bottom = place.height - place.heading
    const lanes = row?.type === "lanes" ? { row, place, scale } : undefined
    if (lanes && place.delays.length > 0) {
      const delaysTop = delaysTopOf(lanes)
      addDrawing(0, delaysTop)
      addDrawing(delaysTop + place.delays.length * place.delay, bottom)
    } else addDrawing(0, bottom)
    const texts = lanes ? (place.lanes > 0 ? laneTextBoxes(lanes) : stackTextBoxes(lanes)) : []
    holes.push(...texts.map((box) => ({ ...box, y: origin + box.y })))
  }
  return { drawings, holes }
}

/** The holes are wound the other way round, which cuts them out. */
export const outlineOf = ({ drawings, holes }: PlotArea): string =>
  [
    "M0 0",
    ...drawings.map(({ x, y, width, height }) => `M${x} ${y}h${width}v${height}h${-width}z`),
    ...holes.map(({ x, y, width, height }) => `M${x} ${y}v${height}h${width}v${-height}z`),
  ].join("")
