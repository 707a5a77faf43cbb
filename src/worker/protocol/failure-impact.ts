import type { Micros } from "../../core/base/time.ts"
import type { Finding, Findings } from "../../teaching/resilience/failure-impact/contract.ts"
import type { Outage } from "../../teaching/resilience/failure-impact/outages.ts"

export { capabilities } from "../../teaching/resilience/failure-impact/contract.ts"
export type { Finding, Findings }

/**
 * Which capabilities work while `component` is down. If `component` is undefined, the findings are for the cluster's
 * current state.
 */
export interface FailureImpact {
  readonly component: Pick<Outage, "name" | "host" | "how" | "micros"> | undefined
  readonly findings: Findings
}

/**
 * Measures what still works when components fail, without affecting the open cluster. With `of: "now"` it measures the
 * current state. "first" and "next" take down one component at a time, each starting from the time of "first". "none"
 * ends the series. `address` is that of a Service with Pods, to which test traffic is sent.
 */
export interface FailureImpactRequest {
  readonly type: "survey"
  readonly id: number
  readonly of: "now" | "first" | "next" | "none"
  readonly address?: string
  /** With "first": the name of the only component to take down. */
  readonly component?: string
}

/** `impact` is undefined if no component is left to take down, or if the series was ended. */
export interface FailureImpactResponse {
  readonly type: "surveyed"
  readonly id: number
  /** The simulated time that the measurement started from. */
  readonly at: Micros
  readonly impact: FailureImpact | undefined
}
