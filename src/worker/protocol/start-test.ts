// The first part of testing a manifest: does it start, and can it be reached?
import type { Result } from "../../core/base/result.ts"
import type { Track } from "../../teaching/path/contract.ts"
import type { Assumption, Choices } from "../../teaching/resilience/assumptions/contract.ts"
import type { Observation } from "../../teaching/resilience/reading/observations.ts"
import type { Notice } from "../../teaching/resilience/reading/pasted.ts"

export { rankedFor, symptoms, type Choices, type Symptom } from "../../teaching/resilience/assumptions/contract.ts"
export type { Observation }

export interface StartReport {
  /** How many objects the text has. */
  readonly objects: number
  /** The certain ones first, and otherwise in the order of the text. */
  readonly findings: readonly Finding[]
  /** One or more for each workload, Service, route and autoscaler. */
  readonly tracks: readonly Track[]
  readonly assumptions: readonly ListedAssumption[]
  readonly observations: readonly Observation[]
  readonly notices: readonly Notice[]
  /** For objects that were exported from a cluster: the same without what that cluster has assigned. */
  readonly portableCopy: string | undefined
  /** False while faults that these ones hide are still being looked for. */
  readonly isComplete: boolean
}

/** Whether something does not start or cannot be reached. The availability of the rest would then mislead. */
export const stopsAnywhere = ({ findings }: StartReport): boolean =>
  findings.some(({ isCertain, track }) => isCertain || track.gates.some(({ state }) => state === "stopped"))

export interface Finding {
  readonly line: number | undefined
  /** Whether it happens on any cluster that is as the reader has said. Otherwise it depends on something that was assumed. */
  readonly isCertain: boolean
  /** It ends at the finding. */
  readonly track: Track
  /** Set if it is from a run in which an earlier fault was taken out of the way. */
  readonly isLater?: boolean
  /** Set for an API version that has been removed. The reader's cluster may be old enough to serve it. */
  readonly isOutdated?: boolean
}

export interface ListedAssumption extends Omit<Assumption, "fields" | "gate"> {
  /** The first that depends on it. */
  readonly line: number | undefined
}

export interface StartTestRequest {
  readonly type: "test-start"
  readonly text: string
  readonly choices: Choices
}

/** More responses follow a report that is not complete. */
export type StartTestResponse = Result<StartReport>
