import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { isUnaided, taskIdOf, unaidedName } from "../../../teaching/lessons/unaided.ts"
import { addScenarioResult, progressStore, setLessonRecord } from "./progress.ts"
import { newlyMet } from "../../../teaching/lessons/standing.ts"
import { world } from "../../cluster/engine/world.ts"
import { currentScreen, navigation } from "../../navigation/navigate.ts"
import { isOpening, lessonOn } from "../../navigation/screen.ts"
import { isRunningCluster } from "../../cluster/saving/current-cluster.ts"

/** Records a task or incident that was solved with no hint and no solution, once. */
export function creditUnaided(source: string, task: string): void {
  const name = unaidedName(source, task)
  if (!progressStore.getState().scenarios[name])
    addScenarioResult(name, { passed: true, points: 1, pointsMax: 1, endedAt: Date.now() })
}

/** Records the unaided tasks of the learner's current attempt at a lesson. */
export function creditUnaidedTasks(lesson: Lesson): void {
  const record = progressStore.getState().journeys[lesson.id]
  for (const [index, step] of lesson.steps.entries()) {
    const task = taskIdOf(step)
    if (record && task !== undefined && isUnaided(lesson, record, index)) creditUnaided(lesson.id, task)
  }
}

/** A checklist is finished only as a whole, but each of its requirements earns its point as soon as it is met. */
function creditRequirements(): void {
  const screen = currentScreen()
  const lesson = lessonOn(screen)
  const record = lesson && progressStore.getState().journeys[lesson.id]
  if (!record || isOpening(screen) || !isRunningCluster(record.cluster)) return
  const goals = world.getState().scenarioRun?.goals ?? []
  const earned = newlyMet(
    lesson,
    record,
    goals.flatMap(({ name, state }) => (state === "passed" ? [name] : [])),
  )
  if (Object.keys(earned).length > 0) setLessonRecord(lesson.id, { earned })
}

world.subscribe((state, before) => state.scenarioRun !== before.scenarioRun && creditRequirements())
navigation.subscribe(creditRequirements)
progressStore.subscribe(creditRequirements)
