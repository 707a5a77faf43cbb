import { micros, seconds, type Micros } from "../../../core/base/time.ts"
import type { EventLogLine } from "../../../worker/protocol/protocol.ts"
import type { FlowView, SpanView } from "../../../worker/protocol/traffic.ts"

/** A period in which requests failed. */
export interface Outage {
  readonly from: Micros
  /** The time of the last failure. */
  readonly until: Micros
  readonly isOngoing: boolean
  readonly failed: number
  /** How many of them failed in the DNS lookup, and how many at `endpoints`. */
  readonly failedInDns: number
  readonly failedAtEndpoints: number
  /** Whether all of the failures were timeouts. */
  readonly onlyTimeouts: boolean
  /** The endpoints that the failed requests were sent to, where known, as address and port. */
  readonly endpoints: readonly string[]
}

/** Failures at most this far apart belong to one outage. */
const gapMicros = seconds(5)

const sumOf = (counts: readonly number[]): number => counts.reduce((sum, count) => sum + count, 0)
const failedIn = ({ errors }: SpanView): number => sumOf(Object.values(errors))

/** The last outage up to `now`; undefined if no request has failed. */
export function lastOutage({ spans }: Pick<FlowView, "spans">, now: Micros): Outage | undefined {
  let outage: Outage | undefined
  for (let i = spans.length - 1; i >= 0; i--) {
    const span = spans[i] as SpanView
    if (span.at >= now || failedIn(span) === 0) continue
    if (outage && outage.from - (span.at + span.span) > gapMicros) break
    const until = outage?.until ?? micros(Math.min(now, span.at + span.span))
    outage = {
      from: span.at,
      until,
      isOngoing: now - until < gapMicros,
      failed: (outage?.failed ?? 0) + failedIn(span),
      failedInDns: (outage?.failedInDns ?? 0) + (span.errors["dns"] ?? 0),
      failedAtEndpoints: (outage?.failedAtEndpoints ?? 0) + sumOf(Object.values(span.failing)),
      onlyTimeouts: (outage?.onlyTimeouts ?? true) && Object.keys(span.errors).every((kind) => kind === "timeout"),
      endpoints: [...new Set([...(outage?.endpoints ?? []), ...Object.keys(span.failing)])].toSorted(),
    }
  }
  return outage
}

/**
 * The event log line for the change to the Service's endpoints that ended an outage, if there is one. The change may
 * precede the last failures, because requests that were already pending still had to time out.
 */
export function endOf(
  { until, isOngoing, failed, failedInDns }: Outage,
  { timeoutMillis }: Pick<FlowView, "timeoutMillis">,
  service: string,
  lines: readonly EventLogLine[],
): EventLogLine | undefined {
  if (isOngoing || failedInDns === failed) return undefined
  const since = until - timeoutMillis * 1_000 - gapMicros
  return lines.findLast(
    ({ at, say, subject }) => say === "service/endpoints" && subject === service && at >= since && at <= until,
  )
}
