// A correction can make a command take longer than it took when it was recorded. So that the next one does not then run
// too early, the recording of another engine gets new times before it is replayed. See docs/compatibility.md.
import { assert } from "../../../core/base/assert.ts"
import { runSlices, type Sliced } from "../../../core/base/slices.ts"
import { micros, millis, minutes, plus, type Micros } from "../../../core/base/time.ts"
import type { Setup } from "../../../core/sim/kernel-api.ts"
import type { Input, Saved, SavedBranch } from "../../../core/sim/recording.ts"
import { engineId, openCluster } from "../cluster.ts"
import { compareOutcomes } from "../outcomes.ts"
import { readTopology } from "../topology.ts"
import { inputsOf } from "./branch-inputs.ts"
import { CommandReplay, type RunningCommand } from "./command-replay.ts"
import { delayedInputTime, delayedTime, withDelays, type Delay, type Delays } from "./delays.ts"
import { Waits, type Waited } from "./waits.ts"

const pollInterval = millis(100)
/** A command that needs more extra time than this is taken to hang, and nothing waits for it. */
const waitMax = minutes(2)
/** Bounds the work that one recording can cause. */
const totalWaitMax = minutes(30)

/** The waits to repeat. Each policy is tried only if those before it do not reproduce the recorded outcomes. */
const policies: readonly (readonly Waited[])[] = [["yes", "probably"], ["yes", "probably", "maybe"], ["yes"]]

/** The recording with the delays of {@link findDelays}, or `saved` itself if it needs none. */
export const retime = (saved: Saved): Saved => withDelays(saved, runSlices(findDelays(saved)))

/**
 * The delays with which each input, and the saved moment, again follows the commands that it had waited for. Undefined
 * if nothing has to move.
 */
export function* findDelays(saved: Saved): Sliced<Delays | undefined> {
  if (saved.engine === engineId) return undefined
  const topology = readTopology({ ...saved.topology, seed: saved.seed })
  assert(!("error" in topology), "a validated recording has a valid topology")
  const { setup } = openCluster(topology, { epochMicros: saved.epochMicros, shards: 1 })

  let best: Delays | undefined
  let fewest = Infinity
  for (const policy of policies) {
    const attempt = new Attempt(saved, { ...setup, unhashed: true }, policy)
    const delays = yield* attempt.run()
    if (!attempt.hasOverlap) return undefined
    const differences = yield* attempt.countDifferences(withDelays(saved, delays))
    if (differences < fewest) [best, fewest] = [delays, differences]
    if (differences === 0) break
  }
  return best
}

/** How far the replay of a branch has come. */
interface Position {
  readonly replay: CommandReplay
  readonly delays: Delay[]
}

const copyOf = ({ replay, delays }: Position): Position => ({ replay: replay.fork(), delays: [...delays] })

/** One replay of all branches, under one policy. */
class Attempt {
  /** Whether a command was still running when it may have been over in the original. */
  hasOverlap = false
  readonly #saved: Saved
  readonly #setup: Setup
  readonly #policy: readonly Waited[]
  /** The last input that each branch shares with its parent, and the position after each of these. */
  readonly #lastShared: ReadonlyMap<SavedBranch, Input | undefined>
  readonly #forks = new Map<Input | undefined, Position>()
  /** The input that follows the saved moment, if that lies in the past. */
  readonly #firstAfterSaving: Input | undefined
  #beforeSaving: CommandReplay | undefined
  #waitLeft: number = totalWaitMax

  constructor(saved: Saved, setup: Setup, policy: readonly Waited[]) {
    this.#saved = saved
    this.#setup = setup
    this.#policy = policy
    this.#lastShared = new Map(saved.branches.map((branch) => [branch, inputsOf(saved, branch.id)[branch.shared - 1]]))
    this.#firstAfterSaving = inputsOf(saved, saved.branch).find(({ at }) => at > saved.now)
  }

  *run(): Sliced<Delays | undefined> {
    const delays: Record<number, readonly Delay[]> = {}
    for (const branch of this.#saved.branches) delays[branch.id] = yield* this.#delaysOf(branch)
    return Object.values(delays).flat().length > 0 ? delays : undefined
  }

  /** How many of the recorded outcomes differ with the delays of `run`. */
  *countDifferences(retimed: Saved): Sliced<number> {
    if (!retimed.outcomes) return 0
    assert(this.#beforeSaving, "the attempt has run")
    yield* this.#beforeSaving.runTo(retimed.now)
    return compareOutcomes(retimed.outcomes, this.#beforeSaving.kernel, inputsOf(retimed, retimed.branch)).length
  }

  *#delaysOf(branch: SavedBranch): Sliced<readonly Delay[]> {
    const fork = this.#forks.get(this.#lastShared.get(branch))
    const position = fork ? copyOf(fork) : { replay: new CommandReplay(this.#setup), delays: [] }
    const { replay, delays } = position
    const waits = new Waits(this.#saved, branch)
    for (const input of branch.inputs) {
      if (input === this.#firstAfterSaving) yield* this.#awaitSaving(position, waits)
      const due = micros(delayedInputTime(input, delays) - 1)
      const by = yield* this.#extraTime(replay, due, (command) => waits.before(input, command))
      if (by > 0) delays.push({ from: input.at, firstInput: input.number, by })
      replay.send(input, delayedInputTime(input, delays))
      if ([...this.#lastShared.values()].includes(input)) this.#forks.set(input, copyOf(position))
    }
    if (branch.id === this.#saved.branch && !this.#firstAfterSaving) yield* this.#awaitSaving(position, waits)
    return delays
  }

  *#awaitSaving({ replay, delays }: Position, waits: Waits): Sliced<void> {
    const { now } = this.#saved
    const by = yield* this.#extraTime(replay, delayedTime(now, delays), (command) => waits.beforeSaving(command))
    if (by > 0) delays.push({ from: now, firstInput: this.#firstAfterSaving?.number ?? Infinity, by })
    this.#beforeSaving = replay.fork()
  }

  /** How long after `due` the awaited commands are over. The replay runs no further than it must, nor past `due`. */
  *#extraTime(replay: CommandReplay, due: Micros, waited: (command: RunningCommand) => Waited): Sliced<Micros> {
    const overlaps = (): boolean => replay.running.some((command) => waited(command) !== "no")
    yield* replay.runTo(due, overlaps)
    if (!overlaps()) return micros(0)
    this.hasOverlap = true

    const ahead = replay.fork()
    const awaited = (): readonly RunningCommand[] => ahead.running.filter((each) => this.#policy.includes(waited(each)))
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
