import type { ReactNode } from "react"
import type { Drawing } from "../../../worker/protocol/figure.ts"
import type { Interval } from "../../../worker/protocol/history.ts"
import type { Cursor } from "../figure/cursor.ts"
import type { FigureDescription } from "../figure/description.ts"
import { FigureReader } from "../figure/figure-reader.tsx"
import { RowCursor, type RowBox } from "../figure/row-cursor.tsx"
import { figureText } from "../figure/text.ts"
import { describeRows } from "../history/describe-rows.ts"
import { readAt, type RowReading } from "../history/readings.ts"
import type { TimeScale } from "../history/scale.ts"
import { timeText } from "./amounts.ts"
import { runReadings } from "./readings.ts"

/** The rows of a run that have these keys, in words. */
export function describeRun(
  name: string,
  run: Drawing,
  keys: readonly string[],
  axis: Interval,
): { readonly readings: readonly RowReading[]; readonly description: FigureDescription } {
  const readings = runReadings({ ...run, rows: run.rows.filter(({ key }) => keys.includes(key)) }, axis)
  const words = { t: figureText, timeText: (at: number) => timeText(at, axis.until - axis.from) }
  return { readings, description: describeRows(name, axis, readings, words, readings.length) }
}

interface Props {
  readonly name: string
  readonly run: Drawing
  readonly keys: readonly string[]
  readonly scale: TimeScale
  readonly boxOf: (key: string) => RowBox
}

/** A run's chart for the keyboard and for screen readers. */
export function RunReader({ name, run, keys, scale: { axis, x }, boxOf }: Props): ReactNode {
  const { readings, description } = describeRun(name, run, keys, axis)
  const timeOf = ({ at }: Cursor): string => timeText(at, axis.until - axis.from)
  const linesAt = ({ row, at }: Cursor): readonly string[] =>
    readings.filter(({ key }) => key === row).flatMap((reading) => [reading.name, ...readAt(reading, at)])
  return (
    <FigureReader
      name={name}
      description={description}
      rows={readings}
      {...axis}
      start={axis.from}
      textAt={(cursor) => [timeOf(cursor), ...linesAt(cursor)].join(". ")}
      drawAt={(cursor) => (
        <RowCursor
          x={x(cursor.at)}
          box={boxOf(cursor.row.replace(/#\d+$/, ""))}
          time={timeOf(cursor)}
          lines={linesAt(cursor)}
        />
      )}
    />
  )
}
