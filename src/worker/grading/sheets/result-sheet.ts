// The sheet of one scenario: a row for each result.
import { formatDuration } from "../../../core/base/duration.ts"
import { seconds } from "../../../core/base/time.ts"
import type {
  ForbiddenAction,
  Grade,
  GradedGoal,
  GradedRun,
  GradeRequest,
  SelfReported,
  Submission,
} from "../../protocol/grading.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { toCsv, type Cell } from "./csv.ts"
import { isHandIn, readStudentFile, scriptIn } from "./hand-in.ts"
import { runInPool, type Pool } from "./pool.ts"

/** Grades submissions in parallel and returns the rows in the same order. */
export async function gradeAll(
  against: Pick<GradeRequest, "scenario" | "archive">,
  submissions: readonly Submission[],
  pool: Pool<GradeRequest, Grade>,
): Promise<readonly Grade[]> {
  const title = textAt(against.scenario.script, "title")
  const requests = submissions
    .flatMap((submission) => runsIn(submission, title))
    .map((submission): GradeRequest => ({ type: "grade", ...against, submission }))
  const grades = await runInPool(requests, pool, (error, { submission }) => ({
    file: submission.file,
    status: "error" as const,
    error,
  }))
  return grades.map((grade) => flagDuplicate(grade, grades))
}

/** A hand-in file stands for its runs of the scenario with this title. */
function runsIn(submission: Submission, title: string): readonly Submission[] {
  if (!("text" in submission) || !isHandIn(submission.text)) return [submission]
  const { file } = submission
  const read = readStudentFile(submission.text)
  if (!read.ok) return [{ file, error: read.error }]
  const runs = read.value.clusters.filter((cluster) => scriptIn(cluster)["title"] === title)
  if (runs.length === 0) return [{ file, error: "the hand-in file has no run of this scenario" }]
  return runs.map(({ saved }, i) => ({
    file: runs.length > 1 ? `${file}#${i + 1}` : file,
    text: JSON.stringify(saved),
  }))
}

function flagDuplicate(grade: Grade, all: readonly Grade[]): Grade {
  if (grade.status === "error" || grade.student === "") return grade
  // The seed identifies a name in any spelling, but may differ between versions of a scenario.
  const other = all.find(
    (each) => each !== grade && each.status !== "error" && (each.seed === grade.seed || each.student === grade.student),
  )
  if (!other) return grade
  return { ...grade, status: "flagged", warnings: [...grade.warnings, `${other.file} has the same student`] }
}

export const forbiddenText = ({ description, atSeconds }: ForbiddenAction): string =>
  `the student ${description} (at ${formatDuration(seconds(atSeconds))})`

export const selfReportedColumns = ["attempt", "realSeconds", "pauses", "pausedSeconds"] as const

export const selfReportedCells = (reported: SelfReported | undefined): readonly Cell[] =>
  selfReportedColumns.map((field) => reported?.[field] ?? "")

/** "attempt 2, 25m3s of real time, 1 pause (5m)" */
export function selfReportedText({ attempt, realSeconds, pauses, pausedSeconds }: SelfReported): string {
  const paused = `${pauses} ${pauses === 1 ? "pause" : "pauses"} (${formatDuration(seconds(pausedSeconds))})`
  return `attempt ${attempt}, ${formatDuration(seconds(realSeconds))} of real time, ${pauses === 0 ? "no pauses" : paused}`
}

/** What the instructor should know about a row, one line each. */
export function notesOf(grade: Grade): readonly string[] {
  if (grade.status === "error") return [grade.error]
  const actions = grade.forbidden.map(forbiddenText)
  const version =
    grade.scenarioRelease === undefined
      ? []
      : [`graded against the earlier version of this scenario from Orrery ${grade.scenarioRelease}`]
  return [...actions, ...grade.warnings, ...version]
}

/** The names of the goals that are the columns of a sheet. Versions of a scenario may have different goals. */
export const goalColumns = (grades: readonly Grade[]): readonly string[] => [
  ...new Set(grades.flatMap((grade) => (grade.status === "error" ? [] : grade.goals.map(({ name }) => name)))),
]

/** A row's goal for each column; undefined where its version of the scenario has no such goal. */
export const goalCells = ({ goals }: GradedRun, columns: readonly string[]): readonly (GradedGoal | undefined)[] =>
  columns.map((column) => goals.find(({ name }) => name === column))

/** The sheet as JSON, without the recordings. */
export const sheetJson = (scenario: string, grades: readonly Grade[]): string =>
  JSON.stringify({ scenario, results: grades.map((grade) => ({ ...grade, run: undefined })) }, null, 2)

/** The sheet as CSV. A file that could not be graded has empty cells, not zeros. */
export function sheetCsv(grades: readonly Grade[]): string {
  const columns = goalColumns(grades)
  const goals = columns.map((name) => `goal:${name}`)
  const scores = ["verdict", "points", "pointsMax", ...goals, "seconds", "hints", "hintCost", "forbidden", "seed"]
  const rows = grades.map((grade) => {
    const notes = notesOf(grade).join("; ")
    if (grade.status === "error") return ["", grade.file, grade.status, ...scores.map(() => ""), notes]
    const points = [grade.points, grade.pointsMax, ...goalCells(grade, columns).map((goal) => goal?.points ?? "")]
    const details = [grade.seconds, grade.hints, grade.hintCost, grade.forbidden.length, grade.seed]
    return [grade.student, grade.file, grade.status, grade.verdict, ...points, ...details, notes]
  })
  const header = ["student", "file", "status", ...scores, "notes"]
  // Programs read the released columns, so later ones follow them, and only if a result has their values.
  const reported = grades.map((grade) => (grade.status === "error" ? undefined : grade.selfReported))
  if (!reported.some(Boolean)) return toCsv([header, ...rows])
  return toCsv([
    [...header, ...selfReportedColumns],
    ...rows.map((row, i) => [...row, ...selfReportedCells(reported[i])]),
  ])
}
