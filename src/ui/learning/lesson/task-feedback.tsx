import { Undo2 } from "lucide-react"
import { useEffect, useState, type ReactNode } from "react"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { filledIn, inlinesIn } from "../../../teaching/lessons/expressions.ts"
import { goalsIn, groupAt, type LessonState } from "../../../teaching/lessons/lesson-state.ts"
import { offersRestart } from "../../../teaching/lessons/rewind.ts"
import type { GoalQuestion, GoalReport } from "../../../worker/protocol/scenario.ts"
import { useProgress } from "../course/progress.ts"
import { onInput } from "../../cluster/engine/connection.ts"
import { inHistory, useWorld } from "../../cluster/engine/world.ts"
import { scrollIntoView, scrollUnasked } from "../../platform/scroll.ts"
import { useText } from "../../widgets/text.ts"
import { FeedbackText } from "../../tools/why/goal-feedback.tsx"
import { useGoalReport } from "../../tools/why/use-goal-report.ts"
import { Button } from "../../widgets/button.tsx"
import { Countdown } from "./countdown.tsx"
import { restartStep } from "./runner/step-actions.ts"

interface Props {
  readonly lesson: Lesson
  readonly step: number
  readonly goal: string
  /** How often the learner has pressed Check. */
  readonly checks: number
  /** In slow motion, the reason is from before the learner's change: goals are evaluated on the cluster's clock. */
  readonly isOutdated?: boolean
  /** Told how far the learner's latest change has got. */
  readonly onStage?: (stage: GoalReport["stage"] | undefined) => void
}

/** What is still missing in a task. It appears on request, and by itself once an attempt has settled. */
export function TaskFeedback({ lesson, step, goal: name, checks, isOutdated = false, onStage }: Props): ReactNode {
  const t = useText()
  const [checksAtLastAction, setChecksAtLastAction] = useState<number>()
  useEffect(() => onInput(() => setChecksAtLastAction(checks)), [checks])
  const hasActed = checksAtLastAction !== undefined
  const isAsked = checks > 0 && !isOutdated
  const goal = useWorld(({ scenarioRun }) => scenarioRun?.goals.find((each) => each.name === name))
  const values = useProgress(({ journeys }) => journeys[lesson.id]?.walk.values)
  const isPast = useWorld(inHistory)
  const { state = "waiting", why = "", holdsSince, openingStep } = goal ?? {}
  const isUnmet = state === "failed" || (state === "open" && holdsSince === undefined)
  const isNeeded = isUnmet && (isAsked || state === "failed" || (hasActed && !isPast))
  const report = useGoalReport(questionAt(lesson, step, name, values), isNeeded)
  const stage = report?.stage
  useEffect(() => onStage?.(stage), [onStage, stage])
  if (state === "waiting" && openingStep?.dueAt !== undefined)
    return (
      isAsked && (
        <Note>
          <Countdown dueAt={openingStep.dueAt} title={openingStep.title} />. {t("lesson>check>beforeOpeningStep")}
        </Note>
      )
    )
  if (state === "waiting") return isAsked && <Note>{t(isPast ? "lesson>check>rewound" : "lesson>check>early")}</Note>
  if (state === "failed" && stage !== "settled") return null
  const hasTried = stage === "settled" || (stage === "unattempted" && hasActed)
  const hasNews = report?.stage === "settled" && (why !== "" || report.text !== "" || report.causes.length > 0)
  if (!isUnmet || !(isAsked || hasNews)) return null
  return (
    // The note is scrolled into view again on each request, and when it grows because the attempt has settled.
    <Note key={`${checks} ${hasNews}`} isAsked={checks > (checksAtLastAction ?? 0)}>
      <FeedbackText why={why} report={report} otherwise={t("lesson>check>whyUnknown")} />
      {state === "open" && hasTried && offersRestart(lesson.steps[step]) && (
        <Button
          icon={Undo2}
          disappears
          className="mt-1"
          title={t("course>restartStepHint")}
          onClick={() => restartStep(lesson)}
          data-testid="feedback-restart"
        >
          {t("course>restartStep")}
        </Button>
      )}
    </Note>
  )
}

function questionAt(lesson: Lesson, step: number, goal: string, values: LessonState["values"] = {}): GoalQuestion {
  const [first = step] = groupAt(lesson, step)
  // To repeat a command of an earlier task is the learner's own idea.
  const previous = lesson.steps.slice(0, first).findLastIndex((each) => goalsIn(each).length > 0)
  const given = lesson.steps.flatMap(({ blocks }, i) =>
    inlinesIn(i > previous && i <= step ? blocks : []).flatMap((inline) =>
      typeof inline !== "string" && "type" in inline && inline.type === "code"
        ? [filledIn(inline.text, new Map(Object.entries(values[i] ?? {})))]
        : [],
    ),
  )
  return { goal, after: lesson.steps.slice(0, first).flatMap(goalsIn), given }
}

interface NoteProps {
  readonly isAsked?: boolean
  readonly children: ReactNode
}

/** Scrolls into view once, when it appears. */
export function Note({ isAsked = true, children }: NoteProps): ReactNode {
  const [wasAsked] = useState(isAsked)
  return (
    <output
      ref={wasAsked ? scrollIntoView : scrollUnasked}
      className="appear rounded-lg border border-l-3 border-line border-l-not-ready bg-canvas px-3 py-2"
      data-feedback
      data-testid="why-not"
    >
      {children}
    </output>
  )
}
