// Which assignment of the student's course a scenario belongs to, and whose work a run of it is.
import { savedNameOf } from "../../../../teaching/lessons/assignments.ts"
import type { IncidentAssignment } from "../../../../teaching/lessons/contract.ts"
import { assignedSeed } from "../../../../teaching/practice/assigned.ts"
import { codeInName, parseCode, scenarioNameOf } from "../../../../teaching/practice/incidents/code.ts"
import { drawOf, type RunAssignment } from "../../../../worker/grading/sheets/attempts.ts"
import type { ScenarioSetup } from "../../../../worker/protocol/lesson.ts"
import { isEmbedded } from "../../../platform/is-embedded.ts"
import { assignmentsIn, library, loadLibrary } from "../../course/library.ts"
import { studentStore } from "../../course/student.ts"

type Named = Pick<ScenarioSetup, "name" | "script">

/** The name of the scenario that a student draws for an incident. */
export async function incidentNameOf(assignment: IncidentAssignment, student: string): Promise<string> {
  const { assignedIncident, catalogueOf } = await import("../../practice/incident-catalogue.ts")
  return scenarioNameOf(assignedIncident(await catalogueOf(assignment.pool.edition), assignment, student).code)
}

/**
 * The assignment that a scenario belongs to, and the scenario's name there. One from a link has only its title or its
 * code. An embed stores nothing, so it cannot count attempts.
 */
export async function findAssigned({
  name,
  script,
}: Named): Promise<{ readonly assignment: RunAssignment; readonly name: string } | undefined> {
  if (isEmbedded) return undefined
  await loadLibrary()
  const all = assignmentsIn(library.getState()).filter((each) => each.kind !== "lesson")
  const code = codeInName(name) ?? parseCode(script.diagnosis?.incident ?? "")
  if (code) {
    const drawn = scenarioNameOf(code)
    for (const assignment of all.filter((each) => each.kind === "incident"))
      if ((await incidentNameOf(assignment, studentStore.getState())) === drawn) return { assignment, name: drawn }
    return undefined
  }
  // A task that is reopened from an exam is never graded.
  const listed = script.practice ? [] : all.filter(({ kind }) => kind !== "incident")
  const assignment =
    listed.findLast((each) => savedNameOf(each) === name) ?? listed.findLast(({ title }) => title === script.title)
  return assignment && { assignment, name: savedNameOf(assignment) }
}

/** Whose work a run with this seed is. `examStudent` is the name under which it is taken as an exam. */
export function drawOfRun(assignment: RunAssignment, seed: number, examStudent?: string): string {
  if (examStudent !== undefined) return drawOf(assignment, examStudent)
  const student = studentStore.getState()
  const isOwn =
    assignment.kind === "incident" || (assignment.kind === "drill" && seed === assignedSeed(assignment, student))
  return isOwn && student !== "" ? drawOf(assignment, student) : ""
}
