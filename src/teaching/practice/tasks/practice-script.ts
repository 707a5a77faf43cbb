// What turns a task into practice: hints, repeated checks, and no hurry.
import { listAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"

/** The longest time limit that a scenario can have. */
const practiceMinutes = 600

/** The fields of a script in which the task is practised. Its explanation is the last hint. */
export const practiceFields = (task: JsonObject, hint = ""): JsonObject => ({
  title: textAt(task, "title"),
  practice: true,
  minutes: practiceMinutes,
  passPercent: 100,
  tasks: [task],
  hints: [hint, textAt(task, "explanation")].filter((text) => text !== "").map((text) => ({ text })),
})

/** One task of an exam that is not from the bank. Its setup cannot be told from the others', so all of it runs. */
export function practiceScriptOf(
  { exam: _exam, description: _description, ...script }: JsonObject,
  name: string,
): JsonObject | undefined {
  const task = listAt(script, "tasks").find((each) => each["name"] === name)
  return task && { ...script, ...practiceFields(task), taskSet: `review-${name}`, diagram: { messages: "none" } }
}
