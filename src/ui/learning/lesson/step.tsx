import { useMemo } from "react"
import { unreachable } from "../../../core/base/assert.ts"
import type { Lesson, Step } from "../../../teaching/lessons/contract.ts"
import { followsSkippedTask, isHidden, verdictIn } from "../../../teaching/lessons/lesson-state.ts"
import { AttackCard } from "./attack.tsx"
import { Checklist } from "./checklist.tsx"
import { Debrief } from "./debrief.tsx"
import { Explanation } from "./explanation.tsx"
import { GoalCheck } from "./goal-check.tsx"
import { Prediction } from "./prediction.tsx"
import type { LessonRecord } from "../course/progress.ts"
import { Watching } from "./watching.tsx"
import { Blocks, Rewind, type Values } from "./words.tsx"
import { useText } from "../../widgets/text.ts"
import { LabStep } from "./lab-step.tsx"
import { ExperimentCard } from "./experiment-card.tsx"

/** Renders a step of any type. `waits` is true for the step that the lesson is waiting on. */
export function OneStep({
  lesson,
  journey: lessonRecord,
  index,
  step,
  waits,
}: {
  readonly lesson: Lesson
  readonly journey: LessonRecord
  readonly index: number
  readonly step: Step
  readonly waits: boolean
}) {
  const t = useText()
  const { walk, hints, lasted } = lessonRecord
  const stepValues = walk.values[index]
  const values: Values = useMemo(() => new Map(Object.entries(stepValues ?? {})), [stepValues])
  if (isHidden(lesson, walk, step)) return null
  switch (step.type) {
    case "words":
    case "spotlight":
      return <Blocks blocks={step.blocks} values={values} />
    // A checkpoint without a label is only listed in the step's menu.
    case "mark":
      return (
        step.blocks.length > 0 && (
          <div className="flex flex-wrap gap-x-1.5 text-body text-muted">
            <Rewind mark={step.id}>{t("lesson>checkpoint")}</Rewind>
            <Blocks blocks={step.blocks} values={values} />
          </div>
        )
      )
    case "predict":
      return (
        <Prediction
          lesson={lesson}
          step={index}
          prediction={step}
          values={values}
          waits={waits}
          guess={walk.guesses[step.id] ?? ""}
          explained={verdictIn(lesson, walk, step.id) !== undefined}
        />
      )
    case "run":
      return <Watching lesson={lesson} step={index} run={step} values={values} waits={waits} lasted={lasted[index]} />
    case "explain":
      return (
        <Explanation
          explain={step}
          outcome={verdictIn(lesson, walk, step.for)}
          values={values}
          mayDiffer={followsSkippedTask(lesson, walk, index)}
        />
      )
    case "attack":
      return <AttackCard lesson={lesson} step={index} attack={step} record={lessonRecord} waits={waits} />
    case "experiment":
      return (
        <ExperimentCard
          lesson={lesson}
          step={index}
          experiment={step}
          values={values}
          waits={waits}
          openedHints={hints[step.id] ?? 0}
        />
      )
    case "read":
      return waits && <LabStep lesson={lesson} step={index} />
    case "check":
      if (lesson.lab) return waits && <LabStep lesson={lesson} step={index} goal={step.goal} />
      if (step.title !== undefined)
        return <Checklist lesson={lesson} step={index} record={lessonRecord} waits={waits} />
      return (
        <GoalCheck
          lesson={lesson}
          step={index}
          check={step}
          values={values}
          waits={waits}
          skipped={walk.past[index] === "skipped"}
          hints={hints[step.goal] ?? 0}
        />
      )
    case "debrief":
      return <Debrief lesson={lesson} debrief={step} values={values} />
    default:
      return unreachable(step)
  }
}
