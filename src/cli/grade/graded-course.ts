import { assignmentsOf } from "../../teaching/lessons/assignments.ts"
import type { Library } from "../../teaching/lessons/contract.ts"
import type { GradedCourse } from "../../worker/grading/sheets/requests.ts"
import { drawAssignment } from "../course/draw.ts"
import { generatedScenario, releasedLessons, releasedPassingValues, releasedScenarios } from "./builtin.ts"

/** A course directory as the class sheet needs it. `accept` adds to the earlier versions that its index accepts. */
export function gradedCourse(library: Library, accept: readonly string[] = []): GradedCourse {
  return {
    id: library.syllabus?.id,
    accept: [...(library.syllabus?.accept ?? []), ...accept],
    assignments: assignmentsOf(library),
    hasSyllabus: library.syllabus !== undefined,
    lessonFiles: async ({ key, name }) => ({ files: library.bundles[key] ?? {}, released: releasedLessons(name) }),
    passingValues: async () => releasedPassingValues(),
    draw: async (assignment, student) => drawAssignment(library, assignment, student),
    generate: async (name) => generatedScenario(name),
    archive: async (name) => releasedScenarios(name),
  }
}
