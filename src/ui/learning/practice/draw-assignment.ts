import { drawScenario, type Draw } from "../../../teaching/lessons/assignments.ts"
import type { Assignment, LessonAssignment } from "../../../teaching/lessons/contract.ts"
import { bundleOf } from "../course/library.ts"

/**
 * The scenario that a student gets. Undefined, with an error on the course home, if its files cannot be loaded. Throws
 * if the assignment's pool cannot supply one.
 */
export async function drawAssignment(
  assignment: Exclude<Assignment, LessonAssignment>,
  student: string,
): Promise<Draw | undefined> {
  if (assignment.kind === "incident") {
    const { catalogueOf, drawIncident } = await import("./incident-catalogue.ts")
    return drawIncident(await catalogueOf(assignment.pool.edition), assignment, student)
  }
  if ("pool" in assignment) {
    const { bankOf, drawExam } = await import("./bank.ts")
    return drawExam(await bankOf(assignment.pool.edition), assignment, student)
  }
  const files = await bundleOf(assignment.key)
  return files && drawScenario(assignment, files, student)
}
