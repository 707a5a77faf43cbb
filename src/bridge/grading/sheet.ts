// Shared by the page and the CLI, so it imports nothing of the engine.
import { formatDuration } from "../../base/duration.ts"
import { seconds } from "../../base/time.ts"
import type { Grade, GradedGoal, GradedRun, GradeRequest, Submission } from "../../protocol/grading.ts"

/** A thread that grades one submission at a time. `grade` rejects if the thread dies. */
export interface Grader {
  grade(request: GradeRequest): Promise<Grade>
  close(): void
}

interface Pool {
  readonly size: number
  readonly start: () => Grader
  readonly onProgress: (done: number) => void
}

/** Grades submissions in parallel and returns the rows in the same order. A thread that dies costs only its own row. */
export async function gradeAll(
  against: Pick<GradeRequest, "scenario" | "archive">,
  submissions: readonly Submission[],
  { size, start, onProgress }: Pool,
): Promise<readonly Grade[]> {
  const grades: Grade[] = []
  const queue = submissions.entries()
  let done = 0
  const work = async (): Promise<void> => {
    let grader: Grader | undefined
    for (const [index, submission] of queue) {
      try {
        grader ??= start()
        grades[index] = await grader.grade({ type: "grade", ...against, submission })
      } catch (error) {
        grades[index] = { file: submission.file, status: "error", error: `the replay stopped: ${String(error)}` }
        grader?.close()
        grader = undefined
      }
      onProgress(++done)
    }
    grader?.close()
  }
  await Promise.all(Array.from({ length: size }, work))
  return grades.map((grade) => flagDuplicate(grade, grades))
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

/** What the instructor should know about a row, one line each. */
export function notesOf(grade: Grade): readonly string[] {
  if (grade.status === "error") return [grade.error]
  const actions = grade.forbidden.map(
    ({ description, atSeconds }) => `the student ${description} (at ${formatDuration(seconds(atSeconds))})`,
  )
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
  return [["student", "file", "status", ...scores, "notes"], ...rows].map((row) => row.map(cell).join(",")).join("\n")
}

/** Puts an apostrophe before text that a spreadsheet would evaluate, or would change as a number or date. */
function cell(value: string | number): string {
  if (typeof value === "number") return String(value)
  const isConverted = /^\d[\d.,:/e-]*$/i.test(value) && !/^[1-9]\d{0,10}$/.test(value)
  // In some locales a semicolon starts a new cell.
  const text = isConverted ? `'${value}` : printable(value).replaceAll(/(^|;)(?=[\s"]*[=+@-])/g, "$1'")
  return /[",;]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}

/** Text without line breaks and terminal escapes. */
export const printable = (text: string): string => text.replaceAll(/\p{Cc}/gu, " ")
