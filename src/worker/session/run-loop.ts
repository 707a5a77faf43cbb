import { micros } from "../../core/base/time.ts"
import { compareOutcomes } from "../../world/cluster/outcomes.ts"
import { skipFoundNothing } from "../history/event-feed.ts"
import type { FastForwardRisk } from "../protocol/policy.ts"
import type { RequestOf } from "./request-categories.ts"
import { sendOpeningIfDue } from "./send-opening.ts"
import { eventsPerPoll, type SessionState } from "./session-state.ts"
import type { Opening } from "./opening.ts"
import { isInScenarioPast } from "../history/scenario-runs.ts"

/** How long the worker runs the simulation before it handles the page's messages. */
const sliceMillis = 8

/** Runs a session's world in slices, at the pace of the wall clock, and lets requests take turns with it. */
export class RunLoop {
  readonly #state: SessionState
  readonly #onCaughtUp: () => void
  #running = false
  /** Set while the world sleeps between slices: runs the next one now. */
  #wake: (() => void) | undefined
  #lock: Promise<unknown> = Promise.resolve()
  /** What the user has confirmed that the current fast-forward may do. */
  #confirmed: FastForwardRisk | undefined

  constructor(state: SessionState, onCaughtUp: () => void) {
    this.#onCaughtUp = onCaughtUp
    this.#state = state
  }

  /** Lets a sleeping world catch up with the wall clock. */
  wake(): void {
    this.#wake?.()
  }

  /** Runs an action once all earlier ones have finished. All access to the world goes through here. */
  serially<T>(action: () => T | Promise<T>): Promise<T | undefined> {
    const done = this.#lock
      .then(async () => {
        const result = await action()
        this.keepExamTime()
        return result
      })
      .catch(this.#state.fail)
    this.#lock = done
    return done
  }

  pace({ playing, speed, confirmed, setupSpeed }: RequestOf<"pace">): void {
    const { timing, examClock, history, observed } = this.#state
    this.#confirmed = confirmed
    timing.pace(playing, Math.max(speed, examClock?.mustRun ? 1 : 0), history.now)
    const isSetUp = (): boolean => observed.scenarioRuns.view?.status !== "setting"
    // A past is simulated at full speed in any case.
    if (setupSpeed !== undefined && !isSetUp() && !this.#isSimulatingPast())
      timing.hurryUntil(isSetUp, history.now, setupSpeed)
    this.start()
  }

  skip({ to }: RequestOf<"skip">): void {
    this.#confirmed = undefined
    this.#state.timing.skip(to, this.#state.history.now)
    this.start()
  }

  until(request: RequestOf<"until">): void {
    const holds = this.#state.observed.scenarioRuns.expect(request)
    if (holds) this.#state.timing.runUntil(holds, request.within, this.#state.history.now, request.speed)
    return this.start()
  }

  async step(): Promise<void> {
    const { history, observed, timing } = this.#state
    timing.halt(history.now)
    await history.step()
    observed.poll(false)
  }

  /** Measures the exam. If it forbids pausing, also keeps the simulation running and level with the real clock. */
  keepExamTime(): void {
    const { history, observed, timing } = this.#state
    const clock = this.#state.examClock
    if (!clock || clock.sitting.state === "ended" || this.#state.opening || this.#state.isStopped) return
    const run = observed.scenarioRuns.view
    clock.update(run, timing.isRunning)
    if (!run || !clock.mustRun || timing.isSkipping) return
    const { now } = history
    const behind = clock.catchUpTime(run, now)
    if (behind === undefined && timing.isRunning && !timing.isFollowing) return
    if (behind !== undefined) timing.runTo(behind)
    timing.pace(true, 1, now)
    this.start()
  }

  /** Calls `slice` repeatedly until the simulation is paused or stopped. */
  start(): void {
    const { env, timing } = this.#state
    if (this.#running) return
    this.#running = true
    const runSlice = (): void => {
      void this.serially(() => this.slice()).then((next) => {
        // An exam that forbids pausing may have resumed the simulation since.
        if (
          next === "more" ||
          (this.#state.examClock?.mustRun && !this.#state.isStopped && (next === "done" || timing.isSkipping))
        )
          return env.soon(runSlice)
        if (next === "rest") return this.#sleep(runSlice)
        this.#running = false
      })
    }
    env.soon(runSlice)
  }

  #sleep(runSlice: () => void): void {
    const wake = (): void => {
      cancel?.()
      this.#wake = undefined
      runSlice()
    }
    const millis = this.#state.timing.sleepMillis
    const cancel = millis === undefined ? undefined : this.#state.env.later(wake, millis)
    this.#wake = wake
  }

  /**
   * Runs the simulation for about {@link sliceMillis}. Returns "more" to continue at once, "rest" if it has caught up
   * with the wall clock, or "done" if it is paused or stopped.
   */
  async slice(): Promise<"more" | "rest" | "done"> {
    const { env, history, observed, timing } = this.#state
    // An exam's time limit keeps running out of sight.
    timing.setSuspended(env.isHidden() && !this.#state.exam)
    if (timing.isRunning && this.#isSimulatingPast()) timing.hurryUntil(() => !this.#isSimulatingPast(), history.now)
    const start = env.wallMillis()
    for (let wall = start; wall - start < sliceMillis; wall = env.wallMillis()) {
      if (this.#state.isStopped || !timing.isRunning) return "done"
      const limit = this.#fastForwardLimit()
      if (history.now >= limit) return this.#hold()
      const chain = timing.isFollowing ? await history.chain() : undefined
      const target = timing.target(history.now, chain)
      if (target === undefined) continue
      const stop = micros(Math.min(timing.nextStop(target, history.nextAt), limit))
      const atStop = !(await history.advance(stop, eventsPerPoll))
      const atTarget = atStop && stop === target
      this.#state.drain()
      const seen = observed.poll(atStop)
      if (atStop) sendOpeningIfDue(this.#state)
      if (observed.scenarioRuns.pauses()) timing.halt(history.now)
      const { isSkipping } = timing
      const missed = timing.arrived(history.now, atTarget, seen)
      if (missed) observed.eventFeed.add(history.now, [skipFoundNothing(missed)])
      if (this.#state.opening && !timing.isSkipping) await this.#opened(this.#state.opening)
      if (isSkipping && !timing.isSkipping) env.respond({ type: "arrived" })
      // At the target time, wait for the wall clock. Continue at once only during a fast-forward, or if the target was
      // the next event of an action that is followed in slow motion.
      if (atTarget && !isSkipping && target !== chain?.at) {
        this.#onCaughtUp()
        return "rest"
      }
    }
    return "more"
  }

  /** The time at which a fast-forward stops to ask. What has already run can be watched again at any speed. */
  #fastForwardLimit(): number {
    const { timing, history } = this.#state
    if (!timing.isHurried || this.#confirmed === "endRun") return Infinity
    // Reading the policy evaluates the run's goals, which is too slow for every tick in real time.
    const { policy } = this.#state
    if (policy.spendsExamTime && !this.#confirmed) return history.end
    return Math.max(policy.fastUntil ?? Infinity, history.end)
  }

  #hold(): "done" {
    const { env, timing, history, policy } = this.#state
    timing.pace(false, 1, history.now)
    env.respond({ type: "held", risk: history.now < (policy.fastUntil ?? 0) ? "spendTime" : "endRun" })
    return "done"
  }

  /** A user who has rewound into a scenario's past watches it at their own speed. */
  #isSimulatingPast(): boolean {
    const { local, isInPast } = this.#state.history
    return !isInPast && isInScenarioPast(local.kernel)
  }

  /** Reports that the replay has reached the saved time, and whether its history matches. */
  async #opened({ saved: { engine, hash, outcomes }, view, delays }: Opening): Promise<void> {
    const { env, history } = this.#state
    this.#state.opening = undefined
    const { local, receivedInputs } = history
    const same = hash === undefined ? undefined : hash === (await history.hash())
    env.respond({
      type: "opened",
      id: this.#state.openingId,
      engine,
      same,
      ...(outcomes && !same ? { differences: compareOutcomes(outcomes, local.kernel, receivedInputs) } : {}),
      ...(delays && { delays }),
      view,
    })
  }
}
