import type { JsonObject } from "../../core/base/json.ts"
import type { Micros } from "../../core/base/time.ts"
import type { OutcomeDifference } from "../../world/cluster/outcomes.ts"
import type { Saved as Session } from "../../core/sim/recording.ts"
import type { Explanation } from "../../teaching/why/contract.ts"
import type { Delays } from "../../world/cluster/recording/retiming/delays.ts"
import type { ClusterHistory } from "../../world/history/contract.ts"

export { epochMicros, headStart } from "../../world/cluster/epoch.ts"
export { delayedTime, type Delays } from "../../world/cluster/recording/retiming/delays.ts"
export { earlierDefaultProfiles, firstProfile, latestProfile, profileToPin } from "../../world/cluster/profile-ids.ts"
export { inputsOf } from "../../world/cluster/recording/branch-inputs.ts"
export type { SavedBranch } from "../../core/sim/recording.ts"

/** A saved cluster with all its branches, in its stored form, which is the only form that the page sees. */
export type Saved = Session<string>

/** A run at full speed. */
export interface FastForward {
  readonly until: Micros
  /** Whether to keep playing at the learner's speed after arriving. */
  readonly resume: boolean
}

/** The data that the timeline draws. */
export interface TimelineView {
  readonly branches: readonly BranchView[]
  /** The number of etcd writes on the current branch, excluding Leases, in buckets of `widthMicros`. */
  readonly activity: { readonly widthMicros: number; readonly counts: readonly number[] }
  readonly ready: Curve
  /** How many lines were dropped from the event log, and up to what time. Moving to a time before that takes longer. */
  readonly dropped: { readonly until: Micros; readonly lines: number } | undefined
}

export interface BranchView {
  readonly id: number
  readonly name: string
  readonly parent: number | undefined
  readonly forkedAt: Micros
  readonly end: Micros
  readonly inputs: number
}

/** A step function: from `at[i]` on, the value is `values[i]`. */
export interface Curve {
  readonly at: readonly Micros[]
  readonly values: readonly number[]
}

/** The ID of a `boot` or `open` request. The responses about that world repeat it. */
export type OpeningId = number

export interface SaveResponse {
  readonly type: "saved"
  readonly id: number
  /** The world that was saved. */
  readonly openingId: OpeningId
  readonly saved: Saved
}

/** The source of a cluster to reopen. It is untrusted, and validated field by field. */
export type Source =
  /** A {@link SaveResponse} that the browser stored, and the key under which it may have a snapshot. */
  | { readonly type: "saved"; readonly saved: unknown; readonly snapshotKey?: string }
  /** A link, or the fragment of one. */
  | { readonly type: "link"; readonly link: string }
  /** The text of a file. */
  | { readonly type: "file"; readonly text: string }

/** A saved cluster has been replayed to the time it was saved. */
export interface Opened {
  readonly type: "opened"
  readonly id: OpeningId
  /** The engine build that saved it. */
  readonly engine: string
  /** Whether the history matches the saved hash; undefined if none was saved. */
  readonly same: boolean | undefined
  /** What turned out differently. Absent if the history is identical or no outcomes were saved. */
  readonly differences?: readonly OutcomeDifference[]
  /** Set if recorded times were moved, because commands take longer than they took with that engine. */
  readonly delays?: Delays
  /** The sender's view settings from a link. Untrusted, like the rest of it. */
  readonly view: JsonObject
}

/** The response to `why`. The explanation is undefined if nothing is known about the subject. */
export interface Explained {
  readonly type: "explained"
  readonly id: number
  readonly explanation: Explanation | undefined
  /** The user moved to another time before the explanation was complete. */
  readonly isInterrupted?: true
}

/** Two branches at the same simulated time. The current branch is first. */
export interface Compared {
  readonly type: "compared"
  readonly id: number
  readonly branches: readonly [number, number]
  readonly at: Micros
  readonly forkedAt: Micros
  readonly differences: readonly Difference[]
  /** The number of objects that differ but were left out of `differences`, whose length is limited. */
  readonly more: number
  /** Ready Pods outside kube-system over time. Each curve extends to the end of its history, which may be after `at`. */
  readonly ready: readonly [Curve, Curve]
  /** The user's actions and traffic, from a little before the fork. Requests are counted up to `at`. */
  readonly histories: readonly [ClusterHistory, ClusterHistory]
}

/**
 * An object that differs between two branches. Objects with random names, such as Pods, may exist in only one of the
 * branches.
 */
export interface Difference {
  readonly key: string
  readonly kind: string
  /** The only branch that has the object; undefined if both do. */
  readonly only?: "first" | "second"
  readonly fields: readonly { readonly path: string; readonly first?: string; readonly second?: string }[]
}
