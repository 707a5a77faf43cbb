// A user acts on what they have seen: the prompt has returned, or a goal has been ticked. Each input stores what had
// happened since the input before it, so that an engine with other timings can wait for the same things (retiming/).
import { deepFreeze } from "../../../core/base/freeze.ts"
import { optional, record } from "../../../core/base/shape/record.ts"
import { booleanShape, integerShape, text } from "../../../core/base/shape/scalars.ts"
import { list, type Shape } from "../../../core/base/shape/shape.ts"
import type { Inspectable } from "../../../core/sim/kernel-api.ts"
import type { Input, Milestones } from "../../../core/sim/recording.ts"
import { isSimulatingPast, runnerStateIn, type RunState } from "../../scenarios/run-state.ts"
import { outcomeOf } from "../outcomes.ts"
import { inputsMax } from "./limits.ts"

export const milestonesShape: Shape<Milestones> = record({
  commands: optional(list(integerShape(1, inputsMax), { max: inputsMax })),
  goals: optional(list(text({ max: 400 }), { max: 1_000 })),
  setup: optional(booleanShape),
})

/** Whether a scenario has finished its setup and its past, and its clock runs. */
export const isSetUp = (run: RunState): boolean => run.startedAt !== undefined && !isSimulatingPast(run)

/** The milestones that the cluster has reached, and that none of its `inputs` lists yet. */
export function newMilestones(kernel: Inspectable, inputs: readonly Input[]): Milestones {
  const listedCommands = new Set(inputs.flatMap(({ after }) => after?.commands ?? []))
  const commands = inputs
    .filter((input) => !listedCommands.has(input.number) && outcomeOf(kernel, input) !== undefined)
    .map(({ number }) => number)

  // Each scenario has its own setup and goals.
  const inRun = inputs.slice(inputs.findLastIndex(({ body }) => body.type === "play/start") + 1)
  const run = runnerStateIn(kernel)?.runState
  const listedGoals = new Set(inRun.flatMap(({ after }) => after?.goals ?? []))
  const goals = [...(run?.goals.entries() ?? [])]
    .filter(([name, { state }]) => state === "passed" && !listedGoals.has(name))
    .map(([name]) => name)
  const setup = run !== undefined && isSetUp(run) && !inRun.some(({ after }) => after?.setup)

  return deepFreeze({
    ...(commands.length > 0 && { commands }),
    ...(goals.length > 0 && { goals }),
    ...(setup && { setup }),
  })
}

/** `kept` is a part of `recorded`. Each of its inputs also gets the milestones of those left out just before it. */
export function withSkippedMilestones(recorded: readonly Input<unknown>[], kept: readonly Input[]): readonly Input[] {
  return kept.map((input, i) => {
    // An input's number is its position, from 1.
    const since = recorded.slice(kept[i - 1]?.number ?? 0, input.number).flatMap(({ after }) => after ?? [])
    if (!input.after || since.length === 1) return input
    const commands = since.flatMap((each) => each.commands ?? [])
    const goals = since.flatMap((each) => each.goals ?? [])
    return { ...input, after: { commands, goals, setup: since.some(({ setup }) => setup) } }
  })
}
