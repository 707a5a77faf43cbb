import { useEffect, useMemo, type ReactNode, type RefObject } from "react"
import type uPlot from "uplot"
import type { Micros } from "../../../../core/base/time.ts"
import type { Cursor } from "../../../widgets/figure/cursor.ts"
import { FigureReader } from "../../../widgets/figure/figure-reader.tsx"
import type { Anchor } from "../../../widgets/figure/readout-box.tsx"
import { figureText } from "../../../widgets/figure/text.ts"
import { zoomOf } from "../../../widgets/zoom.ts"
import { describeGraph, type DrawnGraph } from "./describe-graph.ts"
import { Readout, readoutText, type Reading } from "./readout.tsx"
import { timeText } from "../../../cluster/engine/time-text.ts"

interface Props extends DrawnGraph {
  readonly plot: RefObject<uPlot | undefined>
  readonly rewoundTo: Micros | undefined
  /** Moves the cluster to the time with this index. */
  readonly onIndex: ((index: number) => void) | undefined
}

const allSeries = "all"

/** A graph for the keyboard and for screen readers. Its first row reads all series, and each further row reads one. */
export function GraphReader({ name, graph, axis, marks, plot, rewoundTo, onIndex }: Props): ReactNode {
  const description = useMemo(
    () => describeGraph({ name, graph, axis, marks }, { t: figureText, timeText }),
    [name, graph, axis, marks],
  )
  const { times } = axis
  const seriesKeys = graph.series.length > 1 ? graph.series.map((_, i) => String(i)) : []
  const readingAt = ({ row, at }: Cursor): Reading => ({
    graph,
    axis,
    index: Math.max(
      0,
      times.findLastIndex((time) => time <= at),
    ),
    only: row === allSeries ? undefined : Number(row),
  })
  const until = times.at(-1) ?? axis.until
  const hintAt = ({ at }: Cursor): string | undefined =>
    onIndex && figureText(at > (rewoundTo ?? at) ? "enter>forward" : "enter>rewind")
  return (
    <FigureReader
      name={name}
      description={description}
      rows={[allSeries, ...seriesKeys].map((key) => ({ key, times }))}
      from={times[0] ?? axis.from}
      until={until}
      start={times.findLast((at) => at <= (rewoundTo ?? until)) ?? until}
      textAt={(cursor) => readoutText(readingAt(cursor))}
      drawAt={(cursor) => <KeyboardReadout plot={plot} reading={readingAt(cursor)} hint={hintAt(cursor)} />}
      onEnter={onIndex && ((cursor) => onIndex(readingAt(cursor).index))}
      enterText={onIndex && figureText("enter>rewind")}
    />
  )
}

/** The point on the horizontal axis that has this time. */
export function anchorOn(plot: uPlot | undefined, at: Micros | undefined): Anchor | undefined {
  if (!plot || at === undefined) return undefined
  const { x, bottom } = plot.over.getBoundingClientRect()
  return { x: x + plot.valToPos(at, "x") * zoomOf(plot.over), y: bottom }
}

/** Puts the plot's own cursor where the mouse would, and fades the series that are not read. */
function KeyboardReadout({
  plot,
  reading,
  hint,
}: Pick<Props, "plot"> & { readonly reading: Reading; readonly hint: string | undefined }): ReactNode {
  const { axis, index, only } = reading
  const at = axis.times[index]
  useEffect(() => {
    // The chart gets its new data in a later effect, and uPlot rescales in a microtask.
    const frame = requestAnimationFrame(() => {
      if (at !== undefined) plot.current?.setCursor({ left: plot.current.valToPos(at, "x"), top: 0 })
      plot.current?.setSeries(only === undefined ? null : only + 1, { focus: true })
    })
    return () => cancelAnimationFrame(frame)
  }, [plot, axis, at, only])
  useEffect(
    () => () => {
      plot.current?.setCursor({ left: -10, top: -10 })
      plot.current?.setSeries(null, { focus: true })
    },
    [plot],
  )
  return <Readout {...reading} hint={hint} anchor={() => anchorOn(plot.current, at)} />
}
