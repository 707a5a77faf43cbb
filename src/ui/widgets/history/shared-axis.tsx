import { useLayoutEffect, type ReactNode } from "react"
import type { Interval } from "../../../worker/protocol/history.ts"
import { requestPeriod, useTimeAxis, type Edges, type TimeChart } from "../../view-state/time-axis.ts"
import { useEdges } from "../use-edges.ts"

/** The least room for the rows' labels. */
const labelPixelsMin = 56

interface Props {
  readonly chart: TimeChart
  readonly period: Interval
  /** Gets the `axis` and `edges` of a `HistoryChart`. */
  readonly children: (axis: Interval, edges: Edges | undefined) => ReactNode
}

/** Puts a chart on the timeline's axis. A chart that is not above the track keeps an axis of its own. */
export function SharedAxis({ chart, period, children }: Props): ReactNode {
  const [own, ref] = useEdges()
  const drawn = useTimeAxis((state) => state.drawn)
  const isAboveTrack =
    own !== undefined &&
    drawn !== undefined &&
    drawn.track.left - own.left >= labelPixelsMin &&
    drawn.track.right <= own.right + 1
  const { from, until } = period
  useLayoutEffect(() => {
    if (isAboveTrack) requestPeriod(chart, { from, until })
    return () => requestPeriod(chart, undefined)
  }, [chart, from, until, isAboveTrack])
  return (
    <div ref={ref}>
      {isAboveTrack
        ? children(drawn.period, { left: drawn.edges.left - own.left, right: drawn.edges.right - own.left })
        : children(period, undefined)}
    </div>
  )
}
