import type { ReactNode } from "react"
import { translateMessage as t } from "../../../messages/format.ts"
import { failedRequestsText, requestErrorsText, retriesText } from "../../../messages/history-text.ts"
import { versionIndexOf } from "../../../worker/protocol/figure.ts"
import {
  endedRequestCount,
  failedRequestCount,
  type ClusterHistory,
  type StateSpan,
} from "../../../worker/protocol/history.ts"
import {
  Key,
  markSymbol,
  outageSymbol,
  outcomeSymbol,
  stateKey,
  swatch,
  type KeyEntry,
} from "../run-chart/row-heading.tsx"

/** Names a span as a stack names its counts. */
const withVersion = (span: StateSpan): StateSpan =>
  span.version === undefined ? span : { ...span, state: `${span.state} (${span.version})` }

/** One key for all the rows of a history, which have no headings. */
export function HistoryLegend({
  history: { lanes, traffic, stacks = [] },
}: {
  readonly history: ClusterHistory
}): ReactNode {
  const states = [
    ...lanes.flatMap(({ type, spans }) => (type === "pod" ? spans.map(withVersion) : [])),
    ...lanes.flatMap(({ type, spans }) =>
      type === "node" || type === "service" ? spans.filter(({ look }) => look !== "ready") : [],
    ),
    ...stacks.flatMap(({ steps }) =>
      steps.flatMap(({ from, until, counts }) => counts.map((each) => ({ ...each, from, until }))),
    ),
  ].map((each) =>
    versionIndexOf(each) === undefined ? { ...each, state: each.state.replace(/^Ready, | \(.*/, "") } : each,
  )
  const failures = new Set(lanes.flatMap((lane) => lane.failures.map(({ failure }) => t(`history>failure>${failure}`))))
  const marks = new Set(lanes.flatMap((lane) => lane.marks.map(({ type }) => type)))
  const entries = [...stateKey(states, true)]
  if (failures.size > 0) entries.push([[...failures].join(", "), outageSymbol])
  if (traffic.length > 0) entries.push([t("history>legend>succeeded"), outcomeSymbol("succeeded")])
  if (traffic.some(({ failed }) => failed > 0)) entries.push([t("history>legend>failed"), outcomeSymbol("failed")])
  if (traffic.some(({ waitingSince }) => waitingSince !== undefined))
    entries.push([t("history>legend>waiting"), <rect key="" {...swatch} className="history-waiting" />])
  for (const type of marks)
    entries.push([t(type === "readiness" ? "history>legend>readiness" : `history>mark>${type}`), markSymbol(type)])
  return <Legend entries={entries} />
}

export const Legend = ({ entries }: { readonly entries: readonly KeyEntry[] }): ReactNode => (
  <div aria-hidden="true" className="history-rows">
    <div className="history run-chart">
      <p className="flex flex-wrap gap-x-3 gap-y-0.5" data-pods>
        <Key entries={entries} />
      </p>
    </div>
  </div>
)

/** How many requests failed, and how. */
export function FailedRequests({ history }: { readonly history: ClusterHistory }): ReactNode {
  if (history.traffic.length === 0) return null
  const errors = requestErrorsText(history)
  const retries = retriesText(history)
  return (
    <span data-testid="failed-requests" data-count={failedRequestCount(history)}>
      <strong
        className={`font-semibold tabular-nums ${errors ? "text-failed" : endedRequestCount(history) > 0 ? "text-ready" : "text-muted"}`}
      >
        {failedRequestsText(history)}
      </strong>
      {errors && <span className="text-small text-muted"> ({errors})</span>}
      {retries && `, ${retries}`}
    </span>
  )
}
