// Tasks that Orrery did for the learner. Progress has them for the page, and the recording has them for the grader.
import { doneForPrefix } from "../../world/scenarios/inputs.ts"

/** The fields of a lesson's record that say so. */
interface Attempt {
  readonly attempts: number
  readonly doneFor?: Readonly<Record<string, number>> | undefined
  readonly steps?: readonly string[] | undefined
}

/** Whether the learner had the task with this step id done for them in the current attempt. */
export const isDoneFor = ({ doneFor, attempts }: Attempt, task: string | undefined): boolean =>
  task !== undefined && doneFor?.[task] === attempts

/** The same for the step at a position. */
export const isStepDoneFor = (record: Attempt, position: number): boolean => isDoneFor(record, record.steps?.[position])

/** The step ids of the tasks that were done for the learner in the current attempt. */
export const tasksDoneFor = (record: Attempt): readonly string[] =>
  Object.keys(record.doneFor ?? {}).filter((task) => isDoneFor(record, task))

export const withDoneFor = ({ doneFor, attempts }: Attempt, task: string): NonNullable<Attempt["doneFor"]> => ({
  ...doneFor,
  [task]: attempts,
})

/** The answer that says so in a recording. */
export const doneForAnswer = (task: string): { readonly id: string; readonly answer: string } => ({
  id: doneForPrefix + task,
  answer: "yes",
})
