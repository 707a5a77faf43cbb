import { RotateCcw, Undo2 } from "lucide-react"
import { useState, type ReactNode } from "react"
import type { Lesson } from "../../teaching/lessons/contract.ts"
import { isAtEnd } from "../../teaching/lessons/lesson-state.ts"
import { useText } from "../text.ts"
import { IconButton } from "../widgets/icon-button.tsx"
import { StepButton, StepButtons } from "../widgets/card.tsx"
import { openLessonNamed, restartStep } from "../controls/lesson-runner.ts"
import type { LessonRecord } from "../course/progress.ts"

/** A button that offers to restart the current step or the whole lesson. The offer takes a line of its own. */
export function Restart({ lesson, journey }: { readonly lesson: Lesson; readonly journey: LessonRecord }): ReactNode {
  const t = useText()
  const [isOpen, setOpen] = useState(false)
  const hasStep = journey.checkpoint !== undefined && !isAtEnd(lesson, journey.walk)
  return (
    <>
      <IconButton
        icon={RotateCcw}
        label={t("course>restart")}
        aria-expanded={isOpen}
        className="size-6!"
        onClick={() => setOpen(!isOpen)}
        data-testid="restart-lesson"
      />
      {isOpen && (
        <div className="appear grid basis-full gap-1.5 py-1.5 pr-2.5 text-small">
          {hasStep && <p>{t("course>restartStepHint")}</p>}
          <p>{t("course>restartLessonHint")}</p>
          <StepButtons>
            {hasStep && (
              <StepButton primary onClick={() => restartStep(lesson)} data-testid="restart-step">
                <Undo2 size={13} aria-hidden="true" />
                {t("course>restartStep")}
              </StepButton>
            )}
            <StepButton
              primary={!hasStep}
              onClick={() => void openLessonNamed(lesson.id, true)}
              data-testid="restart-lesson-yes"
            >
              <RotateCcw size={13} aria-hidden="true" />
              {t("lesson>again")}
            </StepButton>
          </StepButtons>
        </div>
      )}
    </>
  )
}
