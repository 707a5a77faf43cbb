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
import { toCsv, type Cell } from "./csv.ts"
import { isHandIn, readStudentFile } from "./hand-in.ts"
import { runInPool, type Pool } from "./pool.ts"
import { isRunOf, scenarioNameIn, scriptIn } from "./runs.ts"
import { withoutWording } from "../../../teaching/lessons/wording.ts"
import { equalJson } from "../../../core/base/json.ts"
import { groupBy } from "../../../core/base/group.ts"
import { incidentNotes } from "../../../world/scenarios/incident/report.ts"
import { replayNotes } from "./replay-notes.ts"
import { profileNote } from "./profile-note.ts"

/** Grades submissions in parallel and returns the rows in the same order. */
export async function gradeAll(
  against: Pick<GradeRequest, "scenario" | "archive">,
  submissions: readonly Submission[],
  pool: Pool<GradeRequest, Grade>,
): Promise<readonly Grade[]> {
  const requests = submissions
    .flatMap((submission) => runsIn(submission, against.scenario))
    .map((submission) => (): GradeRequest => ({ type: "grade", ...against, submission }))
  const grades = await runInPool(requests, pool, (error, { submission }) => ({
    file: submission.file,
    status: "error" as const,
    error,
  }))
  return flagDuplicates(grades)
}

/** A hand-in file stands for its runs of the scenario. */
function runsIn(submission: Submission, scenario: GradeRequest["scenario"]): readonly Submission[] {
  if (!("text" in submission) || !isHandIn(submission.text)) return [submission]
  const { file } = submission
  const read = readStudentFile(submission.text)
  if (!read.ok) return [{ file, error: read.error }]
  const rules = withoutWording(scenario.script)
  const runs = read.value.clusters.filter(
    (cluster) =>
      isRunOf(cluster, scenario) ||
      (scenarioNameIn(cluster) === "" && equalJson(withoutWording(scriptIn(cluster)), rules)),
  )
  if (runs.length === 0) return [{ file, error: "the hand-in file has no run of this scenario" }]
  return runs.map((run, i) => ({
    file: runs.length > 1 ? `${file}#${i + 1}` : file,
    text: JSON.stringify(run.saved),
    scenarioName: scenarioNameIn(run),
  }))
}

function flagDuplicates(grades: readonly Grade[]): readonly Grade[] {
  const runs = grades.filter((grade) => grade.status !== "error")
  // The seed identifies a name in any spelling, but may differ between versions of a scenario.
  const [bySeed, byName] = [groupBy(runs, ({ seed }) => String(seed)), groupBy(runs, ({ student }) => student)]
  return grades.map((grade) => {
    if (grade.status === "error" || grade.student === "") return grade
    const isOther = (each: Grade): boolean => each !== grade
    const other = bySeed.get(String(grade.seed))?.find(isOther) ?? byName.get(grade.student)?.find(isOther)
    return other
      ? { ...grade, status: "flagged", warnings: [...grade.warnings, `${other.file} has the same student`] }
      : grade
  })
}

export const forbiddenText = ({ description, atSeconds }: ForbiddenAction): string =>
  `the student ${description} (at ${formatDuration(seconds(atSeconds))})`

export const selfReportedColumns = ["attempt", "realSeconds", "pauses", "pausedSeconds"] as const

export const selfReportedCells = (reported: SelfReported | undefined): readonly Cell[] =>
  selfReportedColumns.map((field) => reported?.[field] ?? "")

/** Empty if the student was not asked what was at fault, or did not answer. */
export const diagnosedCell = ({ diagnosed }: Pick<GradedRun, "diagnosed"> = {}): string =>
  diagnosed === undefined ? "" : diagnosed ? "yes" : "no"

/** The same, as words beside the points. */
export const diagnosedText = ({ diagnosed }: Pick<GradedRun, "diagnosed">): string =>
  diagnosed === undefined ? "" : diagnosed ? "diagnosed" : "not diagnosed"

/** "extra time x1.5", "untimed", or "" with the standard time. */
export const timeFactorText = ({ timeFactor }: Pick<GradedRun, "timeFactor">): string =>
  typeof timeFactor === "number" ? `extra time x${timeFactor}` : (timeFactor ?? "")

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
  const { earlier } = grade
  const changed = earlier
    ? [`it was taken with other checks or another set-up, which gave ${earlier.points} of ${earlier.pointsMax}`]
    : []
  const broken = grade.hadBrokenVersion ? ["it was taken with another version of the scenario, which fails to run"] : []
  return [
    ...actions,
    ...grade.warnings,
    ...replayNotes(grade),
    ...version,
    ...(grade.earlierProfile === undefined ? [] : [profileNote(grade.earlierProfile)]),
    ...changed,
    ...broken,
    ...(grade.levelReached
      ? [`a hint showed ${grade.levelReached === "API" ? "what the API reports" : "the whole cluster"}`]
      : []),
    ...incidentNotes(grade),
  ]
}

/**
 * A row as people and spreadsheets get it. A run of another scenario that earns nothing in this one has not been graded.
 * The JSON keeps the fields of its replay, which programs read.
 */
export function asShown(grade: Grade): Grade {
  if (grade.status === "error" || !grade.isOtherScenario || grade.points > 0) return grade
  const owner = grade.student === "" ? "this run" : `the run of ${grade.student}`
  return { file: grade.file, status: "error", error: `${owner} was not graded: ${grade.warnings[0]}` }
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
export function sheetCsv(all: readonly Grade[]): string {
  const grades = all.map(asShown)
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
  const hasReports = reported.some(Boolean)
  const outageCosts = grades.map((grade) => (grade.status === "error" ? "" : (grade.outageCost ?? "")))
  const hasOutageCosts = outageCosts.some((cost) => cost !== "")
  const diagnoses = grades.map((grade) => diagnosedCell(grade.status === "error" ? undefined : grade))
  const hasDiagnoses = diagnoses.some((cell) => cell !== "")
  const factors = grades.map((grade) => (grade.status === "error" ? "" : (grade.timeFactor ?? "")))
  const hasFactors = factors.some((cell) => cell !== "")
  return toCsv([
    [
      ...header,
      ...(hasReports ? selfReportedColumns : []),
      ...(hasOutageCosts ? ["outageCost"] : []),
      ...(hasDiagnoses ? ["diagnosed"] : []),
      ...(hasFactors ? ["timeFactor"] : []),
    ],
    ...rows.map((row, i) => [
      ...row,
      ...(hasReports ? selfReportedCells(reported[i]) : []),
      ...(hasOutageCosts ? [outageCosts[i] ?? ""] : []),
      ...(hasDiagnoses ? [diagnoses[i] ?? ""] : []),
      ...(hasFactors ? [factors[i] ?? ""] : []),
    ]),
  ])
}
