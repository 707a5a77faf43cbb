import { useMemo, type ReactNode } from "react"
import { micros, seconds } from "../../../core/base/time.ts"
import type { FlowView } from "../../../worker/protocol/traffic.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { HistoryChart } from "../../widgets/history/history-chart.tsx"
import { HistoryLegend } from "../../widgets/history/history-legend.tsx"
import { useText } from "../../widgets/text.ts"
import { spanOf } from "../actions/timeline-scale.ts"
import { flowHistory } from "./flow-history.ts"
import { timeText } from "../../cluster/engine/time-text.ts"
import type { Interval } from "../../../worker/protocol/history.ts"
import { useTimeAxis, type Edges } from "../../view-state/time-axis.ts"
import { SharedAxis } from "../../widgets/history/shared-axis.tsx"

/** A flow's requests, latency and rate over time. */
export function Charts({ flow }: { readonly flow: FlowView }): ReactNode {
  const start = flow.spans[0]?.at ?? flow.startedAt
  const length = useWorld(({ end }) => spanOf(micros(Math.max(0, end - start))))
  return (
    <div data-testid="traffic-chart">
      <SharedAxis chart="traffic" period={{ from: start / seconds(1), until: (start + length) / seconds(1) }}>
        {(axis, edges) => <FlowChart flow={flow} axis={axis} edges={edges} />}
      </SharedAxis>
    </div>
  )
}

interface Props {
  readonly flow: FlowView
  readonly axis: Interval
  readonly edges: Edges | undefined
}

function FlowChart({ flow, axis, edges }: Props): ReactNode {
  const t = useText()
  const now = useWorld((state) => seconds(Math.floor(Math.min(axis.until, state.now / seconds(1)))))
  const marks = useWorld((state) => state.marks)
  const isOnlyFlow = useWorld(({ traffic }) => traffic.size === 1)
  const isInStrip = useTimeAxis(({ strip }) => strip !== undefined) && isOnlyFlow && edges !== undefined
  const history = useMemo(() => {
    const spans = flow.spans.filter(({ at }) => at >= seconds(Math.floor(axis.from)))
    const whole = flowHistory(t, { ...flow, spans }, marks, now)
    // The History strip draws these requests and actions on the same axis.
    return isInStrip ? { ...whole, traffic: [], actions: [] } : whole
  }, [t, flow, marks, now, axis.from, isInStrip])
  return (
    <>
      <HistoryChart history={history} axis={axis} edges={edges} timeText={timeText} isCompact />
      <HistoryLegend history={history} />
    </>
  )
}
