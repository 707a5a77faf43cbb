import { equalJson } from "../../core/base/json.ts"
import { engineId } from "../../world/cluster/engine-id.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { kindFacts } from "../views/kind-facts.ts"
import type { WorkerEnvironment } from "./environment.ts"
import { because } from "../../core/base/reason.ts"
import { Frames } from "./frames.ts"
import { hangUp, resume } from "./hang-up.ts"
import { act, enter, sendToScenario } from "./inputs.ts"
import { openObservedWorld, type ObservedWorld } from "./observed-world.ts"
import type { WorldOptions } from "./open-world.ts"
import { PastCommands } from "./past-commands/past-commands.ts"
import { Queries } from "./queries.ts"
import { isFromTerminal, type WorldRequest } from "./request-categories.ts"
import { RequestQueue } from "./request-queue.ts"
import { RunLoop } from "./run-loop.ts"
import { Saving } from "./saving.ts"
import { Seeks } from "./seeks.ts"
import { Sharing } from "./sharing.ts"
import { SessionState } from "./session-state.ts"
import type { Opening } from "./opening.ts"
import { runWhatIf } from "./what-if/what-if.on-demand.ts"

/** The page's session with one simulated cluster (a world). It passes each request to the part that handles it. */
export class Session {
  readonly #state: SessionState
  readonly #loop: RunLoop
  readonly #seeks: Seeks
  readonly #frames: Frames
  readonly #saving: Saving
  readonly #sharing: Sharing
  readonly #queries: Queries
  readonly #pastCommands: PastCommands
  readonly #queue: RequestQueue
  readonly #cancelledWhatIfs = new Set<number>()

  private constructor(state: SessionState) {
    this.#state = state
    this.#pastCommands = new PastCommands(state)
    this.#frames = new Frames(state, this.#pastCommands)
    this.#loop = new RunLoop(state, () => this.#frames.announcer.check())
    this.#seeks = new Seeks(state, this.#loop, this.#pastCommands)
    this.#saving = new Saving(state, this.#loop)
    this.#sharing = new Sharing(state, this.#saving)
    this.#queries = new Queries(state)
    this.#queue = new RequestQueue({
      isFastForwarding: () => !state.isStopped && (state.timing.isFastForwarding || state.isOpening),
      soon: state.soon,
      take: (request) => this.#schedule(request),
    })
  }

  /** Opens a world, or responds with a refusal. `from` is the saved session to restore, if any. */
  static async open(env: WorkerEnvironment, options: WorldOptions, from?: Opening): Promise<Session | undefined> {
    const world = await openObservedWorld(options, env)
    if (!("refused" in world)) return Session.start(env, options, world, from)
    env.respond({ type: "refused", id: options.openingId ?? 0, why: world.refused, unopened: true })
    return undefined
  }

  /** Tells the page of a world that was opened with these options, and runs it. */
  static start(env: WorkerEnvironment, options: WorldOptions, world: ObservedWorld, from?: Opening): Session {
    const { observed, restoredAt } = world
    const state = new SessionState(env, world.topology, options, observed, from)
    const isAtSnapshot = restoredAt === observed.history.now
    if (!isAtSnapshot) state.openingSnapshotKey = options.openingSnapshotKey
    env.respond({
      type: "booted",
      id: state.openingId,
      seed: options.seed,
      epochMicros: options.epochMicros,
      engine: engineId,
      ...(from ? { until: from.saved.now } : {}),
      ...(restoredAt !== undefined && { restoredAt }),
      ...(state.runs && { runs: state.runs }),
      ...(from?.saved.moments && { moments: from.saved.moments }),
      ...(equalJson(world.topology, defaultTopology) && { isDefault: true }),
      ...(state.history.local.kernel.setup.owns && { isSplit: true }),
      kinds: kindFacts(),
    })
    const session = new Session(state)
    session.#loop.start()
    return session
  }

  handle(request: WorldRequest): void {
    // A sleeping world first catches up with the wall clock, so that the request finds it at the current time.
    this.#loop.wake()
    this.#queue.enqueue(request)
  }

  /** Takes effect at once. In the queue, it would wait for the work that it cancels. */
  cancelWhatIf(id: number): void {
    this.#cancelledWhatIfs.add(id)
  }

  /** Stops this world silently, because another one replaces it. */
  close(): void {
    this.#state.isStopped = true
    this.#queue.clear()
    this.#sharing.close()
    void this.#loop.serially(() => {
      this.#frames.close()
      this.#state.history.close()
    })
  }

  /** Queues a request behind the work in progress. */
  #schedule(request: WorldRequest): void {
    const take = this.#seeks.merge(request)
    if (take) void this.#loop.serially(() => this.#execute(take()))
  }

  #withhold(attempts: readonly number[]): void {
    const { observed, levels } = this.#state
    const curtain = observed.scenarioRuns.view?.curtain
    observed.scenarioRuns.withhold(attempts)
    // A cluster that opens from a snapshot has reached its end before this request arrives.
    if (observed.scenarioRuns.view?.curtain !== curtain) levels.forgetRevealed()
  }

  #execute(request: WorldRequest): void | Promise<void> {
    const state = this.#state
    if (isFromTerminal(request) && this.#pastCommands.takes(request)) return this.#pastCommands.enter(request)
    const why = state.whyNot(request)
    if (why) return state.refuse(why, request)
    switch (request.type) {
      case "frame":
        return this.#frames.send(request)
      case "knowledge":
        return state.levels.choose(request)
      case "direction":
        return void (state.causes = request.causes)
      case "pace":
        return this.#loop.pace(request)
      case "step":
        return this.#loop.step()
      case "until":
        return this.#loop.until(request)
      case "skip":
        return this.#loop.skip(request)
      case "follow":
        state.timing.follow(request.on, state.history.now)
        return this.#loop.start()
      case "act":
        return act(state, request)
      case "run":
        return this.#pastCommands.sendInterrupts().then(() => enter(state, request))
      case "type":
      case "interrupt":
      case "eof":
      case "edited":
      case "downloaded":
        return enter(state, request)
      case "hangup":
        return hangUp(state, request)
      case "resume":
        this.#pastCommands.spare(request.run)
        return resume(state, request)
      case "play":
        return sendToScenario(state, request)
      case "debrief":
        return state.observed.scenarioRuns.openDebrief()
      case "withhold":
        return this.#withhold(request.attempts)
      case "practice":
        return state.observed.scenarioRuns.allowPractice()
      case "seek":
        return this.#seeks.seek(request)
      case "fork":
        return state.observed.fork(request.name)
      case "what-if/run":
        return runWhatIf(state, request, () => this.#cancelledWhatIfs.has(request.id)).then(() => this.#loop.start())
      case "branch/name":
        return state.history.rename(request.branch, request.name)
      case "branch/delete":
        return state.observed.remove(request.branch)
      case "record":
        return this.#saving.record()
      case "save":
        return this.#saving.save(request).catch((error: unknown) => {
          // The page waits for its saves before it reads a cluster from storage.
          state.refuse({ why: because("world/over") }, request)
          throw error
        })
      case "result":
        return this.#saving.result(request.id)
      case "share":
        return this.#sharing.share(request)
      case "mask":
        return this.#sharing.mask(request)
      case "moments":
        return this.#saving.setMoments(request)
      default:
        return this.#queries.answer(request)
    }
  }
}
