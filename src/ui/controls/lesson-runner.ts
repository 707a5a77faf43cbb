import { micros, millis, minutes, seconds } from "../../core/base/time.ts"
import type { EventLogLine } from "../../worker/protocol/protocol.ts"
import type { LessonOpening, PreparedStart } from "../../worker/protocol/lesson-opening.ts"
import { knownValues, type ScenarioRunView } from "../../worker/protocol/scenario.ts"
import type { Attack, Lesson, Step } from "../../teaching/lessons/contract.ts"
import { continuedRecord } from "../../teaching/lessons/realign.ts"
import { stepIds } from "../../teaching/lessons/step-ids.ts"
import { isCompleted } from "../../teaching/lessons/completion.ts"
import { firstRecap, wholeLesson } from "../../teaching/lessons/recap.ts"
import { scriptId, setupId } from "../../teaching/lessons/versions.ts"
import { translateMessage } from "../../messages/format.ts"
import {
  begin,
  guess,
  isAtEnd,
  finishStep,
  goalsAt,
  goalsIn,
  resume,
  withValues,
  verdictIn,
  waiting,
  type Effect,
  type Transition,
} from "../../teaching/lessons/lesson-state.ts"
import { draft } from "../editor/draft.ts"
import { evaluate, fork, pace, seek, sendToScenario, until } from "../engine/connection.ts"
import { inHistory, refuse, world, type World } from "../engine/world.ts"
import { isUntouched, openSavedCluster } from "../saved-clusters/autosave.ts"
import { savedClusters } from "../saved-clusters/state.ts"
import { emitHostEvent } from "../state/host-events.ts"
import { pageHasCluster, startPrepared, startScenario } from "../saved-clusters/start-scenario.ts"
import { isEmbedded } from "../state/is-embedded.ts"
import { packageHost } from "../state/package-host.ts"
import { settings } from "../state/settings.ts"
import { scrubTo } from "./scrub.ts"
import { creditUnaidedTasks } from "../course/credit.ts"
import { lessonStore, beginLoad, closeLesson } from "../state/lesson-store.ts"
import { lessonWithCluster, progressStore, setLessonRecord, notStarted, type LessonRecord } from "../course/progress.ts"
import { lessonsIn, library, loadLibrary } from "../course/library.ts"
import { loadLesson, versionInProgress } from "../course/load-lesson.ts"
import { keepOpenFiles } from "../editor/files/actions.ts"
import { resetManifests } from "../editor/kept-text.ts"
import { lessonActivity } from "../saved-clusters/activity.ts"
import { loadOpening } from "../course/openings.ts"
import type { LessonRead } from "../../worker/protocol/lesson.ts"
import { adoptReleasedText } from "../editor/keep-draft.ts"
import { hasHappened, startMarks } from "../../teaching/lessons/runs.ts"
import { workOn } from "../engine/terminal-tabs.ts"
import { taskChecks } from "../../teaching/lessons/renames.ts"

/** The speed for fast-forwarding while waiting for a goal. */
export const goalWaitSpeed = 30
/** The most simulated time that a `run` step waits for its condition to become true. */
const watchTimeout = minutes(30)

/** Resumes a lesson or starts it. `restart` always starts from the beginning, in a new cluster. */
export function openLesson(folder: string, restart = false): Promise<void> {
  const id = lessonsIn(library.getState()).find((lesson) => lesson.folder === folder)?.id ?? ""
  return open(async () => (await loadOpening(id)) ?? loadLesson(folder), restart)
}

async function open(load: () => Promise<LessonOpening | LessonRead | undefined>, restart: boolean): Promise<void> {
  const isCurrent = beginLoad()
  subscribeOnce()
  settings.setState({ lessonOpen: true })
  lessonStore.setState({ preparing: true, lesson: undefined, problems: [], watched: undefined })
  library.setState({ error: undefined })
  const { lesson: latest, problems, start } = { lesson: undefined, problems: [], start: undefined, ...(await load()) }
  if (!isCurrent()) return
  if (latest && !progressStore.getState().journeys[latest.id]) return beginLesson(latest, isCurrent, start)
  await Promise.all([loadLibrary(), pageHasCluster()])
  // Only the catalog says whether the progress may belong to an earlier version of the lesson.
  if (start && isCurrent() && !library.getState().catalog) return closeLesson()
  const lesson = latest && !restart ? await versionInProgress(latest) : latest
  if (!isCurrent()) return
  if (lesson && progressStore.getState().journeys[lesson.id])
    setLessonRecord(lesson.id, { ...continuedRecord(lesson, lessonRecordOf(lesson)), openedAt: Date.now() })
  lessonStore.setState({ lesson, problems, preparing: false })
  if (!lesson || !latest) return
  creditUnaidedTasks(lesson)
  if (isHere(lesson)) adoptReleasedText(lessonActivity(lesson.id))
  const lessonRecord = progressStore.getState().journeys[lesson.id]
  // After a quick reload, the lesson's cluster may have been saved without the lesson's setup. In that case, start
  // again.
  const isLost = lessonRecord?.cluster === savedClusters.getState().id && isUntouched()
  const begun =
    !restart && !isLost && lessonRecord !== undefined && lessonRecord.walk.open > 0 ? lessonRecord.cluster : undefined
  if (begun !== undefined && (await openSavedCluster(begun))) {
    marksMayBeMissing = true
    return setLostMarks(lesson)
  }
  if (!isCurrent()) return
  // If the lesson's cluster exists but could not be opened, another tab has it open. Refuse, because restarting here
  // would take the lesson away from that tab.
  if (savedClusters.getState().clusters.some(({ id }) => id === begun))
    refuse({ message: translateMessage("share>busy") })
  else if (begun !== undefined && (!isEmbedded || packageHost) && isHalfDone(lesson))
    await resumeInNewCluster(lesson, isCurrent)
  else await beginLesson(latest, isCurrent)
}

function isHalfDone(lesson: Lesson): boolean {
  const { walk } = lessonRecordOf(lesson)
  return Object.keys(walk.past).length > 0 && !isAtEnd(lesson, walk)
}

/**
 * Resumes a lesson at the learner's current step in a new cluster. Its own cluster was deleted, or was not included in
 * the file from which the progress was imported.
 */
async function resumeInNewCluster(lesson: Lesson, isCurrent: () => boolean): Promise<void> {
  const { attempts, walk } = lessonRecordOf(lesson)
  // Drop the values that were filled into the text of the steps after the last completed one. They are evaluated again,
  // so that the current task names the new cluster's objects. `explain` steps keep their values, which describe what
  // has already happened.
  const lastDone = Math.max(...Object.keys(walk.past).map(Number))
  const values = Object.fromEntries(
    Object.entries(walk.values).filter(
      ([step]) => Number(step) <= lastDone || lesson.steps[Number(step)]?.type === "explain",
    ),
  )
  lessonStore.setState({ preparing: true })
  const start = { type: "play/start", script: lesson.script, seed: attempts } as const
  const isSet = await startScenario({ seed: 1, cluster: lesson.cluster, start, activity: lessonActivity(lesson.id) })
  if (!isCurrent()) return
  if (!isSet) return closeLesson()
  resendAnswers(walk)
  setLessonRecord(lesson.id, {
    cluster: savedClusters.getState().id,
    script: scriptId(lesson),
    setup: setupId(lesson),
    walk: { ...walk, values },
    checkpoint: checkpointNow(),
  })
  lessonStore.setState({ preparing: false })
  savedClusters.setState({ notice: { say: "lessonClusterMissing", values: {} } })
  marksMayBeMissing = true
  setLostMarks(lesson)
}

/** The folder of a lesson; undefined if no lesson has that ID. */
async function folderOf(id: string): Promise<string | undefined> {
  await loadLibrary()
  return lessonsIn(library.getState()).findLast((lesson) => lesson.id === id)?.folder
}

/**
 * Opens a lesson by its ID, which is stable even if its folder is renamed. `restart` starts from the beginning. If
 * there is no such lesson, shows the course home and returns false.
 */
export async function openLessonNamed(id: string, restart = false): Promise<boolean> {
  const isCurrent = beginLoad()
  const finding = folderOf(id)
  const opening = await loadOpening(id)
  if (opening && isCurrent()) return open(() => Promise.resolve(opening), restart).then(() => true)
  const folder = await finding
  if (!isCurrent()) return true
  if (folder === undefined) closeLesson()
  else await openLesson(folder, restart)
  return folder !== undefined
}

/**
 * Resumes the unfinished lesson, whether a first or a repeated attempt, that belongs to the open cluster. False if
 * there is none.
 */
export async function resumeLesson(): Promise<boolean> {
  const isCurrent = beginLoad()
  // The cluster's ID is known only once it is open. Until then, do not flash the course home at a learner who may be in
  // a lesson.
  lessonStore.setState({ preparing: Object.keys(progressStore.getState().journeys).length > 0 })
  await pageHasCluster()
  const id = lessonWithCluster(savedClusters.getState().id)
  const lesson = id === undefined ? undefined : await lessonOf(id)
  if (!isCurrent()) return false
  if (lesson !== undefined && !isAtEnd(lesson, continuedRecord(lesson, lessonRecordOf(lesson)).walk))
    return openLessonNamed(lesson.id)
  lessonStore.setState({ preparing: false })
  return false
}

/** Loads a lesson by its ID without opening it, in the version that the learner's progress refers to. */
export async function lessonOf(id: string): Promise<Lesson | undefined> {
  const folder = await folderOf(id)
  const lesson = folder === undefined ? undefined : (await loadLesson(folder))?.lesson
  return lesson && versionInProgress(lesson)
}

/** Starts an attempt with its own seed, in a new cluster or in the open one if that is untouched. */
async function beginLesson(lesson: Lesson, isCurrent: () => boolean, prepared?: PreparedStart): Promise<void> {
  const attempts = (progressStore.getState().journeys[lesson.id]?.attempts ?? 0) + 1
  lessonStore.setState({ lesson, preparing: true })
  keepOpenFiles()
  resetManifests()
  if (!prepared) await pageHasCluster()
  if (!isCurrent()) return
  const start = { type: "play/start", script: lesson.script, seed: attempts } as const
  const opened = (cluster: string): void =>
    setLessonRecord(lesson.id, {
      attempts,
      cluster,
      openedAt: Date.now(),
      hints: {},
      steps: stepIds(lesson),
      checks: taskChecks(lesson),
      script: scriptId(lesson),
      setup: setupId(lesson),
      lasted: {},
      walk: { open: 0, past: {}, guesses: {}, values: {} },
    })
  const options = {
    seed: 1,
    cluster: lesson.cluster,
    start,
    activity: lessonActivity(lesson.id),
    opened,
  }
  const isSet = await (prepared ? startPrepared(options, prepared.cluster) : startScenario(options))
  if (isCurrent()) lessonStore.setState({ preparing: false })
  if (isSet) await advance(lesson, prepared ? [prepared.walk, []] : begin(lesson))
  // The setup was refused, or the user opened another cluster in the meantime, so close the lesson.
  else if (isCurrent()) closeLesson()
}

/** Submits the learner's prediction. */
export function submitPrediction(lesson: Lesson, step: number, answer: string): void {
  const prediction = lesson.steps[step]
  if (prediction?.type === "predict")
    emitHostEvent({ type: "predicted", lesson: lesson.id, prediction: prediction.id, guess: answer })
  void advance(lesson, guess(lesson, lessonRecordOf(lesson).walk, step, answer))
}

/** Runs the simulation until the condition of a `run` step is true. If `speed` is undefined, it runs at full speed. */
export async function watch(lesson: Lesson, step: number, speed?: number): Promise<void> {
  const lessonStep = lesson.steps[step]
  if (lessonStep?.type !== "run") return
  setStartMarks(lesson)
  const from = lessonStore.getState().watched?.from ?? world.getState().now
  lessonStore.setState({ watched: { step, from, isMissed: false } })
  const { restarts } = lessonStore.getState()
  const reached = await until(lessonStep.until, watchTimeout, speed)
  const expected = reached?.holds ? await evaluate([lessonStep.expect ?? "true"]) : undefined
  if (lessonStore.getState().lesson !== lesson || lessonStore.getState().restarts !== restarts) return
  // Another cluster was opened, so stop watching.
  if (!reached) return lessonStore.setState({ watched: undefined })
  if (!reached.holds)
    return lessonStore.setState({ watched: { step, from, isMissed: world.getState().now - from >= watchTimeout } })
  if (!hasHappened(expected?.values[0], world.getState().scenarioRun?.steps ?? [], from))
    return lessonStore.setState({ watched: { step, from, isMissed: true } })
  lessonStore.setState({ watched: undefined })
  setLessonRecord(lesson.id, { lasted: { ...lessonRecordOf(lesson).lasted, [step]: world.getState().now - from } })
  await advance(lesson, finishStep(lesson, lessonRecordOf(lesson).walk, step, "done"))
  const opened = lesson.steps.slice(step, lessonRecordOf(lesson).walk.open)
  if (isHere(lesson) && !opened.some(({ type }) => type === "explain")) resumeForTask(lesson)
}

const heldMarks = (lesson: Lesson): readonly string[] =>
  startMarks(lesson, waiting(lesson, lessonRecordOf(lesson).walk))

function setStartMarks(lesson: Lesson): void {
  const known = world.getState().scenarioRun?.marks ?? []
  for (const mark of heldMarks(lesson))
    if (!known.some(({ name }) => name === mark)) sendToScenario({ type: "play/mark", name: mark })
}

/** A run ends with the clock paused, for its explanation. The task after it needs a live cluster, unless it is timed. */
export function resumeForTask(lesson: Lesson): void {
  const [step, state] = [currentStep(lesson), world.getState()]
  if (step?.type === "check" && !isTimed(step) && !state.playing && !inHistory(state)) pace(true, 1)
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

/** Leaves a page of a lab that has nothing to check. */
export function finishReading(lesson: Lesson, step: number): void {
  void advance(lesson, finishStep(lesson, lessonRecordOf(lesson).walk, step, "done"))
}

/** Skips a step. */
export function skipStep(lesson: Lesson, step: number): void {
  lessonStore.setState({ watched: undefined })
  const passed = world.getState().scenarioRun?.goals.flatMap(({ name, state }) => (state === "passed" ? [name] : []))
  void advance(lesson, finishStep(lesson, lessonRecordOf(lesson).walk, step, "skipped", passed))
}

export function takeHint(lesson: Lesson, goal: string): void {
  const { hints } = lessonRecordOf(lesson)
  setLessonRecord(lesson.id, { hints: { ...hints, [goal]: (hints[goal] ?? 0) + 1 } })
}

/**
 * Sends the learner's predictions so far to the scenario runner, where a lesson's expressions read them with
 * `answer()`.
 */
function resendAnswers(walk: LessonRecord["walk"]): void {
  for (const [id, answer] of Object.entries(walk.guesses)) sendToScenario({ type: "play/answer", id, answer })
}

function checkpointNow(): NonNullable<LessonRecord["checkpoint"]> {
  const { now, branch } = world.getState()
  return { at: now, branch }
}

/**
 * Returns to the present after the learner has looked for an answer in the past, where sending it would start a branch.
 * A learner who followed a link to a mark is meant to continue from there. Returns the resulting checkpoint.
 */
function leaveHistory(): NonNullable<LessonRecord["checkpoint"]> {
  const state = world.getState()
  const isAtMark = state.scenarioRun?.marks.some(({ at }) => at === state.now)
  if (!inHistory(state) || isAtMark) return checkpointNow()
  seek(state.end)
  return { at: state.end, branch: state.branch }
}

/**
 * Rewinds the cluster to the start of the current step, and resets the step's input and hints. The attempt so far stays
 * on its own branch of the history.
 */
export function restartStep(lesson: Lesson): void {
  const { checkpoint, hints, walk } = lessonRecordOf(lesson)
  const step = currentStep(lesson)
  if (!checkpoint || !step) return
  const branch = world.getState().timeline?.branches.find(({ id }) => id === checkpoint.branch)
  keepOpenFiles()
  seek(micros(checkpoint.at), branch?.id)
  fork(translateMessage("course>restartBranch"))
  // Send the learner's predictions again. The one that opened this step reached the cluster just after the checkpoint,
  // so the new branch lacks it. `setLostMarks` restores the step's marks for the same reason.
  resendAnswers(walk)
  pace(step.type === "read" || (step.type === "check" && !isTimed(step)), 1)
  if (step.type === "check" && hints[step.goal]) setLessonRecord(lesson.id, { hints: { ...hints, [step.goal]: 0 } })
  lessonStore.setState(({ restarts }) => ({ restarts: restarts + 1, watched: undefined }))
}

/** Rewinds to a mark (a named point in time that a lesson's `mark` step recorded), and pauses. */
export function rewind(mark: string): void {
  const at = world.getState().scenarioRun?.marks.find(({ name }) => name === mark)?.at
  if (at !== undefined) scrubTo(at)
}

/**
 * Whether the cluster may lack some of the lesson's marks. That happens when a lesson resumes in a cluster whose last
 * changes were not saved, or when a new branch forks before a mark.
 */
let marksMayBeMissing = false

/**
 * Restores the marks of opened steps that the cluster lacks, because later steps may measure time from them. It also
 * updates an outdated lesson script in the cluster, and applies the lesson's pending effects. It does nothing until the
 * cluster is back at its saved time.
 */
function setLostMarks(lesson: Lesson): void {
  const state = world.getState()
  const { scenarioRun } = state
  // Do nothing yet if the cluster is being replayed, because it refuses inputs then, or if the page shows the past,
  // where later marks do not exist yet.
  if (
    !marksMayBeMissing ||
    !isHere(lesson) ||
    scenarioRun === undefined ||
    savedClusters.getState().until !== undefined ||
    inHistory(state)
  )
    return
  marksMayBeMissing = false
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
  const [walk, effects] = resume(lesson, lessonRecordOf(lesson).walk)
  if (effects.length > 0 || walk.open > lessonRecordOf(lesson).walk.open) void advance(lesson, [walk, effects])
}

let isSubscribed = false

/**
 * Subscribes to the stores on the first call, so that goals are evaluated whichever pane is open, and a paused lesson
 * resumes when the learner acts.
 */
function subscribeOnce(): void {
  if (isSubscribed) return
  isSubscribed = true
  settings.subscribe(({ sheet }) => sheet === "lesson" && lessonStore.setState({ hasUnseenGoal: false }))
  savedClusters.subscribe(() => {
    const { lesson } = lessonStore.getState()
    if (lesson) setLostMarks(lesson)
  })
  world.subscribe((state, before) => {
    const { lesson } = lessonStore.getState()
    if (!lesson || !isHere(lesson)) return
    if (lesson.lab && state.hosts.size > 0) workOn(lesson.lab.host)
    if (state.branch !== before.branch && !before.timeline?.branches.some(({ id }) => id === state.branch))
      marksMayBeMissing = true
    setLostMarks(lesson)
    if (state.scenarioRun !== before.scenarioRun) checkGoal(lesson, before)
    const action = latestAction(state, before)
    if (action && isLessonShown() && !state.playing && !state.skipping && !draft.getState().task)
      resumeAfter(action, currentStep(lesson))
  })
  // In a step whose goal has a time limit, pause while the learner edits a file for a command such as `kubectl edit`.
  draft.subscribe(({ task }, before) => {
    const { lesson } = lessonStore.getState()
    if (task !== before.task && lesson && isHere(lesson) && isLessonShown() && isTimed(currentStep(lesson)))
      pace(task === undefined, 1)
  })
}

/**
 * Resumes the simulation after the learner acts, since the lesson paused it for reading or rewinding. It runs for only
 * one second before something to watch, and for a read-only kubectl command in a step with a time limit.
 */
function resumeAfter({ about }: EventLogLine, step: Step | undefined): void {
  const onlyReads = /^kubectl (?:get|describe|explain|logs|events|top)\b/.test(String(about["line"] ?? ""))
  if (step?.type === "run" || (isTimed(step) && onlyReads)) void until("false", seconds(1), 1)
  else pace(true, 1)
}

const isTimed = (step: Step | undefined): boolean =>
  step?.type === "check" &&
  world.getState().scenarioRun?.goals.find(({ name }) => name === step.goal)?.within !== undefined

/** Whether the lesson pane is shown. While it is hidden, the lesson does not control playback. */
const isLessonShown = (): boolean => settings.getState().lessonOpen

/** The event log line of the action that the learner has just performed, if any. */
function latestAction({ lines, now }: World, before: World): EventLogLine | undefined {
  if (lines === before.lines || before.lines.length === 0) return undefined
  const isOwn = ({ say }: EventLogLine): boolean => !say.startsWith("play/")
  const last = lines.findLast(isOwn)
  return last?.tone === "learner" && last !== before.lines.findLast(isOwn) && now - last.at < millis(1)
    ? last
    : undefined
}

const currentStep = (lesson: Lesson): Step | undefined =>
  lesson.steps[waiting(lesson, lessonRecordOf(lesson).walk) ?? -1]

/** Checks the current step's goals, which may have been reached before the step opened. */
function checkGoal(lesson: Lesson, before: Pick<World, "scenarioRun">): void {
  const step = waiting(lesson, lessonRecordOf(lesson).walk) ?? -1
  const goals = goalsAt(lesson, step)
  if (goals.length === 0) return
  const isAttack = lesson.steps[step]?.type === "attack"
  const goalsThatAre = (
    expected: ScenarioRunView["goals"][number]["state"],
    { scenarioRun }: Pick<World, "scenarioRun">,
  ): readonly string[] =>
    goals.filter((goal) => scenarioRun?.goals.some(({ name, state }) => name === goal && state === expected))
  /** An attack goes on after a failure, so that its report is complete. */
  const hasFailed = (state: Pick<World, "scenarioRun">): boolean => {
    const failed = goalsThatAre("failed", state).length
    return failed > 0 && (!isAttack || failed + goalsThatAre("passed", state).length === goals.length)
  }
  const now = world.getState()
  if (hasFailed(now) && !hasFailed(before)) {
    for (const goal of goalsThatAre("failed", now))
      emitHostEvent({ type: "check", lesson: lesson.id, goal, passed: false })
    // Pause after a failure, so that the learner has time to think.
    if (isLessonShown()) pace(false, 1)
  } else if (goalsThatAre("passed", now).length === goals.length) {
    for (const goal of goals) emitHostEvent({ type: "check", lesson: lesson.id, goal, passed: true })
    lessonStore.setState({ hasUnseenGoal: settings.getState().sheet !== "lesson" })
    if (isAttack || now.speed === goalWaitSpeed) pace(true, 1)
    void advance(lesson, finishStep(lesson, lessonRecordOf(lesson).walk, step, "done"))
  }
}

/** Whether the open cluster is the lesson's. */
const isHere = (lesson: Lesson): boolean => savedClusters.getState().id === lessonRecordOf(lesson).cluster

const lessonRecordOf = (lesson: Lesson): LessonRecord => progressStore.getState().journeys[lesson.id] ?? notStarted

/**
 * Saves the learner's new position in the lesson (`walk`), and applies the effects of the newly opened steps to the
 * cluster.
 */
async function advance(lesson: Lesson, [walk, effects]: Transition): Promise<void> {
  if (Object.keys(walk.past).length > 0) lessonStore.setState({ isWelcome: false })
  const isNewStep = walk.open > lessonRecordOf(lesson).walk.open
  const endsPrediction = isNewStep && currentStep(lesson)?.type === "predict"
  // A run that went wrong is retried from before its prediction, which undoes what the learner changed meanwhile.
  const testsPrediction = endsPrediction && lesson.steps[walk.open - 1]?.type === "run"
  const checkpoint = endsPrediction ? leaveHistory() : checkpointNow()
  setLessonRecord(lesson.id, isNewStep && !testsPrediction ? { walk, checkpoint } : { walk })
  creditUnaidedTasks(lesson)
  // What the learner is asked to watch must not happen while they are still reading.
  if (isNewStep && Object.keys(walk.past).length > 0 && currentStep(lesson)?.type === "run") pace(false, 1)
  const { attempts } = lessonRecordOf(lesson)
  for (const effect of effects) {
    await applyEffect(lesson, effect)
    // Stop if another cluster was opened or the lesson was restarted in the meantime. The remaining effects were meant
    // for the old cluster.
    if (!isHere(lesson) || lessonRecordOf(lesson).attempts !== attempts) return
  }
  if (isAtEnd(lesson, walk)) finish(lesson)
  else checkGoal(lesson, world.getState())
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
      const evaluated = await evaluate(effect.expressions)
      if (!evaluated) return
      return setLessonRecord(lesson.id, {
        walk: withValues(lessonRecordOf(lesson).walk, effect.step, knownValues(effect.expressions, evaluated)),
      })
    }
  }
}

/** Completes a lesson, and schedules its review: a task, or else its recap questions and wrong predictions. */
function finish(lesson: Lesson): void {
  const { walk, doneAt } = lessonRecordOf(lesson)
  const now = Date.now()
  const wrong = lesson.steps.flatMap((step) =>
    step.type === "predict" && verdictIn(lesson, walk, step.id)?.verdict === "wrong" ? [step.id] : [],
  )
  if (doneAt === undefined && isCompleted(lesson, walk)) {
    setLessonRecord(lesson.id, { doneAt: now })
    const asked = lesson.review?.length ? [wholeLesson] : [...new Set([...lesson.recap, ...wrong])]
    progressStore.setState(({ recaps }) => ({
      recaps: [...recaps, ...asked.map((id) => firstRecap(lesson.id, id, now))],
    }))
  }
  const tasks = lesson.steps.flatMap((step, i) => (goalsIn(step).length > 0 ? [walk.past[i]] : []))
  const points = tasks.filter((outcome) => outcome === "done").length
  const passed = points === tasks.length
  if (passed) emitHostEvent({ type: "passed", lesson: lesson.id })
  emitHostEvent({ type: "finished", lesson: lesson.id, passed, points, pointsMax: tasks.length })
}
