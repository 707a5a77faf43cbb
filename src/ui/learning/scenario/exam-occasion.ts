export type Occasion = "exam" | "test" | "practice"

/** What a timed scenario is called, given the name of its task set. Only the task bank writes tests and practice. */
export function occasionOf(taskSet = ""): Occasion {
  if (taskSet.startsWith("practice-")) return "practice"
  return taskSet.startsWith("test-") ? "test" : "exam"
}
