import type { Table } from "../../core/base/table.ts"
import type { Micros } from "../../core/base/time.ts"
import type { Candidate, CandidateConfig } from "../client/candidate.ts"
import type { SeriesRecorder } from "../client/event-series.ts"
import type { Informer } from "../client/informer.ts"
import type { Cluster } from "./cluster.ts"
import type { Decisions } from "./decisions.ts"
import type { Queue } from "./queue.ts"

/** The in-memory state of the leading scheduler. It is lost when the process exits. */
export type SchedulerState = Candidate<SchedulerConfig> & Scheduling

export interface SchedulerConfig extends CandidateConfig {
  /** The scheduler's profile names, if it has read a configuration. Every profile has the default plugins. */
  readonly schedulerNames?: readonly string[]
}

/** The scheduler's state in addition to leader election. */
export interface Scheduling {
  /** Records Events about Pods. */
  readonly series: SeriesRecorder
  readonly informers: Readonly<Record<string, Informer>>
  readonly cluster: Cluster
  readonly queue: Queue
  readonly decisions: Decisions
  /** Preemptions in progress, by the preemptor's uid. */
  readonly preemptions: Table<string, Preemption>
  /** Assumed Pods that are waiting for PreBind, by uid. */
  readonly preparing: Table<string, Preparing>
  /** Whether the caches have synced, so that scheduling can start. */
  ready: boolean
  /** When the next scheduling cycle can start. Cycles run one at a time. */
  freeAt: Micros
  /** Whether an unschedulable Pod's status update is in flight. The next cycle waits for the response. */
  isReporting: boolean
  /** The node index at which the next cycle starts its search. */
  startIndex: number
}

export interface Preparing {
  readonly key: string
  readonly node: string
  readonly until: Micros
}

export interface Preemption {
  readonly node: string
  readonly victims: readonly string[]
  readonly unfinished: number
  readonly failed: boolean
}
