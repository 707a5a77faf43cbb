// The task bank and its generator. Import this module on demand.
import { readBank, type Bank } from "../../../teaching/practice/tasks/bank.ts"
import { byEdition } from "./editions.ts"

export { drawExam } from "../../../teaching/practice/tasks/assigned.ts"
export { generateTaskSet } from "../../../teaching/practice/tasks/generate.ts"
export { generateGuidedTask } from "../../../teaching/practice/tasks/guided.ts"
export { summaryOf } from "../../../teaching/practice/tasks/summary.ts"
export { chooseSession, leastFamiliar } from "../../../teaching/practice/tasks/schedule.ts"

/** The latest edition. */
export const bank: Bank = readBank(
  import.meta.glob<string>("./**/*.yaml", {
    base: "../../../../lessons/practice/tasks",
    query: "?raw",
    import: "default",
    eager: true,
  }),
)

export const bankOf: (edition: number) => Promise<Bank> = byEdition("tasks", bank, readBank)
