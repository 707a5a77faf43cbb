// Reads the users' requests from the counts that the traffic client keeps.
import { bucketsOf, closeBucket, failuresOf, responsesOf, addTo, type Bucket, openBucket } from "../traffic/buckets.ts"
import { seconds, type Micros, micros, millis } from "../../core/base/time.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { TrafficState } from "../traffic/types.ts"
import type { Interval, RequestCount, TrafficLane } from "./contract.ts"
import { clipTo, overlaps, toSeconds } from "./intervals.ts"
import type { Track } from "./tracks.ts"
import { groupBy } from "../../core/base/group.ts"

export interface TimedBucket extends Interval {
  readonly bucket: Bucket
}

/** The most counts in a lane. A longer window gets coarser ones. */
const countsMax = 600

/** The buckets of each stream of requests that overlap the window. */
export function readBuckets(kernel: Kernel, window: Interval): ReadonlyMap<string, readonly TimedBucket[]> {
  const flows = (kernel.inspect("traffic")[0] as TrafficState | undefined)?.flows ?? {}
  const longestBucket = seconds(10)
  return new Map(
    Object.entries(flows).map(([name, { history, now, spec }]) => [
      name,
      [...bucketsOf(history, seconds(window.from) - longestBucket), closeBucket(now)]
        .flatMap((bucket) => withTimeoutsWhenSent(bucket, millis(spec.timeoutMillis)))
        .map((bucket) => ({ from: toSeconds(bucket.at), until: toSeconds(bucket.at + bucket.span), bucket }))
        .filter((each) => overlaps(each, window)),
    ]),
  )
}

/** A timeout is counted when the client gives up, but its cause lies at the time when the request was sent. */
function withTimeoutsWhenSent(bucket: Bucket, waited: Micros): readonly Bucket[] {
  const { timeout, ...errors } = bucket.errors
  if (timeout === undefined) return [bucket]
  const { timedOut = {} } = bucket
  const others = Object.entries(bucket.failing).map(
    ([endpoint, count]) => [endpoint, Math.max(0, count - (timedOut[endpoint] ?? 0))] as const,
  )
  return [
    { ...openBucket(micros(bucket.at - waited)), span: bucket.span, errors: { timeout }, failing: timedOut },
    { ...bucket, errors, failing: Object.fromEntries(others) },
  ]
}

export function trafficLane(name: string, buckets: readonly TimedBucket[], window: Interval): TrafficLane {
  const errors: Record<string, number> = {}
  for (const { bucket } of buckets) for (const kind in bucket.errors) addTo(errors, kind, bucket.errors[kind])
  const counts = buckets.map(({ from, until, bucket }) => ({
    from,
    until,
    succeeded: responsesOf(bucket),
    failed: failuresOf(bucket),
  }))
  return {
    name,
    succeeded: counts.reduce((sum, { succeeded }) => sum + succeeded, 0),
    failed: counts.reduce((sum, { failed }) => sum + failed, 0),
    errors,
    counts: coarsen(counts, window),
  }
}

/** The requests to each Pod, by its key. A request belongs to the Pod that last had its address. */
export function requestsByPod(
  tracks: Iterable<Track>,
  buckets: readonly TimedBucket[],
  window: Interval,
): ReadonlyMap<string, readonly RequestCount[]> {
  const holders = [...tracks]
    .flatMap(({ key, statuses }) => statuses.flatMap(({ from, pod }) => (pod?.ip ? [{ key, from, ip: pod.ip }] : [])))
    .toSorted((a, b) => a.from - b.from)
  const holdersByIp = groupBy(holders, ({ ip }) => ip)
  const counts = buckets.flatMap(({ from, until, bucket: { endpoints, failing } }) =>
    Object.keys({ ...endpoints, ...failing }).map((endpoint) => ({
      key: holdersByIp.get(endpoint.split(":")[0] ?? "")?.findLast((holder) => holder.from < until)?.key ?? "",
      from,
      until,
      succeeded: endpoints[endpoint] ?? 0,
      failed: failing[endpoint] ?? 0,
    })),
  )
  return new Map([...groupBy(counts, ({ key }) => key)].map(([key, own]) => [key, coarsen(own, window)]))
}

function coarsen(counts: readonly RequestCount[], window: Interval): readonly RequestCount[] {
  const step = (window.until - window.from) / countsMax
  const merged: RequestCount[] = []
  for (const { from, until, succeeded, failed } of clipTo(window, counts).toSorted((a, b) => a.from - b.from)) {
    if (succeeded + failed === 0) continue
    const last = merged.at(-1)
    if (!last || from - last.from >= step) merged.push({ from, until, succeeded, failed })
    else
      merged[merged.length - 1] = {
        from: last.from,
        until: Math.max(until, last.until),
        succeeded: last.succeeded + succeeded,
        failed: last.failed + failed,
      }
  }
  return merged
}
