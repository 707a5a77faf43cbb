import { latestEdition } from "../../teaching/practice/editions.ts"
import { readBank, type Bank } from "../../teaching/practice/tasks/bank.ts"
import { builtinTemplates } from "../../tooling/archive/editions.ts"
import { filesIn } from "../lesson-folders.ts"

const builtin: Record<number, Bank> = {}

/** An edition's bank, with the tasks in `directory` added. */
export function loadBank(edition = latestEdition, directory?: string): Bank {
  if (directory === undefined) return (builtin[edition] ??= readBank(builtinTemplates("tasks", edition)))
  return readBank({ ...builtinTemplates("tasks", edition), ...filesIn(directory) })
}
