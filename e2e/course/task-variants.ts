import type { BankTask } from "../../src/teaching/practice/tasks/bank.ts"
import { latestEdition } from "../../src/teaching/practice/editions.ts"
import { generateTaskSet, type TaskSet } from "../../src/teaching/practice/tasks/generate.ts"

/** The task alone, as often as it takes for every choice of every variable to occur. The names are the same in each. */
export function variantsOf(task: BankTask): readonly TaskSet[] {
  const variables = Object.entries(task.variables)
  return Array.from({ length: Math.max(...variables.map(([, choices]) => choices.length)) }, (_, i) => {
    const narrowed = Object.fromEntries(variables.map(([name, choices]) => [name, [choices[i % choices.length]!]]))
    return generateTaskSet([{ ...task, variables: narrowed }], {
      kind: "practice",
      ids: [task.id],
      edition: latestEdition,
      seed: 2,
    })
  })
}
