import { ArrowRight, Search } from "lucide-react"
import type { ReactNode } from "react"
import type { Case, Lesson } from "../../../../teaching/lessons/contract.ts"
import {
  submittedCaseAnswer,
  withSubmittedCaseAnswer,
  type LessonState,
} from "../../../../teaching/lessons/lesson-state.ts"
import { useIsPhone } from "../../../platform/use-compact.ts"
import { useSettings } from "../../../view-state/settings.ts"
import { Button } from "../../../widgets/button.tsx"
import { Card } from "../../../widgets/card.tsx"
import { TaskActionsSlot, TrialSlot } from "../../../widgets/slot.tsx"
import { useText } from "../../../widgets/text.ts"
import { setLessonRecord } from "../../course/progress.ts"
import { CaseQuestion } from "./case-question.tsx"
import { Evidence } from "./evidence.tsx"
import { finishCase } from "./finish-case.ts"
import { useSimulation } from "./use-simulation.ts"

interface Props {
  readonly lesson: Lesson
  readonly asked: Case
  readonly walk: LessonState
}

/** The case before a lesson's summary. Its evidence covers the learner's own cluster, which it is not about. */
export function ClosingCase({ lesson, asked, walk }: Props): ReactNode {
  const t = useText()
  const answer = submittedCaseAnswer(walk)
  const isSpoken = useSettings(({ screenReader }) => screenReader)
  const isInText = useIsPhone() || isSpoken
  const simulation = useSimulation(asked)
  const evidence = <Evidence asked={asked} simulation={simulation} isAnswered={answer !== undefined} />
  return (
    <Card
      icon={Search}
      title={t(asked.review ? "lesson>case>reviewTitle" : "lesson>case>title")}
      waits={answer === undefined}
    >
      <CaseQuestion
        lesson={lesson}
        asked={asked}
        simulation={simulation}
        answer={answer}
        onAnswer={(choice) => setLessonRecord(lesson.id, { walk: withSubmittedCaseAnswer(walk, choice) })}
        onSkip={() => finishCase(lesson, asked, "")}
      >
        {isInText ? (
          evidence
        ) : (
          <TrialSlot.Content>
            <section aria-label={t("lesson>case>evidence")} className="stage-page">
              {!asked.review && <h3 className="mb-3 font-semibold">{t("lesson>case>evidence")}</h3>}
              {evidence}
            </section>
          </TrialSlot.Content>
        )}
      </CaseQuestion>
      {answer !== undefined && (
        <TaskActionsSlot.Content>
          <Button variant="primary" onClick={() => finishCase(lesson, asked, answer)} data-testid="continue">
            {t("lesson>continue")}
            <ArrowRight size={14} aria-hidden="true" />
          </Button>
        </TaskActionsSlot.Content>
      )}
    </Card>
  )
}
