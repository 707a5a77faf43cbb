import type { Claim } from "../../../world/scenarios/findings/claim.ts"
import { reason, type Reason } from "../../diagnosis/cause.ts"

/**
 * Where the learner's work differs from the model solution in a way that a failed check depends on.
 *
 * There is one rule for help. The place of a mistake, and what the learner has written there, are named freely. What
 * belongs there is only offered, and so is a part of the solution that the learner has not tried, unless the task's
 * own text asks for it.
 */
export interface Comparison {
  readonly mistake?: NamedMistake | undefined
  /** The learner sees it only on request. */
  readonly correction: readonly Reason[]
  /** Set if no copy of the cluster has shown that the correction passes the check. */
  readonly isUntried?: true
}

export interface NamedMistake {
  readonly reason: Reason
  readonly claims: readonly Claim[]
}

export const noComparison: Comparison = { correction: [] }

export const say = (key: string, about: Reason["about"] = {}, subject = ""): Reason =>
  reason(`solution/${key}`, about, subject)
