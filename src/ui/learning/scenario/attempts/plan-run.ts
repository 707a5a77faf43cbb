// Decides what a run that is about to start is for the student's course.
import { savedNameOf } from "../../../../teaching/lessons/assignments.ts"
import type { IncidentAssignment } from "../../../../teaching/lessons/contract.ts"
import { assignedSeed } from "../../../../teaching/practice/assigned.ts"
import { codeInName, parseCode, scenarioNameOf } from "../../../../teaching/practice/incidents/code.ts"
import {
  debriefRule,
  displacedBy,
  drawOf,
  hadSeenAnswer,
  nextRun,
  numberOf,
  type Displacement,
  type RunAssignment,
} from "../../../../worker/grading/sheets/attempts.ts"
import type { RunRecord } from "../../../../worker/protocol/class-sheet.ts"
import type { ScenarioSetup } from "../../../../worker/protocol/lesson.ts"
import type { AttemptStamp } from "../../../../worker/protocol/scenario.ts"
import { isEmbedded } from "../../../platform/is-embedded.ts"
import { assignmentsIn, library, loadLibrary } from "../../course/library.ts"
import { nextLogTime, runLog } from "../../course/run-log.ts"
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

interface PlannedAttempt {
  /** For the run's recording. */
  readonly stamp: AttemptStamp
  /** For the log. */
  readonly record: RunRecord
  readonly displaces: Displacement | undefined
}

/** Undefined if the course does not assign the scenario. */
export async function planRun(
  setup: ScenarioSetup,
  examStudent: string | undefined,
): Promise<PlannedAttempt | undefined> {
  const found = await findAssigned(setup)
  if (!found) return undefined
  const { assignment, name } = found
  const history = { assignment, runs: runLog.getState() }
  const draw = drawOfRun(assignment, setup.seed, examStudent)
  const begun = { startedAt: nextLogTime(), number: numberOf(history, nextRun(draw)) }
  const record = { ...begun, assignment: assignment.id, scenario: name, draw }
  return {
    stamp: {
      ...begun,
      ...(hadSeenAnswer(history, nextRun(draw)) && { sawAnswer: true }),
      ...(debriefRule(assignment) !== "after-run" && { withholdsDebrief: true }),
    },
    record,
    displaces: displacedBy(history, record),
  }
}
