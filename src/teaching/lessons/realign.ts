import type { Lesson } from "./contract.ts"
import { stepIds } from "./step-ids.ts"
import { groupAt, waits, type LessonState } from "./lesson-state.ts"

/** The part of a learner's progress that refers to steps. */
interface StepProgress {
  /** The id of the step at each position when this was saved. */
  readonly steps?: readonly string[]
  readonly walk: LessonState
  readonly lasted: Readonly<Record<number, number>>
}

/** Moves saved progress onto the lesson's current text. A task added before the learner's place counts as skipped. */
export function realign(lesson: Lesson, saved: StepProgress): Required<StepProgress> {
  const steps = stepIds(lesson)
  const { walk, lasted, steps: savedSteps = steps } = saved
  if (savedSteps.join() === steps.join()) return { steps, walk, lasted }

  const savedPositions = steps.map((id) => savedSteps.indexOf(id))
  const move = <T>(byPosition: Readonly<Record<number, T>>): Record<number, T> =>
    Object.fromEntries(
      savedPositions.flatMap((from, to) => (byPosition[from] === undefined ? [] : [[to, byPosition[from]]])),
    )
  const wasFinished = walk.open >= savedSteps.length
  const open = wasFinished ? steps.length : savedPositions.findLastIndex((from) => from >= 0 && from < walk.open) + 1
  const past = move(walk.past)
  const [current = 0] = groupAt(lesson, open - 1)
  for (const [position, step] of lesson.steps.entries())
    if (position < current && waits(step)) past[position] ??= "skipped"
  return { steps, walk: { ...walk, open, past, values: move(walk.values) }, lasted: move(lasted) }
}
