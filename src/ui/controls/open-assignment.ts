import type { Assignment } from "../../teaching/lessons/contract.ts"
import { openLesson } from "./lesson-runner.ts"

export async function openAssignment(assignment: Assignment): Promise<void> {
  if (assignment.kind === "lesson") return openLesson(assignment.key)
  const { chooseAssigned } = await import("./scenario.ts")
  await chooseAssigned(assignment)
}
