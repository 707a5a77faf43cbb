import type uPlot from "uplot"
import { micros, seconds, type Micros } from "../../../../core/base/time.ts"
import type { Graph, GraphUnit, TimeAxis } from "../../../../worker/protocol/metrics.ts"
import { plotFont, themeColour, themedAxis, type PlotOptions } from "../../../widgets/plot.ts"
import { zoomOf } from "../../../widgets/zoom.ts"
import { valueRange, valueText } from "./units.ts"
import { timeText } from "../../../cluster/engine/time-text.ts"

/** A vertical line. `colour` is the name of a CSS variable. */
export interface Mark {
  readonly at: Micros
  readonly label: string | undefined
  readonly colour: string
}

/** What a chart draws now. */
export interface Drawn {
  readonly axis: TimeAxis
  readonly marks: readonly Mark[]
  /** The cluster's time, if it is in the past. */
  readonly rewoundTo: Micros | undefined
}

const fontPixels = 12
/** The diameter of a mark's label, which stands above the lines. */
const labelPixels = 16
/** The height of the line from a label to its mark, which slants if the label has had to move. */
const leaderPixels = 6
const timeSteps = [60, 120, 300, 600, 900, 1_800, 3_600, 7_200].map(seconds)
const byteSteps = Array.from({ length: 42 }, (_, power) => 2 ** power)
const identityColours = 8
/** One for each colour, so that colour is never the only difference between two lines. */
const dashes = [[], [8, 3], [2, 2], [8, 2, 2, 2], [15, 3], [2, 2, 2, 6], [7, 2, 2, 2, 2, 2], [2, 6]]
const limitDash = [5, 4]

/** The name of the CSS variable with a series' colour. */
export function colourOf({ unit, series }: Graph, index: number): string {
  if (series[index]?.isLimit) return "muted"
  const legendIndex = series[index]?.legendIndex
  return unit === "ratio" && legendIndex === undefined
    ? "failed"
    : `identity-${(legendIndex ?? index) % identityColours}`
}

/** The lengths of a series' dashes and gaps, in CSS pixels. */
export const dashOf = ({ series }: Graph, index: number): readonly number[] =>
  series[index]?.isLimit ? limitDash : (dashes[(series[index]?.legendIndex ?? index) % dashes.length] ?? [])

export function plotOptions(graph: Graph, drawn: () => Drawn, onCursor: (plot: uPlot) => void): PlotOptions {
  const { unit } = graph
  const lines = graph.series.map(({ isLimit }, index): uPlot.Series => ({
    stroke: () => themeColour(colourOf(graph, index)),
    width: isLimit ? 1 : 1.75,
    dash: dashOf(graph, index).map((length) => length * devicePixelRatio),
    points: { show: false, size: 4, filter: isolatedPoints },
  }))
  return {
    padding: [labelPixels + leaderPixels + 1, 20, 0, 0],
    legend: { show: false },
    cursor: {
      bind: { mousemove: inPlotPixels },
      y: false,
      drag: { x: false, y: false },
      points: { size: 6 },
      sync: { key: "metrics" },
    },
    scales: {
      x: { time: false, range: () => [drawn().axis.from, drawn().axis.until] },
      y: { range: (_, min: number | null, max: number | null) => valueRange(unit, min ?? 0, max ?? 0) },
    },
    axes: [
      {
        ...themedAxis(fontPixels),
        grid: { show: false },
        size: 20,
        space: 48,
        incrs: timeSteps,
        values: (_, times) => times.map((time) => timeText(micros(time)).slice(0, "12:00".length)),
      },
      {
        ...themedAxis(fontPixels),
        size: 52,
        space: 20,
        ...(unit === "bytes" && { incrs: byteSteps }),
        values: (_, values) => values.map((value) => tickText(value, unit)),
      },
    ],
    series: [{}, ...lines],
    hooks: { draw: [(plot) => drawMarks(plot, drawn())], setCursor: [onCursor] },
  }
}

/** uPlot takes the screen's pixels for its own, which they are not in presentation mode. */
const inPlotPixels: uPlot.Cursor.MouseListenerFactory = (_, target, handler) => (event) => {
  if (event.target !== target) return null
  const { left, top } = target.getBoundingClientRect()
  const zoom = zoomOf(target)
  const [clientX, clientY] = [left + (event.clientX - left) / zoom, top + (event.clientY - top) / zoom]
  return handler(new MouseEvent(event.type, { clientX, clientY }))
}

function tickText(value: number, unit: GraphUnit): string {
  if (unit === "ratio" && value > 1) return ""
  return value === 0 ? "0" : valueText(value, unit)
}

/** The samples between two gaps, which no line would show. */
function isolatedPoints({ data }: uPlot, series: number): number[] {
  const values = [...(data[series] ?? [])]
  return values.flatMap((value, i) => (value != null && values[i - 1] == null && values[i + 1] == null ? [i] : []))
}

/** Draws a numbered line for each mark, and fades what comes after the cluster's time. */
function drawMarks(plot: uPlot, { axis, marks, rewoundTo }: Drawn): void {
  const { ctx, bbox } = plot
  const ratio = devicePixelRatio
  const xOf = (at: Micros): number => Math.round(plot.valToPos(at, "x", true))
  const drawLine = (x: number, colour: string, width: number): void => {
    ctx.fillStyle = themeColour(colour)
    ctx.fillRect(x - (width * ratio) / 2, bbox.top, width * ratio, bbox.height)
  }
  ctx.save()
  Object.assign(ctx, { font: plotFont(fontPixels * ratio), textAlign: "center", textBaseline: "middle" })
  for (const { at, colour } of marks) drawLine(xOf(at), colour, 1)
  if (rewoundTo !== undefined && rewoundTo <= axis.until) {
    const x = Math.max(bbox.left, xOf(rewoundTo))
    Object.assign(ctx, { globalAlpha: 0.6, fillStyle: themeColour("canvas") })
    ctx.fillRect(x, 0, ctx.canvas.width - x, bbox.top + bbox.height + 2 * ratio)
    ctx.globalAlpha = 1
    drawLine(x, "accent", 2)
  }
  // The labels come last, so that no line crosses them.
  const diameter = labelPixels * ratio
  const y = bbox.top - diameter / 2 - leaderPixels * ratio
  const labelled = marks.flatMap(({ label, ...mark }) => (label === undefined ? [] : { ...mark, label }))
  let limit = Infinity
  for (const [index, { at, label, colour }] of [...labelled.entries()].toReversed()) {
    // A label that would cover the next one moves to its left, as far as the earlier ones leave room.
    const x = Math.max(bbox.left + index * diameter, Math.min(xOf(at), limit))
    limit = x - diameter
    Object.assign(ctx, { fillStyle: themeColour(colour), strokeStyle: themeColour(colour), lineWidth: ratio })
    ctx.setLineDash([])
    ctx.beginPath()
    ctx.moveTo(x, y + diameter / 2)
    ctx.lineTo(xOf(at), bbox.top)
    ctx.stroke()
    ctx.beginPath()
    ctx.arc(x, y, diameter / 2, 0, 2 * Math.PI)
    ctx.fill()
    ctx.fillStyle = themeColour("canvas")
    ctx.fillText(label, x, y + ratio)
  }
  ctx.restore()
}
