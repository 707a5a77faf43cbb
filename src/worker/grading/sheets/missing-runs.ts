// Attempts that were counted, but whose runs are in none of a student's files. They change no points: only the
// instructor can tell an accident from a run that was left out.
import { shareOf } from "../../../teaching/lessons/standing.ts"
import type { RunRecord, StudentRow, VerifiedWork } from "../../protocol/class-sheet.ts"
import {
  attemptsMax,
  attemptsOf,
  drawOf,
  hadSeenAnswer,
  numberOf,
  type RunAssignment,
  type RunHistory,
} from "./attempts.ts"
import { handedInHistory } from "./counted-work.ts"
import { attemptStartIn } from "./runs.ts"
import type { Student } from "./students.ts"

interface MissingRun {
  readonly number: number
  /** Undefined if only the number of a later run shows that there was one. */
  readonly record?: RunRecord
}

/** An edited file can claim any number of attempts. */
const listedMax = 10

function missingRuns(
  assignment: RunAssignment,
  student: Student,
  verified: readonly VerifiedWork[],
): readonly MissingRun[] {
  const history = handedInHistory(assignment, student, verified)
  const draw = drawOf(assignment, student.name)
  const handedIn = new Set(student.clusters.map(({ cluster }) => attemptStartIn(cluster)))
  const logged = attemptsOf(history, draw)
    .filter(({ startedAt }) => !handedIn.has(startedAt))
    .map((record) => ({ number: numberOf(history, record), record }))
  return [...unloggedAttempts(history, draw), ...logged].slice(0, listedMax)
}

/** Whether a run is missing that may have points. One that ended with 0, by the student's own log, has none. */
export const lacksRunToGrade = (
  assignment: RunAssignment,
  student: Student,
  verified: readonly VerifiedWork[],
): boolean =>
  missingRuns(assignment, student, verified).some(
    ({ record }) => record?.endedAt === undefined || record.score?.points !== 0,
  )

/** Adds a flag for each missing run that may have cost the student points, and a note for each other. */
export function withMissingRuns(
  row: Omit<StudentRow, "total">,
  assignment: RunAssignment,
  student: Student,
  verified: readonly VerifiedWork[],
): Omit<StudentRow, "total"> {
  const missing = missingRuns(assignment, student, verified)
  if (missing.length === 0) return row

  const listed = missing.map(({ number }) => ({ assignment: assignment.id, attempt: number }))
  const withList = { ...row, attemptsWithoutRun: [...(row.attemptsWithoutRun ?? []), ...listed] }
  const graded = row.work.find((work) => work.assignment === assignment.id)
  const flags = missing.filter((run) => mayHaveCostPoints(run, graded)).map(describe)
  const notes = missing.filter((run) => !mayHaveCostPoints(run, graded)).map(describe)
  if (!graded) return { ...withList, flags: [...row.flags, ...flags.map((flag) => `${assignment.id}: ${flag}`)] }
  const remarked = { ...graded, flags: [...graded.flags, ...flags], notes: [...graded.notes, ...notes] }
  return { ...withList, work: row.work.map((work) => (work === graded ? remarked : work)) }
}

/** The gaps in the numbers of the known runs, if attempts are limited. Runs after the answer was seen use no attempt. */
function unloggedAttempts(history: RunHistory, draw: string): readonly MissingRun[] {
  const limit = attemptsMax(history.assignment)
  if (limit === Infinity) return []
  const own = history.runs.filter((run) => run.draw === draw)
  const known = new Set(own.map((run) => numberOf(history, run)))
  const last = Math.max(0, ...own.filter((run) => !hadSeenAnswer(history, run)).map((run) => numberOf(history, run)))
  const numbers = Array.from({ length: Math.min(last, limit, listedMax) }, (_, index) => index + 1)
  return numbers.filter((number) => !known.has(number)).map((number) => ({ number }))
}

function mayHaveCostPoints({ record }: MissingRun, graded: VerifiedWork | undefined): boolean {
  const earned = graded ? shareOf(graded) : 0
  if (earned === 0 || !record) return earned === 0
  const result = record.endedAt === undefined ? undefined : record.score
  return earned < (result ? shareOf(result) : 1)
}

function describe({ number, record }: MissingRun): string {
  const text = `attempt ${number} was counted, but no file has its run`
  if (!record) return text
  const { inputs, score, endedAt } = record
  if (!inputs) return `${text} (by the student's browser, its start was interrupted before a task was shown)`
  const points = score ? ` with ${score.points} of ${score.pointsMax}` : ""
  return `${text} (by the student's browser, it ${endedAt === undefined ? "was left unfinished" : "ended"}${points})`
}
