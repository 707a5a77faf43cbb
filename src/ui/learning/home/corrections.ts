// Finds the work that the class sheet will grade by other checks than the student had. It compares as the sheet does.
import { textAt } from "../../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { isBuiltinKey, savedNameOf } from "../../../teaching/lessons/assignments.ts"
import type { Assignment, LessonAssignment } from "../../../teaching/lessons/contract.ts"
import { clustersOf, earnedTasks } from "../../../teaching/lessons/progress.ts"
import { checkOf } from "../../../teaching/lessons/renames.ts"
import { nameInId } from "../../../teaching/lessons/step-ids.ts"
import { countingRuns, drawOf, type RunAssignment } from "../../../worker/grading/sheets/attempts.ts"
import { attemptStartIn, scenarioNameIn } from "../../../worker/grading/sheets/runs.ts"
import { readScenario } from "../../cluster/engine/connection.ts"
import { inputBodies } from "../../cluster/saving/label.ts"
import { importedAs, library } from "../course/library.ts"
import type { Work } from "../course/work.ts"
import { lessonOf } from "../lesson/runner/load-lesson.ts"
import { drawAssignment } from "../practice/draw-assignment.ts"

/** The ids of the assignments whose checks or set-up have changed since the student worked on them. */
export async function correctedAssignments(assignments: readonly Assignment[], work: Work): Promise<readonly string[]> {
  const ids: string[] = []
  for (const assignment of assignments.filter(canBeEdited)) {
    const isCorrected =
      assignment.kind === "lesson" ? hasOtherChecks(assignment, work) : hasOtherRules(assignment, work)
    if (await isCorrected) ids.push(assignment.id)
  }
  return ids
}

/** Built-in material is graded in the version that the student had, and an incident's code fixes its checks. */
function canBeEdited(assignment: Assignment): boolean {
  if ("pool" in assignment) return assignment.kind === "exam"
  const isOfSite = library.getState().catalog?.syllabus !== undefined
  return importedAs(assignment.key) !== undefined || (isOfSite && !isBuiltinKey(assignment.key))
}

async function hasOtherChecks({ name }: LessonAssignment, { progress, clusters }: Work): Promise<boolean> {
  const record = progress.journeys[name]
  const goals = Object.keys(record ? earnedTasks(record) : {}).map(nameInId)
  const lesson = goals.length > 0 ? await lessonOf(name) : undefined
  if (!record || !lesson) return false
  const scriptsIn = (id: string): readonly JsonObject[] =>
    clusters
      .filter((cluster) => cluster.id === id)
      .flatMap(inputBodies)
      .flatMap((body) =>
        /^play\/(start|update)$/.test(textAt(body, "type")) && isObject(body["script"]) ? [body["script"]] : [],
      )
  const scripts = clustersOf(record).flatMap(scriptsIn)
  return goals.some((goal) =>
    scripts.some((script) => ![undefined, checkOf(lesson.script, goal)].includes(checkOf(script, goal))),
  )
}

async function hasOtherRules(assignment: RunAssignment, { student = "", clusters, runs = [] }: Work): Promise<boolean> {
  // A run without a record has 0.
  const starts = [
    0,
    ...countingRuns({ assignment, runs }, drawOf(assignment, student)).map(({ startedAt }) => startedAt),
  ]
  const own = clusters.filter(
    (each) => scenarioNameIn(each) === savedNameOf(assignment) && starts.includes(attemptStartIn(each)),
  )
  const draw = own.length > 0 ? await drawAssignment(assignment, student) : undefined
  const recordings = own.map(({ saved }) => saved)
  const read = draw && (await readScenario(draw.files[draw.file] ?? "", draw.files, recordings))
  return read?.hasChanged === true
}
