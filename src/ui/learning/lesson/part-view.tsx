import { ArrowRight } from "lucide-react"
import type { ReactNode } from "react"
import type { Lesson, Step } from "../../../teaching/lessons/contract.ts"
import { goalsIn, waiting } from "../../../teaching/lessons/lesson-state.ts"
import { CoachNote } from "../../tools/advice/coach-note.tsx"
import type { LessonRecord } from "../course/progress.ts"
import { scrollIntoView, holdInView } from "../../platform/scroll.ts"
import { useText } from "../../widgets/text.ts"
import { Button } from "../../widgets/button.tsx"
import { TaskActionsSlot, TaskStatusSlot } from "../../widgets/slot.tsx"
import { Earned, NextSteps } from "./ending.tsx"
import { OpenPrediction, Success } from "./outcome.tsx"
import type { Part } from "./parts.ts"
import { ReadingArea } from "./reading-area.tsx"
import { OneStep } from "./step.tsx"
import { IconMenu } from "../../widgets/bar-button.tsx"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { useSettings } from "../../view-state/settings.ts"
import { isTabShown } from "../../view-state/panes.ts"
import { LabNotes } from "./lab-step.tsx"
import { languageAttributes } from "../../../core/base/language.ts"

const StepMenu = lazyComponent(async () => (await import("./step-menu.tsx")).StepMenu)

interface Props {
  readonly lesson: Lesson
  readonly record: LessonRecord
  readonly part: Part
  readonly previous: Part | undefined
  readonly isFinished: boolean
  readonly onMove: (by: 1 | -1) => void
}

/** Takes the focus if it was lost with the previous part. It never takes it from a field or the terminal. */
function takeLostFocus(element: HTMLElement | null): void {
  if (document.activeElement === document.body) element?.focus({ preventScroll: true })
}

const column = "grid min-w-0 grid-cols-1 gap-3 compact:gap-2"

/** A part's text, task and feedback scroll together. The task's status and buttons stay in view below them. */
export function PartView({ lesson, record, part, previous, isFinished, onMove }: Props): ReactNode {
  const t = useText()
  const { walk } = record
  const sharesColumn = useSettings(
    (panes) => isTabShown(panes, "details") || (panes.arrangement === "lesson" && isTabShown(panes, "editor")),
  )
  const isEnding = part.tasks.length === 0
  const isSolved =
    isFinished &&
    part.tasks.every((task) => goalsIn(lesson.steps[task] as Step).length > 0 && walk.past[task] === "done")
  const render = (indexes: readonly number[]): ReactNode =>
    indexes.map((index) => {
      const step = lesson.steps[index] as Step
      return (
        <div key={index} className={`${column} empty:hidden`} data-step={step.type} data-step-index={index}>
          <OneStep lesson={lesson} journey={record} index={index} step={step} waits={index === waiting(lesson, walk)} />
        </div>
      )
    })
  return (
    <section
      ref={takeLostFocus}
      tabIndex={-1}
      aria-label={lesson.title}
      {...languageAttributes(lesson.language)}
      className={`appear lesson-text flex min-h-0 flex-col outline-none ${isSolved ? "[--tint:var(--ready)]" : ""}`}
      data-lesson
      data-here
      data-testid="lesson-text"
    >
      <ReadingArea>
        <fieldset className="min-w-0">
          <div className={`${column} px-(--gutter) py-4 not-has-[>:not(:empty)]:hidden compact:py-2`}>
            {isEnding && <Earned lesson={lesson} record={record} />}
            {previous && <OpenPrediction lesson={lesson} record={record} after={previous} />}
            {lesson.lab && !isEnding && <LabNotes lesson={lesson} steps={part.text} />}
            {render(part.text)}
          </div>
          {!isEnding && (
            <div
              className={`task-band ${column} pt-4 pb-1 not-has-[>:not(:empty)]:hidden compact:pt-2`}
              ref={sharesColumn && !isFinished && !lesson.lab ? scrollIntoView : undefined}
              data-task
            >
              {render(part.tasks)}
              {isFinished ? (
                <div ref={holdInView} className={`${column} empty:hidden`} aria-live="polite">
                  {isSolved && <Success lesson={lesson} record={record} tasks={part.tasks} />}
                  {render(part.results)}
                </div>
              ) : (
                !lesson.lab && <CoachNote place="task" />
              )}
            </div>
          )}
        </fieldset>
      </ReadingArea>
      <div
        className="task-band grid shrink-0 grid-cols-[minmax(0,1fr)_auto] items-end gap-x-1 gap-y-2 py-3 compact:gap-y-1 compact:py-2"
        data-task-actions
      >
        <TaskStatusSlot.Place className="col-span-2 min-h-4 text-body text-muted empty:hidden [[data-has-more]+*>&]:block pr-22" />
        {/* A lab's page is long, and scrolling to advice at its end would lose the reader's place. */}
        {lesson.lab && !isFinished && (
          <div className="col-span-2 has-[>:empty]:sr-only">
            <CoachNote place="task" />
          </div>
        )}
        <fieldset className="flex min-w-0 flex-wrap items-center gap-1.5">
          <TaskActionsSlot.Place className="contents" />
          {isFinished && (
            <Button variant="primary" onClick={() => onMove(1)} data-testid="continue">
              {t("lesson>continue")}
              <ArrowRight size={14} aria-hidden="true" />
            </Button>
          )}
          {isEnding && <NextSteps lesson={lesson} record={record} />}
        </fieldset>
        <IconMenu
          label={t("lesson>options")}
          data-testid="step-menu"
          menu={(props) => (
            <StepMenu
              {...props}
              lesson={lesson}
              record={record}
              isOpenTask={!isFinished && !isEnding}
              onPrevious={previous && (() => onMove(-1))}
            />
          )}
        />
      </div>
    </section>
  )
}
