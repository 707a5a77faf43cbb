import type { ReactNode } from "react"
import type { Lesson, Step } from "../../../teaching/lessons/contract.ts"
import { waiting } from "../../../teaching/lessons/lesson-state.ts"
import type { LessonRecord } from "../course/progress.ts"
import { OneStep } from "./step.tsx"
import { EditsOnStage } from "../../tools/editor/on-stage.tsx"

export const column = "grid min-w-0 grid-cols-1 gap-3 compact:gap-2"

interface Props {
  readonly lesson: Lesson
  readonly record: LessonRecord
  readonly indexes: readonly number[]
  /** The steps whose editors are on the stage. */
  readonly edited?: readonly number[]
}

export const StepList = ({ lesson, record, indexes, edited }: Props): ReactNode =>
  indexes.map((index) => {
    const step = lesson.steps[index] as Step
    return (
      <div key={index} className={`${column} empty:hidden`} data-step={step.type} data-step-index={index}>
        <EditsOnStage value={edited?.includes(index) ?? false}>
          <OneStep
            lesson={lesson}
            journey={record}
            index={index}
            step={step}
            waits={index === waiting(lesson, record.walk)}
          />
        </EditsOnStage>
      </div>
    )
  })
