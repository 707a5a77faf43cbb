import { RotateCcw, Undo2 } from "lucide-react"
import { useState, type ReactNode } from "react"
import type { Lesson } from "../../teaching/lessons/contract.ts"
import { isAtEnd } from "../../teaching/lessons/lesson-state.ts"
import { useText } from "../text.ts"
import { IconButton } from "../widgets/icon-button.tsx"
import { openLessonNamed, restartStep } from "../controls/lesson-runner.ts"
import type { LessonRecord } from "../course/progress.ts"
import { Button, ButtonRow } from "../widgets/button.tsx"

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
          <ButtonRow>
            {hasStep && (
              <Button icon={Undo2} variant="primary" onClick={() => restartStep(lesson)} data-testid="restart-step">
                {t("course>restartStep")}
              </Button>
            )}
            <Button
              icon={RotateCcw}
              variant={!hasStep ? "primary" : "quiet"}
              onClick={() => void openLessonNamed(lesson.id, true)}
              data-testid="restart-lesson-yes"
            >
              {t("lesson>again")}
            </Button>
          </ButtonRow>
        </div>
      )}
    </>
  )
}
