import { assert } from "../../../core/base/assert.ts"
import type { Sliced } from "../../../core/base/slices.ts"
import { micros, millis, minutes, plus, type Micros } from "../../../core/base/time.ts"
import type { CommitTime } from "../../../core/sim/commit-times.ts"
import type { Setup } from "../../../core/sim/kernel-api.ts"
import type { Input, Saved, SavedBranch } from "../../../core/sim/recording.ts"
import { hasPast } from "../../scenarios/script/written.ts"
import { compareDecided, compareOutcomes, type OutcomeDifference } from "../outcomes.ts"
import { inputsOf } from "./branch-inputs.ts"
import { CommandReplay, type RunningCommand } from "./command-replay.ts"
import type { Redating } from "./commits/redating.ts"
import { delayedInputTime, delayedTime, type Delay, type Delays } from "./delays.ts"
import { goalWait, goalsToAwait } from "./goal-wait.ts"
import { rolloutWait } from "./rollout-wait.ts"
import { Waits, type Waited } from "./waits.ts"

const pollInterval = millis(100)
/** A command that needs more extra time than this is taken to hang, and nothing waits for it. */
const waitMax = minutes(2)
/** Bounds the work that one recording can cause. */
const totalWaitMax = minutes(30)
/** How long after a branch's last input its commits are awaited. No input can quote a later one. */
const commitWaitMax = minutes(10)

/** What an input waits for. */
export interface Policy {
  readonly commands: readonly Waited[]
  /** Whether the first action also waits for the scenario's setup. */
  readonly setup?: true
  /** Whether a command also waits for a rollout, if it would otherwise end differently. */
  readonly rollouts?: true
  /** A pause before a lesson's first action and before each mark. */
  readonly pause?: Micros
}

/** How far the replay of a branch has come. */
interface Position {
  readonly replay: CommandReplay
  readonly delays: Delay[]
}

const copyOf = ({ replay, delays }: Position): Position => ({ replay: replay.fork(), delays: [...delays] })

/** One replay of all branches, under one policy. */
export class Attempt {
  /** Whether a command was still running when it may have been over in the original. */
  hasOverlap = false
  /** The commits of each branch, as far as it had to be replayed. */
  readonly commits = new Map<number, readonly CommitTime[]>()
  readonly #redating: Redating
  readonly #saved: Saved
  readonly #setup: Setup
  readonly #policy: Policy
  /** The last input that each branch shares with its parent, and the position after each of these. */
  readonly #lastShared: ReadonlyMap<SavedBranch, Input | undefined>
  readonly #forks = new Map<Input | undefined, Position>()
  /** The input that follows the saved moment, if that lies in the past. */
  readonly #firstAfterSaving: Input | undefined
  #beforeSaving: (Position & { readonly branch: SavedBranch }) | undefined
  #waitLeft: number = totalWaitMax

  constructor(saved: Saved, setup: Setup, policy: Policy, redating: Redating) {
    this.#saved = saved
    this.#setup = { ...setup, unhashed: true, dateCommit: redating.date }
    this.#redating = redating
    this.#policy = policy
    this.#lastShared = new Map(saved.branches.map((branch) => [branch, inputsOf(saved, branch.id)[branch.shared - 1]]))
    this.#firstAfterSaving = inputsOf(saved, saved.branch).find(({ at }) => at > saved.now)
  }

  *run(): Sliced<Delays | undefined> {
    const delays: Record<number, readonly Delay[]> = {}
    for (const branch of this.#saved.branches) delays[branch.id] = yield* this.#delaysOf(branch)
    return Object.values(delays).flat().length > 0 ? delays : undefined
  }

  /** How many commands ended differently from their recorded outcomes. */
  get changedCommandCount(): number {
    assert(this.#beforeSaving, "the attempt has run")
    const { outcomes, branch } = this.#saved
    const commands = { actions: outcomes?.actions ?? {}, state: {} }
    return compareDecided(commands, this.#beforeSaving.replay.kernel, inputsOf(this.#saved, branch)).length
  }

  /** The recorded outcomes that differ with the delays of `run`. */
  *differences(retimed: Saved): Sliced<readonly OutcomeDifference[]> {
    if (!retimed.outcomes) return []
    assert(this.#beforeSaving, "the attempt has run")
    const { replay, branch, delays } = this.#beforeSaving
    this.#redating.follow({ branch, delays, lastSent: (this.#firstAfterSaving?.number ?? Infinity) - 1 })
    yield* replay.runTo(retimed.now)
    return compareOutcomes(retimed.outcomes, replay.kernel, inputsOf(retimed, retimed.branch))
  }

  *#delaysOf(branch: SavedBranch): Sliced<readonly Delay[]> {
    const fork = this.#forks.get(this.#lastShared.get(branch))
    const position = fork ? copyOf(fork) : { replay: new CommandReplay(this.#setup), delays: [] }
    const { replay, delays } = position
    const waits = new Waits(this.#saved, branch)
    this.#redating.follow({ branch, delays, lastSent: branch.shared })
    for (const input of branch.inputs) {
      if (input === this.#firstAfterSaving) yield* this.#awaitSaving(branch, position, waits)
      const due = micros(delayedInputTime(input, delays) - 1)
      if (this.#redating.isNeeded) yield* replay.runTo(due)
      const waited = this.#awaitsOpening(branch, input)
        ? yield* this.#timeToOpening(replay, due)
        : yield* this.#extraTime(replay, due, (command) => waits.before(input, command))
      const paused = plus(waited, this.#pauseBefore(branch, input))
      const at = plus(delayedInputTime(input, delays), paused)
      const by = plus(paused, yield* this.#timeForRollout(replay, input, at, waits))
      if (by > 0) delays.push({ from: input.at, firstInput: input.number, by })
      replay.send(input, delayedInputTime(input, delays))
      this.#redating.follow({ branch, delays, lastSent: input.number })
      if ([...this.#lastShared.values()].includes(input)) this.#forks.set(input, copyOf(position))
    }
    if (branch.id === this.#saved.branch && !this.#firstAfterSaving) yield* this.#awaitSaving(branch, position, waits)
    if (this.#redating.isNeeded) yield* this.#awaitCommits(branch, position)
    this.commits.set(branch.id, replay.kernel.commits)
    return delays
  }

  *#awaitSaving(branch: SavedBranch, { replay, delays }: Position, waits: Waits): Sliced<void> {
    const { now } = this.#saved
    const due = delayedTime(now, delays)
    const forCommands = yield* this.#extraTime(replay, due, (command) => waits.beforeSaving(command))
    // Apart from a lesson's pauses, no input moves for a goal. Under a corrected check, that could give points that the
    // student had not earned.
    const goals = this.#policy.commands.length > 0 && !this.#firstAfterSaving ? goalsToAwait(this.#saved) : []
    const by = plus(forCommands, yield* goalWait(replay, plus(due, forCommands), goals))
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
    const limit = Math.min(Math.max(lastRecorded, replay.now) + waitMax, lastInputAt + commitWaitMax)
    if (limit <= replay.now) return
    yield* replay.runTo(micros(limit), () => replay.kernel.commits.length < commits.length || replay.running.length > 0)
  }

  /** Whether this is a first action that waits. A learner can act during a setup, but not during a scenario's past. */
  #awaitsOpening(branch: SavedBranch, input: Input): boolean {
    const before = branch.inputs[branch.inputs.indexOf(input) - 1]?.body
    if (before?.type !== "play/start" || this.#policy.commands.length === 0) return false
    return this.#policy.setup === true || hasPast(before.script)
  }

  #pauseBefore({ inputs }: SavedBranch, input: Input): Micros {
    const { pause = micros(0) } = this.#policy
    if (pause === 0 || pause > this.#waitLeft) return micros(0)
    const isFirstAction = inputs[inputs.indexOf(input) - 1]?.body.type === "play/start"
    if (!isFirstAction && input.body.type !== "play/mark") return micros(0)
    this.#waitLeft -= pause
    return pause
  }

  /** How long after `due` the scenario's setup and past are over. */
  *#timeToOpening(replay: CommandReplay, due: Micros): Sliced<Micros> {
    yield* replay.runTo(due)
    const ahead = replay.fork()
    while (ahead.isPreparing && ahead.now - due < waitMax && this.#waitLeft > 0) {
      this.#waitLeft -= pollInterval
      yield* ahead.runTo(plus(ahead.now, pollInterval))
    }
    return micros(ahead.isPreparing ? 0 : ahead.now - due)
  }

  *#timeForRollout(replay: CommandReplay, input: Input, at: Micros, waits: Waits): Sliced<Micros> {
    const recorded = waits.recordedOutcome(input)
    if (!this.#policy.rollouts || recorded === undefined) return micros(0)
    const { wait, simulated } = yield* rolloutWait(replay, input, at, recorded, this.#waitLeft)
    this.#waitLeft -= simulated
    return wait
  }

  /** How long after `due` the awaited commands are over. The replay runs no further than it must, nor past `due`. */
  *#extraTime(replay: CommandReplay, due: Micros, waited: (command: RunningCommand) => Waited): Sliced<Micros> {
    const overlaps = (): boolean => replay.running.some((command) => waited(command) !== "no")
    yield* replay.runTo(due, overlaps)
    if (!overlaps()) return micros(0)
    this.hasOverlap = true

    const ahead = replay.fork()
    const awaited = (): readonly RunningCommand[] =>
      ahead.running.filter((each) => this.#policy.commands.includes(waited(each)))
    let extra = micros(0)
    for (let wait = pollInterval; wait <= waitMax && this.#waitLeft > 0; wait = plus(wait, pollInterval)) {
      const count = awaited().length
      if (count === 0) break
      this.#waitLeft -= pollInterval
      yield* ahead.runTo(plus(due, wait))
      if (awaited().length < count) extra = wait
    }
    for (const hung of awaited()) replay.forget(hung)
    return extra
  }
}
