// A drill counts for a syllabus only with the seed that the student's name draws. Other seeds are practice.
import type { ScenarioAssignment } from "../../../teaching/lessons/contract.ts"
import { assignedSeed } from "../../../teaching/practice/assigned.ts"
import { assignmentsIn, library } from "../course/library.ts"
import { studentStore } from "../course/student.ts"
import { codeInName } from "../../../teaching/practice/incidents/code.ts"
import { savedNameOf } from "../../../teaching/lessons/assignments.ts"

/** The student's seed for the drill with that name. Undefined if no syllabus lists it, or no name has been entered. */
export function assignedSeedOf(drill: string): number | undefined {
  const student = studentStore.getState()
  const assignment = assignmentsIn(library.getState()).findLast(
    (each): each is ScenarioAssignment => each.kind === "drill" && each.name === drill,
  )
  return assignment && student !== "" ? assignedSeed(assignment, student) : undefined
}

/** Whether a scenario may count for a grade. It then has no author's controls, which would give its answer away. */
export const isGraded = (scenario: string): boolean =>
  assignmentsIn(library.getState()).some((each) => {
    if (each.kind === "incident") return codeInName(scenario) !== undefined
    return each.kind !== "lesson" && savedNameOf(each) === scenario
  })
