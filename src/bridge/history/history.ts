import { assert } from "../../base/assert.ts"
import { type Micros } from "../../base/time.ts"
import type { Input } from "../../sim/recording.ts"
import type { Trace } from "../../sim/causes.ts"
import type { ActorId, Body, EventId } from "../../sim/types.ts"
import { Branches, type Branch } from "./branches.ts"
import { Engine, type Meter, type Moment, type Spread } from "../shards/sharded-world.ts"
import type { Chain } from "../observers/causal-chain.ts"
import type { LogWanted } from "../observers/log-watch.ts"
import { Moments } from "./checkpoints.ts"
import type { HostView } from "../../protocol/protocol.ts"
import { LocalShard, type Look, type Shard } from "../shards/shard.ts"
import type { SavedBranch } from "../../protocol/time.ts"
import type { FlowCourse } from "../../protocol/traffic.ts"

/** During a seek, the number of events between checks for cancellation. */
const eventsBetweenQuestions = 500
/** While running forward, the number of events between checks for whether to take a checkpoint. */
const eventsBetweenLooks = 100

/**
 * All branches of a world, and its state at the current time. Before the end of a branch, recorded inputs are replayed
 * at their times, and any new input forks. A seek replays from the nearest checkpoint.
 */
export class Chronicle {
  /** Called whenever this thread's shard is replaced, so that observers can attach to the new one. */
  onWorld: (local: LocalShard) => void = () => {}
  readonly #branches: Branches
  readonly #moments = new Moments()
  #engine: Engine
  #branch: number
  #lastMoment = 0
  /** The event count at the last check for whether to take a checkpoint. */
  #looked = 0

  private constructor(engine: Engine, branches: Branches, branch: number) {
    this.#engine = engine
    this.#branches = branches
    this.#branch = branch
  }

  /**
   * Opens a world at time 0, with an empty branch or the saved ones (parents before children). `meter` measures the
   * cost of running.
   */
  static async open(
    shards: readonly Shard[],
    spread: Spread,
    saved: readonly SavedBranch[] = [],
    branch?: number,
    meter?: Meter,
  ): Promise<Chronicle> {
    const branches = new Branches(saved)
    const shown = branches.get(branch ?? branches.all[0]?.id ?? 0)
    const chronicle = new Chronicle(await Engine.open(shards, spread, shown.inputs, meter), branches, shown.id)
    await chronicle.#keep(chronicle.#engine)
    return chronicle
  }

  get now(): Micros {
    return this.#engine.now
  }

  /** How far the branch has been run. */
  get end(): Micros {
    return this.branch.end
  }

  /** Whether the current time is in the past: the branch has run further or has inputs still to replay. */
  get isHistory(): boolean {
    return this.now < this.end || this.#engine.coming !== undefined
  }

  get branch(): Branch {
    return this.#branches.get(this.#branch)
  }

  get branches(): readonly Branch[] {
    return this.#branches.all
  }

  /** Whether the limit on branches has been reached. */
  get isFull(): boolean {
    return this.#branches.isFull
  }

  get eventsHandled(): number {
    return this.#engine.eventsHandled
  }

  /** The inputs received up to the current time. */
  get given(): readonly Input[] {
    return this.#engine.inputs
  }

  /** The time of the next event or replayed input. */
  get nextAt(): Micros {
    return Math.min(this.#engine.nextAt, this.#engine.coming?.at ?? Infinity) as Micros
  }

  /** The number of checkpoints. */
  get kept(): number {
    return this.#moments.size
  }

  /** The shard that runs in this thread. */
  get local(): LocalShard {
    return localOf(this.#engine)
  }

  /**
   * Runs one window of about `eventsMax` events at most towards `until` (inclusive). Returns false once it has arrived.
   */
  async advance(until: Micros, eventsMax: number): Promise<boolean> {
    const more = await this.#engine.advance(until, eventsMax)
    await this.#noted()
    return more
  }

  /** Handles the next event of the total order. */
  async step(): Promise<void> {
    await this.#engine.step()
    await this.#noted()
  }

  /**
   * Submits an external input, right after the current time. In the past this forks, so the branch limit must not have
   * been reached.
   */
  input(to: ActorId, body: Body): Input {
    if (this.isHistory) this.fork()
    const input = this.#engine.input(to, body)
    this.#branches.extend(this.#branch, this.#engine.inputs, this.now)
    return input
  }

  /**
   * Moves to another time on this or another branch, no later than its end, replaying as needed. If `shouldContinue`
   * returns false on the way, nothing changes and the result is false.
   */
  async seek(
    at: Micros,
    branch: number = this.#branch,
    goesOn: () => boolean | Promise<boolean> = () => true,
  ): Promise<boolean> {
    const target = this.#branches.get(branch)
    const goal = Math.min(at, target.end) as Micros
    // Checkpoint here, so that returning to the branch's end is instant and seeking forward replays nothing twice.
    if (!this.isHistory || (branch === this.#branch && goal >= this.now)) await this.#keep(this.#engine)
    const engine = await this.#fork(target, goal)
    const reached = await this.#reach(engine, goal, async () => {
      if (this.#moments.wants(target, engine)) await this.#keep(engine)
      return goesOn()
    })
    await this.#thin()
    if (!reached) return false
    this.#engine.close()
    this.#engine = engine
    this.#branch = branch
    // Discard terminal output from the replay: it has been shown before.
    this.local.kernel.takeOutputs()
    this.onWorld(this.local)
    return true
  }

  /** Starts a branch at the current time, without the later inputs. The current state becomes its end. */
  fork(name?: string): Branch {
    const branch = this.#branches.fork(this.branch, this.#engine.inputs, this.now, name)
    this.#branch = branch.id
    this.#engine.forgetComing()
    return branch
  }

  rename(id: number, name: string): void {
    this.#branches.rename(id, name)
  }

  /** Deletes a branch other than the current one. */
  async remove(id: number): Promise<void> {
    assert(id !== this.#branch, "the branch that is shown stays")
    this.#branches.remove(id)
    await this.#thin()
  }

  /**
   * Creates a scratch world in the same workers, at a time on a branch or beyond its end. Running it further replays
   * the branch's inputs. The current world is unaffected, and the caller must close the result. `yieldToTasks` is
   * called regularly, since the replay may be long.
   */
  async scratch(branch: number, at: Micros, turn: () => Promise<void>): Promise<Engine> {
    const engine = await this.#fork(this.#branches.get(branch), at)
    await this.#reach(engine, at, () => turn().then(() => true))
    return engine
  }

  /** Takes a checkpoint of a scratch world, so that others can fork from it. The caller must discard it. */
  keepAside(engine: Engine): Promise<Moment> {
    return engine.keep(this.#lastMoment++)
  }

  hash(): Promise<string> {
    return this.#engine.hash()
  }

  look(logs: readonly LogWanted[]): Promise<Look> {
    return this.#engine.look(logs)
  }

  courses(): Promise<readonly FlowCourse[]> {
    return this.#engine.courses()
  }

  trace(event: EventId, at: Micros): Promise<Trace> {
    return this.#engine.trace(event, at)
  }

  machines(): Promise<readonly HostView[]> {
    return this.#engine.machines()
  }

  chain(): Promise<Chain> {
    return this.#engine.chain()
  }

  /** Releases the shards in other workers. */
  close(): void {
    this.#engine.close()
  }

  saved(): readonly SavedBranch[] {
    return this.#branches.saved()
  }

  async #fork(branch: Branch, at: Micros): Promise<Engine> {
    const moment = this.#moments.nearest(branch, at)
    assert(moment, "moment 0 is kept")
    return this.#engine.fork(moment, branch.inputs)
  }

  /** Runs a world until `at`. If cancelled, closes it and returns false. */
  async #reach(engine: Engine, at: Micros, goesOn: () => boolean | Promise<boolean>): Promise<boolean> {
    let asked = engine.eventsHandled
    try {
      while (await engine.advance(at, eventsBetweenQuestions)) {
        if (engine.eventsHandled - asked < eventsBetweenQuestions) continue
        asked = engine.eventsHandled
        if (await goesOn()) continue
        engine.close()
        return false
      }
      return true
    } catch (error) {
      engine.close()
      throw error
    }
  }

  async #noted(): Promise<void> {
    const engine = this.#engine
    const branch = this.#branches.extend(this.#branch, this.branch.inputs, engine.now)
    if (Math.abs(engine.eventsHandled - this.#looked) < eventsBetweenLooks) return
    this.#looked = engine.eventsHandled
    if (!this.#moments.wants(branch, engine)) return
    await this.#keep(engine)
    await this.#thin()
  }

  async #keep(engine: Engine): Promise<void> {
    this.#moments.add(await engine.keep(this.#lastMoment++))
  }

  async #thin(): Promise<void> {
    const gone = this.#moments.thin(this.#branches.all)
    if (gone.length > 0) await this.#engine.forget(gone)
  }
}

/** The shard of a world that runs in this thread. */
export function localOf({ shards: [local] }: Engine): LocalShard {
  assert(local instanceof LocalShard, "a world's first shard lives in this thread")
  return local
}
