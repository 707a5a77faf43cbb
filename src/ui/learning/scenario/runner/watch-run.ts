// Follows the running scenario, and records its result.
import { micros } from "../../../../core/base/time.ts"
import { assignedResultName } from "../../../../teaching/lessons/standing.ts"
import { parseCode, scenarioNameOf } from "../../../../teaching/practice/incidents/code.ts"
import { scenarioOfActivity } from "../../../../worker/grading/sheets/runs.ts"
import { recoveryTime, type ScenarioRunView } from "../../../../worker/protocol/scenario.ts"
import { assignedSeedOf } from "../assigned-drill.ts"
import { followAttempts } from "../attempts/follow-attempt.ts"
import { runLog } from "../../course/run-log.ts"
import { creditUnaided } from "../../course/credit.ts"
import { wasEndedByHand } from "../grading-caveat.ts"
import { assignmentsIn, drillsIn, library, loadLibrary } from "../../course/library.ts"
import { addScenarioResult, progressStore } from "../../course/progress.ts"
import { currentSetup, noteLatestRun } from "../scenario-store.ts"
import { pace, runTo } from "../../../cluster/engine/connection.ts"
import { inHistory, world } from "../../../cluster/engine/world.ts"
import { recordPractice, recordTaskSet } from "../../practice/task-sets.ts"
import { currentCluster } from "../../../cluster/saving/current-cluster.ts"
import { emitHostEvent } from "../../../platform/host-events.ts"
import { exportScenario } from "./actions.ts"

let isWatched = false

/**
 * On the first call, subscribes to the simulation's state. The subscription tracks the run's progress, reports it to
 * the page that embeds Orrery, and pauses when the run ends so that the user can read the verdict.
 */
export function watchRun(): void {
  if (isWatched) return
  isWatched = true
  followAttempts()
  // A page may have closed between the end of a run and the saving of its result.
  const recordReopened = (): void => {
    const [state, { until, activity }] = [world.getState(), currentCluster.getState()]
    const isOwnRun = until === undefined && scenarioOfActivity(activity) !== ""
    if (isOwnRun && state.scenarioRun?.endedAt !== undefined && !inHistory(state)) void recordResult(state.scenarioRun)
  }
  recordReopened()
  currentCluster.subscribe(({ until }, before) => until !== before.until && recordReopened())
  world.subscribe((state, before) => {
    const { scenarioRun: now, branch } = state
    if (now === before.scenarioRun || now === undefined || inHistory(state)) return
    const was = before.scenarioRun?.begunAt === now.begunAt ? before.scenarioRun : undefined
    noteLatestRun({ branch, scenarioRun: now })
    if (was) reportToHost(now, was)
    else recordReopened()
    // Record the result, but not during a replay (`until` is set), because an opened link may hold another user's run.
    if (was && was.status !== now.status && currentCluster.getState().until === undefined) void recordResult(now)
    if (was && now.taskList?.isPractice && currentCluster.getState().until === undefined) followPractice(now, was)
    // Pause when the run ends. After a timed exam (one with a `taskList`) the cluster keeps running, so that the model
    // solutions can be tried.
    if (!was || now.endedAt === undefined || was.endedAt !== undefined) return
    pace(now.taskList !== undefined && state.playing, 1)
    const showsRecovery = now.alerts && now.status === "passed" && !now.taskList && !now.isOfLesson && !state.exam
    if (showsRecovery && currentCluster.getState().until === undefined)
      runTo(micros(Math.max(state.now, now.endedAt + recoveryTime)))
  })
}

const lastDecision = ({ goals }: ScenarioRunView): number | undefined =>
  goals.every(({ decidedAt }) => decidedAt !== undefined) ? goals[0]?.decidedAt : undefined

function followPractice(now: ScenarioRunView, was: ScenarioRunView): void {
  const isChecked = lastDecision(now) !== undefined && lastDecision(now) !== lastDecision(was)
  if (isChecked) pace(world.getState().playing, 1)
  if (isChecked || now.taskList?.isSolutionOpen !== was.taskList?.isSolutionOpen) recordPractice(now)
}

/** A learner who gives up after a mitigation keeps its points. */
const hasResult = ({ status, timeToMitigate }: ScenarioRunView): boolean =>
  status === "passed" || status === "failed" || (status === "ended" && timeToMitigate !== undefined)

async function recordResult(run: ScenarioRunView): Promise<void> {
  const { isOfLesson, title, status, points, pointsMax, openedAt, endedAt } = run
  if (wasEndedByHand(run)) return
  // The log has the result of a run that was started here for an assignment.
  const { attempt } = run
  const isLogged =
    attempt && (attempt.sawAnswer ?? runLog.getState().some(({ startedAt }) => startedAt === attempt.startedAt))
  const code = parseCode(run.incident ?? "")
  if (code && status !== "broken" && openedAt !== undefined && endedAt !== undefined) {
    const seconds = Math.round((endedAt - openedAt) / 1e6)
    const result = { passed: status === "passed", points, pointsMax, endedAt: Date.now(), seconds }
    const isUnaided = run.curtain !== "lifted" && run.hints.every(({ text }) => text === undefined)
    // A second attempt comes after the debrief, which shows the solution.
    const isFirst = !progressStore.getState().scenarios[scenarioNameOf(code)] && (attempt?.number ?? 1) === 1
    if (result.passed && isUnaided && isFirst) creditUnaided("incident", scenarioNameOf(code))
    if (!isLogged) addScenarioResult(scenarioNameOf(code), result)
    return
  }
  if (isOfLesson || !hasResult(run) || recordTaskSet(run)) return
  const savedName = scenarioOfActivity(currentCluster.getState().activity)
  const setup = currentSetup()
  await loadLibrary()
  const startedName = setup?.script.title === title ? setup.name : ""
  // A link, or a cluster of a release up to 0.2.0, has only the title.
  const drawn = assignmentsIn(library.getState()).find((each) => "pool" in each && each.title === title)
  const listed = drawn?.id ?? drillsIn(library.getState()).find((drill) => drill.title === title)?.name
  const name = startedName || savedName || (listed ?? title)
  const result = { passed: status === "passed", points, pointsMax, endedAt: Date.now() }
  const assigned = assignedSeedOf(name)
  // A drill's best result of any seed earns no points.
  if (!isLogged || assigned !== undefined) addScenarioResult(name, result)
  if (isLogged || assigned === undefined) return
  const ran = startedName ? setup : (await exportScenario())?.setup
  if (ran?.seed === assigned) addScenarioResult(assignedResultName(name, assigned), result)
}

function reportToHost(run: ScenarioRunView, was: ScenarioRunView): void {
  const { goals, status, points, pointsMax, isOfLesson } = run
  const lesson = currentSetup()?.name ?? ""
  if (lesson === "" || isOfLesson) return
  for (const { name, state, decidedAt } of goals)
    if (decidedAt !== undefined && was.goals.find((goal) => goal.name === name)?.decidedAt === undefined)
      emitHostEvent({ type: "check", lesson, goal: name, passed: state === "passed" })
  if (status === "passed" && was.status !== "passed") emitHostEvent({ type: "passed", lesson })
  if (status !== was.status && hasResult(run))
    emitHostEvent({ type: "finished", lesson, passed: status === "passed", points, pointsMax })
}
