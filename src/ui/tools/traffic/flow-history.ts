import { micros, type Micros } from "../../../core/base/time.ts"
import { lineText, type Text } from "../../../messages/format.ts"
import type { EventLogLine } from "../../../worker/protocol/protocol.ts"
import type { FlowView } from "../../../worker/protocol/traffic.ts"
import type { ClusterHistory, HistoryPlot } from "../../../worker/protocol/history.ts"
import { aggregate, seriesOf, type Stats } from "./stats.ts"

const actionsMax = 100

/** A stream of requests up to `now`, with the user's actions. It needs no journal, so it works in any cluster. */
export function flowHistory(t: Text, flow: FlowView, marks: readonly EventLogLine[], now: Micros): ClusterHistory {
  const from = flow.spans[0]?.at ?? flow.startedAt
  const series = seriesOf(flow.spans, now, micros(Math.max(0, now - from)))
  const total = aggregate(
    from,
    now,
    flow.spans.filter(({ at }) => at < now),
  )
  const counts = series.map(({ at, span, answered, failed }) => ({
    from: at / 1e6,
    until: (at + span) / 1e6,
    succeeded: answered,
    failed,
  }))
  const plot = (label: string, unit: string, valueOf: (stats: Stats) => number | null): HistoryPlot => ({
    label,
    unit,
    points: series.map((stats) => [stats.at / 1e6, valueOf(stats)]),
  })
  return {
    from: from / 1e6,
    until: Math.max(from, now) / 1e6,
    lanes: [],
    actions: marks
      .filter(({ tone, at }) => tone === "learner" && at >= from && at <= now)
      .slice(-actionsMax)
      .map((line) => ({ type: "step", at: line.at / 1e6, text: lineText(line) })),
    traffic: [{ name: flow.id, succeeded: total.answered, failed: total.failed, errors: total.errors, counts }],
    plots: [
      {
        failedLeftOut: total.failed,
        ...plot(`${t("traffic>chart>latency")}, ${t("traffic>table>p95")}`, "ms", ({ p95 }) =>
          p95 === undefined ? null : p95 / 1_000,
        ),
      },
      plot(t("traffic>chart>requests"), "", ({ sent, span }) => (sent * 1e6) / span),
    ],
  }
}
