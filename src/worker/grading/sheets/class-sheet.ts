// Turns a class's files into its sheet.
import { normalizeStudent, withoutAccents } from "../../../core/base/student-name.ts"
import type {
  ClassSheet,
  Column,
  FailedVerification,
  StudentRow,
  Verification,
  VerifiedWork,
  VerifyRequest,
  Account,
} from "../../protocol/class-sheet.ts"
import { countedWork, hasCountingRun } from "./counted-work.ts"
import { stuckSteps, wrongPredictions } from "./insights.ts"
import { lacksRunToGrade, withMissingRuns } from "./missing-runs.ts"
import { runInPool, type Pool } from "./pool.ts"
import { groupByStudent, type Student } from "./students.ts"
import type { Found } from "./unpack.ts"
import {
  drawsOf,
  failureOf,
  lessonRequests,
  otherIncidents,
  otherTaskSets,
  runRequests,
  type GradedCourse,
} from "./requests.ts"
import { versionsInUse, withAccepted } from "./earlier-versions.ts"
import { withSelfReported } from "./self-reported.ts"
import { shareOf } from "../../../teaching/lessons/standing.ts"
import { groupBy } from "../../../core/base/group.ts"
import { withTotal } from "./ungraded.ts"
import { replayNotes } from "./replay-notes.ts"
import { timeFactorText } from "./result-sheet.ts"

/** Verifies all work by replay. */
export async function gradeClass(
  course: GradedCourse,
  found: readonly Found[],
  pool: Pool<VerifyRequest, Verification>,
): Promise<ClassSheet> {
  const { students, unreadable } = groupByStudent(found, course.id)
  const { accept = [] } = course
  const draws = drawsOf(course)
  const requests = students.map((student) => [
    ...lessonRequests(course, student),
    ...runRequests(course, student, draws),
  ])
  const responses = await runInPool(requests.flat(), pool, failureOf)
  let next = 0
  const verified = students.map((student, i) => ({
    student,
    all: responses.slice(next, (next += requests[i]?.length ?? 0)),
  }))

  const allWork = verified.map(({ all }) => all.filter(isWork))
  const handedIn = new Set(responses.flatMap((each) => ("ignored" in each ? [] : (each.assignment ?? []))))
  const columns = [...course.assignments, otherIncidents, otherTaskSets]
    .filter(({ id }, index) => handedIn.has(id) || (course.hasSyllabus && index < course.assignments.length))
    .map(({ id, kind, title, weight, due }): Column => ({ id, kind, title, weight, due }))
  const copies = copyFlags(verified)
  const unsorted: StudentRow[] = []
  for (const { student, all } of verified)
    unsorted.push(await withSelfReported(rowOf(student, all, columns, copies, course), course, student, draws))
  const { compare } = new Intl.Collator("en", { numeric: true })
  const rows = withNamesakes(unsorted).toSorted((a, b) => compare(labelOf(a), labelOf(b)))
  return {
    assignments: columns,
    students: rows,
    versions: versionsInUse(allWork, accept),
    stuck: stuckSteps(rows),
    wrongPredictions: wrongPredictions(rows),
    unreadable,
  }
}

/** What to call a student: by their account, which they cannot choose, and by the name in their file if that differs. */
export function labelOf({ student, account }: Pick<StudentRow, "student" | "account">): string {
  if (!account) return student
  const letters = (name: string): string =>
    Array.from(name.normalize("NFKD").toLowerCase().replaceAll(/\P{L}/gu, "")).toSorted().join("")
  if (student === "") return accountName(account)
  return letters(student) === letters(account.name) ? student : `${accountName(account)} (${student})`
}

const accountName = ({ name, id, isAnonymous }: Account): string => (isAnonymous ? `${name} ${id}` : name)

interface Verified {
  readonly student: Student
  readonly all: readonly Verification[]
}

const isWork = (verification: Verification): verification is VerifiedWork => "points" in verification

const isFailure = (verification: Verification): verification is FailedVerification => "error" in verification

const nameOf = ({ name, account }: Student): string => labelOf({ student: name, account })

/** A whole class may have handed in one file. */
const namedCopiesMax = 5

/** Flags work that shares a fingerprint with another student's. The files cannot show who copied from whom. */
function copyFlags(verified: readonly Verified[]): ReadonlyMap<VerifiedWork, string> {
  const marks = verified.flatMap(({ student, all }) =>
    [...new Set(all.filter(isWork).flatMap(({ fingerprints }) => fingerprints))].map((mark) => ({ mark, student })),
  )
  const owners = groupBy(marks, ({ mark }) => mark)
  const flags = new Map<VerifiedWork, string>()
  for (const { student, all } of verified)
    for (const work of all.filter(isWork)) {
      const sharers = work.fingerprints.flatMap((mark) => owners.get(mark)?.slice(0, namedCopiesMax + 2) ?? [])
      const others = [...new Set(sharers.map((each) => each.student))].filter((other) => other !== student)
      const names = others.slice(0, namedCopiesMax).map(nameOf).join(", ")
      const more = others.length > namedCopiesMax ? " and others" : ""
      if (others.length > 0) flags.set(work, `the same work was handed in by ${names}${more}`)
    }
  return flags
}

function rowOf(
  student: Student,
  all: readonly Verification[],
  columns: readonly Column[],
  copies: ReadonlyMap<VerifiedWork, string>,
  { assignments, accept = [] }: GradedCourse,
): StudentRow {
  const { name, account, files, flags, notes } = student
  const runs = all
    .filter(isWork)
    .map((work) => ({ ...work, flags: [...work.flags, ...[copies.get(work) ?? []].flat()] }))
  const runsOf = (id: string): readonly VerifiedWork[] => runs.filter(({ assignment }) => assignment === id)
  const attemptsAt = (id: string): readonly VerifiedWork[] => {
    const own = runsOf(id)
    const assignment = assignments.find((each) => each.id === id)
    const counted = assignment && assignment.kind !== "lesson" ? countedWork(assignment, student, own) : own
    return counted.map((work) => withAccepted(work, accept))
  }
  const ignored = new Set(all.flatMap((each) => ("ignored" in each ? [each.ignored] : [])))
  const best = new Map(columns.map(({ id }) => [id, bestOf(attemptsAt(id))]))
  const errors = all.filter(isFailure)
  let row: Omit<StudentRow, "total"> = {
    student: name,
    account,
    files,
    work: columns.flatMap(({ id }) => best.get(id) ?? []),
    flags: [...flags, ...errors.map(({ error }) => error)],
    notes: [...notes, ...ignored],
  }
  const withAttempts = assignments.filter((assignment) => assignment.kind !== "lesson")
  for (const assignment of withAttempts) row = withMissingRuns(row, assignment, student, runsOf(assignment.id))
  const missing = withAttempts
    .filter((assignment) => lacksRunToGrade(assignment, student, runsOf(assignment.id)))
    .map(({ id }) => ({ assignment: id }))
  const hasResult = (id: string): boolean => {
    const assignment = withAttempts.find((each) => each.id === id)
    return assignment ? hasCountingRun(assignment, student, runsOf(id)) : runsOf(id).length > 0
  }
  return withTotal(row, columns, [...errors, ...missing, ...(student.hasUnreadWork ? [{}] : [])], hasResult)
}

/** An unedited run under the student's own name counts before any other, and then the one with the best result. */
function bestOf(attempts: readonly VerifiedWork[]): VerifiedWork | undefined {
  const [best, ...others] = attempts.toSorted(
    (a, b) =>
      Number(a.takenAs !== undefined) - Number(b.takenAs !== undefined) ||
      Number(a.isEdited ?? false) - Number(b.isEdited ?? false) ||
      Number(b.passed) - Number(a.passed) ||
      shareOf(b) - shareOf(a) ||
      a.flags.length - b.flags.length,
  )
  if (!best || others.length === 0) return best
  const passed = attempts.filter((each) => each.passed).length
  const otherFlags = new Set(others.flatMap(({ flags }) => flags).filter((flag) => !best.flags.includes(flag)))
  const sawMore = others.filter(({ recordedPoints = 0 }) => recordedPoints > best.points)
  const otherTimes = new Set(others.map(timeFactorText).filter((text) => text !== "" && text !== timeFactorText(best)))
  const otherNotes = [
    ...sawMore.flatMap(replayNotes).map((note) => `in another run, ${note}`),
    ...[...otherTimes].map((text) => `in a run that does not count: ${text}`),
  ]
  // Each answer is followed by the debrief, so a wrong one cannot be made up for in another run.
  const answers = attempts.flatMap(({ diagnosed }) => diagnosed ?? [])
  return {
    ...best,
    ...(answers.length > 0 && { diagnosed: answers.every(Boolean) }),
    flags: [...best.flags, ...[...otherFlags].map((flag) => `in a run that does not count, ${flag}`)],
    notes: [...best.notes, `the best of ${attempts.length} runs, of which ${passed} passed`, ...otherNotes],
  }
}

/** Students with the same name get the same draws, and one of them may have handed in the other's file. */
function withNamesakes(rows: readonly StudentRow[]): readonly StudentRow[] {
  const alike = groupBy(rows, ({ student }) => withoutAccents(student))
  return rows.map((row) => {
    const similar = row.student === "" ? [] : (alike.get(withoutAccents(row.student)) ?? [])
    const same = similar.find(
      (each) => each !== row && normalizeStudent(each.student) === normalizeStudent(row.student),
    )
    if (same) {
      const owner = same.account ? `the account ${accountName(same.account)}` : "another student"
      return { ...row, flags: [...row.flags, `${owner} handed in a file under the same name`] }
    }
    const other = similar.find((each) => each !== row)
    return other
      ? { ...row, notes: [...row.notes, `the name "${other.student}" in another row differs only in accents`] }
      : row
  })
}
