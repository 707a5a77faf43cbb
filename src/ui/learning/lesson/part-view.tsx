import type { ReactNode } from "react"
import type { Case, Lesson } from "../../../teaching/lessons/contract.ts"
import type { LessonRecord } from "../course/progress.ts"
import { scrollIntoView, holdInView } from "../../platform/scroll.ts"
import { Earned } from "./ending.tsx"
import { AlreadyDoneNote, Success } from "./outcome.tsx"
import { type Part, areSolved } from "../../../teaching/lessons/parts.ts"
import { useSettings } from "../../view-state/settings.ts"
import { isTabShown } from "../../view-state/panes.ts"
import { LabNotes } from "./lab-step.tsx"
import { column, StepList } from "./step-list.tsx"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { reportHeight } from "./part-height.ts"
import { pinTask } from "./pin-task.ts"
import { StepMessage } from "./step-message.tsx"
import { lazyComponent } from "../../widgets/lazy.tsx"

const ClosingCase = lazyComponent(async () => (await import("./case/closing-case.tsx")).ClosingCase)

interface Props {
  readonly lesson: Lesson
  readonly record: LessonRecord
  readonly part: Part
  readonly index: number
  /** Its heading, for screen readers. */
  readonly name: string
  readonly isFinished: boolean
  /** The steps whose editors are on the stage. */
  readonly edited: readonly number[]
  /** The case that is asked in place of the ending. */
  readonly asked: Case | undefined
}

/** Brings a new part into view. It takes the focus if that was lost, but never from a field or the terminal. */
function arrive(element: HTMLElement | null): () => void {
  const { activeElement, body } = document
  if (activeElement === body || activeElement?.contains(element)) element?.focus({ preventScroll: true })
  const ends = [holdInView(element), reportHeight(element)]
  return () => ends.forEach((end) => end())
}

/** The part on the stage: its text, its task, and the feedback or the outcome. */
export function PartView({ lesson, record, part, index, name, isFinished, edited, asked }: Props): ReactNode {
  const sharesColumn = useSettings((panes) => isTabShown(panes, "details"))
  const isEnding = part.tasks.length === 0
  const task = lesson.steps[part.tasks[0] ?? -1]
  const hasOwnMessage = task?.type === "check" && task.title === undefined && !lesson.lab && !isFinished
  // An embed has its editors in the text, which then needs all the room.
  const keepTaskInView = sharesColumn ? scrollIntoView : isEmbedded ? undefined : pinTask
  const render = (indexes: readonly number[]): ReactNode => (
    <StepList lesson={lesson} record={record} indexes={indexes} edited={edited} />
  )
  return (
    <div
      ref={arrive}
      tabIndex={-1}
      className={`appear bg-canvas outline-none ${isEnding ? "lesson-ending" : ""}`}
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- it is no form
      role="group"
      aria-label={name}
      data-here
      data-case={asked?.question.id}
      data-spoken
      data-part={index}
      data-testid="current-step"
    >
      <h2 className="sr-only" data-unspoken>
        {name}
      </h2>
      <div className={`${column} px-(--gutter) py-4 not-has-[>:not(:empty)]:hidden compact:py-2`}>
        {isEnding && !asked && <Earned lesson={lesson} record={record} />}
        {lesson.lab && !isEnding && <LabNotes lesson={lesson} steps={part.text} />}
        {asked ? <ClosingCase lesson={lesson} asked={asked} walk={record.walk} /> : render(part.text)}
      </div>
      {!isEnding && (
        <div
          className={`task-band ${column} pt-4 pb-1 not-has-[>:not(:empty)]:hidden compact:pt-2`}
          ref={isFinished || lesson.lab ? undefined : keepTaskInView}
          data-task
        >
          {isFinished && <AlreadyDoneNote tasks={part.tasks} />}
          {render(part.tasks)}
          {isFinished && (
            <div ref={holdInView} className={`${column} empty:hidden`} aria-live="polite" data-task-result>
              {areSolved(lesson, part, record.walk) && <Success lesson={lesson} record={record} tasks={part.tasks} />}
              {render(part.results)}
            </div>
          )}
        </div>
      )}
      {!hasOwnMessage && <StepMessage />}
    </div>
  )
}
