import { join } from "node:path"
import { readBank, type Bank } from "../../teaching/practice/tasks/bank.ts"
import { builtinLessons, filesIn } from "../lesson-folders.ts"

/** The built-in bank, with the tasks in `directory` added. */
export const loadBank = (directory?: string): Bank =>
  readBank({
    ...filesIn(join(builtinLessons, "practice", "tasks")),
    ...(directory === undefined ? {} : filesIn(directory)),
  })
