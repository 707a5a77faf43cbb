import { skipMinutes } from "../history/event-feed.ts"
import { never, nextOnGrid, type Micros } from "../../core/base/time.ts"
import { headStart } from "../../world/cluster/epoch.ts"
import { ChainFollower, type CausalChain } from "../observers/causal-chain.ts"
import { Pacer } from "./pacer.ts"
import { SuspendableClock } from "./suspendable-clock.ts"
import type { Frame } from "../protocol/protocol.ts"
import type { FastForward } from "../protocol/time.ts"

/** A new cluster runs its first minute at full speed, so that it is already up when the page shows it. */
export const firstMinute: FastForward = { until: headStart, resume: true }

interface Skip extends FastForward {
  readonly to: "interesting" | "busy" | "moment" | "condition"
  /** The condition to test on the way to `until`, how often, and the time of the next test. */
  readonly condition?: { readonly holds: () => boolean; readonly interval: Micros; next: Micros }
  /** Whether to run at a set speed, so that it can be watched, instead of at full speed. */
  readonly paced?: boolean
}

/** The interval between tests of a condition. */
const pollInterval = 100_000 as Micros
/** A paced world sleeps after each test, so it needs fewer of them to reach a high speed. */
const hurriedPollInterval = 500_000 as Micros

const conditionOf = (holds: () => boolean, interval: Micros, now: Micros): NonNullable<Skip["condition"]> => ({
  holds,
  interval,
  next: nextOnGrid(0 as Micros, interval, now),
})

/** The wall time between checks of a playing world's state, such as whether its scenario asks for a pause. */
const tickMillis = 4
/** The longest that a playing world sleeps. Every request wakes it, so the page never sees it lag. */
const sleepMillisMax = 250
/** How far a world may lag after its sleep and still catch up. */
const behindMillisMax = sleepMillisMax + 100

/**
 * Decides how far to run the simulation, in one mode at a time. It plays at the learner's speed, fast-forwards (skips),
 * or follows the effects of an action in slow motion. A skip goes to an "interesting" event, the end of an idle period
 * ("busy"), a given time ("moment") or a "condition".
 */
export class Timing {
  readonly #clock: SuspendableClock
  readonly #pacer: Pacer
  #speed = 1
  #skip: Skip | undefined
  #follow: { readonly follower: ChainFollower; readonly resume: boolean; pace: number; until: Micros } | undefined

  /** `start` is the initial fast-forward of a newly opened cluster. */
  constructor(wallMillis: () => number, now: Micros, start: FastForward) {
    this.#clock = new SuspendableClock(wallMillis)
    this.#skip = { ...start, to: "moment" }
    this.#pacer = new Pacer(this.#clock.millis, now, behindMillisMax)
  }

  /** Whether the simulation should run. */
  get isRunning(): boolean {
    return this.#skip !== undefined || this.#follow !== undefined || this.#pacer.playing
  }

  get isSkipping(): boolean {
    return this.#skip !== undefined && !this.#skip.paced
  }

  /** Whether the simulation is skipping to a given time, as opposed to any other kind of skip. */
  get isFastForwarding(): boolean {
    return this.#skip?.to === "moment"
  }

  /** Whether it is running until a condition is true. */
  get isAwaitingCondition(): boolean {
    return this.#skip?.condition !== undefined
  }

  get isFollowing(): boolean {
    return this.#follow !== undefined
  }

  /** Whether the user has made time pass faster than on the wall clock. */
  get isHurried(): boolean {
    return this.#skip ? this.#skip.to === "interesting" || this.#skip.to === "busy" : this.#speed > 1 && this.isRunning
  }

  /** Whether it plays at the speed of the wall clock. */
  get isInRealTime(): boolean {
    return this.#pacer.playing && this.#speed === 1 && !this.#skip && !this.#follow
  }

  /** How long to sleep after catching up with the wall clock. Undefined if only a request can end the sleep. */
  get sleepMillis(): number | undefined {
    if (this.#clock.isSuspended) return undefined
    if (this.#skip || this.#follow) return tickMillis
    return Math.max(tickMillis, sleepMillisMax / Math.max(1, this.#speed))
  }

  /** Where to stop on the way to `target`, so that a world that catches up after a sleep is still checked every tick. */
  nextStop(target: Micros, nextEventAt: Micros): Micros {
    if (this.#skip || this.#follow) return target
    return Math.min(target, nextEventAt + Math.ceil(tickMillis * 1000 * this.#speed)) as Micros
  }

  /** Stops or restarts everything that runs on the wall clock, without changing the mode. A skip continues. */
  setSuspended(suspended: boolean): void {
    this.#clock.setSuspended(suspended)
  }

  /** The playback fields of an update to the page (a frame). */
  get playback(): Pick<Frame, "playing" | "skipping" | "actualSpeed" | "following"> {
    const factor = (this.#follow?.pace ?? 0) / 1000
    const following = { on: this.isFollowing, factor, until: this.#follow?.until ?? (0 as Micros) }
    // During a skip, report as `playing` whether playback will resume afterwards. The page sends this value back when
    // the user changes speed, so reporting false would make the skip end in a pause.
    const playing = this.isSkipping ? this.#skip?.resume === true : this.#pacer.playing
    return {
      playing: playing || this.isFollowing,
      skipping: this.isSkipping,
      actualSpeed: this.isFollowing ? factor : this.#pacer.actualSpeed,
      following,
    }
  }

  /** Plays, pauses or sets the speed. This ends following and any skip, except a fast-forward to a target time. */
  pace(playing: boolean, speed: number, now: Micros): void {
    this.#speed = speed
    this.#skip = this.#skip?.to === "moment" ? { ...this.#skip, resume: playing } : undefined
    this.#settle(playing, now)
  }

  /** Pauses. */
  halt(now: Micros): void {
    this.#skip = undefined
    this.#settle(false, now)
  }

  /** Fast-forwards to a later time, and pauses there. */
  runTo(until: Micros): void {
    this.#follow = undefined
    this.#skip = { to: "moment", until, resume: false }
  }

  skip(to: "interesting" | "busy", now: Micros): void {
    this.#skip = {
      to,
      until: (now + skipMinutes[to] * 60_000_000) as Micros,
      resume: to === "busy" && (this.#follow?.resume ?? this.#pacer.playing),
    }
    this.#follow = undefined
  }

  /**
   * Runs until `holds` returns true, for at most `within`, then pauses. If `speed` is undefined, it runs at full speed.
   */
  runUntil(holds: () => boolean, within: Micros, now: Micros, speed?: number): void {
    this.#follow = undefined
    this.#skip = {
      to: "condition",
      until: (now + within) as Micros,
      resume: false,
      condition: conditionOf(holds, pollInterval, now),
      paced: speed !== undefined,
    }
    this.#pacer.set(speed !== undefined, speed ?? this.#speed, this.#clock.millis, now)
  }

  /** Runs at `speed`, or else at full speed, until `holds` returns true, and then plays on. */
  hurryUntil(holds: () => boolean, now: Micros, speed?: number): void {
    const condition = conditionOf(holds, speed === undefined ? pollInterval : hurriedPollInterval, now)
    this.#follow = undefined
    if (this.#skip) return
    this.#skip = { to: "condition", until: never, resume: true, condition, paced: speed !== undefined }
    if (speed !== undefined) this.#pacer.set(true, speed, this.#clock.millis, now)
  }

  /**
   * Follows the effects of the last action until they end, then plays or pauses as before. Ignored during a skip to a
   * given time. If `on` is false, stops following.
   */
  follow(on: boolean, now: Micros): void {
    if (!on) return this.#unfollow(now)
    if (this.#skip?.to === "moment") return
    const resume = this.#follow?.resume ?? this.#skip?.resume ?? this.#pacer.playing
    this.#skip = undefined
    this.#follow = { follower: new ChainFollower(this.#clock.millis, this.#speed), resume, pace: 0, until: now }
  }

  /** Called after an action. Starts following it if requested, unless paused or skipping. */
  acted(follow: boolean, now: Micros): void {
    if (follow && !this.#skip && (this.#follow || this.#pacer.playing)) this.follow(true, now)
  }

  /**
   * The simulated time to run to next. While {@link isFollowing}, `chain` is required: it holds the pending effects of
   * the action. Returns undefined when following has just ended.
   */
  target(now: Micros, chain: CausalChain | undefined): Micros | undefined {
    const wall = this.#clock.millis
    if (this.#skip)
      return Math.min(
        this.#skip.until,
        this.#skip.condition?.next ?? Infinity,
        this.#skip.paced ? this.#pacer.target(wall) : Infinity,
      ) as Micros
    if (!this.#follow) return this.#pacer.target(wall)
    const leg = chain && this.#follow.follower.next(chain, wall, now)
    if (!leg || !chain) {
      this.#unfollow(now)
      return undefined
    }
    this.#follow.pace = leg.pace
    this.#follow.until = chain.at
    return leg.until
  }

  /**
   * Records that the simulation reached `now`; `atTarget` means that this was its target. If an "interesting" or "busy"
   * skip ended without finding anything, returns its kind.
   */
  arrived(
    now: Micros,
    atTarget: boolean,
    seen: { readonly interesting: boolean; readonly busy: boolean },
  ): "interesting" | "busy" | undefined {
    const skip = this.#skip
    if (!skip) {
      if (!this.#follow && this.#pacer.playing) this.#pacer.arrived(this.#clock.millis, now)
      return undefined
    }
    if (skip.paced) this.#pacer.arrived(this.#clock.millis, now)
    const condition =
      atTarget && skip.condition && now >= Math.min(skip.condition.next, skip.until) ? skip.condition : undefined
    const found =
      (skip.to === "interesting" && seen.interesting) ||
      (skip.to === "busy" && seen.busy) ||
      condition?.holds() === true
    if (condition) condition.next = nextOnGrid(0 as Micros, condition.interval, now)
    if (!found && (!atTarget || now < skip.until)) return undefined
    this.#skip = undefined
    this.#settle(skip.resume, now)
    return skip.to === "moment" || skip.to === "condition" || found ? undefined : skip.to
  }

  #unfollow(now: Micros): void {
    if (this.#follow) this.#settle(this.#follow.resume, now)
  }

  #settle(playing: boolean, now: Micros): void {
    this.#follow = undefined
    this.#pacer.set(playing, this.#speed, this.#clock.millis, now)
  }
}
