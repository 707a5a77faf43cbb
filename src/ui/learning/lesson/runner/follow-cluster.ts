// Keeps the open lesson in step with its cluster, whichever pane is shown.
import { millis, seconds } from "../../../../core/base/time.ts"
import { doneForAnswer, tasksDoneFor } from "../../../../teaching/lessons/done-for.ts"
import { goalsIn, resume } from "../../../../teaching/lessons/lesson-state.ts"
import { scriptId } from "../../../../teaching/lessons/versions.ts"
import { progressStore, setLessonRecord } from "../../course/progress.ts"
import { draft } from "../../../tools/editor/draft.ts"
import { pace, sendToScenario, until } from "../../../cluster/engine/connection.ts"
import { workOn } from "../../../cluster/engine/terminal-tabs.ts"
import { inHistory, world, type World } from "../../../cluster/engine/world.ts"
import { openLesson } from "../../../navigation/links.ts"
import { currentScreen, isNavigating, navigation } from "../../../navigation/navigate.ts"
import { isOpening, lessonOn } from "../../../navigation/screen.ts"
import { currentCluster } from "../../../cluster/saving/current-cluster.ts"
import { lessonStore, setUnseenGoal } from "../lesson-store.ts"
import { settings } from "../../../view-state/settings.ts"
import { advance, checkGoal } from "./advance.ts"
import { currentStep, heldMarks, isHere, isTimed, lessonRecordOf } from "./position.ts"
import type { Lesson, Step } from "../../../../teaching/lessons/contract.ts"
import type { EventLogLine } from "../../../../worker/protocol/protocol.ts"
import type { ScenarioRunView } from "../../../../worker/protocol/scenario.ts"
import { coachLesson } from "../../../tools/coach/ask.ts"
import { unrecordedAnswers } from "./unrecorded-answers.ts"
import { coachedLesson } from "./coaching.ts"
import { sheetOf } from "../../../view-state/panes.ts"

let stopFollowing = (): void => undefined

/** Evaluates the lesson's goals, and resumes its clock when the learner acts. This replaces the previous lesson. */
export function followCluster(lesson: Lesson, isResumed: boolean): void {
  stopFollowing()
  const isShown = (): boolean => lessonOn(currentScreen()) === lesson && !isOpening(currentScreen()) && isHere(lesson)
  coachLesson(coachedLesson(lesson, isShown))
  // The last changes of a resumed cluster may not have been saved, and a new branch may fork before a mark.
  let marksMayBeMissing = isResumed
  const catchUp = (): void => {
    const state = world.getState()
    if (!isShown()) return
    if (lesson.lab && state.hosts.size > 0) workOn(lesson.lab.host)
    // A replay refuses inputs, and the past does not have the later marks yet.
    const isAtPresent = currentCluster.getState().until === undefined && !inHistory(state)
    if (!marksMayBeMissing || !state.scenarioRun || !isAtPresent) return
    marksMayBeMissing = false
    restoreMarks(lesson, state.scenarioRun)
  }
  const subscriptions = [
    settings.subscribe((state) => sheetOf(state) === "lesson" && setUnseenGoal(false)),
    currentCluster.subscribe(catchUp),
    navigation.subscribe(catchUp),
    // A restored backup can move the learner's place to another cluster.
    progressStore.subscribe(() => {
      const hasMoved = lessonRecordOf(lesson).cluster !== currentCluster.getState().id
      if (hasMoved && !isNavigating() && lessonOn(currentScreen()) === lesson) openLesson(lesson.id)
    }),
    world.subscribe((state, before) => {
      if (!isShown()) return
      if (state.branch !== before.branch && !before.timeline?.branches.some(({ id }) => id === state.branch))
        marksMayBeMissing = true
      catchUp()
      if (state.scenarioRun !== before.scenarioRun) checkGoal(lesson, before)
      const action = latestAction(state, before)
      if (action && !state.playing && !state.skipping && !draft.getState().task)
        resumeAfter(action, currentStep(lesson))
    }),
    // In a step whose goal has a time limit, pause while the learner edits a file for a command such as `kubectl edit`.
    draft.subscribe(({ task }, before) => {
      if (task !== before.task && isShown() && isTimed(currentStep(lesson))) pace(task === undefined, 1)
    }),
  ]
  stopFollowing = () => subscriptions.forEach((unsubscribe) => unsubscribe())
}

/**
 * Restores the marks of opened steps that the cluster lacks, because later steps may measure time from them. It also
 * updates an outdated lesson script in the cluster, and applies the lesson's pending effects.
 */
function restoreMarks(lesson: Lesson, scenarioRun: ScenarioRunView): void {
  // Send the lesson's script again if it has changed. Do so also if a goal is missing, because a rewind can go back to
  // before the script was updated.
  const lacksGoal = lesson.steps.flatMap(goalsIn).some((goal) => !scenarioRun.goals.some(({ name }) => name === goal))
  if (scenarioRun.isOfLesson && (lacksGoal || lessonRecordOf(lesson).script !== scriptId(lesson))) {
    sendToScenario({ type: "play/update", script: lesson.script })
    setLessonRecord(lesson.id, { script: scriptId(lesson) })
  }
  const known = new Set([...scenarioRun.marks.map(({ name }) => name), ...heldMarks(lesson)])
  for (const step of lesson.steps.slice(0, lessonRecordOf(lesson).walk.open))
    if (step.type === "mark" && !known.has(step.id)) sendToScenario({ type: "play/mark", name: step.id })
  for (const [id, answer] of unrecordedAnswers(lesson.steps, lessonRecordOf(lesson).walk.guesses, scenarioRun.answers))
    sendToScenario({ type: "play/answer", id, answer })
  for (const recorded of tasksDoneFor(lessonRecordOf(lesson)).map(doneForAnswer))
    if (!Object.hasOwn(scenarioRun.answers, recorded.id)) sendToScenario({ type: "play/answer", ...recorded })
  const [walk, effects] = resume(lesson, lessonRecordOf(lesson).walk)
  if (effects.length > 0 || walk.open > lessonRecordOf(lesson).walk.open) void advance(lesson, [walk, effects])
}

/**
 * Resumes the simulation after the learner acts, since the lesson paused it for reading or rewinding. It runs for only
 * one second before something to watch, and for a read-only kubectl command in a step with a time limit.
 */
function resumeAfter({ about }: EventLogLine, step: Step | undefined): void {
  // The learner may have started the run since the frame that reports the action. Another request would end it.
  if (lessonStore.getState().watched?.state === "running") return
  const onlyReads = /^kubectl (?:get|describe|explain|logs|events|top)\b/.test(String(about["line"] ?? ""))
  if (step?.type === "run" || (isTimed(step) && onlyReads)) void until("false", seconds(1), 1)
  else pace(true, 1)
}

/** The event log line of the action that the learner has just performed, if any. */
function latestAction({ lines, now }: World, before: World): EventLogLine | undefined {
  if (lines === before.lines || before.lines.length === 0) return undefined
  const isOwn = ({ say }: EventLogLine): boolean => !say.startsWith("play/")
  const last = lines.findLast(isOwn)
  return last?.tone === "learner" && last !== before.lines.findLast(isOwn) && now - last.at < millis(1)
    ? last
    : undefined
}
