import { deepFreeze } from "../../core/base/freeze.ts"
import { Table } from "../../core/base/table.ts"
import { minutes, seconds, type Micros } from "../../core/base/time.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { EventId } from "../../core/sim/types.ts"
import type { QueuedPodInfo, Rejection } from "./framework.ts"

/**
 * The Pods waiting to be scheduled: active Pods, Pods in back-off, and unschedulable Pods, which wait for a relevant
 * event or five minutes. If the active queue is empty, a Pod in back-off is tried early, unless an error caused its
 * back-off. Upstream: the scheduling queue of pkg/scheduler/backend/queue.
 */
export interface Queue {
  readonly entries: Table<string, Entry>
  /** The active queue: uids by sort key. */
  readonly active: Table<string, string>
  /** The back-off queue: uids by sort key, rejected Pods ("0/…") before those that hit an error ("1/…"). */
  readonly backoff: Table<string, string>
  readonly unschedulable: Table<string, Micros>
  arrivals: number
}

/**
 * A Pod in the queue. `where` is "line" for the active queue, "backoff" or "unschedulable" for the other two, and
 * "taken" once the Pod has been popped for scheduling.
 */
export interface Entry extends QueuedPodInfo {
  /** The Pod's "namespace/name". */
  readonly key: string
  readonly uid: string
  readonly where: "line" | "backoff" | "unschedulable" | "taken"
  /** Its sort key in the active or back-off queue. */
  readonly order: string
  /** Breaks ties between Pods added at the same time. */
  readonly arrival: number
  readonly attempts: number
  readonly timesRejected: number
  /** The number of consecutive errors. */
  readonly errors: number
  /** The time of its last attempt, or when it was added. */
  readonly at: Micros
  readonly rejectedBy: readonly string[]
  /** The name of the plugin that keeps the Pod out of the active queue; empty if none does. */
  readonly gatedBy: string
  /** The simulation event that last queued the Pod. It is recorded as the cause of the next scheduling attempt. */
  readonly trigger: EventId
}

export interface QueueRules {
  order(waiting: QueuedPodInfo): string
}

const backoffFirst = seconds(1)
const backoffMax = seconds(10)
/** The longest that a Pod stays unschedulable without a retry. It is checked every `flushPeriod`. */
const unschedulableMax = minutes(5)
export const flushPeriod = seconds(30)

export const emptyQueue = (): Queue => ({
  entries: new Table(),
  active: new Table(),
  backoff: new Table(),
  unschedulable: new Table(),
  arrivals: 0,
})

/** The back-off after this many failures, doubling from `first` up to `max`. */
export function backoffDuration(failures: number, first = backoffFirst as number, max = backoffMax as number): number {
  if (failures === 0) return 0
  let duration = first
  for (let i = 1; i < failures; i++) {
    if (duration > max - duration) return max
    duration += duration
  }
  return duration
}

/**
 * When a Pod's back-off ends. It is rounded down to a whole second, so that Pods whose back-offs end in the same second
 * are ordered by priority.
 */
export function backoffUntil(
  { at, errors, timesRejected }: Pick<Entry, "at" | "errors" | "timesRejected">,
  first = backoffFirst as number,
  max = backoffMax as number,
): Micros {
  if (max === 0) return 0 as Micros
  const duration = backoffDuration(errors || timesRejected, first, max)
  return duration === 0 ? (0 as Micros) : ((Math.floor((at + duration) / second) * second) as Micros)
}

const second = 1_000_000

/** Adds a new Pod to the active queue, or to the unschedulable Pods if a plugin gates it. */
export function enqueue(
  queue: Queue,
  rules: QueueRules,
  pod: Pod,
  gate: Rejection | undefined,
  now: Micros,
  trigger: EventId,
): void {
  const { namespace = "", name, uid = "" } = pod.metadata
  const entry: Entry = {
    key: `${namespace}/${name}`,
    uid,
    priority: pod.spec.priority ?? 0,
    since: now,
    arrival: queue.arrivals++,
    where: "taken",
    order: "",
    attempts: 0,
    timesRejected: 0,
    errors: 0,
    at: now,
    rejectedBy: gate ? [gate.plugin] : [],
    gatedBy: gate?.plugin ?? "",
    trigger,
  }
  if (gate) addUnschedulable(queue, entry)
  else addActive(queue, rules, entry)
}

function put(queue: Queue, entry: Entry): void {
  queue.entries.set(entry.uid, deepFreeze(entry))
}

function addUnschedulable(queue: Queue, entry: Entry): void {
  put(queue, { ...entry, where: "unschedulable", order: "" })
  queue.unschedulable.set(entry.uid, entry.at)
}

function addActive(queue: Queue, rules: QueueRules, entry: Entry): void {
  const order = `${rules.order(entry)}/${digits(entry.arrival)}`
  put(queue, { ...entry, where: "line", order, gatedBy: "" })
  queue.active.set(order, entry.uid)
}

function backOff(queue: Queue, rules: QueueRules, entry: Entry, until: Micros): void {
  const order = `${entry.errors > 0 ? 1 : 0}/${digits(until)}/${rules.order(entry)}/${digits(entry.arrival)}`
  put(queue, { ...entry, where: "backoff", order })
  queue.backoff.set(order, entry.uid)
}

const digits = (n: number): string => String(n).padStart(16, "0")

/** Pops the next Pod. It stays in flight until {@link markRejected}, {@link markFailed} or {@link removeFromQueue}. */
export function takeNext(queue: Queue): Entry | undefined {
  const uid = queue.active.first()?.[1] ?? firstBelow(queue.backoff, "1/")
  const entry = uid === undefined ? undefined : queue.entries.get(uid)
  if (!entry) return undefined
  withdraw(queue, entry)
  const taken: Entry = { ...entry, where: "taken", order: "", attempts: entry.attempts + 1 }
  put(queue, taken)
  return taken
}

function firstBelow(table: Table<string, string>, below: string): string | undefined {
  const first = table.first()
  return first && first[0] < below ? first[1] : undefined
}

export const hasNoReadyPod = (queue: Queue): boolean =>
  queue.active.size === 0 && firstBelow(queue.backoff, "1/") === undefined

function withdraw(queue: Queue, { where, order, uid }: Entry): void {
  if (where === "line") queue.active.delete(order)
  else if (where === "backoff") queue.backoff.delete(order)
  else if (where === "unschedulable") queue.unschedulable.delete(uid)
}

/**
 * Marks a popped Pod as unschedulable. It waits for a cluster event that is relevant to the plugins that rejected it,
 * or until it is overdue. While `gatedBy` is set, neither requeues the Pod.
 */
export function markRejected(
  queue: Queue,
  uid: string,
  rejectedBy: readonly string[],
  now: Micros,
  gatedBy = "",
): void {
  const entry = queue.entries.get(uid)
  if (entry)
    addUnschedulable(queue, {
      ...entry,
      rejectedBy,
      gatedBy,
      timesRejected: entry.timesRejected + 1,
      errors: 0,
      at: now,
    })
}

/** Puts a popped Pod into back-off after an error. */
export function markFailed(queue: Queue, rules: QueueRules, uid: string, now: Micros, trigger: EventId): void {
  const entry = queue.entries.get(uid)
  if (!entry) return
  const again: Entry = { ...entry, rejectedBy: [], gatedBy: "", errors: entry.errors + 1, at: now, trigger }
  backOff(queue, rules, again, backoffUntil(again))
}

export function removeFromQueue(queue: Queue, uid: string): void {
  const entry = queue.entries.get(uid)
  if (!entry) return
  withdraw(queue, entry)
  queue.entries.delete(uid)
}

/** Reorders a Pod if its priority has changed. */
export function refresh(queue: Queue, rules: QueueRules, pod: Pod): void {
  const entry = queue.entries.get(pod.metadata.uid ?? "")
  const priority = pod.spec.priority ?? 0
  if (!entry || entry.priority === priority) return
  withdraw(queue, entry)
  if (entry.where === "line") addActive(queue, rules, { ...entry, priority })
  else if (entry.where === "backoff") backOff(queue, rules, { ...entry, priority }, backoffUntil(entry))
  else if (entry.where === "unschedulable") addUnschedulable(queue, { ...entry, priority })
  else put(queue, { ...entry, priority })
}

/** Moves an unschedulable Pod to the active queue, or to the back-off queue if its back-off has not ended. */
export function requeue(queue: Queue, rules: QueueRules, uid: string, now: Micros, trigger: EventId): void {
  const entry = queue.entries.get(uid)
  if (entry?.where !== "unschedulable") return
  withdraw(queue, entry)
  const until = backoffUntil(entry)
  const next: Entry = { ...entry, gatedBy: "", trigger }
  if (until > now) backOff(queue, rules, next, until)
  else addActive(queue, rules, next)
}

/** Clears a Pod's `gatedBy`. The Pod stays unschedulable until a relevant cluster event, or until it is overdue. */
export function ungate(queue: Queue, uid: string): void {
  const entry = queue.entries.get(uid)
  if (entry) put(queue, { ...entry, gatedBy: "" })
}

/** Moves Pods whose back-off has ended to the active queue. */
export function endBackoffs(queue: Queue, rules: QueueRules, now: Micros): void {
  for (const kind of ["0/", "1/"]) {
    for (const uid of queue.backoff.values(kind, `${kind}${digits(now + 1)}`)) {
      const entry = queue.entries.get(uid) as Entry
      withdraw(queue, entry)
      addActive(queue, rules, entry)
    }
  }
}

/**
 * When the earliest back-off after an error ends. Unlike back-offs after a rejection, these are not skipped when the
 * active queue is empty.
 */
export function nextBackoff({ backoff }: Queue): Micros | undefined {
  for (const [order] of backoff.entries("1/")) return Number(order.split("/")[1]) as Micros
  return undefined
}

/** The ungated Pods that have been unschedulable for over five minutes. */
export const overdue = ({ unschedulable, entries }: Queue, now: Micros): readonly string[] =>
  unschedulable
    .keys()
    .filter((uid) => (unschedulable.get(uid) as number) + unschedulableMax < now && !entries.get(uid)?.gatedBy)

/**
 * The earliest time at which an ungated Pod will have been unschedulable for five minutes; undefined if there is no
 * such Pod.
 */
export function nextOverdue({ unschedulable, entries }: Queue): Micros | undefined {
  let first: number | undefined
  for (const [uid, at] of unschedulable.entries())
    if (!entries.get(uid)?.gatedBy && (first === undefined || at < first)) first = at
  return first === undefined ? undefined : ((first + unschedulableMax) as Micros)
}
