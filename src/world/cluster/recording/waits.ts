// A recording does not say when a command ended. This infers from its inputs and outcomes what the user had waited for.
import type { Input, Saved, SavedBranch } from "../../../core/sim/recording.ts"
import { isTerminalInput } from "../../../machine/shell/terminal.ts"
import { inputsOf } from "./branch-inputs.ts"
import type { RunningCommand } from "./command-replay.ts"

/** Whether the user had waited for a command. "maybe" if it did end, but at an unknown time. */
export type Waited = "yes" | "maybe" | "no"

/** What the user had waited for on one branch of a recording. */
export class Waits {
  readonly #branch: SavedBranch
  /** Whether each command had ended at the saved moment, for those that the outcomes cover. */
  readonly #hadEnded = new Map<Input, boolean>()
  /** The last input that the outcomes cover. */
  readonly #lastCovered: number
  /** The number of the last input to each command, such as its Ctrl-C. The command was running until then. */
  readonly #lastInputTo = new Map<string, number>()

  constructor(saved: Saved, branch: SavedBranch) {
    const { outcomes } = saved
    const inputs = inputsOf(saved, branch.id)
    const covered = inputsOf(saved, saved.branch).filter((input, i) => input.at <= saved.now && input === inputs[i])
    this.#branch = branch
    this.#lastCovered = covered.at(-1)?.number ?? 0
    if (outcomes) for (const input of covered) this.#hadEnded.set(input, input.number in outcomes.actions)
    for (const { body, number } of inputs) if (isTerminalInput(body)) this.#lastInputTo.set(body.run, number)
  }

  beforeSaving({ input }: RunningCommand): Waited {
    return this.#hadEnded.get(input) ? "yes" : "no"
  }

  before({ to, number, body }: Input, command: RunningCommand): Waited {
    const typed = isTerminalInput(body) ? body : undefined
    const isAnswer = typed?.type === "terminal/edited" || typed?.type === "terminal/downloaded"
    if (isAnswer && typed.run === command.run) return command.isAsking ? "no" : "yes"

    const hadEnded = this.#hadEnded.get(command.input)
    const getsLaterInput = (this.#lastInputTo.get(command.run) ?? 0) >= number
    if (getsLaterInput || (hadEnded === false && number <= this.#lastCovered)) return "no"

    const shell = typed?.type === "terminal/line" && to === command.input.to ? typed.shell : undefined
    // A shell takes one line at a time, but a rewind returns to the prompt while the parent branch's command runs on.
    const isPredecessor = shell !== undefined && shell === command.shell && this.#branch.inputs.includes(command.input)
    if (isPredecessor) return "yes"
    return hadEnded ? "maybe" : "no"
  }
}
