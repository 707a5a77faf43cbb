import type { Micros } from "../base/time.ts"
import type { Finding, Findings } from "../resilience/failure-impact/contract.ts"
import type { Part } from "../resilience/failure-impact/parts.ts"

export { abilities } from "../resilience/failure-impact/contract.ts"
export type { Finding, Findings }

/** What works while a part is away; without a part, as the cluster stands. */
export interface Survey {
  readonly part: Pick<Part, "name" | "host" | "how" | "micros"> | undefined
  readonly findings: Findings
}

/**
 * Asks what works, of which the world notices nothing: "now"; "first" and "next" with the first and the next part away, each as of the moment at which
 * "first" was asked; "none" asks no further. `address`: of a Service that has Pods.
 */
export interface SurveyOrder {
  readonly type: "survey"
  readonly id: number
  readonly of: "now" | "first" | "next" | "none"
  readonly address?: string
  /** With "first": that part alone, by its name. */
  readonly part?: string
}

/** Without a survey where there is no further part, or nobody waited. */
export interface SurveyAnswer {
  readonly type: "surveyed"
  readonly id: number
  /** The moment of which it is told. */
  readonly at: Micros
  readonly survey: Survey | undefined
}
