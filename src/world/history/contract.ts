// What happened in a cluster, as one plain value. The drawing, the sentences, the library and the CLI all use it.
// Times are simulated seconds since the cluster was created.
import type { MarkType, Wait } from "../cluster/journal/journal.ts"
import type { MachineFailure } from "../cluster/journal/statuses.ts"
import type { Look } from "../cluster/pod-look.ts"

export interface Interval {
  readonly from: number
  readonly until: number
}

export interface ClusterHistory extends Interval {
  readonly lanes: readonly Lane[]
  readonly actions: readonly HistoryAction[]
  readonly traffic: readonly TrafficLane[]
  /** Set if the changes before this time are no longer kept. */
  readonly keptSince?: number
  /** The remaining fields are set in a history that is prepared for drawing. */
  readonly plots?: readonly HistoryPlot[]
  readonly stacks?: readonly PodStack[]
  /** The numbers of lanes that were left out because nothing happened in them, and because there are too many. */
  readonly unchanged?: number
  readonly omitted?: number
}

export interface Lane {
  /** Such as "pods/default/web-0". A Pod that is replaced under the same name keeps its lane. */
  readonly key: string
  readonly type: "pod" | "node" | "service" | "workload" | "leader" | "value"
  readonly name: string
  /** The key of a Pod's workload. */
  readonly group: string
  /** What Kubernetes reports. */
  readonly spans: readonly StateSpan[]
  /** What was really wrong with its machine. */
  readonly failures: readonly FailureSpan[]
  readonly marks: readonly HistoryMark[]
  readonly delays: readonly Delay[]
  /** The users' requests that were sent to this Pod. */
  readonly requests: readonly RequestCount[]
  /** In an incident's replay: since when it was at fault, whatever Kubernetes reports. */
  readonly atFaultSince?: number
}

/** Where "Why?" starts. */
export interface HistoryCause {
  readonly at: number
  readonly event: number
  readonly revision?: number
}

export interface StateSpan extends Interval {
  readonly state: string
  readonly look: Look
  readonly detail?: string
  readonly node?: string
  /** Set if its workload has Pods of several templates: its image, or else "old" or "new". */
  readonly version?: string
  /** Set with `version`: its place among all the versions that its workload has had, from 0. */
  readonly versionIndex?: number
  readonly cause?: HistoryCause
}

export interface FailureSpan extends Interval {
  readonly failure: MachineFailure
}

export interface HistoryMark extends HistoryCause {
  readonly type: MarkType
  /** Set in a Pod with several containers. */
  readonly container?: string
  readonly detail: string
  /** For a probe: the failures in a row, and its `failureThreshold`. */
  readonly failures?: readonly [count: number, threshold: number]
}

/** An interval whose length a setting decides. */
export interface Delay extends Interval {
  /** "probeFailures" starts at the first failed probe, because no failed request shows when the Pod broke. */
  readonly type: Wait["type"] | "probeFailures" | "routing"
  readonly setting: string
}

/** The requests that ended in an interval, and those that were sent in it and later timed out. */
export interface RequestCount extends Interval {
  readonly succeeded: number
  readonly failed: number
}

export interface TrafficLane {
  readonly name: string
  readonly succeeded: number
  readonly failed: number
  /** The failures by kind, such as "refused" or "5xx". */
  readonly errors: Readonly<Record<string, number>>
  readonly counts: readonly RequestCount[]
  /** The tries that failed and were repeated, if there are any. `counts` has each request once, with its last try. */
  readonly retries?: readonly RequestCount[]
  /** Set if requests from this time on still wait for a response, so that more of them may yet fail. */
  readonly waitingSince?: number
}

/** Something that the user or a scenario did. */
export type HistoryAction = { readonly at: number } & (
  | { readonly type: "command" | "step"; readonly text: string }
  | { readonly type: "fault" | "recovery"; readonly kind: string; readonly title?: string }
  /** An action in the page, such as "host/crash". */
  | { readonly type: "input"; readonly kind: string; readonly about: Readonly<Record<string, string | number>> }
)

/** A number over time. Each value holds until the next point, and null means that there is none. */
export interface HistoryPlot {
  readonly label: string
  readonly unit: string
  readonly points: readonly (readonly [at: number, value: number | null])[]
  /** For a percentile of latency: the failed requests, which it does not count. */
  readonly failedLeftOut?: number
  /** Set if it is what an alert measures. */
  readonly alert?: { readonly firedAt: number; readonly threshold: number | undefined }
}

/** Stands for a workload with too many Pods for a lane each. */
export interface PodStack {
  readonly group: string
  readonly steps: readonly (Interval & {
    readonly counts: readonly (Pick<StateSpan, "state" | "look" | "versionIndex"> & { readonly count: number })[]
  })[]
}

export const failedRequestCount = ({ traffic }: ClusterHistory): number =>
  traffic.reduce((sum, { failed }) => sum + failed, 0)

/** The requests that have succeeded or failed. Without any, a count of failures says nothing. */
export const endedRequestCount = ({ traffic }: ClusterHistory): number =>
  traffic.reduce((sum, { succeeded, failed }) => sum + succeeded + failed, 0)

export const retryCount = ({ traffic }: ClusterHistory): number =>
  traffic.flatMap(({ retries = [] }) => retries).reduce((sum, { failed }) => sum + failed, 0)
