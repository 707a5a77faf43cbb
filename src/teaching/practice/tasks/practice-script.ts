// What turns a task into practice: hints, repeated checks, and no hurry.
import type { WrittenScript, WrittenTask } from "../../../world/scenarios/script/written.ts"

/** The longest time limit that a scenario can have. */
const practiceMinutes = 600

type PracticeFields<Task> = Pick<WrittenScript, "title" | "practice" | "minutes" | "passPercent" | "hints"> & {
  readonly tasks: readonly Task[]
}

/** The fields of a script in which the task is practised. Its explanation is the last hint. */
export const practiceFields = <Task extends Pick<WrittenTask, "title" | "explanation">>(
  task: Task,
  hint = "",
): PracticeFields<Task> => ({
  title: task.title,
  practice: true,
  minutes: practiceMinutes,
  passPercent: 100,
  tasks: [task],
  hints: [hint, task.explanation ?? ""].filter((text) => text !== "").map((text) => ({ text })),
})

/** One task of an exam that is not from the bank. Its setup cannot be told from the others', so all of it runs. */
export function practiceScriptOf(
  { exam: _exam, description: _description, ...script }: WrittenScript,
  name: string,
): WrittenScript | undefined {
  const task = script.tasks?.find((each) => each.name === name)
  return task && { ...script, ...practiceFields(task), taskSet: `review-${name}`, diagram: { messages: "none" } }
}
