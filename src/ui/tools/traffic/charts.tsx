import { useEffect, useRef } from "react"
import type uPlot from "uplot"
import { micros, type Micros } from "../../../core/base/time.ts"
import type { EventLogLine } from "../../../worker/protocol/protocol.ts"
import type { FlowView } from "../../../worker/protocol/traffic.ts"
import { useWorld, world } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { clockText } from "../../platform/time.ts"
import { categoryOf } from "../actions/timeline-marks.ts"
import { spanOf, ticksOf } from "../actions/timeline-scale.ts"
import { seriesOf, latencyText, type Stats } from "./stats.ts"
import { createPlot, themeColour, themedAxis, type PlotOptions } from "../../widgets/plot.ts"

type ChartType = "requests" | "latency"

/**
 * Charts of requests per second by outcome, and of latency, over the timeline's range. The tables have the same data.
 */
export function Charts({ flow }: { readonly flow: FlowView }) {
  return (
    <div
      className="flex h-full min-h-20 gap-x-4 @max-[560px]:min-h-56 @max-[560px]:flex-col"
      aria-hidden="true"
      data-testid="traffic-chart"
    >
      <Chart flow={flow} sort="requests" />
      <Chart flow={flow} sort="latency" />
    </div>
  )
}

/** The shortest interval between redraws. */
const gapMillis = 250

function Chart({ flow, sort }: { readonly flow: FlowView; readonly sort: ChartType }) {
  const t = useText()
  const box = useRef<HTMLDivElement>(null)
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  const { id } = flow
  useEffect(() => {
    const element = box.current
    if (!element) return undefined
    const chart = createPlot(element, optionsOf(epoch, sort), dataOf(id, sort))
    let drawn = ""
    const timer = setInterval(() => {
      const { now, end, branch, marks, traffic } = world.getState()
      const state = `${Math.floor(now / 1_000_000)} ${spanOf(end)} ${branch} ${marks.length} ${traffic.get(id)?.startedAt}`
      if (state === drawn) return
      drawn = state
      chart.setData(dataOf(id, sort))
    }, gapMillis)
    return () => {
      clearInterval(timer)
      chart.destroy()
    }
  }, [epoch, id, sort])
  return (
    <figure className="flex min-h-20 min-w-0 flex-1 flex-col">
      <figcaption className="flex flex-wrap gap-x-3 text-tiny text-muted">
        <span>{t(`traffic>chart>${sort}`)}</span>
        {sort === "requests"
          ? (["ok", "timeout", "other"] as const).map((each) => (
              <LegendItem key={each} colour={colours[each]} text={t(`traffic>chart>${each}`)} />
            ))
          : (["p50", "p95", "p99"] as const).map((each, i) => (
              <LegendItem key={each} colour="accent" text={t(`traffic>table>${each}`)} width={i + 1} />
            ))}
      </figcaption>
      <div className="relative min-h-0 flex-1">
        <div ref={box} className="absolute inset-0 overflow-hidden" />
      </div>
    </figure>
  )
}

const colours = { ok: "ready", timeout: "failed", other: "not-ready" } as const

function LegendItem({
  colour: name,
  text,
  width,
}: {
  readonly colour: string
  readonly text: string
  readonly width?: number
}) {
  return (
    <span className="flex items-center gap-1">
      <svg width="10" height="10" aria-hidden="true">
        {width === undefined ? (
          <rect width="10" height="10" fill={`var(--${name})`} />
        ) : (
          <path d="M0 5h10" stroke={`var(--${name})`} strokeWidth={1} strokeDasharray={dashOf(width - 1).join(" ")} />
        )}
      </svg>
      {text}
    </span>
  )
}

/** Dash patterns, so that colour is not the only difference: the median is solid and the others are dashed. */
const dashOf = (index: number): number[] => [[], [6, 3], [2, 2]][index] ?? []

/**
 * The chart data up to the current time. Request counts are stacked, so the highest series is drawn first and the
 * others over it.
 */
function dataOf(id: string, sort: ChartType): uPlot.AlignedData {
  const { traffic, now, end } = world.getState()
  const series = seriesOf(traffic.get(id)?.spans ?? [], now, spanOf(end))
  const at = series.map((figures) => (figures.at + figures.span / 2) / 1_000_000)
  const columns =
    sort === "requests"
      ? [stacked(["timeout", "other", "ok"]), stacked(["timeout", "ok"]), stacked(["ok"])]
      : [(each: Stats) => each.p50 ?? null, (each: Stats) => each.p95 ?? null, (each: Stats) => each.p99 ?? null]
  return [at, ...columns.map((of) => series.map(of))] as unknown as uPlot.AlignedData
}

const stacked =
  (parts: readonly ("ok" | "timeout" | "other")[]) =>
  ({ answered, failed, errors, span }: Stats): number => {
    const timeout = errors["timeout"] ?? 0
    const counts = { ok: answered, timeout, other: failed - timeout }
    return (parts.reduce((sum, part) => sum + counts[part], 0) * 1_000_000) / span
  }

function optionsOf(epoch: number, sort: ChartType): PlotOptions {
  const axis = themedAxis(11)
  const range = (): uPlot.Range.MinMax => [0, spanOf(world.getState().end) / 1_000_000]
  const latency = sort === "latency"
  const area = (name: string): uPlot.Series => ({
    stroke: () => themeColour(name),
    fill: () => themeColour(name),
    width: 1,
    points: { show: false },
  })
  const curve = (index: number): uPlot.Series => ({
    stroke: () => themeColour("accent"),
    width: 1.5,
    dash: dashOf(index),
    points: { show: false },
    spanGaps: false,
  })
  return {
    legend: { show: false },
    cursor: { show: false },
    scales: {
      x: { time: false, range },
      y: latency ? { distr: 3, range: decadesRound } : { range: (_, __, most) => [0, Math.max(1, most) * 1.15] },
    },
    axes: [
      {
        ...axis,
        size: 22,
        values: (_, moments) => moments.map((moment) => clockText(epoch, micros(Math.round(moment * 1_000_000)))),
        splits: ({ width }) => ticksOf(spanOf(world.getState().end), width).map((tick) => tick / 1_000_000),
      },
      {
        ...axis,
        size: latency ? 50 : 38,
        space: 18,
        ...(latency
          ? {
              values: (_: uPlot, values: number[]) =>
                values.map((value) => (/^10*$/.test(String(value)) ? latencyText(value) : "")),
            }
          : {}),
      },
    ],
    series: [{}, ...(latency ? [curve(0), curve(1), curve(2)] : [area("not-ready"), area("failed"), area("ready")])],
    hooks: { draw: [drawMarks] },
  }
}

/** Extends the range to whole powers of ten, spanning at least one decade. */
function decadesRound(_: uPlot, least: number | null, most: number | null): uPlot.Range.MinMax {
  const low = 10 ** Math.floor(Math.log10(Math.max(100, least ?? 1_000)))
  return [low, Math.max(10 * low, 10 ** Math.ceil(Math.log10(most ?? 10_000)))]
}

/**
 * Draws the current time, and a vertical line for each user action, with a diamond for a fault or a disc for a write.
 */
function drawMarks(plot: uPlot): void {
  const { marks, now } = world.getState()
  const { ctx, bbox } = plot
  const ratio = devicePixelRatio
  const x = (moment: Micros): number => Math.round(plot.valToPos(moment / 1_000_000, "x", true))
  const y = bbox.top + bbox.height - 5 * ratio
  ctx.save()
  ctx.strokeStyle = ctx.fillStyle = themeColour("text")
  ctx.lineWidth = ratio
  for (const line of marks.filter(({ tone, at }) => tone === "learner" && at <= now))
    drawAction(ctx, x(line.at), bbox.top, y, 4 * ratio, line)
  ctx.strokeStyle = themeColour("accent")
  ctx.beginPath()
  ctx.moveTo(x(now), bbox.top)
  ctx.lineTo(x(now), bbox.top + bbox.height)
  ctx.stroke()
  ctx.restore()
}

function drawAction(
  ctx: CanvasRenderingContext2D,
  x: number,
  top: number,
  y: number,
  size: number,
  line: EventLogLine,
): void {
  ctx.setLineDash([2, 3])
  ctx.beginPath()
  ctx.moveTo(x, top)
  ctx.lineTo(x, y)
  ctx.stroke()
  ctx.setLineDash([])
  ctx.beginPath()
  if (categoryOf(line) === "write") ctx.arc(x, y, size * 0.8, 0, 2 * Math.PI)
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
