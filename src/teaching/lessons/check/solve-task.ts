// How the literal learner does one task.
import { minutes, type Micros } from "../../../core/base/time.ts"
import { groupAt } from "../lesson-state.ts"
import type { Action } from "./actions.ts"
import type { Learner } from "./learner.ts"
import { perform, runShown, tryAction, type Coach } from "./perform.ts"

/** What a solution does beyond following the text, by the position of the task. */
export type OwnActions = ReadonlyMap<number, readonly Action[]>

export interface Approach {
  readonly ownActions: OwnActions
  readonly coach?: Coach | undefined
}

export interface Outcome {
  readonly passed: boolean
  /** The commands that did not do what the text expects. */
  readonly problems: readonly string[]
}

/** Plays a solution, as far as is needed to see at which task it does what. */
export function ownActionsOf(learner: Learner, actions: readonly Action[]): OwnActions {
  const isOwn = ({ type }: Action): boolean => !["follow", "wait", "answer", "attack", "expect"].includes(type)
  const byTask = new Map<number, readonly Action[]>()
  for (const action of actions.slice(0, actions.findLastIndex(isOwn) + 1)) {
    perform(learner, action)
    const { position } = learner
    if (isOwn(action) && position !== undefined) byTask.set(position, [...(byTask.get(position) ?? []), action])
  }
  return byTask
}

/** Runs the commands of these steps, and returns their problems. */
export const runSteps = (learner: Learner, positions: readonly number[], coach?: Coach): readonly string[] =>
  positions
    .flatMap((position) => learner.commandsAt(position))
    .map((shown) => runShown(learner, shown, coach))
    .filter((problem) => problem !== "")

/** Runs the commands of the open task and its hints. The solution stands in for what the task says only in words. */
export function solveTask(learner: Learner, { ownActions, coach }: Approach, timeout?: Micros): Outcome {
  const position = learner.position ?? -1
  const own = ownActions.get(position) ?? []
  const act = (): void => {
    for (const action of own) tryAction(learner, action)
    learner.restoreMarks()
  }
  // A click, such as on a rewind link, goes with the task's commands. Other commands are an alternative to them.
  const isAlternative = own.some(({ type }) => type === "command" || type === "apply")
  if (!isAlternative) act()
  const group = groupAt(learner.lesson, position)
  const problems = runSteps(learner, group, coach)
  const canWait = learner.step?.type === "check" && group.some((each) => learner.commandsAt(each).length > 0)
  if (isAlternative && !(canWait && learner.awaitGoal(minutes(1)))) act()
  return { passed: learner.awaitGoal(timeout), problems }
}
