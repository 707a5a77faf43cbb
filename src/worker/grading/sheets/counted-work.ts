// Applies an assignment's rules for attempts to the runs that a student has handed in.
import { shareOf } from "../../../teaching/lessons/standing.ts"
import type { RunRecord, VerifiedWork } from "../../protocol/class-sheet.ts"
import {
  attemptsMax,
  countingRuns,
  drawOf,
  hintDebtOf,
  numberOf,
  practiceReason,
  withoutPoints,
  type RunAssignment,
  type RunHistory,
} from "./attempts.ts"
import type { Student } from "./students.ts"

interface Judged {
  readonly work: VerifiedWork
  /** Set if the run does not count. */
  readonly why?: string
}

/** The runs that a student's files know of. A result file has no records, but its recording says how it began. */
export function handedInHistory(
  assignment: RunAssignment,
  { name, runs }: Student,
  all: readonly VerifiedWork[],
): RunHistory {
  const records = new Map(runs.filter((run) => run.assignment === assignment.id).map((run) => [run.startedAt, run]))
  for (const { attempt } of all)
    if (attempt) {
      const unlisted = { assignment: assignment.id, scenario: "", draw: drawOf(assignment, name) }
      records.set(attempt.startedAt, { ...unlisted, ...records.get(attempt.startedAt), ...attempt })
    }
  return { assignment, runs: [...records.values()] }
}

function judgeAll(assignment: RunAssignment, student: Student, all: readonly VerifiedWork[]): readonly Judged[] {
  const history = handedInHistory(assignment, student, all)
  const records = new Map(history.runs.map((run) => [run.startedAt, run]))
  return all.map((work) => judge(history, work, work.attempt && records.get(work.attempt.startedAt)))
}

export const hasCountingRun = (assignment: RunAssignment, student: Student, all: readonly VerifiedWork[]): boolean =>
  judgeAll(assignment, student, all).some(({ why }) => why === undefined)

/** The runs that can count, each with notes on the others. If none can, one of the others stands in with no points. */
export function countedWork(
  assignment: RunAssignment,
  student: Student,
  all: readonly VerifiedWork[],
): readonly VerifiedWork[] {
  const judged = judgeAll(assignment, student, all)
  const counted = judged.flatMap(({ work, why }) => (why === undefined ? [work] : []))
  const others = judged.filter(({ why }) => why !== undefined).toSorted((a, b) => shareOf(b.work) - shareOf(a.work))
  const [best] = others
  if (!best) return counted
  const isBetter = counted.every((work) => shareOf(best.work) > shareOf(work))
  const note = `a run with ${best.work.points} of ${best.work.pointsMax} does not count, because ${best.why}`
  const notes = isBetter ? [note] : []
  const flags = others.flatMap(({ work }) => work.flags.map((flag) => `in a run that does not count, ${flag}`))
  const { earlier: _earlier, diagnosed: _diagnosed, recordedPoints: _recordedPoints, ...standIn } = best.work
  const shown =
    counted.length > 0 ? counted : [{ ...standIn, points: 0, passed: false, flags: [], notes: [], steps: [] }]
  const wasWrong = others.some(({ work }) => work.diagnosed === false)
  return shown.map((work) => ({
    ...work,
    ...(wasWrong && { diagnosed: false }),
    flags: [...new Set([...work.flags, ...flags])],
    notes: [...work.notes, ...notes],
  }))
}

/** A run without a record is from an earlier release, or from before the item was assigned. It keeps its points. */
function judge(history: RunHistory, work: VerifiedWork, run: RunRecord | undefined): Judged {
  if (!run) return { work }
  const why = whyNotCounted(history, work, run)
  if (why !== undefined) return { work, why }
  const debt = hintDebtOf(history, run, work.hintCost)
  const notes = [
    ...work.notes,
    ...(history.assignment.counts === "last"
      ? [`the last attempt counts, which is number ${numberOf(history, run)}`]
      : []),
    ...(run.inputs && !run.score && run.endedAt === undefined && work.points === 0
      ? ["its setup was interrupted, and the student did not resume it"]
      : []),
    ...(debt > 0 ? [`hints opened in an earlier attempt or before a rewind, at a cost of ${debt}`] : []),
  ]
  return { work: { ...withoutPoints(work, debt), earlier: work.earlier && withoutPoints(work.earlier, debt), notes } }
}

function whyNotCounted(history: RunHistory, work: VerifiedWork, run: RunRecord): string | undefined {
  switch (practiceReason(history, run)) {
    case "otherDraw":
      return "it was started as practice"
    case "sawAnswer":
      return "it was started after the student had seen the answer"
    case "noAttemptsLeft":
      return `it was attempt ${numberOf(history, run)}, and the limit is ${attemptsMax(history.assignment)}`
    case undefined:
      if (work.isAfterAttempt) return "its recording has other commands than the attempt had when it ended"
      return countingRuns(history, run.draw).includes(run) ? undefined : "a later attempt replaced it"
  }
}
