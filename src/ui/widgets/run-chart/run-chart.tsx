import { createContext, use, useId, type ReactNode } from "react"
import { historyActionText } from "../../../messages/history-text.ts"
import { rowIn, type Drawing, type FigureRow } from "../../../worker/protocol/figure.ts"
import type { Interval } from "../../../worker/protocol/history.ts"
import type { RowBox } from "../figure/row-cursor.tsx"
import { ActionFlag, actionLine, actionRowHeight } from "./action-line.tsx"
import { fitLabel, isUnderBadge, labelWidth, placeActionLabels, type CentredLabel } from "./labels.ts"
import { Playhead } from "./playhead.tsx"
import { timeScale, timeTicks, type TimeScale } from "./scale.ts"
import { useTimePointer } from "./use-time-pointer.ts"
import { useSize } from "../use-size.ts"
import { roundTicks, timeText } from "./amounts.ts"
import { Bins } from "./bins-row.tsx"
import { Lanes, Periods } from "./lanes-row.tsx"
import { InPlotArea } from "./in-plot-area.tsx"
import { outlineOf, plotAreaOf } from "./plot-area.ts"
import { FirstReadyCount, Plot, StackedCount } from "./plot-row.tsx"
import { Requests } from "./requests-row.tsx"
import { RowHeading } from "./row-heading.tsx"
import { bottomOf, isOfPods, placeRows, type PlacedRow, type RowPlan, type RowProps } from "./row-plan.ts"
import { rowTitle } from "./row-text.ts"
import { RunReader, type RowHandlers, type RunClock } from "./run-reader.tsx"
import { useHeadingHeights } from "./use-heading-heights.ts"

interface Props extends RowHandlers {
  /** What a screen reader calls it. */
  readonly name: string
  readonly run: Drawing
  /** The run to compare it with. Its faint copy is left out, but keeps its room, while it is `run` itself. */
  readonly first?: { readonly name: string; readonly run: Drawing } | undefined
  readonly rows: readonly RowPlan[]
  readonly axis: Interval
  readonly band?: (Interval & { readonly label: string }) | undefined
  /** By default, the height that the rows need. */
  readonly height?: number
  readonly clock?: RunClock
  /** By default, the rows begin at the `gutter` and end with the chart. */
  readonly scale?: TimeScale
  /** False if something else draws the time axis. */
  readonly hasAxis?: boolean
  /** The most lines for the texts of the actions. */
  readonly actionLines?: number
  readonly testId?: string
}

/** The room for the labels of a vertical scale, and for the first run's name. */
export const gutter = 50
const axisHeight = 16

/** A badge that a parent draws on the time axis. It is a context so that only the axis renders again when it moves. */
export const AxisBadge = createContext<CentredLabel | undefined>(undefined)

/** A line that a parent draws over the rows. The chart clips it to its plot area. */
export const PlotOverlay = createContext<ReactNode>(null)

const Overlay = (): ReactNode => use(PlotOverlay)

/** The heights to which a chart of two runs can shrink and stretch. */
export function heightRange(rows: readonly RowPlan[]): { readonly minHeight: number; readonly maxHeight: number } {
  const heightAt = (room: number): number => actionRowHeight + bottomOf(placeRows(rows, true, room)) + axisHeight
  return { minHeight: heightAt(0), maxHeight: heightAt(Infinity) + actionRowHeight }
}

/** One run over time, with a faint copy of another under or behind each row. */
export function RunChart(props: Props): ReactNode {
  const { name, run, first, rows, axis, band, height, clock = {}, hasAxis = true, onMark, onHover } = props
  const [width, ref] = useSize("clientWidth")
  const scale = props.scale ?? timeScale(axis, width, gutter)
  const { selection, handlers } = useTimePointer(scale, clock)
  const isTimed = rows.some(({ sample }) => sample.type !== "bins")
  const labelsOf = ({ actions }: Drawing, rowsMax: number): ReturnType<typeof placeActionLabels> =>
    placeActionLabels(
      actions.map((action) => ({ x: scale.x(action.at), text: historyActionText(action) })),
      scale.right,
      rowsMax,
    )
  const isShort = height !== undefined && height < heightRange(rows).minHeight + 2 * actionRowHeight
  const actions = labelsOf(first?.run ?? run, props.actionLines ?? (isShort ? 1 : 2))
  const actionRows = Math.max(hasAxis ? 1 : 0, ...actions.map(({ row }) => row + 1))
  const top = isTimed ? actionRows * actionRowHeight : 0
  const below = isTimed && hasAxis ? axisHeight * (band ? 2 : 1) : 0
  const [measured, makeRoom] = useHeadingHeights(rows, width)
  const placed = placeRows(measured, first !== undefined, height && height - top - below)
  const axisTop = top + bottomOf(placed.filter(({ sample }) => sample.type !== "bins"))
  const topOf = (place: PlacedRow): number => top + place.top + (place.sample.type === "bins" ? below : 0)
  const boxOf = (key: string): RowBox => {
    const place = placed.find(({ sample }) => sample.key === key)
    return place
      ? { top: topOf(place) + place.heading, height: place.height - place.heading }
      : { top: 0, height: axisTop }
  }
  const shown = placed.map((place): RowProps<FigureRow> => {
    const { key } = place.sample
    return { place, scale, row: rowIn(run, key), first: first?.run === run ? undefined : rowIn(first?.run, key) }
  })
  // The lines of a cluster's clock lie at the ticks of the timeline.
  const grid = clock.timeText
    ? timeTicks(scale, 0).map((at) => `M${Math.round(scale.x(at)) + 0.5} ${top}V${axisTop}`)
    : []
  const ownActions = isTimed ? labelsOf(run, actionRows) : []
  const clipId = useId()
  const clipPath = `url(#${clipId})`
  const outline = outlineOf(plotAreaOf(shown, top))
  const rowTransform = (place: PlacedRow): string => `translate(0 ${topOf(place) + place.heading})`
  return (
    <div
      ref={ref}
      className="history run-chart relative"
      data-testid={props.testId ?? "run-chart"}
      translate="no"
      dir="ltr"
    >
      <svg
        aria-hidden="true"
        width="100%"
        height={top + bottomOf(placed) + below}
        className={clock.onTime && "cursor-pointer touch-pan-y"}
        {...handlers}
      >
        <clipPath id={clipId}>
          <path d={outline} />
        </clipPath>
        {isTimed && band && <TimeBand band={band} scale={scale} top={top} bottom={axisTop + below} />}
        <g clipPath={clipPath}>
          <path d={grid.join("")} className="stroke-line/60" />
          <path d={ownActions.map(({ x }) => actionLine(x, top, axisTop)).join("")} className="run-action" />
        </g>
        {ownActions.map((action, i) => (
          <ActionFlag key={i} action={action} top={top} />
        ))}
        {shown.map((each) => {
          const { place } = each
          const ghostMiddle = place.body + place.delays.length * place.delay + Math.min(6, place.ghost / 2)
          return (
            <g
              key={place.sample.key}
              data-row={place.sample.key}
              data-pods={isOfPods(place.sample) || undefined}
              transform={rowTransform(place)}
              onPointerEnter={() => onHover?.(place.sample.key)}
              onPointerLeave={() => onHover?.(undefined)}
            >
              {place.beside !== undefined && (
                <text y={13}>
                  <title>{rowTitle(place.sample)}</title>
                  {place.beside}
                </text>
              )}
              <Row {...each} onMark={onMark} />
              {each.first && place.ghost > 0 && (
                <text x={gutter - 5} y={ghostMiddle + 5} textAnchor="end" className="run-note">
                  {fitLabel(first?.name ?? "", gutter)}
                </text>
              )}
            </g>
          )
        })}
        <g clipPath={clipPath} pointerEvents="none">
          {shown.map((each) => (
            <g key={each.place.sample.key} transform={rowTransform(each.place)}>
              <RowLines {...each} />
            </g>
          ))}
        </g>
        <Playhead at={clock.playhead} scale={scale} top={top} bottom={axisTop} clipPath={clipPath} />
        {selection && <rect {...selection} height={axisTop} className="fill-accent/20" />}
      </svg>
      {shown
        .filter(({ place }) => place.heading > 0)
        .map((each) => (
          <RowHeading
            key={each.place.sample.key}
            {...each}
            top={topOf(each.place)}
            onHeight={makeRoom}
            firstName={first?.name ?? ""}
          />
        ))}
      <InPlotArea outline={outline}>
        <Overlay />
      </InPlotArea>
      {below > 0 && <TimeAxis scale={scale} top={axisTop} clock={clock} />}
      <RunReader
        name={name}
        run={run}
        rows={rows}
        scale={scale}
        clock={clock}
        boxOf={boxOf}
        outline={outline}
        onMark={onMark}
        onHover={onHover}
      />
    </div>
  )
}

function Row(props: RowProps<FigureRow> & RowHandlers): ReactNode {
  const narrowed = <Type extends FigureRow["type"]>(type: Type): RowProps<FigureRow & { type: Type }> => {
    const [row, first] = [props.row, props.first].map((each) =>
      each?.type === type ? (each as FigureRow & { type: Type }) : undefined,
    )
    return { ...props, row, first }
  }
  switch (props.place.sample.type) {
    case "requests":
      return <Requests {...narrowed("requests")} />
    case "lanes":
      return props.place.lanes > 0 ? (
        <Lanes {...narrowed("lanes")} onMark={props.onMark} />
      ) : (
        <StackedCount {...narrowed("lanes")} />
      )
    case "plot":
      return <Plot {...narrowed("plot")} />
    case "bins":
      return <Bins {...narrowed("bins")} />
  }
}

/** The lines that a row draws across its own bars. */
function RowLines({ row, first, place, scale }: RowProps<FigureRow>): ReactNode {
  if (place.sample.type !== "lanes") return null
  const [own, other] = [row, first].map((each) => (each?.type === "lanes" ? each : undefined))
  const props = { row: own, first: other, place, scale }
  return place.lanes > 0 ? <Periods {...props} /> : <FirstReadyCount {...props} />
}

interface AxisProps {
  readonly scale: TimeScale
  readonly top: number
  readonly clock: RunClock
}

/** It is a drawing of its own at the end of the rows, so that a style can keep it in view while they scroll. */
function TimeAxis({ scale, top, clock: { timeText: clockText } }: AxisProps): ReactNode {
  const { axis, x, left, right } = scale
  const badge = use(AxisBadge)
  const count = Math.min(8, Math.floor((right - left) / 52) + 1)
  const ticks = clockText
    ? timeTicks(scale, 0).filter((at) => x(at) + labelWidth(clockText(at)) / 2 <= right + 4)
    : roundTicks(axis.from, axis.until, count, [5, 10, 15, 30, 60, 120, 300, 600, 1_200])
  return (
    <div className="pointer-events-none absolute inset-x-0 top-0 flex items-end" style={{ height: top + axisHeight }}>
      <svg aria-hidden="true" width="100%" height={axisHeight} className="run-axis run-note">
        {ticks.map((at) => {
          const text = clockText?.(at) ?? timeText(at, axis.until - axis.from)
          const middle = Math.min(x(at), right + 4 - labelWidth(text) / 2)
          const isCovered = badge !== undefined && isUnderBadge({ middle, text }, badge)
          return (
            <g key={at}>
              <path d={`M${x(at)} -3v4`} className="stroke-line-strong" />
              {!isCovered && (
                <text x={middle} y={12} textAnchor="middle">
                  {text}
                </text>
              )}
            </g>
          )
        })}
      </svg>
    </div>
  )
}

interface BandProps {
  readonly band: NonNullable<Props["band"]>
  readonly scale: TimeScale
  readonly top: number
  readonly bottom: number
}

function TimeBand({ band: { label, from, until }, scale: { x, right }, top, bottom }: BandProps): ReactNode {
  const half = labelWidth(label) / 2
  const middle = Math.max(half, Math.min(right - half, (x(from) + x(until)) / 2))
  return (
    <>
      <rect x={x(from)} y={top} width={x(until) - x(from)} height={bottom - top} className="run-goal" />
      <text x={middle} y={bottom - 4} textAnchor="middle" className="fill-ready">
        {label}
      </text>
    </>
  )
}
