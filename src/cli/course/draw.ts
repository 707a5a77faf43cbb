import { problemText, type ScenarioFile } from "../../world/cluster/scenario-file.ts"
import { drawScenario, type Draw } from "../../teaching/lessons/assignments.ts"
import type { Assignment, LessonAssignment, Library } from "../../teaching/lessons/contract.ts"
import { drawIncident } from "../../teaching/practice/incidents/assigned.ts"
import { drawExam } from "../../teaching/practice/tasks/assigned.ts"
import { studentSeed } from "../../world/scenarios/exam.ts"
import { loadCatalogue } from "../incident/catalogue.ts"
import { loadBank } from "../tasks/bank.ts"
import { readJudgedScenario } from "../../world/cluster/judged-scenario.ts"
import { isExamScript } from "../../world/scenarios/script/written.ts"

/** The scenario that a student gets. Throws if the assignment's pool cannot supply one. */
export function drawAssignment(
  { bundles }: Pick<Library, "bundles">,
  assignment: Exclude<Assignment, LessonAssignment>,
  student: string,
): Draw {
  if (assignment.kind === "incident") return drawIncident(loadCatalogue(assignment.pool.edition), assignment, student)
  if ("pool" in assignment) return drawExam(loadBank(assignment.pool.edition), assignment, student)
  return drawScenario(assignment, bundles[assignment.key] ?? {}, student)
}

/** Throws if the draw's scenario is invalid. */
export function scenarioOf({ file, files }: Draw): ScenarioFile {
  const read = readJudgedScenario(files[file] ?? "", (name) => (Object.hasOwn(files, name) ? files[name] : undefined))
  if ("problems" in read) throw new Error(read.problems.map((problem) => problemText(file, problem)).join("\n"))
  return read.scenario
}

/** The seed with which the page runs a student's draw. */
export const seedOf = (draw: Draw, { script, seed }: ScenarioFile, student: string): number =>
  isExamScript(script) ? studentSeed(student, seed) : (draw.seed ?? seed)
