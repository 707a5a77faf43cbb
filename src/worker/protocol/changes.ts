// "What changed?", and the changes of an incident.
import { seconds, type Micros } from "../../core/base/time.ts"
import type { Change, CommitChange, StatusChange } from "../../world/changes/contract.ts"
import type { HistoryAction } from "../../world/history/contract.ts"

export type { Change, CommitChange, DiffLine, Excerpt, StatusChange } from "../../world/changes/contract.ts"
export { culpritAnswerId, culpritKey, type Culprit } from "../../world/scenarios/culprit.ts"
export { causeAnswerId } from "../../world/scenarios/diagnosed.ts"
export { changeText } from "../../world/scenarios/diagnosis-view.ts"

export type ChangesRequest =
  /** Compares two moments of the current branch. Without `from`, it starts before the latest outage. */
  | { readonly type: "changes/list"; readonly id: number; readonly from: Micros | undefined; readonly to: Micros }
  /** Both are refused until the incident's diagnosis may be shown. */
  | { readonly type: "changes/suspects"; readonly id: number }
  | { readonly type: "changes/story"; readonly id: number }

export interface ChangesListed {
  readonly type: "changes/listed"
  readonly id: number
  readonly from: Micros
  readonly to: Micros
  /** What the user or the scenario did, oldest first. */
  readonly actions: readonly HistoryAction[]
  readonly changes: readonly Change[]
  readonly statuses: readonly StatusChange[]
  /** How many of these were left out because there are too many. */
  readonly omitted: number
  /** Set if etcd was down at one of the moments, so that no objects could be compared. */
  readonly lacksObjects?: true
}

export interface SuspectObject {
  readonly key: string
  readonly kind: string
  readonly name: string
}

/** What a learner chooses from when asked what was at fault. */
export interface SuspectsListed {
  readonly type: "changes/suspects"
  readonly id: number
  /** Newest first. */
  readonly commits: readonly Pick<CommitChange, "id" | "subject">[]
  readonly objects: readonly SuspectObject[]
  readonly machines: readonly string[]
}

/** The first time after the cause began that a workload's Pod, a Service or a Node was in some bad state. */
export interface Effect {
  readonly at: Micros
  readonly key: string
  readonly state: string
  readonly detail: string
}

/** How an incident's cause became its outage. */
export interface IncidentStory {
  readonly type: "changes/story"
  readonly id: number
  /** The changes that were at fault, the most direct first. A failure that nobody caused has none. */
  readonly causes: readonly Change[]
  readonly effects: readonly Effect[]
  /** When users' requests began to fail, if they did before the alert. */
  readonly firstFailureAt: Micros | undefined
  /** The workloads that were broken before, and have nothing to do with it. */
  readonly decoys: readonly string[]
  /** The workloads that were at fault, or that an object at fault applies to. */
  readonly workloads: readonly string[]
}

/** By then a scenario has deployed its application, and later writes are changes to it. */
export const setupTime = seconds(15)
