// What the learner can do in a step.
import { micros } from "../../../../core/base/time.ts"
import { translateMessage } from "../../../../messages/format.ts"
import { finishStep, guess, waiting, type LessonState } from "../../../../teaching/lessons/lesson-state.ts"
import { landingAt, ownMarks, restartMark } from "../../../../teaching/lessons/rewind.ts"
import { currentScreen } from "../../../navigation/navigate.ts"
import { lessonOn } from "../../../navigation/screen.ts"
import { scrubTo } from "../../../tools/actions/scrub.ts"
import { setLessonRecord } from "../../course/progress.ts"
import { keepOpenFiles } from "../../../tools/editor/files/actions.ts"
import { resolvePath } from "../../../tools/editor/files/paths.ts"
import { manifestTextKey, resetManifests } from "../../../tools/editor/kept-text.ts"
import { objectTextKey } from "../../../tools/editor/objects/text-key.ts"
import { codeOf, remotePathOf, targetOf } from "../../../../teaching/lessons/code-blocks.ts"
import { act, fork, pace, runTo, seek, sendToScenario, until } from "../../../cluster/engine/connection.ts"
import { world } from "../../../cluster/engine/world.ts"
import { emitHostEvent } from "../../../platform/host-events.ts"
import { countRestart, setWatched, stopDoing } from "../lesson-store.ts"
import { advance, resendAnswers } from "./advance.ts"
import { isStepDoneFor } from "../../../../teaching/lessons/done-for.ts"
import { currentStep, goalsThatAre, isTimed, lessonRecordOf, isHere } from "./position.ts"
import type { Attack, Lesson, Step } from "../../../../teaching/lessons/contract.ts"
import { writeAnswer } from "../../../../teaching/lessons/experiment-answer.ts"
import type { SettingValues } from "../../../../worker/protocol/experiment.ts"
import { stepPage } from "../step-page.ts"
import { currentPart, firstStepOf, partsOf } from "../../../../teaching/lessons/parts.ts"

/** Submits the learner's prediction. */
export function submitPrediction(lesson: Lesson, step: number, answer: string): void {
  const prediction = lesson.steps[step]
  if (prediction?.type === "predict")
    emitHostEvent({ type: "predicted", lesson: lesson.id, prediction: prediction.id, guess: answer })
  void advance(lesson, guess(lesson, lessonRecordOf(lesson).walk, step, answer))
}

/** Passes an experiment whose goals were met. The values go into the recording, so that the grader can run them. */
export function submitExperiment(lesson: Lesson, step: number, values: SettingValues): void {
  const experiment = lesson.steps[step]
  if (experiment?.type !== "experiment" || currentStep(lesson) !== experiment || !isHere(lesson)) return
  const doneFor = isStepDoneFor(lessonRecordOf(lesson), step)
  emitHostEvent({ type: "check", lesson: lesson.id, goal: experiment.id, passed: true, ...(doneFor && { doneFor }) })
  void advance(lesson, guess(lesson, lessonRecordOf(lesson).walk, step, writeAnswer(experiment, values)))
}

/** Starts an attack: the scenario's faults wait for its mark. */
export function startAttack({ id, speed }: Attack): void {
  sendToScenario({ type: "play/mark", name: id })
  pace(true, speed)
}

/** Returns to the moment before an attack, on a new branch. */
export function undoAttack({ id }: Attack): void {
  const at = world.getState().scenarioRun?.marks.find(({ name }) => name === id)?.at
  if (at === undefined) return
  seek(micros(at - 1))
  fork(translateMessage("lesson>attack>branch"))
  pace(true, 1)
}

/** Leaves an experiment or a page of a lab that has nothing to check. */
export function finishReading(lesson: Lesson, step: number): void {
  void advance(lesson, finishStep(lesson, lessonRecordOf(lesson).walk, step, "done"))
}

/** Skips a step. */
export function skipStep(lesson: Lesson, step: number): void {
  setWatched(undefined)
  stopDoing()
  void advance(lesson, finishStep(lesson, lessonRecordOf(lesson).walk, step, "skipped", goalsThatAre("passed")))
}

export function takeHint(lesson: Lesson, goal: string): void {
  const { hints } = lessonRecordOf(lesson)
  setLessonRecord(lesson.id, { hints: { ...hints, [goal]: (hints[goal] ?? 0) + 1 } })
}

/**
 * Rewinds the cluster to the start of the current step, and resets the step's input and hints. The attempt so far stays
 * on its own branch of the history. Its editors are reset too, unless `keepsTexts` is set, and offer "Undo reset".
 */
export function restartStep(lesson: Lesson, { keepsTexts = false } = {}): void {
  const { checkpoint, hints, walk } = lessonRecordOf(lesson)
  const step = currentStep(lesson)
  if (!checkpoint || !step) return
  const branch = world.getState().timeline?.branches.find(({ id }) => id === checkpoint.branch)
  keepOpenFiles()
  const { scenarioRun } = world.getState()
  const landing = landingAt(lesson, scenarioRun, restartMark(lesson, scenarioRun, waiting(lesson, walk) ?? -1))
  if (landing) seek(landing.from)
  else seek(micros(checkpoint.at), branch?.id)
  fork(translateMessage("course>restartBranch"))
  // Send the learner's predictions again. The one that opened this step reached the cluster just after the checkpoint,
  // so the new branch lacks it. `restoreMarks` restores the step's marks for the same reason.
  resendAnswers(walk)
  const plays = step.type === "read" || (step.type === "check" && !isTimed(step))
  if (landing && landing.to > landing.from)
    void until("false", micros(landing.to - landing.from)).then((reached) => {
      if (!reached) return
      reopenPage(lesson, walk)
      if (plays) pace(true, 1)
    })
  else {
    reopenPage(lesson, walk)
    pace(plays, 1)
  }
  if (step.type === "check" && hints[step.goal]) setLessonRecord(lesson.id, { hints: { ...hints, [step.goal]: 0 } })
  if (!keepsTexts) resetEditors(step)
  countRestart()
}

/** The new branch lacks a page that was opened after the checkpoint. */
function reopenPage(lesson: Lesson, walk: LessonState): void {
  const { index, url, autoRefresh = false, closes } = stepPage(lesson, walk)
  const parts = partsOf(lesson)
  const current = currentPart(parts, walk)
  // A run that tests a prediction restarts from before that prediction.
  const testsPrediction =
    currentStep(lesson)?.type === "run" && lesson.steps[parts[current - 1]?.tasks[0] ?? -1]?.type === "predict"
  const first = parts[testsPrediction ? current - 1 : current]
  if (index === -1 || !first || index < (firstStepOf(first) ?? Infinity)) return
  if (url !== undefined && !closes) act({ type: "browser/open", url })
  act({ type: "browser/auto-refresh", on: autoRefresh })
}

function resetEditors(step: Step): void {
  for (const { file, text } of codeOf(step))
    resetManifests(manifestTextKey(file, JSON.stringify(text)), file === undefined ? undefined : resolvePath(file))
  if (step.type === "check" && step.edit) resetManifests(objectTextKey(step.goal, targetOf(step.edit)))
  if (step.type === "check" && step.editedFile) resetManifests(objectTextKey(step.goal, remotePathOf(step.editedFile)))
}

/** Rewinds to a mark (a named point in time that a lesson's `mark` step recorded), and pauses. */
export function rewind(mark: string): void {
  const lesson = lessonOn(currentScreen())
  const landing = lesson && landingAt(lesson, world.getState().scenarioRun, mark)
  if (!lesson || !landing) return
  const task = waiting(lesson, lessonRecordOf(lesson).walk)
  const isOfOpenTask = task !== undefined && ownMarks(lesson, task).includes(mark)
  if (landing.to === landing.from || !isOfOpenTask) return scrubTo(landing.to)
  // The learner may have acted during the set-up, so it runs again on a new branch.
  keepOpenFiles()
  seek(landing.from)
  fork(translateMessage("course>restartBranch"))
  runTo(landing.to)
}
