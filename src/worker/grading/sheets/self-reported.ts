// What a student's progress says beyond their recordings. It gives notes, and never changes points.
import type { Assignment } from "../../../teaching/lessons/contract.ts"
import type { ScenarioResult, LessonRecord } from "../../../teaching/lessons/progress.ts"
import { resultNameOf, shareOf } from "../../../teaching/lessons/standing.ts"
import type { StudentRow } from "../../protocol/class-sheet.ts"
import { drawOf, shownResult } from "./attempts.ts"
import { isPastDue } from "./due.ts"
import { sawMore } from "./earlier-versions.ts"
import { recordOf, type Draws, type GradedCourse } from "./requests.ts"
import type { Student } from "./students.ts"

/** Notes late work, results on the student's course home that the row lacks, and lessons of no assignment. */
export async function withSelfReported(
  row: StudentRow,
  course: GradedCourse,
  student: Student,
  draws: Draws,
): Promise<StudentRow> {
  const work = new Map(row.work.map((each) => [each.assignment, each]))
  const notes = [...row.notes]
  for (const assignment of course.assignments) {
    const { id, due } = assignment
    const graded = work.get(id)
    const result = await resultOf(assignment, student, draws)
    if (result && (!graded || (shareOf(result) > shareOf(graded) && !sawMore(graded))))
      notes.push(
        `${id}: the student's course home shows ${result.points} of ${result.pointsMax}, but no recording in their files earns that`,
      )
    const finishedAt = assignment.kind === "lesson" ? lastPointAt(recordOf(student, assignment)) : result?.endedAt
    if (!graded || due === undefined || finishedAt === undefined || !isPastDue(due, finishedAt)) continue
    const time = new Date(finishedAt).toISOString().slice(0, 16).replace("T", " ")
    const note = `earned after the due date, on ${time} UTC by the student's own clock`
    work.set(id, { ...graded, isLate: true, notes: [...graded.notes, note] })
  }
  const assigned = new Set(course.assignments.flatMap((each) => (each.kind === "lesson" ? [each.id, each.name] : [])))
  const others = [...student.lessons.keys()].filter((id) => !assigned.has(id))
  if (others.length > 0) notes.push(`lessons that are not in this course: ${others.join(", ")}`)
  return { ...row, work: [...work.values()], notes }
}

/** Reading on after the last task is not late, and neither is a task that was added to a completed lesson. */
function lastPointAt(record: LessonRecord | undefined): number | undefined {
  const times = [record?.earnedAt, record?.doneAt].filter((time) => time !== undefined)
  return times.length > 0 ? Math.min(...times) : undefined
}

async function resultOf(
  assignment: Assignment,
  { name, results, runs }: Student,
  draws: Draws,
): Promise<ScenarioResult | undefined> {
  if (assignment.kind === "lesson" || results.size + runs.length === 0) return undefined
  const resultName =
    assignment.kind === "incident" ? (await draws(assignment, name)).name : resultNameOf(assignment, name)
  return shownResult({ assignment, runs }, drawOf(assignment, name), results.get(resultName ?? ""))
}
