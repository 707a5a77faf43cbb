import { useMemo, useState, type ReactNode } from "react"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import type { LessonRecord } from "../course/progress.ts"
import { PartView } from "./part-view.tsx"
import { currentPart, hasOutcome, partsOf, statusOf, walkThrough, type Part } from "./parts.ts"
import { Stepper } from "./stepper.tsx"
import { useContinuedTo } from "./use-continued-to.ts"
import { useLessonDiagram } from "./use-lesson-diagram.ts"
import { useStepPage } from "./use-step-page.ts"
import { useStepTools } from "./use-step-tools.ts"
import { resumeForTask } from "./runner/watch.ts"
import { useStepExperiment } from "./use-step-experiment.ts"

interface Props {
  readonly lesson: Lesson
  readonly journey: LessonRecord
}

/** The lesson reader. It shows one part at a time, and stays with a solved one until the learner continues. */
export function LessonView({ lesson, journey: record }: Props): ReactNode {
  const parts = useMemo(() => partsOf(lesson), [lesson])
  const current = currentPart(parts, record.walk)
  const [continuedTo, continueTo] = useContinuedTo(lesson, current)
  const [earlier, showEarlier] = useState<number>()
  const reached = parts.findIndex(
    (part, i) => i === current || (i >= continuedTo && hasOutcome(lesson, part, record.walk)),
  )
  const shown = earlier ?? reached
  const onStage = parts[reached] as Part
  const walk = useMemo(() => walkThrough(onStage, record.walk), [onStage, record.walk])
  useLessonDiagram(lesson, { ...record, walk }, onStage)
  useStepPage(lesson, walk)
  useStepTools(lesson, onStage, reached < current)
  useStepExperiment(lesson, parts[shown] as Part, record.attempts)

  const show = (index: number): void => {
    showEarlier(index < reached ? index : undefined)
    if (index <= reached) return
    continueTo(index)
    if (index === current) resumeForTask(lesson)
  }
  return (
    <>
      <Stepper
        statuses={parts.map((_, i) => (i > reached ? "ahead" : statusOf(parts, i, record.walk)))}
        hasIntro={lesson.lab?.hasIntro ?? false}
        shown={shown}
        onShow={show}
      />
      <PartView
        key={shown}
        lesson={lesson}
        record={record}
        part={parts[shown] as Part}
        previous={parts[shown - 1]}
        isFinished={shown < current}
        onMove={(by) => show(shown + by)}
      />
    </>
  )
}
