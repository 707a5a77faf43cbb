// Keeps the log up to date with the run in the open cluster, and opens its debrief when the course allows that.
import { equalJson, type Json } from "../../../../core/base/json.ts"
import { debriefAccess, hintsRead, isOpen, practiceReason } from "../../../../worker/grading/sheets/attempts.ts"
import type { RunRecord } from "../../../../worker/protocol/class-sheet.ts"
import type { ScenarioRunView } from "../../../../worker/protocol/scenario.ts"
import { allowPractice, openDebrief } from "../../../cluster/engine/connection.ts"
import { inHistory, world } from "../../../cluster/engine/world.ts"
import { currentCluster } from "../../../cluster/saving/current-cluster.ts"
import { protectBranch } from "../../../view-state/graded-branch.ts"
import { assignmentsIn, library } from "../../course/library.ts"
import { offerBackup } from "../../course/offer-backup.ts"
import { changeRun, nextLogTime, runLog } from "../../course/run-log.ts"
import { wasEndedByHand } from "../grading-caveat.ts"
import { loggedRun, type LoggedRun } from "./open-run.ts"

export function followAttempts(): void {
  world.subscribe((state, before) => state.scenarioRun !== before.scenarioRun && follow())
  for (const store of [currentCluster, library, runLog]) store.subscribe(follow)
  follow()
}

/** What this tab last recorded. Without it, two tabs with copies of one run would overwrite each other for ever. */
let recordedProgress = ""

function follow(): void {
  const state = world.getState()
  const view = state.scenarioRun
  const run = loggedRun(view?.attempt?.startedAt, assignmentsIn(library.getState()), runLog.getState())
  protectBranch(run?.record.inputs?.branch)
  const { id: cluster, until } = currentCluster.getState()
  // A cluster has no ID until its run is saved.
  if (!view || !run || cluster === "" || until !== undefined) return
  const { record } = run
  if (!view.isAfterAnswer && practiceReason(run, record) === "sawAnswer") allowPractice()
  const hasEnded = view.endedAt !== undefined && view.status !== "broken"
  const showsAnswer = state.exam
    ? view.taskList?.tasks.some(({ review }) => review !== undefined) === true
    : view.curtain !== "down" && view.status !== "broken"
  const progress = isOpen(run, record) && (hasEnded || !inHistory(state)) && progressOf(view, run)
  const progressKey = JSON.stringify([cluster, progress])
  const hasProgressed = progressKey !== recordedProgress
  recordedProgress = progressKey
  const change: Partial<RunRecord> = {
    // A hint that is read after the attempt helps in the next one too.
    hints: { ...record.hints, ...openedHints(view) },
    ...((hasProgressed || hasEnded) && progress),
    ...(isOpen(run, record) && hasEnded && { endedAt: nextLogTime() }),
    ...(showsAnswer && record.answerSeenAt === undefined && { answerSeenAt: nextLogTime() }),
  }
  // The change calls this function again.
  if (!equalJson(asJson({ ...record, ...change }), asJson(record))) changeRun(record.startedAt, change)
  else if (view.isWithheld && hasEnded && debriefAccess(run, record.draw, Date.now()) === "open") openDebrief()
  if (change.endedAt !== undefined) offerBackup()
}

const asJson = (record: RunRecord): Json => record as unknown as Json

/** The cost of each hint that is open on the current branch, by index. */
const openedHints = ({ hints }: ScenarioRunView): Readonly<Record<string, number>> =>
  Object.fromEntries(hints.flatMap(({ hint, cost, text }) => (text === undefined ? [] : [[hint, cost]])))

function progressOf(view: ScenarioRunView, run: LoggedRun): Partial<RunRecord> {
  const { attempt, endedAt, status, points, pointsMax } = view
  const opened = openedHints(view)
  const read = hintsRead(run, run.record.draw)
  return {
    ...(attempt && {
      inputs: { ...attempt.inputs, branch: world.getState().branch, ...(endedAt !== undefined && { endedAt }) },
    }),
    ...(status !== "setting" && !wasEndedByHand(view) && { score: { points, pointsMax, passed: status === "passed" } }),
    hintDebt: [...read].reduce((sum, [hint, cost]) => (hint in opened ? sum : sum + cost), 0),
  }
}
