// The kernel's CPU scheduler: busy CPUs are shared in proportion to requests.
import type { Micros } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import { bandwidthKey, bandwidthOf, milliPerThread, quotaOf, quotaPeriod, throttle, type Bandwidth } from "./quota.ts"
import { cgroupOf, nodeResourcesOf, sumOf, type Cgroup, type Reader } from "./cgroups.ts"
import { count } from "./counters.ts"

/** The weight of a container without a CPU request. */
const minimumWeight = 2

export interface Demand {
  readonly weight: number
  readonly milli: number
}

/** Weighted max-min fairness: a share that one container does not need is divided among the others. */
function shareCpu(demands: readonly Demand[], capacityMilli: number): readonly number[] {
  const granted = demands.map(() => 0)
  const modestFirst = [...demands.entries()].toSorted(([, a], [, b]) => a.milli / a.weight - b.milli / b.weight)
  let [milliLeft, weightLeft] = [capacityMilli, sumOf(demands, ({ weight }) => weight)]
  for (const [index, { weight, milli }] of modestFirst) {
    const share = Math.min(milli, (milliLeft * weight) / weightLeft)
    granted[index] = share
    milliLeft -= share
    weightLeft -= weight
  }
  return granted
}

/** The node's runnable threads. */
interface RunQueue {
  /** Threads that are permanently busy, by container. */
  readonly busy: Readonly<Record<string, number>>
  readonly working: readonly Working[]
}

/** A thread that has a piece of work to finish, or `count` threads of a pool. */
interface Working {
  readonly container: string
  readonly thread: number
  readonly count?: number
  readonly until: Micros
}

const queueKey = "cgroups/run-queue"
const emptyQueue: RunQueue = Object.freeze({ busy: Object.freeze({}), working: Object.freeze([]) })
const queueOf = (disk: Reader): RunQueue => (disk.read(queueKey) as RunQueue | undefined) ?? emptyQueue

/** False on a node where nothing has ever competed for a CPU or reached a limit. */
export const hasRunQueue = (disk: Reader): boolean => queueOf(disk) !== emptyQueue

function demandOf(group: Cgroup | undefined, threads: number): Demand {
  const { cpuRequestMilli = 0, cpuLimitMilli = Infinity } = group?.settings ?? {}
  return { weight: Math.max(minimumWeight, cpuRequestMilli), milli: Math.min(threads * milliPerThread, cpuLimitMilli) }
}

/** The CPU that a container could get with a thread on every CPU, beside the node's permanently busy threads. */
export function obtainableMilli(disk: Reader, group: Cgroup): number {
  const nodeMilli = nodeResourcesOf(disk)?.cpuMilli ?? Infinity
  const { [group.container]: ownBusy = 0, ...others } = queueOf(disk).busy
  const threads = Math.ceil(nodeMilli / milliPerThread)
  const rivals = Object.entries(others).map(([id, own]) => demandOf(cgroupOf(disk, id), own))
  const [granted = 0] = shareCpu([demandOf(group, threads), ...rivals], nodeMilli)
  return granted / (1 + ownBusy / threads)
}

/** Adds to cpu.stat for work that `finishAt` did not plan. */
export function countPeriods(
  { disk, now }: Pick<Context, "disk" | "now">,
  container: string,
  { periods = 0, throttledPeriods = 0, throttledMicros = 0, throttledUntil = 0 }: Partial<Bandwidth>,
): void {
  const before = bandwidthOf(disk, container, now)
  if (before.saturated) return
  if (throttledPeriods > 0 && !hasRunQueue(disk)) disk.write(queueKey, { busy: {}, working: [] })
  disk.write(bandwidthKey(container), {
    ...before,
    periods: (before.periods ?? 0) + periods,
    throttledPeriods: before.throttledPeriods + throttledPeriods,
    throttledMicros: before.throttledMicros + throttledMicros,
    throttledUntil: Math.max(before.throttledUntil, throttledUntil),
  })
}

/** Sets a container's number of permanently busy threads, and redistributes the CPUs among all such containers. */
export function setBusyThreads(context: Context, container: string, threads: number): void {
  const { disk, now } = context
  const queue = queueOf(disk)
  if (threads === 0 && queue.busy[container] === undefined) return
  const entries = Object.entries({ ...queue.busy, [container]: threads })
  const demands = entries.map(([id, own]) => demandOf(cgroupOf(disk, id), own))
  const granted = shareCpu(demands, nodeResourcesOf(disk)?.cpuMilli ?? 0)
  entries.forEach(([id, own], index) => {
    const cpuMilli = granted[index] ?? 0
    const isAtLimit = cpuMilli === demands[index]?.milli && cpuMilli < own * milliPerThread
    const saturated = isAtLimit ? { since: now, waiting: 1 - cpuMilli / (own * milliPerThread) } : undefined
    count(context, id, 0, { cpuMilli })
    disk.write(bandwidthKey(id), { ...bandwidthOf(disk, id, now), saturated })
  })
  disk.write(queueKey, { ...queue, busy: Object.fromEntries(entries.filter(([, own]) => own > 0)) })
}

/** Whether the node has permanently busy threads, so that even a cheap request may have to wait for a CPU. */
const isNodeBusy = ({ disk }: Pick<Context, "disk">): boolean => Object.keys(queueOf(disk).busy).length > 0

/** A server whose requests take so little CPU time that they are usually answered at once. */
export interface LightServer {
  readonly config: { readonly container: string }
  /** Until when its requests so far use up its CPU limit. */
  quotaSpentUntil?: number
}

/** Counts such a request. Returns whether it must wait for a CPU: on a busy node, or beyond the container's limit. */
export function competesForCpu(context: Pick<Context, "disk" | "now">, server: LightServer, micros: number): boolean {
  const { disk, now } = context
  const limitMilli = cgroupOf(disk, server.config.container)?.settings.cpuLimitMilli
  if (limitMilli === undefined) return isNodeBusy(context)
  const spentUntil = Math.max(now, server.quotaSpentUntil ?? now)
  server.quotaSpentUntil = spentUntil + Math.ceil((micros * quotaPeriod) / quotaOf(limitMilli))
  return spentUntil > now + quotaPeriod || isNodeBusy(context)
}

/**
 * When a thread of a container finishes work that takes `micros` of CPU time and starts no earlier than `from`. The time
 * is fixed now, by the threads that are runnable now. Servers have one thread; each run of a shell is another.
 */
export function finishAt(
  context: Pick<Context, "disk" | "now" | "cpuTap">,
  { container }: { readonly container: string },
  from: Micros,
  micros: number,
  thread = 0,
): Micros {
  const { disk, now } = context
  const start = Math.max(now, from)
  const group = micros > 0 ? cgroupOf(disk, container) : undefined
  if (!group) return (start + micros) as Micros
  const { busy } = queueOf(disk)
  const others = otherThreads(disk, now, container, thread)
  const threads = runnableThreads(disk, { container }, others)
  const demands = Array.from(threads, ([id, own]) => demandOf(cgroupOf(disk, id), own))
  const [granted = 0] = shareCpu(demands, nodeResourcesOf(disk)?.cpuMilli ?? 0)
  const requested = (threads.get(container) ?? 1) * milliPerThread
  const isLimited = granted < requested && granted === group.settings.cpuLimitMilli
  const until = (
    isLimited
      ? throttle(context, container, { start, micros, quota: quotaOf(granted), busyThreads: busy[container] ?? 0 })
      : start + Math.ceil((micros * requested) / granted)
  ) as Micros
  if (!isLimited) context.cpuTap?.(disk, container, [{ from: start, until, state: "Running" }])
  disk.write(queueKey, { busy, working: [...others, { container, thread, until }] })
  return until
}

const otherThreads = (disk: Reader, now: Micros, container: string, thread: number): readonly Working[] =>
  queueOf(disk).working.filter((each) => each.until > now && (each.container !== container || each.thread !== thread))

/** The number of threads that want a CPU in each container, starting with that of `own`. */
function runnableThreads(
  disk: Reader,
  own: Pick<Working, "container" | "count">,
  others: readonly Working[],
): ReadonlyMap<string, number> {
  const threads = new Map([[own.container, 0], ...Object.entries(queueOf(disk).busy)])
  for (const each of [own, ...others])
    threads.set(each.container, (threads.get(each.container) ?? 0) + (each.count ?? 1))
  return threads
}

export interface CpuShare {
  /** The part of a CPU that each thread gets while it is not throttled. */
  readonly speed: number
  /** The part of the container's quota that its other threads leave to these. */
  readonly quotaMicros: number
}

/** What a number of a server's threads get now. */
export function cpuShareOf({ disk, now }: Pick<Context, "disk" | "now">, container: string, own: number): CpuShare {
  const group = cgroupOf(disk, container)
  if (!group) return { speed: 1, quotaMicros: Infinity }
  const threads = runnableThreads(disk, { container, count: own }, otherThreads(disk, now, container, 0))
  const all = threads.get(container) ?? own
  const unlimited = { ...demandOf(group, all), milli: all * milliPerThread }
  const demands = Array.from(threads, ([id, each]) =>
    id === container ? unlimited : demandOf(cgroupOf(disk, id), each),
  )
  const [granted = 0] = shareCpu(demands, nodeResourcesOf(disk)?.cpuMilli ?? 0)
  return {
    speed: granted / unlimited.milli,
    quotaMicros: (quotaOf(group.settings.cpuLimitMilli ?? Infinity) * own) / all,
  }
}

export function setWorkingThreads(
  { disk, now }: Pick<Context, "disk" | "now">,
  container: string,
  threads: number,
  until: Micros,
): void {
  const working = [...otherThreads(disk, now, container, 0), { container, thread: 0, count: threads, until }]
  disk.write(queueKey, { busy: queueOf(disk).busy, working })
}
