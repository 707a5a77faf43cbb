import type { Case, Lesson } from "../../../../teaching/lessons/contract.ts"
import { withCaseAnswer } from "../../../../teaching/lessons/lesson-state.ts"
import { recapAfterCase, recapKey } from "../../../../teaching/lessons/recap.ts"
import { addRecaps, progressStore, setLessonRecord } from "../../course/progress.ts"
import { lessonRecordOf } from "../runner/position.ts"

/** Goes on to the summary, and schedules the next case of a completed lesson. `answer` is "" after a skip. */
export function finishCase(lesson: Lesson, { question }: Case, answer: string): void {
  const { walk, doneAt } = lessonRecordOf(lesson)
  setLessonRecord(lesson.id, { walk: withCaseAnswer(walk, answer) })
  const next = recapAfterCase(lesson.id, answer === question.truth, Date.now())
  const scheduled = progressStore.getState().recaps.map(recapKey)
  if (next && doneAt !== undefined && !scheduled.includes(recapKey(next))) addRecaps([next])
}
