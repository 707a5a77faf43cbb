import type { Assignment } from "../../teaching/lessons/contract.ts"
import { openLesson } from "./lesson-runner.ts"
import { returnToScenario } from "../course/navigate.ts"
import { switchToCluster } from "../saved-clusters/autosave.ts"

export async function openAssignment(assignment: Assignment): Promise<void> {
  if (assignment.kind === "lesson") return openLesson(assignment.key)
  const { chooseAssigned } = await import("./scenario.ts")
  await chooseAssigned(assignment)
}

/** Continues the drill, incident or exam in a saved cluster. An exam's clock waits for the student. */
export async function resumeRun({ kind }: Assignment, cluster: string): Promise<void> {
  if (await switchToCluster(cluster, kind !== "exam")) returnToScenario()
}
