import { assert } from "../../../../core/base/assert.ts"
import type { Sliced } from "../../../../core/base/slices.ts"
import { micros, minutes, plus, type Micros } from "../../../../core/base/time.ts"
import type { CommitTime } from "../../../../core/sim/commit-times.ts"
import type { Setup } from "../../../../core/sim/kernel-api.ts"
import type { Input, Saved, SavedBranch } from "../../../../core/sim/recording.ts"
import { inputsOf } from "../branch-inputs.ts"
import { CommandReplay } from "./command-replay.ts"
import type { Redating } from "./commits/redating.ts"
import { delayedInputTime, delayedTime, type Delay, type Delays } from "./delays.ts"
import { WaitBudget } from "./wait.ts"

/** How long after its recorded time a commit is awaited. */
const commitDelayMax = minutes(2)
/** How long after a branch's last input its commits are awaited. No input can quote a later one. */
const commitWaitMax = minutes(10)

/** The replay of a branch, just before something that may have to wait. */
export interface Turn {
  readonly replay: CommandReplay
  readonly branch: SavedBranch
  /** The recorded time, plus the delays so far. The replay must stay before an input's. */
  readonly at: Micros
  readonly budget: WaitBudget
}

/** Says how much later than its turn an input, or the saved moment, must come. */
export interface Waits {
  beforeInput(turn: Turn, input: Input): Sliced<Micros>
  beforeSaving(turn: Turn): Sliced<Micros>
}

/** How far the replay of a branch has come. */
interface Position {
  readonly replay: CommandReplay
  readonly delays: Delay[]
}

const copyOf = ({ replay, delays }: Position): Position => ({ replay: replay.fork(), delays: [...delays] })

/**
 * One replay of all branches of a recording, which finds their delays. It sends the inputs one at a time, and asks
 * `waits` before each. A branch begins from its parent's replay, so it inherits the delays before its fork. Without
 * `waits`, nothing moves, and the pass only dates the commits.
 */
export class Pass {
  /** The commits of each branch, as far as it had to be replayed. */
  readonly commits = new Map<number, readonly CommitTime[]>()
  readonly #redating: Redating
  readonly #saved: Saved
  readonly #setup: Setup
  readonly #waits: Waits | undefined
  readonly #budget = new WaitBudget()
  /** The last input that each branch shares with its parent, and the position after each of these. */
  readonly #lastShared: ReadonlyMap<SavedBranch, Input | undefined>
  readonly #forks = new Map<Input | undefined, Position>()
  /** The input that follows the saved moment, if that lies in the past. */
  readonly #firstAfterSaving: Input | undefined
  #beforeSaving: (Position & { readonly branch: SavedBranch }) | undefined

  constructor(saved: Saved, setup: Setup, waits: Waits | undefined, redating: Redating) {
    this.#saved = saved
    this.#setup = { ...setup, unhashed: true, dateCommit: redating.date }
    this.#redating = redating
    this.#waits = waits
    this.#lastShared = new Map(saved.branches.map((branch) => [branch, inputsOf(saved, branch.id)[branch.shared - 1]]))
    this.#firstAfterSaving = inputsOf(saved, saved.branch).find(({ at }) => at > saved.now)
  }

  *run(): Sliced<Delays | undefined> {
    const delays: Record<number, readonly Delay[]> = {}
    for (const branch of this.#saved.branches) delays[branch.id] = yield* this.#delaysOf(branch)
    return Object.values(delays).flat().length > 0 ? delays : undefined
  }

  /** The replay of the shown branch, somewhere before the saved moment. Call `run` first, and then run this further. */
  replayBeforeSaving(): CommandReplay {
    assert(this.#beforeSaving, "the pass has run")
    const { replay, branch, delays } = this.#beforeSaving
    this.#redating.follow({ branch, delays, lastSent: (this.#firstAfterSaving?.number ?? Infinity) - 1 })
    return replay
  }

  *#delaysOf(branch: SavedBranch): Sliced<readonly Delay[]> {
    const fork = this.#forks.get(this.#lastShared.get(branch))
    const position = fork ? copyOf(fork) : { replay: new CommandReplay(this.#setup), delays: [] }
    const { replay, delays } = position
    this.#redating.follow({ branch, delays, lastSent: branch.shared })
    for (const input of branch.inputs) {
      if (input === this.#firstAfterSaving) yield* this.#awaitSaving(branch, position)
      const at = delayedInputTime(input, delays)
      if (this.#redating.isNeeded) yield* replay.runTo(micros(at - 1))
      const turn = { replay, branch, at, budget: this.#budget }
      const by = this.#waits ? yield* this.#waits.beforeInput(turn, input) : micros(0)
      if (by > 0) delays.push({ from: input.at, firstInput: input.number, by })
      replay.send(input, plus(at, by))
      this.#redating.follow({ branch, delays, lastSent: input.number })
      if ([...this.#lastShared.values()].includes(input)) this.#forks.set(input, copyOf(position))
    }
    if (branch.id === this.#saved.branch && !this.#firstAfterSaving) yield* this.#awaitSaving(branch, position)
    if (this.#redating.isNeeded) yield* this.#awaitCommits(branch, position)
    this.commits.set(branch.id, replay.kernel.commits)
    return delays
  }

  *#awaitSaving(branch: SavedBranch, { replay, delays }: Position): Sliced<void> {
    const { now } = this.#saved
    const turn = { replay, branch, at: delayedTime(now, delays), budget: this.#budget }
    const by = this.#waits ? yield* this.#waits.beforeSaving(turn) : micros(0)
    if (by > 0) delays.push({ from: now, firstInput: this.#firstAfterSaving?.number ?? Infinity, by })
    this.#beforeSaving = { replay: replay.fork(), branch, delays }
  }

  /**
   * Runs on until the commits are made that the branch has recorded, or that its last command can quote. A slower
   * command can make them after the branch's end.
   */
  *#awaitCommits({ id, commits = [] }: SavedBranch, { replay, delays }: Position): Sliced<void> {
    const lastInput = inputsOf(this.#saved, id).at(-1)
    const lastInputAt = lastInput ? delayedInputTime(lastInput, delays) : 0
    const lastRecorded = delayedTime(commits.at(-1)?.at ?? micros(0), delays)
    const limit = Math.min(Math.max(lastRecorded, replay.now) + commitDelayMax, lastInputAt + commitWaitMax)
    if (limit <= replay.now) return
    yield* replay.runTo(micros(limit), () => replay.kernel.commits.length < commits.length || replay.running.length > 0)
  }
}
