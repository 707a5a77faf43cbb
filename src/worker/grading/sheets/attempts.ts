// Which runs of a drill, incident or exam count. The student's page and the class sheet both decide it here.
import { normalizeStudent } from "../../../core/base/student-name.ts"
import type { Assignment, LessonAssignment, Terms } from "../../../teaching/lessons/contract.ts"
import type { ScenarioResult } from "../../../teaching/lessons/progress.ts"
import { shareOf, type Score } from "../../../teaching/lessons/standing.ts"
import type { RunRecord } from "../../protocol/class-sheet.ts"
import { isPastDue } from "./due.ts"

export type RunAssignment = Exclude<Assignment, LessonAssignment>

/** An assignment, and the records of runs. Those of other assignments are ignored. */
export interface RunHistory {
  readonly assignment: Pick<Assignment, "id" | "kind"> & Terms
  readonly runs: readonly RunRecord[]
}

/** What is known of a run before it starts. */
export type PlannedRun = Pick<RunRecord, "draw" | "startedAt"> & Partial<Pick<RunRecord, "number" | "sawAnswer">>

export type PracticeReason = "otherDraw" | "sawAnswer" | "noAttemptsLeft"

/** Another name or another seed of the course gives other work, which has its own attempts. */
export const drawOf = ({ seed }: RunAssignment, student: string): string => `${seed}/${normalizeStudent(student)}`

export const attemptsMax = ({ counts, attempts = Infinity }: Terms): number => (counts === "first" ? 1 : attempts)

/** A debrief after the first run would turn the other attempts into practice, so it waits by default. */
export function debriefRule(terms: Terms): NonNullable<Terms["debrief"]> {
  const hasRetries = attemptsMax(terms) > 1 && attemptsMax(terms) < Infinity
  return terms.debrief ?? (hasRetries && terms.afterAnswer !== "counts" ? "after-last-attempt" : "after-run")
}

const runsOf = ({ assignment, runs }: RunHistory): readonly RunRecord[] =>
  runs.filter((run) => run.assignment === assignment.id).toSorted((a, b) => a.startedAt - b.startedAt)

const runsOfDraw = (history: RunHistory, draw: string): readonly RunRecord[] =>
  runsOf(history).filter((run) => run.draw === draw)

/** All variations of a drill or exam have the same answer, but each draw of an incident has its own. */
const runsWithSameAnswer = (history: RunHistory, draw: string): readonly RunRecord[] =>
  history.assignment.kind === "incident" ? runsOfDraw(history, draw) : runsOf(history)

/** Runs from several browsers are numbered together. A run keeps its number if the earlier ones are unknown. */
export function numberOf(history: RunHistory, { draw, startedAt, number = 1 }: PlannedRun): number {
  const earlier = runsOfDraw(history, draw).filter((run) => run.startedAt < startedAt)
  return Math.max(number, earlier.length + 1)
}

export const hadSeenAnswer = (history: RunHistory, { draw, startedAt, sawAnswer }: PlannedRun): boolean =>
  sawAnswer ?? runsWithSameAnswer(history, draw).some(({ answerSeenAt = Infinity }) => answerSeenAt < startedAt)

/** Why a run is only practice. Undefined if it is an attempt. */
export function practiceReason(history: RunHistory, run: PlannedRun): PracticeReason | undefined {
  if (run.draw === "") return "otherDraw"
  if (history.assignment.afterAnswer !== "counts" && hadSeenAnswer(history, run)) return "sawAnswer"
  return numberOf(history, run) > attemptsMax(history.assignment) ? "noAttemptsLeft" : undefined
}

/** A run that would start now. */
export const nextRun = (draw: string): PlannedRun => ({ draw, startedAt: Infinity })

/** The runs of a draw that have each used an attempt. */
export const attemptsOf = (history: RunHistory, draw: string): readonly RunRecord[] =>
  runsOfDraw(history, draw).filter((run) => practiceReason(history, run) === undefined)

/** The attempts of a draw, of which the best result counts. */
export function countingRuns(history: RunHistory, draw: string): readonly RunRecord[] {
  const attempts = attemptsOf(history, draw)
  return history.assignment.counts === "last" ? attempts.slice(-1) : attempts
}

/** Whether what the student does in a run still belongs to it: it has not ended, and no other run has replaced it. */
export function isOpen(history: RunHistory, run: RunRecord): boolean {
  const isOver = ({ startedAt, answerSeenAt = 0 }: RunRecord): boolean =>
    Math.max(startedAt, answerSeenAt) > run.startedAt
  return run.endedAt === undefined && !runsWithSameAnswer(history, run.draw).some(isOver)
}

const openAttempt = (history: RunHistory, draw: string): RunRecord | undefined =>
  runsWithSameAnswer(history, draw).find((run) => isOpen(history, run) && !practiceReason(history, run))

/** Whether an attempt is under way that the answer of this draw would end. */
export const hasOpenAttempt = (history: RunHistory, draw: string): boolean => openAttempt(history, draw) !== undefined

/** What starting a run does to an earlier attempt. */
export interface Displacement {
  readonly attempt: RunRecord
  /** If false, the attempt only ends, and its points still count. */
  readonly losesPoints: boolean
}

export function displacedBy(history: RunHistory, next: RunRecord): Displacement | undefined {
  const stillCounting = countingRuns({ ...history, runs: [...history.runs, next] }, next.draw)
  const replaced = countingRuns(history, next.draw).find(
    (run) => (run.score?.points ?? 0) > 0 && !stillCounting.includes(run),
  )
  const attempt = replaced ?? openAttempt(history, next.draw)
  return attempt && { attempt, losesPoints: replaced !== undefined }
}

/** Whether the debrief of a run that has ended is shown, is shown if the student asks, or is withheld. */
export function debriefAccess(history: RunHistory, draw: string, now: number): "open" | "onRequest" | "withheld" {
  const { due, afterAnswer } = history.assignment
  const rule = debriefRule(history.assignment)
  // Seeing the answer ends an attempt, so that never happens without a question.
  const allowed = hasOpenAttempt(history, draw) ? "onRequest" : "open"
  if (rule === "after-run") return allowed
  if (rule === "never") return "withheld"
  if (rule === "after-due") return due !== undefined && isPastDue(due, now) ? allowed : "withheld"
  const reason = practiceReason(history, nextRun(draw))
  if (reason === "sawAnswer" || reason === "noAttemptsLeft") return allowed
  return afterAnswer === "counts" ? "withheld" : "onRequest"
}

/** The cost of each hint that the student has read in any run with the answer of this draw, by index. */
export const hintsRead = (history: RunHistory, draw: string): ReadonlyMap<string, number> =>
  new Map(runsWithSameAnswer(history, draw).flatMap(({ hints = {} }) => Object.entries(hints)))

/** The cost of the hints from earlier attempts, or from before a rewind. `charged` is the cost of the run's own hints. */
export function hintDebtOf(history: RunHistory, { draw, startedAt, hintDebt = 0 }: RunRecord, charged = 0): number {
  if (history.assignment.afterAnswer === "counts") return 0
  const read = hintsRead({ ...history, runs: history.runs.filter((run) => run.startedAt <= startedAt) }, draw)
  const costOfAll = [...read.values()].reduce((sum, cost) => sum + cost, 0)
  // 0.4.0 does not know the hint that shows the cluster, and records it as debt even in the run that charges for it.
  const chargedTwice = Math.min(charged, Math.max(0, hintDebt + charged - costOfAll))
  return Math.max(0, hintDebt - chargedTwice)
}

export const withoutPoints = <T extends Score>(score: T, cost: number): T => ({
  ...score,
  points: Math.max(0, score.points - cost),
})

/**
 * The result on the student's course home. `stored` is the one in their progress. It comes from runs without a record,
 * such as those of earlier releases, and keeps its points.
 */
export function shownResult(
  history: RunHistory,
  draw: string,
  stored: ScenarioResult | undefined,
): ScenarioResult | undefined {
  const { assignment } = history
  const timeOf = ({ startedAt, endedAt = startedAt }: RunRecord): number => endedAt
  // A new attempt replaces the last one at once, whereas it need not be shown beside the best.
  const isShown = (run: RunRecord): boolean =>
    !isOpen(history, run) || (assignment.counts === "last" && numberOf(history, run) > 1)
  const results = countingRuns(history, draw)
    .filter(isShown)
    .flatMap((run) =>
      run.score ? [{ ...withoutPoints(run.score, hintDebtOf(history, run)), endedAt: timeOf(run) }] : [],
    )
  // A restored hand-in file puts the result that it showed into the progress.
  const isOwn =
    stored !== undefined &&
    !runsOf(history).some(({ startedAt, endedAt }) => [startedAt, endedAt].includes(stored.endedAt))
  return [...(isOwn ? [stored] : []), ...results].toSorted(
    (a, b) => Number(b.passed) - Number(a.passed) || shareOf(b) - shareOf(a),
  )[0]
}
