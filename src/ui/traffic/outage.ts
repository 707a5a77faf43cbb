import { micros, seconds, type Micros } from "../../base/time.ts"
import type { Line } from "../../protocol/protocol.ts"
import type { FlowView, SpanView } from "../../protocol/traffic.ts"

/** A time in which requests failed. */
export interface Outage {
  readonly from: Micros
  /** When the last of them had failed. */
  readonly until: Micros
  readonly lasts: boolean
  readonly failed: number
  /** Whether each of them was given up after nothing had come for as long as its sender waits. */
  readonly silent: boolean
  /** Where they had been sent, as far as that is known: addresses with their ports. */
  readonly places: readonly string[]
}

/** Failures that lie no farther apart are of one outage. */
const gapMicros = seconds(5)

const failedIn = ({ errors }: SpanView): number => Object.values(errors).reduce((sum, count) => sum + count, 0)

/** The last time in which requests failed, up to `now`; undefined where all went well. */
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
      lasts: now - until < gapMicros,
      failed: (outage?.failed ?? 0) + failedIn(span),
      silent: (outage?.silent ?? true) && Object.keys(span.errors).every((kind) => kind === "timeout"),
      places: [...new Set([...(outage?.places ?? []), ...Object.keys(span.failing)])].toSorted(),
    }
  }
  return outage
}

/** What was told of the Service when the failures ended: it led elsewhere from then on. Who waited for an answer gave up a while later. */
export function endOf(
  { until, lasts }: Outage,
  { timeoutMillis }: Pick<FlowView, "timeoutMillis">,
  service: string,
  lines: readonly Line[],
): Line | undefined {
  if (lasts) return undefined
  const since = until - timeoutMillis * 1_000 - gapMicros
  return lines.findLast(
    ({ at, say, subject }) => say === "service/endpoints" && subject === service && at >= since && at <= until,
  )
}
