import type { Lesson } from "../../../../teaching/lessons/contract.ts"
import type { LessonReport } from "../../../../worker/protocol/coach.ts"
import type { CoachedLesson } from "../../../tools/coach/ask.ts"
import { reportLesson } from "./lesson-report.ts"
import { setLessonRecord } from "../../course/progress.ts"
import { world } from "../../../cluster/engine/world.ts"
import { lessonRecordOf } from "./position.ts"

export function coachedLesson(lesson: Lesson, isShown: () => boolean): CoachedLesson {
  function report(): LessonReport | undefined {
    if (!isShown()) return undefined
    const goals = world.getState().scenarioRun?.goals ?? []
    const met = goals.filter(({ state, holdsSince }) => state === "passed" || holdsSince !== undefined)
    return reportLesson(
      lesson,
      lessonRecordOf(lesson),
      met.map(({ name }) => name),
    )
  }
  return {
    report,
    recordHelp(goal = report()?.goal?.id) {
      // It is stored as a hint that was closed again.
      if (goal !== undefined) setLessonRecord(lesson.id, { hints: { [goal]: 0, ...lessonRecordOf(lesson).hints } })
    },
  }
}
