import type { Term } from "../../../core/cel/term.ts"
import type { EvalContext } from "../conditions/eval-context.ts"
import type { Claim } from "./claim.ts"

/** Why a check is not met, from its own evaluation. Backticks mark code. Frozen. */
export type Finding = {
  /** What was tried, what was found and what was expected. */
  readonly text: string
  /** The same without the values that are expected, if it names any. */
  readonly observed?: string
  /** For a test, what it did in its copy of the cluster. `text` and `observed` begin with it, unless they are "". */
  readonly trial?: string
  /** The part of that which anyone can see, and which gives no cause away. It may be "". */
  readonly symptom: string
  /** Why a correct change has no effect yet, if the learner can end the wait. */
  readonly delay?: string
  readonly leads: readonly Lead[]
  /** The places and values that `text` names. */
  readonly claims?: readonly Claim[]
}

/** A test's result is an event. It has no claims, because they would change the hash of every history that has one. */
export type TestFinding = Omit<Finding, "claims">

/** Something that did not work, and that "Why?" may be able to explain. Keys are like "pods/default/web". */
export type Lead =
  | { readonly type: "object"; readonly key: string }
  | { readonly type: "control-plane" }
  /** `from` is the key of a Pod, or "" for a machine. */
  | {
      readonly type: "request"
      readonly from: string
      readonly namespace: string
      readonly host: string
      readonly port: number
      readonly hostHeader?: string
    }
  | {
      readonly type: "access"
      readonly user: string
      readonly verb: string
      readonly target: string
      readonly namespace: string
    }

/** What there is to say about one part of a condition. */
export interface Statement {
  /** A sentence without its full stop. */
  readonly found: string
  /** `found` without the values that are expected, if it names any. */
  readonly observed?: string
  /** What follows "but should": "be 3". */
  readonly should?: string | undefined
  /** Set instead of `should` if what is expected cannot be put into words: the number of values that `found` names. */
  readonly rejected?: number
  /** Further whole sentences, such as a near miss. */
  readonly details?: readonly string[]
  /** The titles of Pods that may be from before the learner's change. What is wrong with them may be repaired already. */
  readonly outdated?: readonly string[]
  readonly isSymptom?: boolean
  /** Set if it is the finding's `delay`. */
  readonly isDelay?: boolean
  /** Set if it is worth saying only when nothing before it has failed. */
  readonly isSecondary?: boolean
  readonly leads?: readonly Lead[]
  readonly claims?: readonly Claim[]
}

export type Part = Term<EvalContext>
