import { useMemo, type ReactNode } from "react"
import { seconds } from "../../../core/base/time.ts"
import type { FlowView } from "../../../worker/protocol/traffic.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { HistoryChart } from "../../widgets/history/history-chart.tsx"
import { HistoryLegend } from "../../widgets/history/history-legend.tsx"
import { useText } from "../../widgets/text.ts"
import { spanOf } from "../actions/timeline-scale.ts"
import { flowHistory } from "./flow-history.ts"

/** A flow's requests, latency and rate over time. */
export function Charts({ flow }: { readonly flow: FlowView }): ReactNode {
  const t = useText()
  const now = useWorld((state) => seconds(Math.floor(state.now / seconds(1))))
  const marks = useWorld((state) => state.marks)
  const history = useMemo(() => flowHistory(t, flow, marks, now), [t, flow, marks, now])
  const { from, until } = history
  const axis = { from, until: from + spanOf(seconds(Math.ceil(until - from))) / seconds(1) }
  return (
    <div data-testid="traffic-chart">
      <HistoryChart history={history} axis={axis} isCompact />
      <HistoryLegend history={history} />
    </div>
  )
}
