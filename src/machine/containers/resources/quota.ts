// A CPU limit is a quota of CPU time for each period.
import { millis, type Micros } from "../../../core/base/time.ts"
import type { Context, CpuSpan, Disk } from "../../../core/sim/types.ts"
import type { Reader } from "./cgroups.ts"

export const quotaPeriod = millis(100)
export const milliPerThread = 1_000
const minimumQuota = millis(1)

export const quotaOf = (limitMilli: number): number =>
  Math.max(minimumQuota, (limitMilli * quotaPeriod) / milliPerThread)

/** A container's use of its quota, as in cpu.stat. */
export interface Bandwidth {
  /** The last period for which work is planned, and how much of its quota that takes. */
  readonly period: number
  readonly usedMicros: number
  /** The periods in which it had work that the quota applied to. */
  readonly periods?: number
  readonly throttledPeriods: number
  readonly throttledMicros: number
  /** When planned work is last held back. */
  readonly throttledUntil: number
  /** While busy threads use up every quota: since when, and the part of each period that they wait. */
  readonly saturated?: { readonly since: Micros; readonly waiting: number } | undefined
}

export const bandwidthKey = (container: string): string => `containers/${container}/bandwidth`
const unthrottled: Bandwidth = { period: -1, usedMicros: 0, throttledPeriods: 0, throttledMicros: 0, throttledUntil: 0 }

export function bandwidthOf(disk: Reader, container: string, now: Micros): Bandwidth {
  const stored = (disk.read(bandwidthKey(container)) as Bandwidth | undefined) ?? unthrottled
  if (!stored.saturated) return stored
  const { since, waiting } = stored.saturated
  const elapsed = Math.floor(now / quotaPeriod) - Math.floor(since / quotaPeriod)
  return {
    ...stored,
    periods: (stored.periods ?? 0) + elapsed,
    throttledPeriods: stored.throttledPeriods + elapsed,
    throttledMicros: stored.throttledMicros + Math.round((now - since) * waiting),
    throttledUntil: Math.max(stored.throttledUntil, now),
    saturated: { since: now, waiting },
  }
}

export const forgetBandwidth = (disk: Disk, container: string): void => disk.remove(bandwidthKey(container))

interface Work {
  readonly start: number
  readonly micros: number
  readonly quota: number
  readonly busyThreads: number
}

/** Work runs at full speed until the period's quota is used up, and then waits for the next period. */
export function throttle(
  { disk, now, cpuTap }: Pick<Context, "disk" | "now" | "cpuTap">,
  container: string,
  { start, micros, quota, busyThreads }: Work,
): number {
  const bandwidth = bandwidthOf(disk, container, now)
  const period = Math.max(bandwidth.period, Math.floor(start / quotaPeriod))
  const begins = Math.max(start, period * quotaPeriod)
  const used = period === bandwidth.period ? bandwidth.usedMicros : 0
  // Busy threads take their part of the quota from the first moment of each period.
  const perPeriod = Math.max(1, Math.floor(Math.min(quotaPeriod, quota / (busyThreads + 1))))
  const stopsAt = period * quotaPeriod + (busyThreads > 0 ? perPeriod : quotaPeriod)
  const room = Math.max(0, Math.min(quota - used, stopsAt - begins))
  const periods = Math.max(0, Math.ceil((micros - room) / perPeriod))
  const usedMicros = periods === 0 ? used + micros : micros - room - (periods - 1) * perPeriod
  const end = periods === 0 ? begins + micros : (period + periods) * quotaPeriod + usedMicros
  const waited = bandwidth.saturated ? 0 : end - begins - micros
  const newPeriods = bandwidth.saturated ? 0 : periods + Number(period > bandwidth.period)
  disk.write(bandwidthKey(container), {
    ...bandwidth,
    periods: (bandwidth.periods ?? 0) + newPeriods,
    period: period + periods,
    usedMicros,
    throttledPeriods: bandwidth.throttledPeriods + (waited > 0 ? periods : 0),
    throttledMicros: bandwidth.throttledMicros + waited,
    throttledUntil: waited > 0 ? end : bandwidth.throttledUntil,
  })
  cpuTap?.(disk, container, plannedSpans({ start, begins, room, perPeriod, end }))
  return end
}

/** Work that is due at `start` runs for `room` from `begins`, and then for `perPeriod` in each period until `end`. */
type Plan = Readonly<Record<"start" | "begins" | "room" | "perPeriod" | "end", number>>

function* plannedSpans({ start, begins, room, perPeriod, end }: Plan): Iterable<CpuSpan> {
  let stoppedAt = start
  for (let from = begins; from < end; from = (Math.floor(from / quotaPeriod) + 1) * quotaPeriod) {
    yield { from: stoppedAt, until: from, state: "Throttled" }
    stoppedAt = Math.min(end, from + (from === begins ? room : perPeriod))
    yield { from, until: stoppedAt, state: "Running" }
  }
}
