// The record from which a history is drawn: changes of state and notable events, in the order of time.
import { deepFreeze } from "../../../core/base/freeze.ts"
import { equalJson } from "../../../core/base/json.ts"
import { Table } from "../../../core/base/table.ts"
import { micros, type Micros } from "../../../core/base/time.ts"
import type { KernelApi } from "../../../core/sim/kernel-api.ts"
import type { Look } from "../pod-look.ts"

export const journalLimits = { entries: 5_000, nodes: 100 } as const

export type Status = {
  /** In Kubernetes' words, such as "CrashLoopBackOff". */
  readonly state: string
  readonly look: Look
  readonly detail?: string
  readonly pod?: PodFacts
}

export type PodFacts = {
  /** As its kubelet knows it, which differs for a static Pod. */
  readonly uid: string
  /** The key of its workload, or of its namespace if it has none. */
  readonly group: string
  readonly node: string
  readonly ip: string
  readonly image: string
  /** Equal for Pods of the same template. */
  readonly template: string
}

export type MarkType =
  | "readiness"
  | "liveness"
  | "startup"
  | "restart"
  | "outOfMemory"
  | "sigterm"
  | "sigkill"
  | "eviction"
  | "preemption"
  | "heartbeat"

/** The time that a setting made a component wait. It ends at its entry. */
export interface Wait {
  readonly type: "probe" | "heartbeat" | "toleration" | "preStop" | "gracePeriod"
  /** For a probe, the earliest time at which the container can have broken. */
  readonly since: Micros
  /** As it is written in a manifest or a flag. */
  readonly setting: string
}

export interface EntryOrigin {
  readonly at: Micros
  /** The simulation's event and etcd's revision, from which "Why?" starts. */
  readonly event: number
  readonly revision?: number
}

/** `key` is that of an object in etcd, or "hosts/NAME" for a machine. Without a status, it no longer exists. */
export interface StatusEntry extends EntryOrigin {
  readonly type: "status"
  readonly key: string
  readonly status: Status | undefined
}

export interface MarkEntry extends EntryOrigin {
  readonly type: "mark"
  readonly key: string
  readonly mark: MarkType
  /** Set in a Pod with several containers. */
  readonly container?: string | undefined
  readonly detail: string
  /** For a probe: the failures in a row, and its `failureThreshold`. */
  readonly failures?: readonly [count: number, threshold: number]
  readonly wait?: Wait | undefined
}

/** One run of a scenario's repeated step, whose name is `key`. The runner itself keeps only the latest. */
interface StepEntry extends EntryOrigin {
  readonly type: "step"
  readonly key: string
}

export type JournalEntry = StatusEntry | MarkEntry | StepEntry

export interface Journal {
  /** The revision of etcd up to which changes have been noted. */
  revision: number
  /** The number of entries so far, including those that were dropped. */
  count: number
  /** The time of the last entry that was dropped. */
  keptSince: Micros
  readonly entries: Table<number, JournalEntry>
  /** The statuses that held at `keptSince`, and those that hold now. */
  readonly earliest: Table<string, StatusEntry>
  readonly latest: Table<string, StatusEntry>
  /** The key of each Pod, by its UID. */
  readonly podKeys: Table<string, string>
}

export const emptyJournal = (): Journal => ({
  revision: 0,
  count: 0,
  keptSince: micros(0),
  entries: new Table(),
  earliest: new Table(),
  latest: new Table(),
  podKeys: new Table(),
})

/** Undefined in a cluster that is too large for one. */
export const journalOf = ({ journal }: KernelApi): Journal | undefined => journal as Journal | undefined

export function addEntry(journal: Journal, entry: JournalEntry): void {
  journal.entries.set(++journal.count, deepFreeze(entry))
  const oldest = journal.count - journalLimits.entries
  const dropped = journal.entries.get(oldest)
  if (!dropped) return
  journal.entries.delete(oldest)
  journal.keptSince = dropped.at
  if (dropped.type === "status") applyStatus(journal.earliest, dropped)
}

/** Adds an entry if the status has changed. */
export function noteStatus(journal: Journal, key: string, status: Status | undefined, origin: EntryOrigin): void {
  const before = journal.latest.get(key)?.status
  if (equalJson(before ?? null, status ?? null)) return
  if (before?.pod) journal.podKeys.delete(before.pod.uid)
  if (status?.pod) journal.podKeys.set(status.pod.uid, key)
  const entry: StatusEntry = { type: "status", key, status, ...origin }
  applyStatus(journal.latest, entry)
  addEntry(journal, entry)
}

function applyStatus(statuses: Table<string, StatusEntry>, entry: StatusEntry): void {
  if (entry.status) statuses.set(entry.key, entry)
  else statuses.delete(entry.key)
}
