import type { Json } from "../../core/base/json.ts"
import { millis, type Micros } from "../../core/base/time.ts"
import { withGateway, type GatewayInput, type GatewayOutput } from "../../world/cluster/gateway.ts"
import type { HttpRequest } from "../../machine/net/http.ts"
import { Kernel } from "../../core/sim/kernel.ts"
import type { Setup } from "../../core/sim/kernel-api.ts"
import type { Input } from "../../core/sim/recording.ts"
import type { ActorId, Body } from "../../core/sim/types.ts"
import { Pacer } from "../../worker/session/pacer.ts"

/** Simulated seconds per wall-clock second, or "max" for as fast as possible while a request is open. */
export type Speed = number | "max"

/** Receives the simulation's outputs for one request: the response head, any chunks, and the end or a failure. */
export type Listener = (output: GatewayOutput) => void

/** Observes the cluster for the web page that `orrery serve --ui` shows. */
export interface Observer {
  /**
   * Called after the cluster has handled the events due at one simulated time, with their number and the outputs that
   * its programs produced.
   */
  ran(events: number, outputs: readonly Json[]): void
  /** A client sent an API request. */
  requested(input: Input): void
}

/** How long the simulation runs before it yields to socket I/O. */
const turnMillis = 8
/**
 * How far, in microseconds, the simulation may run ahead of the wall clock while a request waits. Users do not notice,
 * because a Go client shows a timestamp up to two seconds in the future as an age of 0 s.
 */
const aheadMax = 1_000_000
/**
 * The largest lag behind the wall clock that the simulation catches up on. A longer one, as after the computer slept,
 * is not made up.
 */
const behindMillisMax = 10_000
/** Longer waits are split into several Node timers. */
const sleepMillisMax = 1_000

/**
 * A cluster that runs in step with the wall clock and serves external requests. It keeps no recording, only the
 * cluster's own state, so it can run for days.
 */
export class LiveCluster {
  /** The simulation's event loop. Callers must only read it. */
  readonly kernel: Kernel
  observer: Observer | undefined
  /** Called with every output of the simulation's programs. */
  readonly outputListeners = new Set<(output: Json) => void>()
  readonly #gateway: ActorId
  readonly #requestedSpeed: Speed
  /** How many calls of `inRealTime` are in progress. */
  #realTimeCalls = 0
  readonly #pacer: Pacer
  readonly #listeners = new Map<number, Listener>()
  /** Requests whose response head has not arrived. */
  readonly #waiting = new Set<number>()
  readonly #failed: (error: unknown) => void
  #next = 1
  #immediate: NodeJS.Immediate | undefined
  #timer: NodeJS.Timeout | undefined
  #phase: "booting" | "running" | "stopped" = "booting"

  /** `failed` is called if an exception, such as a failed assertion, stops the simulation. */
  constructor(cluster: Setup, speed: Speed, failed: (error: unknown) => void) {
    const { setup, gateway } = withGateway(cluster)
    this.kernel = new Kernel(setup)
    // Run until the gateway has started, because earlier inputs would be lost. The gateway is the simulated process
    // that passes external requests to the API server.
    this.kernel.run(millis(1))
    this.#gateway = gateway
    this.#requestedSpeed = speed
    this.#pacer = new Pacer(performance.now(), 0 as Micros, behindMillisMax)
    this.#failed = failed
  }

  get now(): Micros {
    return this.kernel.now
  }

  /**
   * Simulated seconds per wall-clock second. At the speed "max" this is 1, the rate that applies while no request is
   * open.
   */
  get speed(): number {
    return this.#speed === "max" ? 1 : this.#speed
  }

  get #speed(): Speed {
    const speed = this.#requestedSpeed
    return this.#realTimeCalls > 0 && (speed === "max" || speed > 1) ? 1 : speed
  }

  /** Runs no faster than the wall clock during `wait`, so that simulated timeouts leave a real program its time. */
  async inRealTime(wait: () => Promise<void>): Promise<void> {
    const count = (change: number): void => {
      const before = this.#speed
      this.#realTimeCalls += change
      if (this.#speed !== before) this.#pacer.set(true, this.speed, performance.now(), this.kernel.now)
    }
    count(1)
    await wait().finally(() => count(-1))
  }

  /** How many requests and streams are open. */
  get open(): number {
    return this.#listeners.size
  }

  /**
   * Runs at full speed, in time slices, until `done` returns true, and then follows the wall clock. Returns false if
   * the cluster was stopped first.
   */
  async boot(done: () => boolean): Promise<boolean> {
    const limit = (): Micros => (done() ? this.kernel.now : this.kernel.nextAt)
    while (!this.#work(limit)) {
      await new Promise((resolve) => setImmediate(resolve))
      if (this.#phase === "stopped") return false
    }
    const { epochMicros } = this.kernel.setup
    this.#phase = "running"
    this.#pacer.set(
      true,
      this.speed,
      performance.now(),
      Math.max(this.kernel.now, Date.now() * 1_000 - epochMicros) as Micros,
    )
    this.#turn()
    return true
  }

  /** Stops the simulation permanently. Listeners get no further outputs. */
  stop(): void {
    this.#phase = "stopped"
    this.#listeners.clear()
    this.#waiting.clear()
    clearImmediate(this.#immediate)
    clearTimeout(this.#timer)
  }

  /** Sends a request to the API server, and returns its id for {@link cancel}. */
  request(request: Omit<HttpRequest, "user">, listener: Listener): number {
    const id = this.#next++
    this.#listeners.set(id, listener)
    this.#waiting.add(id)
    const input = this.#toGateway({ type: "http/request", id, request })
    this.observer?.requested(input)
    return id
  }

  /** Sends more data on an open two-way stream. */
  upload(id: number, items: readonly Json[]): void {
    if (this.#listeners.has(id)) this.#toGateway({ type: "http/upload", id, items })
  }

  /** Removes a request's listener, and tells the API server that its client disconnected. */
  cancel(id: number): void {
    this.#waiting.delete(id)
    if (this.#listeners.delete(id)) this.#toGateway({ type: "http/cancel", id })
  }

  /** Queues a message to an actor in the simulation, to be delivered one simulated microsecond from now. */
  input(to: ActorId, body: Body): Input {
    const input = { at: (this.kernel.now + 1) as Micros, number: this.#next++, to, body }
    this.kernel.input(input.at, input.number, to, body)
    this.wake()
    return input
  }

  #toGateway(body: GatewayInput): Input {
    return this.input(this.#gateway, body)
  }

  /** Catches up with the wall clock as soon as possible, instead of at the next event. */
  wake(): void {
    if (this.#phase !== "running" || this.#immediate) return
    clearTimeout(this.#timer)
    this.#immediate = setImmediate(() => {
      this.#immediate = undefined
      this.#turn()
    })
  }

  #turn(): void {
    try {
      const [target, speed] = [this.#pacer.target(performance.now()), this.#speed]
      // A change of speed makes `target` obsolete.
      const reached = this.#work(() => (this.#speed === speed ? this.#limit(target) : this.kernel.now))
      const [wall, { now }] = [performance.now(), this.kernel]
      if (this.#speed === "max" && now > target) this.#pacer.anchor(wall, now)
      else this.#pacer.arrived(wall, now)
      if (this.#phase !== "running") return
      if (reached) this.#sleep()
      else this.wake()
    } catch (error) {
      this.stop()
      this.#failed(error)
    }
  }

  /** Runs towards the limit for one time slice. Returns false if work remains. */
  #work(limitOf: () => Micros): boolean {
    const end = performance.now() + turnMillis
    for (;;) {
      const limit = limitOf()
      if (this.kernel.now >= limit && this.kernel.nextAt > limit) return true
      // Advance only to the next event's time. A run straight to `limit` would move the clock further than is needed to
      // produce the response.
      const events = this.kernel.run((Math.min(limit, this.kernel.nextAt) + 1) as Micros)
      const outputs = this.kernel.takeOutputs()
      this.observer?.ran(events, outputs)
      for (const output of outputs) for (const listener of this.outputListeners) listener(output)
      this.#notifyListeners(outputs as readonly GatewayOutput[])
      if (performance.now() > end) return false
    }
  }

  /**
   * The time to run up to: `target`, which is the simulated time that the wall clock calls for, or later while clients
   * are waiting.
   */
  #limit(target: Micros): Micros {
    if (this.#speed === "max")
      return this.#listeners.size > 0 ? (Math.max(this.kernel.nextAt, target) as Micros) : target
    return this.#waiting.size > 0 ? ((target + aheadMax) as Micros) : target
  }

  #notifyListeners(outputs: readonly GatewayOutput[]): void {
    for (const output of outputs) {
      const listener = this.#listeners.get(output.id)
      if (!listener) continue
      this.#waiting.delete(output.id)
      if (output.type === "http/end" || output.type === "http/failed" || (output.type === "http/head" && !output.more))
        this.#listeners.delete(output.id)
      listener(output)
    }
  }

  /** Sleeps until the next event is due, but for at most `sleepMillisMax`. */
  #sleep(): void {
    const behind = this.kernel.nextAt - this.#limit(this.#pacer.target(performance.now()))
    const millis = Math.ceil(behind / 1_000 / this.speed)
    this.#timer = setTimeout(() => this.#turn(), Math.min(sleepMillisMax, Math.max(1, millis)))
  }
}
