import type { Sliced } from "../../../../../core/base/slices.ts"
import { micros, plus, seconds, type Micros } from "../../../../../core/base/time.ts"
import type { Input, Saved, SavedBranch } from "../../../../../core/sim/recording.ts"
import { hasPast } from "../../../../scenarios/script/written.ts"
import type { RunningCommand } from "../command-replay.ts"
import type { Turn, Waits } from "../pass.ts"
import { recordedWaits } from "../recorded-waits.ts"
import { waitFor } from "../wait.ts"
import { AwaitedCommands } from "./awaited-commands.ts"
import { rolloutWait } from "./rollout-wait.ts"

const pause = seconds(4)

/** What an input waits for, besides the previous command of its shell. */
export interface Policy {
  /** Whether it waits for every command that may have ended before it. The exams of 0.1.0 name no shells. */
  readonly allCommands?: true
  /** Whether the first action waits for the scenario's setup. */
  readonly setup?: true
  /** Whether a command waits for a rollout, if it would otherwise end differently. */
  readonly rollouts?: true
  /** Whether there is a pause before a lesson's first action and before each mark. */
  readonly pauses?: true
}

/** Guesses the waits of the inputs without milestones. Those that a later release added keep their own. */
export class InferredWaits implements Waits {
  /** Whether `allCommands` would have made an input wait for a further command. */
  hasOverlap = false
  readonly #policy: Policy
  readonly #recorded: Waits
  readonly #saved: Saved
  readonly #commands = new Map<SavedBranch, AwaitedCommands>()

  constructor(saved: Saved, policy: Policy) {
    this.#policy = policy
    this.#recorded = recordedWaits(saved)
    this.#saved = saved
  }

  beforeSaving(turn: Turn): Sliced<Micros> {
    return this.#recorded.beforeSaving(turn)
  }

  *beforeInput(turn: Turn, input: Input): Sliced<Micros> {
    if (input.after) return yield* this.#recorded.beforeInput(turn, input)
    const { replay, branch, at, budget } = turn
    const policy = this.#policy
    const awaited = this.#commandsOn(branch)
    const before = branch.inputs[branch.inputs.indexOf(input) - 1]?.body
    const isFirstAction = before?.type === "play/start"

    // A learner can act during a setup, but not during a scenario's past.
    const setup = isFirstAction && (policy.setup === true || hasPast(before.script))
    const isDoubtful = (command: RunningCommand): boolean =>
      awaited.mayHaveEndedBefore(input, command) && !awaited.hadEndedBefore(input, command)
    const commands = replay.running.filter(
      (each) => awaited.hadEndedBefore(input, each) || (policy.allCommands && isDoubtful(each)),
    )
    const milestones = { setup, commands: commands.map((each) => each.input.number) }
    let wait = yield* waitFor(replay, micros(at - 1), budget, milestones, input)
    if (!this.hasOverlap) {
      yield* replay.runTo(micros(at - 1), () => replay.running.some(isDoubtful))
      this.hasOverlap = replay.running.some(isDoubtful)
    }

    const isNewStep = isFirstAction || input.body.type === "play/mark"
    if (policy.pauses && isNewStep && pause <= budget.left) {
      budget.left -= pause
      wait = plus(wait, pause)
    }

    const recorded = awaited.recordedOutcome(input)
    if (!policy.rollouts || recorded === undefined) return wait
    return plus(wait, yield* rolloutWait(replay, input, plus(at, wait), recorded, budget))
  }

  #commandsOn(branch: SavedBranch): AwaitedCommands {
    const commands = this.#commands.get(branch) ?? new AwaitedCommands(this.#saved, branch)
    this.#commands.set(branch, commands)
    return commands
  }
}
