// Threads that take tasks from one queue. They share the container's CPU quota, so that many of them spend it early in a
// period, and all then wait for the next. Unlike `finishAt`, a pool follows what changes while a task runs.
import { Table } from "../../../core/base/table.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import { countPeriods, cpuShareOf, setWorkingThreads } from "./cpu.ts"
import { quotaPeriod } from "./quota.ts"

export interface ThreadPool {
  readonly container: string
  readonly size: number
  /** The CPU time that each task still needs, by its number. The lowest number that waits is next. */
  readonly running: Table<number, number>
  readonly waiting: Table<number, number>
  slice: Slice
}

/** A time within one period in which each running thread gets the same part of a CPU. */
interface Slice {
  readonly from: number
  readonly until: number
  /** From 0, while the threads are throttled, to 1. */
  readonly speed: number
  /** The CPU time that the pool had used in this period before the slice. */
  readonly usedMicros: number
}

type Machine = Pick<Context, "disk" | "now" | "cpuTap">

/** Less CPU time than this is a rounding error. */
const negligibleMicros = 0.5

const periodOf = (at: number): number => Math.floor(at / quotaPeriod)

export const newThreadPool = (container: string, size: number): ThreadPool => ({
  container,
  size,
  running: new Table(),
  waiting: new Table(),
  slice: { from: 0, until: 0, speed: 1, usedMicros: 0 },
})

/** Call {@link runThreads} afterwards. A task without work ends as soon as it gets a thread. */
export const addTask = ({ waiting }: ThreadPool, task: number, micros: number): void => waiting.set(task, micros)

/** The CPU time that is left for each thread. */
export const workPerThread = ({ running, waiting, size }: ThreadPool): number =>
  [...running.values(), ...waiting.values()].reduce((sum, micros) => sum + micros, 0) / size

export interface PoolProgress {
  readonly finished: readonly number[]
  /** When to run the threads again. Undefined if they are idle. */
  readonly nextAt: Micros | undefined
}

export function runThreads(machine: Machine, pool: ThreadPool): PoolProgress {
  const { running, waiting, slice } = pool
  const until = Math.min(machine.now, slice.until)
  // A new task can cut a slice short, so it is reported afterwards.
  machine.cpuTap?.(machine.disk, pool.container, [
    { from: slice.from, until, state: slice.speed > 0 ? "Running" : "Throttled" },
  ])
  const progress = (until - slice.from) * slice.speed
  const isSamePeriod = periodOf(machine.now) === periodOf(slice.from)
  const usedMicros = isSamePeriod ? slice.usedMicros + progress * running.size : 0
  const finished: number[] = []
  const keepOrFinish = (task: number, microsLeft: number): void => {
    if (microsLeft > negligibleMicros) return running.set(task, microsLeft)
    running.delete(task)
    finished.push(task)
  }
  for (const [task, micros] of Array.from(running.entries())) keepOrFinish(task, micros - progress)
  for (let next = waiting.first(); next && running.size < pool.size; next = waiting.first()) {
    waiting.delete(next[0])
    keepOrFinish(...next)
  }
  pool.slice = nextSlice(machine, pool, usedMicros)
  return { finished, nextAt: running.size > 0 ? (pool.slice.until as Micros) : undefined }
}

function nextSlice(machine: Machine, { container, running, slice: last }: ThreadPool, usedMicros: number): Slice {
  const { now } = machine
  const threads = running.size
  if (threads === 0) return { from: now, until: now, speed: 1, usedMicros }
  const periodEnd = (periodOf(now) + 1) * quotaPeriod
  const { speed, quotaMicros } = cpuShareOf(machine, container, threads)
  const isInterrupted = last.until > now
  if (isInterrupted && last.speed === 0) return last
  const quotaLeft = quotaMicros - usedMicros
  if (usedMicros > 0 && quotaLeft <= negligibleMicros) {
    countPeriods(machine, container, {
      throttledPeriods: 1,
      throttledMicros: periodEnd - now,
      throttledUntil: periodEnd,
    })
    return { from: now, until: periodEnd, speed: 0, usedMicros }
  }
  if (usedMicros === 0 && !isInterrupted && quotaMicros < Infinity) countPeriods(machine, container, { periods: 1 })
  const workMicros = Math.min(quotaLeft / threads, ...running.values())
  const until = Math.min(periodEnd, now + Math.ceil(workMicros / speed))
  // The extra microsecond lets pools whose slices end together see each other.
  setWorkingThreads(machine, container, threads, (until + 1) as Micros)
  return { from: now, until, speed, usedMicros }
}
