import { useEffect, useEffectEvent, useMemo, useRef, type ReactNode } from "react"
import { translateMessage } from "../../../messages/format.ts"
import type { HistoryMark, Lane } from "../../../worker/protocol/history.ts"
import type { Cursor } from "../figure/cursor.ts"
import { FigureReader } from "../figure/figure-reader.tsx"
import { ReadoutBox, type Anchor } from "../figure/readout-box.tsx"
import { figureText as t } from "../figure/text.ts"
import { describeRows } from "./describe-rows.ts"
import type { HistoryChartProps } from "./chart-props.ts"
import { historyReadings, readAt, type RowReading } from "./readings.ts"
import { historyRows } from "./rows.ts"
import type { TimeScale } from "./scale.ts"
import { historyTimeText } from "./time-axis.tsx"
import { zoomAround } from "./use-time-pointer.ts"

/** The place of a row in the chart. */
export interface RowBox {
  readonly top: number
  readonly height: number
}

interface Props extends HistoryChartProps {
  readonly scale: TimeScale
  readonly boxOf: (key: string) => RowBox
}

/** A history's chart for the keyboard and for screen readers. The cursor stops wherever its row changes. */
export function HistoryReader(props: Props): ReactNode {
  const { name = translateMessage("history>drawing"), history, origin, timeText, playhead, isCompact = false } = props
  const { scale, boxOf, onTime, onMark, onZoom, onHover } = props
  const { rows, description } = useMemo(() => {
    const readings = historyReadings(t, history, historyRows(history, isCompact), isCompact)
    const words = { t, timeText: (at: number) => historyTimeText(at, origin, timeText) }
    return { rows: readings, description: describeRows(name, history, readings, words) }
  }, [name, history, isCompact, origin, timeText])
  const [firstRow] = rows
  if (!firstRow) return null
  const rowOf = (cursor: Cursor): RowReading => rows.find(({ key }) => key === cursor.row) ?? firstRow
  const timeOf = ({ at }: Cursor): string => historyTimeText(at, origin, timeText)
  const markAt = (cursor: Cursor): HistoryMark | undefined =>
    onMark && rowOf(cursor).events.find(({ at, mark }) => mark && at === cursor.at)?.mark
  const linesAt = (cursor: Cursor): readonly string[] => readAt(rowOf(cursor), cursor.at)
  const enter = (cursor: Cursor): void => {
    const [{ lane }, mark] = [rowOf(cursor), markAt(cursor)]
    if (lane && mark) onMark?.(lane, mark)
    else onTime?.(cursor.at)
  }
  return (
    <FigureReader
      name={name}
      description={description}
      rows={rows}
      from={history.from}
      until={history.until}
      start={playhead ?? history.from}
      textAt={(cursor) =>
        [timeOf(cursor), rowOf(cursor).name, ...linesAt(cursor), markAt(cursor) && t("enter>why")]
          .filter(Boolean)
          .join(". ")
      }
      drawAt={(cursor) => (
        <RowCursor
          x={scale.x(cursor.at)}
          box={boxOf(cursor.row)}
          time={timeOf(cursor)}
          hint={
            markAt(cursor)
              ? t("enter>why")
              : onTime && t(cursor.at > (playhead ?? cursor.at) ? "enter>forward" : "enter>rewind")
          }
          lane={rowOf(cursor).lane}
          onHover={onHover}
        >
          <p className="font-medium">{rowOf(cursor).name}</p>
          {linesAt(cursor).map((line, i) => (
            <p key={i} className="wrap-anywhere">
              {line}
            </p>
          ))}
        </RowCursor>
      )}
      onEnter={onTime || onMark ? enter : undefined}
      enterText={onTime && t("enter>rewind")}
      onZoom={onZoom && (({ at }) => onZoom(zoomAround(scale.axis, at)))}
    />
  )
}

interface RowCursorProps extends Pick<HistoryChartProps, "onHover"> {
  readonly x: number
  readonly box: RowBox
  readonly time: string
  readonly hint: string | undefined
  readonly lane: Lane | undefined
  readonly children: ReactNode
}

function RowCursor({ x, box, time, hint, lane, onHover, children }: RowCursorProps): ReactNode {
  const line = useRef<HTMLDivElement>(null)
  const hover = useEffectEvent((isOver: boolean): void => onHover?.(isOver ? lane : undefined))
  useEffect(() => {
    hover(true)
    return () => hover(false)
  }, [lane?.key])
  useEffect(() => {
    line.current?.scrollIntoView({ block: "nearest" })
  }, [box.top])
  const anchor = (): Anchor | undefined => line.current?.getBoundingClientRect()
  return (
    <>
      <div ref={line} className="absolute -ml-px w-0.5 scroll-my-8 bg-accent" style={{ ...box, left: x }} />
      <ReadoutBox anchor={anchor} time={time} hint={hint}>
        {children}
      </ReadoutBox>
    </>
  )
}
