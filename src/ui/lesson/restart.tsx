import { RotateCcw, Undo2 } from "lucide-react"
import { useState } from "react"
import type { Lesson } from "../../lessons/contract.ts"
import { useText } from "../text.ts"
import { StepButton, StepButtons } from "./card.tsx"
import type { LessonRecord } from "./progress.ts"
import { openLessonNamed, restartStep } from "./lesson-runner.ts"

/** The buttons that restart the current step or the whole lesson. */
export function Restart({
  lesson,
  journey: lessonRecord,
}: {
  readonly lesson: Lesson
  readonly journey: LessonRecord
}) {
  const t = useText()
  const [isAsking, setAsking] = useState(false)
  return (
    <div className="-mt-7 grid gap-1.5 px-2 pb-6 text-small">
      <StepButtons>
        {lessonRecord.checkpoint && (
          <StepButton
            title={t("course>restartStepHint")}
            onClick={() => restartStep(lesson)}
            data-testid="restart-step"
          >
            <Undo2 size={13} aria-hidden="true" />
            {t("course>restartStep")}
          </StepButton>
        )}
        <StepButton aria-expanded={isAsking} onClick={() => setAsking(!isAsking)} data-testid="restart-lesson">
          <RotateCcw size={13} aria-hidden="true" />
          {t("lesson>again")}
        </StepButton>
      </StepButtons>
      {isAsking && (
        <div ref={scrollTo} className="grid gap-1.5 px-2">
          <p>{t("course>restartQuestion")}</p>
          <StepButtons>
            <StepButton primary onClick={() => void openLessonNamed(lesson.id, true)} data-testid="restart-lesson-yes">
              {t("lesson>again")}
            </StepButton>
            <StepButton disappears onClick={() => setAsking(false)}>
              {t("course>cancel")}
            </StepButton>
          </StepButtons>
        </div>
      )}
    </div>
  )
}

function scrollTo(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" })
}
