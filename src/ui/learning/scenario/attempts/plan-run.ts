// Decides what a run that is about to start is for the student's course.
import {
  attemptsMax,
  debriefRule,
  displacedBy,
  hadSeenAnswer,
  isOpen,
  nextRun,
  numberOf,
  practiceReason,
  type Displacement,
  type RunHistory,
} from "../../../../worker/grading/sheets/attempts.ts"
import type { RunRecord } from "../../../../worker/protocol/class-sheet.ts"
import type { ScenarioSetup } from "../../../../worker/protocol/lesson.ts"
import type { AttemptStamp } from "../../../../worker/protocol/scenario.ts"
import { refreshClusters } from "../../../cluster/saving/cluster-list.ts"
import { savesEnd } from "../../../cluster/saving/save.ts"
import { nextLogTime, runLog } from "../../course/run-log.ts"
import { drawOfRun, findAssigned } from "./assigned-run.ts"
import { logSavedRuns } from "./saved-runs.ts"
import { unfinishedAttempt, type UnfinishedAttempt } from "./unfinished-attempt.ts"

export interface PlannedAttempt {
  readonly history: RunHistory
  /** For the run's recording. */
  readonly stamp: AttemptStamp
  /** For the log. */
  readonly record: RunRecord
  readonly displaces: Displacement | undefined
  /** Set if this is no new attempt, but continues one whose start was interrupted. */
  readonly continues: UnfinishedAttempt | undefined
  /** Whether losing the run would cost the student an attempt, or the points of an earlier one. */
  readonly isAtStake: boolean
}

/** Undefined if the course does not assign the scenario. */
export async function planRun(
  setup: ScenarioSetup,
  examStudent: string | undefined,
): Promise<PlannedAttempt | undefined> {
  const found = await findAssigned(setup)
  if (!found) return undefined
  await savesEnd()
  const clusters = await refreshClusters()
  await logSavedRuns(clusters)

  const { assignment, name } = found
  const history = { assignment, runs: runLog.getState() }
  const draw = drawOfRun(assignment, setup.seed, examStudent)
  const unfinished = unfinishedAttempt(history, draw, clusters)
  const continues = unfinished?.isStartInterrupted ? unfinished : undefined
  const record = continues?.record ?? {
    startedAt: nextLogTime(),
    number: numberOf(history, nextRun(draw)),
    assignment: assignment.id,
    scenario: name,
    draw,
  }
  const isLimited = attemptsMax(assignment) < Infinity || assignment.counts === "last"
  return {
    history,
    stamp: {
      startedAt: record.startedAt,
      number: record.number,
      ...(hadSeenAnswer(history, record) && { sawAnswer: true }),
      ...(debriefRule(assignment) !== "after-run" && { withholdsDebrief: true }),
    },
    record,
    displaces: continues ? undefined : displacedBy(history, record),
    continues,
    isAtStake: isLimited && practiceReason(history, record) === undefined,
  }
}

/** Whether a plan still holds. It does not if another tab has started a run or shown the answer since. */
export const stillHolds = ({ record, displaces }: PlannedAttempt, latest: PlannedAttempt): boolean =>
  isOpen(latest.history, record) &&
  latest.record.number === record.number &&
  latest.displaces?.attempt.startedAt === displaces?.attempt.startedAt &&
  latest.continues?.cluster === undefined
