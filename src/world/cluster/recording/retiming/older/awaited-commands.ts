import type { Input, Saved, SavedBranch } from "../../../../../core/sim/recording.ts"
import { isTerminalInput } from "../../../../../machine/shell/terminal.ts"
import { inputsOf } from "../../branch-inputs.ts"
import type { RunningCommand } from "../command-replay.ts"

/** Infers from the inputs and outcomes of one branch which commands the user had waited for. */
export class AwaitedCommands {
  readonly #branch: SavedBranch
  /** The input of the parent branch that directly followed the fork, as it does after an undo. */
  readonly #undone: Input | undefined
  /** Whether each command had ended at the saved moment, for those that the outcomes cover. */
  readonly #hadEnded = new Map<Input, boolean>()
  readonly #outcomes: Saved["outcomes"]
  /** The last input that the outcomes cover. */
  readonly #lastCovered: number
  /** The number of the last input to each command, such as its Ctrl-C. The command was running until then. */
  readonly #lastInputTo = new Map<string, number>()

  constructor(saved: Saved, branch: SavedBranch) {
    const { outcomes } = saved
    const inputs = inputsOf(saved, branch.id)
    const covered = inputsOf(saved, saved.branch).filter((input, i) => input.at <= saved.now && input === inputs[i])
    const nextOfParent = inputsOf(saved, branch.parent ?? 0)[branch.shared]
    this.#branch = branch
    this.#outcomes = outcomes
    this.#undone = nextOfParent && nextOfParent.at <= branch.forkedAt + 1 ? nextOfParent : undefined
    this.#lastCovered = covered.at(-1)?.number ?? 0
    if (outcomes) for (const input of covered) this.#hadEnded.set(input, input.number in outcomes.actions)
    for (const { body, number } of inputs) if (isTerminalInput(body)) this.#lastInputTo.set(body.run, number)
  }

  /** How a command ended, if the recording says. */
  recordedOutcome(input: Input): string | undefined {
    return this.#hadEnded.get(input) ? this.#outcomes?.actions[input.number] : undefined
  }

  /** Whether the command had ended by the saved moment, and so possibly before `input`, in whichever shell that was. */
  mayHaveEndedBefore({ number }: Input, command: RunningCommand): boolean {
    const getsLaterInput = (this.#lastInputTo.get(command.run) ?? 0) >= number
    return !getsLaterInput && this.#hadEnded.get(command.input) === true
  }

  /** Whether the command had probably ended when the user entered `input`. */
  hadEndedBefore(input: Input, command: RunningCommand): boolean {
    const { number, body } = input
    const hadEnded = this.#hadEnded.get(command.input)
    const getsLaterInput = (this.#lastInputTo.get(command.run) ?? 0) >= number
    if (getsLaterInput || (hadEnded === false && number <= this.#lastCovered)) return false

    const isBeforeFork = !this.#branch.inputs.includes(command.input)
    // A rewind returns to the prompt while the command runs on, so ask whether the parent branch had got past it.
    const wasRewoundInto = isBeforeFork && !(this.#undone && followsInShell(this.#undone, command))
    if (followsInShell(input, command) && !wasRewoundInto) return true
    // Without outcomes, as in the state of a SCORM package, a guess cannot be checked. Students submit at the prompt.
    const isLastAction = this.#lastInputTo.get(command.run) === number - 1
    return hadEnded === undefined && body.type === "play/submit" && isLastAction
  }
}

/** The ID of a command is that of the page load that entered it, and a counter. */
const pageLoadOf = (run: string): string => run.replace(/\d+$/, "")

/** A shell takes one line at a time, unless a reload has returned it to the prompt. */
const followsInShell = ({ to, body }: Input, { input, run, shell }: RunningCommand): boolean =>
  body.type === "terminal/line" &&
  to === input.to &&
  shell !== undefined &&
  body.shell === shell &&
  pageLoadOf(body.run) === pageLoadOf(run)
