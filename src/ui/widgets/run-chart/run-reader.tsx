import { useEffect, useEffectEvent, useMemo, type ReactNode } from "react"
import type { Interval } from "../../../worker/protocol/history.ts"
import type { Cursor } from "../figure/cursor.ts"
import type { FigureDescription } from "../figure/description.ts"
import { FigureReader } from "../figure/figure-reader.tsx"
import { RowCursor, type RowBox } from "../figure/row-cursor.tsx"
import { figureText } from "../figure/text.ts"
import { describeRows } from "./describe-rows.ts"
import { InPlotArea } from "./in-plot-area.tsx"
import type { RowPlan } from "./row-plan.ts"
import type { ChartDrawing } from "./rows.ts"
import type { TimeScale } from "./scale.ts"
import { zoomAround, type TimeHandlers } from "./use-time-pointer.ts"
import { timeText } from "./amounts.ts"
import { readAt, runReadings, type RowReading } from "./readings.ts"

/** For a run whose times are those of a cluster that the user can rewind. */
export interface RunClock extends TimeHandlers {
  /** By default, times are in seconds. */
  readonly timeText?: ((at: number) => string) | undefined
  readonly playhead?: number | undefined
  /** The start and the end of the run, which can lie inside the axis. */
  readonly from?: number
  readonly until?: number
}

/** What the pointer and the keyboard's cursor do in a row. Each gets the row's key. */
export interface RowHandlers {
  /** Also gets the index of the mark in its lane. */
  readonly onMark?: ((key: string, index: number) => void) | undefined
  readonly onHover?: ((key: string | undefined) => void) | undefined
}

/** A chart with more rows than this leaves the others to its table. */
const sentencesMax = 5

/** The rows of a run that have these keys, in words. */
export function describeRun(
  name: string,
  run: ChartDrawing,
  keys: readonly string[],
  axis: Interval,
  clockText?: RunClock["timeText"],
): { readonly readings: readonly RowReading[]; readonly description: FigureDescription } {
  const inSeconds = runReadings({ ...run, rows: run.rows.filter(({ key }) => keys.includes(key)) }, axis)
  // A row's own summary gives its times in seconds.
  const readings = clockText ? inSeconds.map(({ summary: _summary, ...reading }) => reading) : inSeconds
  const words = { t: figureText, timeText: clockText ?? ((at: number) => timeText(at, axis.until - axis.from)) }
  const count = keys.length > sentencesMax ? sentencesMax : readings.length
  return { readings, description: describeRows(name, axis, readings, words, count) }
}

interface Props extends RowHandlers {
  readonly name: string
  readonly run: ChartDrawing
  readonly rows: readonly RowPlan[]
  readonly scale: TimeScale
  readonly clock: RunClock
  readonly boxOf: (key: string) => RowBox
  /** That of the plot area. */
  readonly outline: string
}

/** A run's chart for the keyboard and for screen readers. */
export function RunReader(props: Props): ReactNode {
  const { name, run, rows, scale, clock, boxOf, outline, onMark, onHover } = props
  const { axis, x } = scale
  const { playhead, onTime, onZoom, timeText: clockText, from = axis.from, until = axis.until } = clock
  const { readings, description } = useMemo(() => {
    const keys = rows.map(({ sample }) => sample.key)
    return describeRun(name, run, keys, { from, until }, clockText)
  }, [name, run, rows, from, until, clockText])
  if (readings.length === 0) return null
  const keyOf = ({ row }: Cursor): string => row.replace(/#\d+$/, "")
  const readingAt = ({ row }: Cursor): RowReading | undefined => readings.find(({ key }) => key === row)
  const timeOf = ({ at }: Cursor): string => clockText?.(at) ?? timeText(at, axis.until - axis.from)
  const linesAt = (cursor: Cursor): readonly string[] => {
    const reading = readingAt(cursor)
    return reading ? [reading.name, ...readAt(reading, cursor.at)] : []
  }
  const markAt = (cursor: Cursor): number | undefined =>
    onMark && readingAt(cursor)?.events.find(({ at, mark }) => mark !== undefined && at === cursor.at)?.mark
  const whyAt = (cursor: Cursor): readonly string[] => (markAt(cursor) === undefined ? [] : [figureText("enter>why")])
  const enter = (cursor: Cursor): void => {
    const mark = markAt(cursor)
    if (mark === undefined) onTime?.(cursor.at)
    else onMark?.(keyOf(cursor), mark)
  }
  // A figure has no cluster to rewind, and so no clock.
  const timeHint = (at: number): string | undefined =>
    onTime && figureText(!clockText || at > (playhead ?? at) ? "enter>forward" : "enter>rewind")
  return (
    <FigureReader
      name={name}
      description={description}
      rows={readings}
      from={from}
      until={until}
      start={playhead ?? from}
      onEnter={onTime || onMark ? enter : undefined}
      enterText={timeHint(from)}
      onZoom={onZoom && (({ at }) => onZoom(zoomAround(axis, at)))}
      textAt={(cursor) => [timeOf(cursor), ...linesAt(cursor), ...whyAt(cursor)].join(". ")}
      drawAt={(cursor) => (
        <InPlotArea outline={outline}>
          <RowCursor
            x={x(cursor.at)}
            box={boxOf(keyOf(cursor))}
            time={timeOf(cursor)}
            hint={whyAt(cursor)[0] ?? timeHint(cursor.at)}
            lines={linesAt(cursor)}
          />
          <Hovered row={keyOf(cursor)} onHover={onHover} />
        </InPlotArea>
      )}
    />
  )
}

/** The row under the keyboard's cursor counts as hovered. */
function Hovered({ row, onHover }: Pick<RowHandlers, "onHover"> & { readonly row: string }): ReactNode {
  const hover = useEffectEvent((key: string | undefined): void => onHover?.(key))
  useEffect(() => {
    hover(row)
    return () => hover(undefined)
  }, [row])
  return null
}
