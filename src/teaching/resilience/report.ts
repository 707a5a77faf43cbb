import type { Saved } from "../../core/sim/recording.ts"
import type { FigureHistory } from "../../world/history/figure-history.ts"

export type DisruptionName = "rollout" | "drain" | "node-loss" | "zone-loss"

/** What happened to a manifest's Services under each disruption, summed over the seeds. */
export interface Report {
  readonly seeds: number
  /** The Services that received traffic, as "name" or "name.namespace". */
  readonly services: readonly string[]
  /** Those of `services` and `watched` that users reach from outside the cluster. */
  readonly entrances: readonly string[]
  /** The Services that cannot receive the traffic, such as databases. They are available while they have a ready Pod. */
  readonly watched: readonly string[]
  /** What was supplied or left out so that the manifest could run. */
  readonly assumptions: readonly string[]
  readonly disruptions: readonly DisruptionResult[]
  /** Notes on what was not tested and on the limits of the simulation. */
  readonly limits: readonly string[]
}

/** Why no disruption was run. */
export interface NotRun {
  readonly ok: false
  /** The text is "refused" if it is unreadable or too large. A Job or a database alone has "nothing" to disrupt. */
  readonly reason: "refused" | "nothing" | "stopped"
  readonly error: string
}

export const notRun = (reason: NotRun["reason"], error: string): NotRun => ({ ok: false, reason, error })

export type UnlessNotRun<T> = { readonly ok: true; readonly value: T } | NotRun

export interface DisruptionResult {
  readonly name: DisruptionName
  readonly title: string
  /** Requests that were answered or failed. */
  readonly requests: number
  readonly failed: number
  /** The share of successful requests, in percent. */
  readonly availability: number
  /** The lowest availability of any Service on any seed, in percent, and that Service. */
  readonly worstAvailability: number
  readonly worstService: string
  /** Whether a rollout or drain did not finish. Its availability then says little. */
  readonly stuck: boolean
  /** Whether there was nothing to disrupt, as for a rollout of bare Pods. Its availability then says nothing. */
  readonly untested: boolean
  /** Whether a database lost its data. `problems` says which. */
  readonly lostData: boolean
  /** What happened in a run that got stuck, or else in the one with the lowest availability. */
  readonly history: FigureHistory | undefined
  /** Largest first. */
  readonly losses: readonly Loss[]
  /** Problems other than failed requests, such as a drain that never finishes. */
  readonly problems: readonly string[]
}

/** That no request failed means nothing if none was sent, or if the disruption did not take its course. */
export const hasRequestResult = ({
  requests,
  failed,
  stuck,
  untested,
}: Pick<DisruptionResult, "requests" | "failed" | "stuck" | "untested">): boolean =>
  failed > 0 || (requests > 0 && !stuck && !untested)

/** Failed requests to one Service that have the same cause. */
export interface Loss {
  readonly service: string
  readonly failed: number
  readonly cause: string
  readonly advice: string
  /** The run up to the end of the second in which the first of these requests failed. */
  readonly moment: Saved
}
