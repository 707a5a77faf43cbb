// The part of a student's work that belongs to the site's course. Nothing else is sent to the class.
import { assignmentsOf, savedNameOf } from "../../../teaching/lessons/assignments.ts"
import type { Assignment } from "../../../teaching/lessons/contract.ts"
import { codeInName } from "../../../teaching/practice/incidents/code.ts"
import { scenarioNameIn } from "../../../worker/grading/sheets/runs.ts"
import type { HandIn } from "../../../worker/protocol/class-sheet.ts"
import { clusterStore } from "../../cluster/saving/cluster-list.ts"
import { library, loadLibrary } from "../course/library.ts"
import { progressStore } from "../course/progress.ts"
import { studentStore } from "../course/student.ts"
import { gradableIn, handInFile } from "../home/hand-in-file.ts"
import { incidentNameOf } from "../scenario/attempts/assigned-run.ts"
import { runLog } from "../course/run-log.ts"

/** The ids of the drills, incidents and exams, by the names under which their clusters are saved. */
export async function scenarioAssignments(
  assignments: readonly Assignment[],
  student: string,
): Promise<ReadonlyMap<string, string>> {
  const ids = new Map<string, string>()
  for (const each of assignments)
    if (each.kind !== "lesson")
      ids.set(each.kind === "incident" ? await incidentNameOf(each, student) : savedNameOf(each), each.id)
  return ids
}

/** The student's hand-in file, as of the latest save. */
export async function courseWork(): Promise<HandIn> {
  await loadLibrary()
  const { catalog, error } = library.getState()
  if (!catalog) throw new Error(error)
  const assignments = assignmentsOf(catalog)
  const student = studentStore.getState()
  const scenarios = await scenarioAssignments(assignments, student)
  const progress = progressStore.getState()
  const all = gradableIn({ course: catalog.syllabus?.id, progress, clusters: await clusterStore.all() })
  const isLesson = (id: string): boolean => assignments.some((each) => each.kind === "lesson" && each.name === id)
  const own = {
    ...all,
    results: Object.fromEntries(
      Object.entries(progress.scenarios).filter(([name]) => codeInName(name) === undefined || scenarios.has(name)),
    ),
    records: runLog.getState().filter((run) => assignments.some(({ id }) => id === run.assignment)),
    lessons: all.lessons.filter(({ id }) => isLesson(id)),
    runs: all.runs.filter((run) => scenarios.has(scenarioNameIn(run))),
  }
  return handInFile(student, own, assignments)
}
