// Each attempt at a task is stored among the results of scenarios, under a name of its own. Every release that reads
// progress therefore keeps it, and merging two files keeps the attempts of both.

export interface Attempt {
  readonly task: string
  /** Whether it got full points. */
  readonly passed: boolean
  readonly endedAt: number
}

/** The name under which an attempt is stored. Repeating a set with the same seed keeps the better attempt. */
export const attemptName = (task: string, seed: number): string => `task/${task}/${seed}`

export const attemptsIn = (results: Readonly<Record<string, Omit<Attempt, "task">>>): readonly Attempt[] =>
  Object.entries(results).flatMap(([name, { passed, endedAt }]) => {
    const task = /^task\/([^/]+)\/\d+$/.exec(name)?.[1]
    return task === undefined ? [] : [{ task, passed, endedAt }]
  })
