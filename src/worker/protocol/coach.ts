import type { Advice, CoachQuestion } from "../../teaching/coach/contract.ts"

export type {
  Advice,
  CoachQuestion,
  CommandReport,
  Fix,
  LessonReport,
  QuickFix,
  Snippet,
} from "../../teaching/coach/contract.ts"

/** Asks the coach. It reads the current state and is not recorded. */
export interface CoachRequest extends CoachQuestion {
  readonly type: "coach"
  readonly id: number
}

export interface Coached {
  readonly type: "coached"
  readonly id: number
  readonly advice: Advice | undefined
  /** Whether the command tries to change something, as opposed to looking at it. */
  readonly isAttempt?: boolean
}
