import { useEffect, useMemo, useRef } from "react"
import uPlot from "uplot"
import { micros } from "../../../core/base/time.ts"
import type { Compared } from "../../../worker/protocol/time.ts"
import type { EventLogLine } from "../../../worker/protocol/protocol.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { clockText } from "../../platform/time.ts"
import { categoryOf } from "../../tools/actions/timeline-marks.ts"
import { timeRangeOf, alignCurves } from "./curves.ts"
import { createPlot, plotFont, themeColour, themedAxis, type PlotOptions } from "../../widgets/plot.ts"

interface Props {
  readonly compared: Compared
  readonly names: readonly [string, string]
}

/** The user's actions on each branch, which are marked below its curve. */
type BranchActions = readonly [readonly EventLogLine[], readonly EventLogLine[]]

/**
 * Plots the number of ready Pods on two branches of the simulation's history, on one time axis. It marks the point
 * where they fork and the user's actions on each.
 */
export function Chart({ compared, names }: Props) {
  const t = useText()
  const box = useRef<HTMLDivElement>(null)
  const plot = useRef<uPlot | undefined>(undefined)
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  const actions = useBranchActions(compared)
  const readout = useRef<HTMLParagraphElement>(null)
  const latest = useRef({ compared, actions, forkLabel: t("comparison>fork"), title: t("comparison>ready") })
  const [firstName, secondName] = names
  useEffect(() => {
    const element = box.current
    if (!element) return undefined
    const chart = createPlot(
      element,
      optionsOf(
        epoch,
        [firstName, secondName],
        () => latest.current,
        (text) => readout.current && (readout.current.textContent = text),
      ),
      dataOf(latest.current.compared),
    )
    plot.current = chart
    return () => chart.destroy()
  }, [epoch, firstName, secondName])
  useEffect(() => {
    latest.current = { ...latest.current, compared, actions }
    plot.current?.setData(dataOf(compared))
  }, [compared, actions])
  return (
    <div aria-hidden="true" className="relative mt-1 min-h-24 flex-1 @[720px]:min-h-0" data-testid="chart">
      <div ref={box} className="absolute inset-0 overflow-hidden" />
      <p
        ref={readout}
        className="pointer-events-none absolute top-0 right-1 rounded bg-surface/85 px-1 text-tiny text-muted"
      >
        {t("comparison>ready")}
      </p>
    </div>
  )
}

/** The user's actions on both branches, limited to those that the page has received from the simulation. */
function useBranchActions({ branches: [first, second] }: Compared): BranchActions {
  const marks = useWorld((state) => state.marks)
  const elsewhere = useWorld((state) => state.marksByBranch)
  const shown = useWorld((state) => state.branch)
  return useMemo(() => {
    const of = (branch: number): readonly EventLogLine[] =>
      (branch === shown ? marks : (elsewhere.get(branch) ?? [])).filter(({ tone }) => tone === "learner")
    return [of(first), of(second)]
  }, [marks, elsewhere, shown, first, second])
}

function dataOf({ ready, ends }: Compared): uPlot.AlignedData {
  const { at: times, values } = alignCurves(ready, ends)
  return [times.map((time) => time / 1_000_000), [...values[0]], [...values[1]]]
}

type Latest = () => {
  readonly compared: Compared
  readonly actions: BranchActions
  readonly forkLabel: string
  readonly title: string
}

function optionsOf(
  epoch: number,
  names: readonly [string, string],
  latest: Latest,
  setReadout: (text: string) => void,
): PlotOptions {
  const stepped = uPlot.paths.stepped?.({ align: 1 })
  const axis = themedAxis(11)
  const range = (): uPlot.Range.MinMax => {
    const [from, until] = timeRangeOf(latest().compared)
    return [from / 1_000_000, until / 1_000_000]
  }
  const count = (_: uPlot, __: number, most: number): uPlot.Range.MinMax => [0, Math.max(1, most) * 1.4]
  return {
    legend: { show: false },
    cursor: { drag: { x: false, y: false }, points: { size: 6 } },
    scales: { x: { time: false, range }, y: { range: count } },
    axes: [
      {
        ...axis,
        size: 24,
        values: (_, times) => times.map((time) => clockText(epoch, micros(Math.round(time * 1_000_000)))),
        space: 76,
      },
      { ...axis, size: 30, space: 14, incrs: [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000] },
    ],
    series: [
      {},
      {
        label: names[0],
        stroke: () => themeColour("accent"),
        width: 2.5,
        ...(stepped && { paths: stepped }),
        points: { show: false },
      },
      {
        label: names[1],
        stroke: () => themeColour("text"),
        width: 2,
        dash: [6, 4],
        ...(stepped && { paths: stepped }),
        points: { show: false },
      },
    ],
    hooks: {
      draw: [(chart) => drawMarks(chart, latest())],
      setCursor: [(chart) => setReadout(readAt(chart, epoch, names) || latest().title)],
    },
  }
}

/** The values under the pointer. */
function readAt(plot: uPlot, epoch: number, names: readonly [string, string]): string {
  const { idx } = plot.cursor
  const seconds = plot.posToVal(plot.cursor.left ?? -1, "x")
  if (idx == null || (plot.cursor.left ?? -1) < 0) return ""
  const held = plot.data[0][idx] !== undefined && plot.data[0][idx] > seconds ? Math.max(0, idx - 1) : idx
  return [
    clockText(epoch, micros(Math.round(seconds * 1_000_000))),
    ...names.map((name, i) => `${name} ${plot.data[i + 1]?.[held] ?? "–"}`),
  ].join(" · ")
}

/** Draws the fork point, and each branch's actions below the curves: a diamond for a fault, a disc for a write. */
function drawMarks(plot: uPlot, { compared: { forkedAt, ends }, actions, forkLabel }: ReturnType<Latest>): void {
  const { ctx, bbox } = plot
  const ratio = devicePixelRatio
  const x = (time: number): number => Math.round(plot.valToPos(time / 1_000_000, "x", true))
  ctx.save()
  ctx.beginPath()
  ctx.rect(bbox.left, bbox.top, bbox.width, bbox.height)
  ctx.clip()
  ctx.strokeStyle = ctx.fillStyle = themeColour("muted")
  ctx.lineWidth = ratio
  ctx.setLineDash([2 * ratio, 3 * ratio])
  ctx.beginPath()
  ctx.moveTo(x(forkedAt), bbox.top)
  ctx.lineTo(x(forkedAt), bbox.top + bbox.height)
  ctx.stroke()
  ctx.setLineDash([])
  ctx.font = plotFont(11 * ratio)
  ctx.textBaseline = "top"
  const early = x(forkedAt) < bbox.left + bbox.width / 2
  ctx.textAlign = early ? "left" : "right"
  ctx.fillText(forkLabel, x(forkedAt) + (early ? 4 : -4) * ratio, bbox.top + 2 * ratio)
  actions.forEach((lines, lane) => {
    const y = bbox.top + bbox.height - (6 + 11 * lane) * ratio
    for (const line of lines)
      if (line.at <= (ends[lane] ?? 0))
        drawAction(
          ctx,
          x(line.at),
          y,
          4 * ratio,
          categoryOf(line) === "write",
          lane === 0 ? themeColour("accent") : themeColour("text"),
        )
  })
  ctx.restore()
}

function drawAction(
  ctx: CanvasRenderingContext2D,
  x: number,
  y: number,
  size: number,
  write: boolean,
  fill: string,
): void {
  ctx.fillStyle = fill
  ctx.beginPath()
  if (write) ctx.arc(x, y, size * 0.8, 0, 2 * Math.PI)
  else
    for (const [dx, dy] of [
      [0, -size],
      [size, 0],
      [0, size],
      [-size, 0],
    ] as const)
      ctx.lineTo(x + dx, y + dy)
  ctx.closePath()
  ctx.fill()
}
