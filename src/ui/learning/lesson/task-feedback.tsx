import { Undo2 } from "lucide-react"
import { useEffect, useState, type ReactNode } from "react"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { offersRestart } from "../../../teaching/lessons/rewind.ts"
import type { GoalQuestion, GoalReport } from "../../../worker/protocol/scenario.ts"
import { useProgress } from "../course/progress.ts"
import { onInput } from "../../cluster/engine/connection.ts"
import { inHistory, useWorld } from "../../cluster/engine/world.ts"
import { scrollIntoView } from "../../platform/scroll.ts"
import { useText } from "../../widgets/text.ts"
import { recordHelp } from "../../tools/coach/ask.ts"
import { useGoalReport } from "../../tools/why/use-goal-report.ts"
import { Button } from "../../widgets/button.tsx"
import { hasWorkedInStep } from "./runner/position.ts"
import { restartStep } from "./runner/step-actions.ts"
import { chooseMessage, sharedVerdict, type Message } from "../../tools/why/choose-message.ts"
import { waiting } from "../../tools/why/goal-messages.ts"
import { useCheckPath } from "../../tools/why/use-check-path.ts"
import { MessageView } from "../../tools/why/message-view.tsx"
import { useFailedCheck } from "../../view-state/failed-check.ts"
import { noteClasses, StepMessage, type MessageProps } from "./step-message.tsx"
import { feedbackState, questionAt, taskMessages } from "./task-messages.ts"
import { StoppedPath, Trial } from "./trial.tsx"

interface Props {
  readonly lesson: Lesson
  readonly step: number
  readonly goal: string
  /** How often the learner has pressed Check. */
  readonly checks: number
  /** In slow motion, the reason is from before the learner's change: goals are evaluated on the cluster's clock. */
  readonly isOutdated?: boolean
  /** Whether the task is a row of a checklist, which has its message inside. */
  readonly isRequirement?: boolean
  /** Told how far the learner's latest change has got. */
  readonly onStage?: (stage: GoalReport["stage"] | undefined) => void
  /** Told whether a copy of the cluster has shown that the change has a mistake, which waiting does not repair. */
  readonly onMistake?: (isProved: boolean) => void
}

/** What is still missing in a task. It appears on request, and by itself once an attempt has settled. */
export function TaskFeedback({
  lesson,
  step,
  goal: name,
  checks,
  isOutdated = false,
  isRequirement = false,
  onStage,
  onMistake,
}: Props): ReactNode {
  const t = useText()
  const [hasSentInput, setHasSentInput] = useState(false)
  useEffect(() => onInput(() => setHasSentInput(true)), [])
  // A change of layout or a reload mounts this component again, and then only the recording knows of earlier work.
  const hasActed = useWorld((world) => hasSentInput || hasWorkedInStep(lesson, world))
  const isAsked = checks > 0 && !isOutdated
  const goal = useWorld(({ scenarioRun }) => scenarioRun?.goals.find((each) => each.name === name))
  const values = useProgress(({ journeys }) => journeys[lesson.id]?.walk.values)
  const isPast = useWorld(inHistory)
  const state = feedbackState(goal, { isAsked, hasActed, isPast })
  const question: GoalQuestion = {
    ...questionAt(lesson, step, name, values),
    ...(isAsked && { wantsComparison: true }),
  }
  const report = useGoalReport(question, state === "diagnosing")
  const stage = report?.stage
  useEffect(() => onStage?.(stage), [onStage, stage])
  const isProved = report?.comparison?.mistake !== undefined && !report.comparison.isUntried
  useEffect(() => onMistake?.(isProved), [onMistake, isProved])
  const path = useCheckPath(question, report)

  function messages(): readonly Message[] {
    if (state === "silent") return []
    if (state === "diagnosing") return goal ? taskMessages(t, goal, report, isAsked) : []
    return [waiting(t(`lesson>check>${state}`))]
  }
  const hasTried = stage === "settled" || (stage === "unattempted" && hasActed)
  const restart = goal?.state === "open" && hasTried && offersRestart(lesson.steps[step]) && (
    <Button
      icon={Undo2}
      disappears
      className="order-last ml-auto text-muted"
      title={t("course>restartStepHint")}
      onClick={() => restartStep(lesson)}
      data-testid="feedback-restart"
    >
      {t("course>restartStep")}
    </Button>
  )
  const View = isRequirement ? RequirementMessage : StepMessage
  return (
    <View ofGoal={messages()} onHelp={() => recordHelp(name)}>
      {path && <StoppedPath path={path} />}
      {report?.trial && <Trial goal={name} report={report} />}
      {restart}
    </View>
  )
}

function RequirementMessage({ ofGoal = [], onHelp, children }: MessageProps): ReactNode {
  const choice = chooseMessage(ofGoal)
  useFailedCheck(sharedVerdict(ofGoal))
  return (
    choice && (
      <Note key={choice.shown.source}>
        <MessageView choice={choice} onHelp={onHelp}>
          {children}
        </MessageView>
      </Note>
    )
  )
}

/** Feedback within the text. It scrolls into view when it appears. */
export const Note = ({ children }: { readonly children: ReactNode }): ReactNode => (
  <output ref={scrollIntoView} className={noteClasses} data-feedback data-testid="why-not">
    {children}
  </output>
)
