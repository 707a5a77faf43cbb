import { groupBy } from "../../../core/base/group.ts"
import { micros, seconds, type Micros } from "../../../core/base/time.ts"
import { percentile, type FlowView, type SpanView } from "../../../worker/protocol/traffic.ts"
import type { MessageKey, Text } from "../../../messages/format.ts"

/** The request statistics for a span of time. */
export interface Stats {
  readonly at: Micros
  readonly span: Micros
  readonly sent: number
  readonly ok: Readonly<Record<string, number>>
  readonly errors: Readonly<Record<string, number>>
  readonly answered: number
  readonly failed: number
  /** Response latency percentiles, in microseconds. */
  readonly p50: Micros | undefined
  readonly p95: Micros | undefined
  readonly p99: Micros | undefined
}

const sum = (counts: Readonly<Record<string, number>>): number =>
  Object.values(counts).reduce((total, count) => total + count, 0)

function add(into: Record<string, number>, counts: Readonly<Record<string, number>>): void {
  for (const [key, count] of Object.entries(counts)) into[key] = (into[key] ?? 0) + count
}

/** Aggregates several spans into one. */
export function aggregate(at: Micros, span: Micros, spans: readonly SpanView[]): Stats {
  const [ok, errors, latency]: Record<string, number>[] = [{}, {}, {}]
  let sent = 0
  for (const each of spans) {
    sent += each.sent
    add(ok as Record<string, number>, each.ok)
    add(errors as Record<string, number>, each.errors)
    add(latency as Record<string, number>, each.latency as Readonly<Record<string, number>>)
  }
  const within = (permille: number): Micros | undefined => percentile(latency ?? {}, permille)
  return {
    at,
    span,
    sent,
    ok: ok ?? {},
    errors: errors ?? {},
    answered: sum(ok ?? {}),
    failed: sum(errors ?? {}),
    p50: within(500),
    p95: within(950),
    p99: within(990),
  }
}

/** The most points in a chart. */
const pointsMax = 240

/**
 * The statistics of a stream of requests in equal steps, from its first span to `until`, including empty steps. A step
 * is at least a second, and long enough that the time range `width` has at most `pointsMax` of them.
 */
export function seriesOf(spans: readonly SpanView[], until: Micros, width: Micros): readonly Stats[] {
  const first = spans[0]
  if (!first) return []
  const step = micros(Math.max(seconds(1), Math.ceil(width / pointsMax / 1_000_000) * 1_000_000))
  const steps = new Map<number, SpanView[]>()
  for (const span of spans) {
    const at = span.at - (span.at % step)
    const list = steps.get(at)
    if (list) list.push(span)
    else steps.set(at, [span])
  }
  const figures: Stats[] = []
  // Leave out the last step, which is still incomplete.
  for (let at = first.at - (first.at % step); at + step <= until; at += step)
    figures.push(aggregate(micros(at), step, steps.get(at) ?? []))
  return figures
}

/**
 * The traffic table has at most this many rows for the latest seconds, and as many again for earlier seconds with
 * failures.
 */
const rowsMax = 60

/**
 * The rows of the traffic table, one per second and newest first: the last seconds before `until`, followed by earlier
 * seconds with failures so that those can still be found.
 */
export function rowsOf(spans: readonly SpanView[], until: Micros): readonly Stats[] {
  const second = ({ at }: SpanView): string => String(Math.floor(at / 1_000_000))
  const recent = seriesOf(spans.slice(-10 * rowsMax), until, seconds(1)).slice(-rowsMax)
  const since = recent[0]?.at ?? until
  const failing = [...new Set(spans.filter((span) => span.at < since && sum(span.errors) > 0).map(second))].slice(
    -rowsMax,
  )
  const earlier = groupBy(
    failing.length === 0 ? [] : spans.filter((span) => span.at < since && span.at >= seconds(Number(failing[0]))),
    second,
  )
  return [
    ...failing.map((each) => aggregate(seconds(Number(each)), seconds(1), earlier.get(each) ?? [])),
    ...recent,
  ].toReversed()
}

const recentMicros = seconds(10)

/** The statistics for the last ten seconds before `now`. */
export function recentStatsOf({ spans }: Pick<FlowView, "spans">, now: Micros): Stats {
  const from = now - recentMicros
  const recent: SpanView[] = []
  for (let i = spans.length - 1; i >= 0 && (spans[i]?.at ?? 0) >= from; i--)
    if ((spans[i]?.at ?? 0) < now) recent.push(spans[i] as SpanView)
  return aggregate(micros(Math.max(0, from)), recentMicros, recent)
}

const failures = ["timeout", "refused", "reset", "unreachable", "dns", "4xx", "5xx"] as const

/**
 * Summarizes statistics in words: "94% of requests succeed, 6% time out; p95 12 ms, not counting 6 failed
 * requests". Undefined if no request has finished.
 */
export function outcomeText(t: Text, { ok, answered, failed, errors, p95 }: Stats): string | undefined {
  const all = answered + failed
  if (all === 0) return undefined
  const misses = ok["4xx"] ?? 0
  const succeeded = answered - misses
  const words = [
    succeeded === all
      ? t("traffic>say>all")
      : succeeded === 0
        ? t("traffic>say>none")
        : t("traffic>say>share", { share: shareText(succeeded, all) }),
  ]
  if (misses > 0) words.push(t("traffic>say>4xx", { share: shareText(misses, all) }))
  for (const kind of failures)
    if (errors[kind]) words.push(t(`traffic>say>${kind}` as MessageKey, { share: shareText(errors[kind], all) }))
  if (p95 === undefined) return words.join(", ")
  const latency = t("traffic>say>latency", { p95: latencyText(p95) })
  return `${words.join(", ")}; ${failed > 0 ? t("history>leftOut", { text: latency, count: failed }) : latency}`
}

/** A percentage that never rounds a partial share to 0 or 100. */
export const shareText = (part: number, all: number): string =>
  String(part === all ? 100 : Math.min(99, Math.max(part > 0 ? 1 : 0, Math.round((100 * part) / all))))

/** Formats a latency given in microseconds: "340 µs", "1.2 ms", "12 ms", "2.0 s". */
export function latencyText(value: number): string {
  if (value < 1_000) return `${value} µs`
  if (value < 10_000) return `${(value / 1_000).toFixed(1)} ms`
  if (value < 1_000_000) return `${Math.round(value / 1_000)} ms`
  return `${(value / 1_000_000).toFixed(1)} s`
}

/** The recent successes and failures of each endpoint, sorted by address. */
export function endpointsOf(
  { spans }: Pick<FlowView, "spans">,
  now: Micros,
): readonly { readonly endpoint: string; readonly ok: number; readonly failed: number }[] {
  const [ok, failed]: [Record<string, number>, Record<string, number>] = [{}, {}]
  for (const span of spans.filter(({ at }) => at >= now - recentMicros)) {
    add(ok, span.endpoints)
    add(failed, span.failing)
  }
  return [...new Set([...Object.keys(ok), ...Object.keys(failed)])]
    .sort()
    .map((endpoint) => ({ endpoint, ok: ok[endpoint] ?? 0, failed: failed[endpoint] ?? 0 }))
}
