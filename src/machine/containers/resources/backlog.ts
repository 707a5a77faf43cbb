// The CPU work of a server that handles many small requests on every CPU, such as the API server or CoreDNS. Planning
// each request with `finishAt` would cost too much, so the work is one sum in the server's state, which drains at the
// rate that the container can get. It sets no timers, and writes the container's counters only now and then.
import { millis, seconds, type Micros } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import { cgroupOf } from "./cgroups.ts"
import { count } from "./counters.ts"
import { countPeriods, obtainableMilli } from "./cpu.ts"
import { quotaOf, quotaPeriod } from "./quota.ts"

/** Keep it in the server's state. The functions below change it in place. */
export interface Backlog {
  readonly container: string
  /** The CPU that the container can get. It is 0 without a control group, and then nothing is counted or delayed. */
  milli: number
  /** Whether `milli` is the container's own limit, so that waiting counts as throttling. */
  isLimited: boolean
  /** When all the work so far will be done. */
  doneAt: number
  /** When the counters are next written and `milli` is read again, if there is work then. */
  flushAt: number
  /** What the container's counters still lack. */
  micros: number
  periods: number
  throttledPeriods: number
}

type Machine = Pick<Context, "disk" | "now" | "bookkeeping">

const flushPeriod = seconds(5)
/** This much work is counted at once, because no later request may come to flush it. */
const uncountedMax = millis(50)

export const newBacklog = (container: string): Backlog => ({
  container,
  milli: 0,
  isLimited: false,
  doneAt: 0,
  flushAt: 0,
  micros: 0,
  periods: 0,
  throttledPeriods: 0,
})

/** How long a request that arrives now must wait. A burst that fits into one period's quota does not wait. */
export const behindBy = ({ doneAt }: Backlog, now: Micros): Micros =>
  Math.max(0, Math.ceil(doneAt) - now - quotaPeriod) as Micros

const periodsUntil = (time: number): number => Math.ceil(time / quotaPeriod)

/**
 * Adds `micros` of CPU time, and returns how long its result is delayed, which is 0 unless the server is behind.
 * The backlog has no bound, so drop or hold back a request, without charging for it, while `behindBy` is too long.
 */
export function charge(backlog: Backlog, context: Machine, micros: number): Micros {
  const { now } = context
  if (now >= backlog.flushAt) flush(backlog, context)
  if (backlog.milli === 0) return 0 as Micros
  const before = backlog.doneAt
  backlog.doneAt = Math.max(before, now) + (micros * 1_000) / backlog.milli
  backlog.micros += micros
  const delay = behindBy(backlog, now)
  if (backlog.isLimited) {
    const periods = periodsUntil(backlog.doneAt) - Math.max(periodsUntil(before), Math.floor(now / quotaPeriod))
    backlog.periods += periods
    if (delay > 0) backlog.throttledPeriods += periods
  }
  if (backlog.micros >= uncountedMax) flush(backlog, context)
  return delay
}

function flush(backlog: Backlog, context: Machine): void {
  const { disk, now } = context
  backlog.flushAt = now - (now % flushPeriod) + flushPeriod
  const group = cgroupOf(disk, backlog.container)
  if (!group) return
  if (backlog.micros > 0) context.bookkeeping(() => writeCounters(backlog, context))
  const obtainable = obtainableMilli(disk, group)
  backlog.isLimited = obtainable === group.settings.cpuLimitMilli
  const milli = backlog.isLimited ? (quotaOf(obtainable) * 1_000) / quotaPeriod : obtainable
  if (!Number.isFinite(milli) || milli <= 0 || milli === backlog.milli) return
  // After a resize, the remaining work drains at the new rate.
  if (backlog.doneAt > now) backlog.doneAt = now + ((backlog.doneAt - now) * backlog.milli) / milli
  backlog.milli = milli
}

function writeCounters(backlog: Backlog, context: Machine): void {
  const { container, micros, milli, periods, throttledPeriods, doneAt } = backlog
  count(context, container, Math.round(micros))
  if (periods > 0) {
    const runningMicros = quotaOf(milli) / Math.floor(milli / 1_000 + 1)
    const throttledMicros = Math.round(throttledPeriods * (quotaPeriod - runningMicros))
    const throttledUntil = throttledPeriods > 0 ? Math.ceil(doneAt) : 0
    countPeriods(context, container, { periods, throttledPeriods, throttledMicros, throttledUntil })
  }
  backlog.micros = 0
  backlog.periods = 0
  backlog.throttledPeriods = 0
}
