import type { RequestCount, TrafficLane } from "../history/contract.ts"
import { overlaps } from "../history/intervals.ts"
import type { FailureBurst, RequestsRow } from "./contract.ts"
import type { TimeFrame } from "./frame.ts"

const barsMax = 90
/** After a minute, the users' client keeps only a count for each second. */
const steps = [1, 2, 5, 10, 20, 30, 60]
const shortAxis = { seconds: 8, step: 0.1 }
/** A burst of failures has ended after this much time with this many successes, which luck alone rarely gives. */
const burstGap = { seconds: 2, successes: 16 }

export function requestsRow(
  { name, counts, retries }: Pick<TrafficLane, "name" | "counts" | "retries">,
  frame: TimeFrame,
): RequestsRow {
  const length = frame.axis.until - frame.axis.from
  const step =
    length <= shortAxis.seconds
      ? shortAxis.step
      : (steps.find((each) => length / each <= barsMax) ?? Math.ceil(length / barsMax))
  const bars = Array.from({ length: Math.ceil(length / step - 1e-9) }, (_, i) => frame.window.from + i * step)
  const sumsOf = (own: readonly RequestCount[], outcome: "succeeded" | "failed"): number[] =>
    bars.map((start) => {
      const sum = own.reduce((total, count) => total + count[outcome] * shareIn(count, start, start + step), 0)
      return Number(sum.toFixed(1))
    })
  return {
    type: "requests",
    key: `requests/${name}`,
    name,
    step,
    succeeded: sumsOf(counts, "succeeded"),
    failed: sumsOf(counts, "failed"),
    ...(retries && { retried: sumsOf(retries, "failed") }),
    bursts: burstsOf(counts.filter((each) => overlaps(each, frame.window))).map((each) => frame.interval(each)),
  }
}

const shareIn = ({ from, until }: RequestCount, start: number, end: number): number =>
  until > from ? Math.max(0, Math.min(until, end) - Math.max(from, start)) / (until - from) : 0

function burstsOf(counts: readonly RequestCount[]): readonly FailureBurst[] {
  const bursts: FailureBurst[] = []
  let successes = 0
  for (const { from, until, succeeded, failed } of counts) {
    successes += succeeded
    if (failed === 0) continue
    const last = bursts.at(-1)
    if (!last || (from - last.until >= burstGap.seconds && successes >= burstGap.successes))
      bursts.push({ from, until, failed })
    else bursts[bursts.length - 1] = { from: last.from, until, failed: last.failed + failed }
    successes = 0
  }
  return bursts
}
