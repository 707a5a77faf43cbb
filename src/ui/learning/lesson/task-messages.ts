// What the page asks about a lesson's task, and which message it shows. `npm run scoreboard` chooses with the same code.
import type { Text } from "../../../messages/format.ts"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import type { LessonState } from "../../../teaching/lessons/lesson-state.ts"
import { givenCode, goalsBefore } from "../../../teaching/lessons/task-text.ts"
import type { Advice } from "../../../worker/protocol/coach.ts"
import type { GoalQuestion, GoalReport, ScenarioRunView } from "../../../worker/protocol/scenario.ts"
import type { DraftWork } from "../../tools/editor/draft.ts"
import { chooseMessage, type Choice, type Message } from "../../tools/why/choose-message.ts"
import { fallback, goalMessages, waiting } from "../../tools/why/goal-messages.ts"

type GoalView = ScenarioRunView["goals"][number]

export function questionAt(
  lesson: Lesson,
  step: number,
  goal: string,
  values: LessonState["values"] = {},
): GoalQuestion {
  const task = { steps: lesson.steps, position: step, values }
  return { goal, after: goalsBefore(task), given: givenCode(task), task }
}

export const isUnmet = (goal: GoalView | undefined): boolean =>
  goal?.state === "failed" || (goal?.state === "open" && goal.holdsSince === undefined)

/**
 * - "silent": the goal is met, or the learner has neither asked nor tried anything.
 * - "diagnosing": the worker is asked what is missing.
 * - The others say why a goal that the learner has asked about is not open yet.
 */
export type FeedbackState = "silent" | "diagnosing" | "early" | "rewound" | "beforeCountdown"

export interface LearnerActivity {
  /** Whether they have pressed Check. */
  readonly isAsked: boolean
  /** Whether they have sent the cluster an input in this step. */
  readonly hasActed: boolean
  /** Whether they are looking at the past. */
  readonly isPast: boolean
}

export function feedbackState(
  goal: GoalView | undefined,
  { isAsked, hasActed, isPast }: LearnerActivity,
): FeedbackState {
  if (!goal || goal.state === "waiting") {
    if (!isAsked) return "silent"
    if (goal?.openingStep?.dueAt !== undefined) return "beforeCountdown"
    return isPast ? "rewound" : "early"
  }
  if (!isUnmet(goal)) return "silent"
  if (isAsked || goal.state === "failed") return "diagnosing"
  return hasActed && !isPast ? "diagnosing" : "silent"
}

/** What there is to say about a goal that has opened. `isAsked` is set once the learner has pressed Check. */
export function taskMessages(
  t: Text,
  goal: GoalView,
  report: GoalReport | undefined,
  isAsked: boolean,
): readonly Message[] {
  if (report?.stage !== "settled" && !(isAsked && isUnmet(goal) && goal.state === "open")) return []
  if (!report) return [waiting(t("why>goal>checking"))]
  const messages = goalMessages(t, goal.why, report)
  return [
    ...messages,
    fallback(isAsked || messages.some(({ correction }) => correction) ? t("lesson>check>whyUnknown") : ""),
  ]
}

export interface StepMessages {
  readonly ofDraft: Message | undefined
  /** What the learner did last in the editor. */
  readonly work: DraftWork | undefined
  readonly note: Advice | undefined
  readonly ofGoal: readonly Message[]
}

export const chooseStepMessage = ({ ofDraft, work, note, ofGoal }: StepMessages): Choice | undefined =>
  chooseMessage([
    // The coach says more about a refusal than the server's error does.
    ...(ofDraft && ofDraft.source !== "refusal" ? [ofDraft] : []),
    { rank: "refused", source: "coach", text: note?.text ?? "", rule: note?.rule, claims: note?.claims },
    ...(ofDraft?.source === "refusal" ? [ofDraft] : []),
    // The editor knows whether its last error still holds.
    ...ofGoal.filter(({ source }) => source !== "failure" || work === undefined),
  ])
