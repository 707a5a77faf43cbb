// A drill counts for a syllabus only with the seed that the student's name draws. Other seeds are practice.
import type { ScenarioAssignment } from "../../teaching/lessons/contract.ts"
import { assignedSeed } from "../../teaching/practice/assigned.ts"
import { assignmentsIn, library } from "./library.ts"
import { studentStore } from "./student.ts"

/** The student's seed for the drill with that name. Undefined if no syllabus lists it, or no name has been entered. */
export function assignedSeedOf(drill: string): number | undefined {
  const student = studentStore.getState()
  const assignment = assignmentsIn(library.getState()).findLast(
    (each): each is ScenarioAssignment => each.kind === "drill" && each.name === drill,
  )
  return assignment && student !== "" ? assignedSeed(assignment, student) : undefined
}

/** The name under which the result of an assigned run is saved, beside the drill's best result of any seed. */
export const assignedResultName = (drill: string, seed: number): string => `assigned/${drill}/${seed}`
