// What became of each task of a practice session.
import { attemptName, attemptsIn, type Attempt } from "./attempts.ts"
import type { Bank } from "./bank.ts"
import { guidedNameOf, type TaskSetCode } from "./code.ts"
import { drawTasks } from "./draw.ts"
import { fillTasks } from "./fill.ts"
import { memoryOf } from "./schedule.ts"

export interface PractisedTask {
  /** The name that opens it. */
  readonly name: string
  readonly title: string
  /** A task whose solution was opened has failed. */
  readonly outcome: "solved" | "failed" | "skipped"
  /** In how many days it is due again. Undefined if it was skipped. */
  readonly days: number | undefined
}

const dayMillis = 24 * 3_600_000

/** `results` are the learner's results of scenarios, by name. */
export function summaryOf(
  bank: Bank,
  set: TaskSetCode,
  results: Readonly<Record<string, Omit<Attempt, "task">>>,
  now: number,
): readonly PractisedTask[] {
  const attempts = attemptsIn(results)
  return drawTasks(bank, set).flatMap((drawn, i) =>
    fillTasks([drawn], set.seed, i).map(({ task: { id }, fields: { title } }) => {
      const result = results[attemptName(id, set.seed)]
      const memory = result && memoryOf(attempts.filter(({ task }) => task === id))
      return {
        name: guidedNameOf({ set, number: i + 1 }),
        title,
        outcome: result ? (result.passed ? "solved" : "failed") : "skipped",
        days: memory && Math.max(1, Math.round((memory.dueAt - now) / dayMillis)),
      }
    }),
  )
}
