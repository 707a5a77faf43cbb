// Moves a lesson on to its next step, and to its end.
import { isCompleted } from "../../../../teaching/lessons/completion.ts"
import { isStepDoneFor } from "../../../../teaching/lessons/done-for.ts"
import {
  finishStep,
  goalsAt,
  groupAt,
  isTask,
  isAtEnd,
  verdictIn,
  waiting,
  withValues,
  type Effect,
  type Transition,
  effectsOf,
} from "../../../../teaching/lessons/lesson-state.ts"
import { firstRecap, wholeLesson } from "../../../../teaching/lessons/recap.ts"
import { knownValues, type ScenarioRunView } from "../../../../worker/protocol/scenario.ts"
import { creditUnaidedTasks } from "../../course/credit.ts"
import { addRecaps, setLessonRecord, type LessonRecord } from "../../course/progress.ts"
import { evaluate, pace, seek, sendToScenario, until } from "../../../cluster/engine/connection.ts"
import { inHistory, world, type World } from "../../../cluster/engine/world.ts"
import { emitHostEvent } from "../../../platform/host-events.ts"
import { setAlreadyDone, setUnseenGoal, setWelcome, setContinuedTo } from "../lesson-store.ts"
import { settings } from "../../../view-state/settings.ts"
import {
  checkpointNow,
  currentStep,
  heldMarks,
  isHere,
  lessonRecordOf,
  heldSteps,
  isAtOutcome,
  wasMetBeforeOpening,
} from "./position.ts"
import type { Lesson } from "../../../../teaching/lessons/contract.ts"
import { millis } from "../../../../core/base/time.ts"
import { goalWaitSpeed } from "../../../cluster/engine/goal-wait.ts"
import { sheetOf } from "../../../view-state/panes.ts"

/**
 * Saves the learner's new position in the lesson (`walk`), and applies the effects of the newly opened steps to the
 * cluster.
 */
export async function advance(lesson: Lesson, [walk, effects]: Transition): Promise<void> {
  if (Object.keys(walk.past).length > 0) setWelcome(false)
  const isNewStep = walk.open > lessonRecordOf(lesson).walk.open
  // The learner may solve a task before continuing to it.
  const overdue = heldEffects(lesson)
  const endsPrediction = isNewStep && currentStep(lesson)?.type === "predict"
  // A run that went wrong is retried from before its prediction, which undoes what the learner changed meanwhile.
  const testsPrediction = endsPrediction && lesson.steps[walk.open - 1]?.type === "run"
  const checkpoint =
    endsPrediction || (isNewStep && currentStep(lesson)?.type === "experiment") ? leaveHistory() : checkpointNow()
  setLessonRecord(lesson.id, isNewStep && !testsPrediction ? { walk, checkpoint } : { walk })
  creditUnaidedTasks(lesson)
  // What the learner is asked to watch must not happen while they are still reading.
  if (isNewStep && Object.keys(walk.past).length > 0 && currentStep(lesson)?.type === "run") pauseBeforeRun(lesson)
  if (!(await applyEffects(lesson, [...overdue, ...effects]))) return
  if (isAtEnd(lesson, walk)) finish(lesson)
  else checkGoal(lesson, world.getState())
}

/** The first of a task's commands may have solved it. The others get a moment to finish. */
function pauseBeforeRun(lesson: Lesson): void {
  if (isAtOutcome(lesson) && world.getState().playing) void until("false", millis(500), 1)
  else pace(false, 1)
}

/** Leaves an outcome. What the next part sets up begins only now, so that it does not disturb the outcome's picture. */
export function continueTo(lesson: Lesson, part: number): void {
  const effects = heldEffects(lesson)
  setContinuedTo(part)
  if (isAtOutcome(lesson)) return
  setLessonRecord(lesson.id, { checkpoint: returnToPresent() })
  void applyEffects(lesson, effects)
}

const heldEffects = (lesson: Lesson): readonly Effect[] =>
  effectsOf(lesson, lessonRecordOf(lesson).walk, heldSteps(lesson))

/** Returns false if another cluster was opened meanwhile. The remaining effects were meant for the old one. */
async function applyEffects(lesson: Lesson, effects: readonly Effect[]): Promise<boolean> {
  const { attempts } = lessonRecordOf(lesson)
  for (const effect of effects) {
    await applyEffect(lesson, effect)
    if (!isHere(lesson) || lessonRecordOf(lesson).attempts !== attempts) return false
  }
  return true
}

/** Checks the current step's goals, which may have been reached before the step opened. */
export function checkGoal(lesson: Lesson, before: Pick<World, "scenarioRun">): void {
  const step = waiting(lesson, lessonRecordOf(lesson).walk) ?? -1
  const goals = goalsAt(lesson, step)
  if (goals.length === 0) return
  const isAttack = lesson.steps[step]?.type === "attack"
  const ownGoalsThatAre = (
    expected: ScenarioRunView["goals"][number]["state"],
    { scenarioRun }: Pick<World, "scenarioRun">,
  ): readonly string[] =>
    goals.filter((goal) => scenarioRun?.goals.some(({ name, state }) => name === goal && state === expected))
  /** An attack goes on after a failure, so that its report is complete. */
  const hasFailed = (state: Pick<World, "scenarioRun">): boolean => {
    const failed = ownGoalsThatAre("failed", state).length
    return failed > 0 && (!isAttack || failed + ownGoalsThatAre("passed", state).length === goals.length)
  }
  const now = world.getState()
  if (hasFailed(now) && !hasFailed(before)) {
    for (const goal of ownGoalsThatAre("failed", now))
      emitHostEvent({ type: "check", lesson: lesson.id, goal, passed: false })
    // Pause after a failure, so that the learner has time to think.
    pace(false, 1)
  } else if (ownGoalsThatAre("passed", now).length === goals.length) {
    const doneFor = groupAt(lesson, step).some((index) => isStepDoneFor(lessonRecordOf(lesson), index))
    for (const goal of goals)
      emitHostEvent({ type: "check", lesson: lesson.id, goal, passed: true, ...(doneFor && { doneFor }) })
    setAlreadyDone(step, !isAttack && wasMetBeforeOpening(lesson, goals))
    setUnseenGoal(sheetOf(settings.getState()) !== "lesson")
    if (isAttack || now.speed === goalWaitSpeed) pace(true, 1)
    void advance(lesson, finishStep(lesson, lessonRecordOf(lesson).walk, step, "done"))
  }
}

/**
 * Sends the learner's predictions so far to the scenario runner, where a lesson's expressions read them with
 * `answer()`.
 */
export function resendAnswers(walk: LessonRecord["walk"]): void {
  for (const [id, answer] of Object.entries(walk.guesses)) sendToScenario({ type: "play/answer", id, answer })
}

/**
 * Returns to the present after the learner has looked for an answer in the past, where sending it would start a branch.
 * A learner who followed a link to a mark is meant to continue from there. Returns the resulting checkpoint.
 */
function leaveHistory(): NonNullable<LessonRecord["checkpoint"]> {
  const state = world.getState()
  const isAtMark = state.scenarioRun?.marks.some(({ at }) => at === state.now)
  return isAtMark ? checkpointNow() : returnToPresent()
}

function returnToPresent(): NonNullable<LessonRecord["checkpoint"]> {
  const state = world.getState()
  if (!inHistory(state)) return checkpointNow()
  seek(state.end)
  return { at: state.end, branch: state.branch }
}

async function applyEffect(lesson: Lesson, effect: Effect): Promise<void> {
  switch (effect.type) {
    case "mark": {
      // A learner who went back for an added task passes the later marks again.
      const isSet = world.getState().scenarioRun?.marks.some(({ name }) => name === effect.id)
      return isSet || heldMarks(lesson).includes(effect.id)
        ? undefined
        : sendToScenario({ type: "play/mark", name: effect.id })
    }
    case "answer":
      return sendToScenario({ type: "play/answer", id: effect.id, answer: effect.guess })
    case "ask": {
      if (heldSteps(lesson).includes(effect.step)) return
      const evaluated = await evaluate(effect.expressions)
      if (!evaluated) return
      return setLessonRecord(lesson.id, {
        walk: withValues(lessonRecordOf(lesson).walk, effect.step, knownValues(effect.expressions, evaluated)),
      })
    }
  }
}

/** Completes a lesson, and schedules its review: a task, or its predictions if it has no tasks and no second case. */
function finish(lesson: Lesson): void {
  const { walk, doneAt } = lessonRecordOf(lesson)
  const now = Date.now()
  const wrong = lesson.steps.flatMap((step) =>
    step.type === "predict" && verdictIn(lesson, walk, step.id)?.verdict === "wrong" ? [step.id] : [],
  )
  if (doneAt === undefined && isCompleted(lesson, walk)) {
    setLessonRecord(lesson.id, { doneAt: now })
    const predictions = (lesson.cases?.length ?? 0) > 1 ? [] : [...new Set([...lesson.recap, ...wrong])]
    const asked = lesson.review?.length ? [wholeLesson] : predictions
    addRecaps(asked.map((id) => firstRecap(lesson.id, id, now)))
  }
  const tasks = lesson.steps.flatMap((step, i) => (isTask(step) ? [i] : []))
  const points = tasks.filter(
    (task) => walk.past[task] === "done" && !isStepDoneFor(lessonRecordOf(lesson), task),
  ).length
  const passed = points === tasks.length
  if (passed) emitHostEvent({ type: "passed", lesson: lesson.id })
  emitHostEvent({ type: "finished", lesson: lesson.id, passed, points, pointsMax: tasks.length })
}
