// The event loop: ticks, promise jobs, timers, immediates and outgoing calls.
import type { CallResult, ResultEvent } from "../protocol.ts"
import * as system from "./system.ts"
import type { Callback } from "./system.ts"

/** How far a fault has moved the time of day. Timers and `performance.now` are monotonic, and ignore that. */
export const clock = { skewMillis: 0 }
const timeOfDay = Date.now
const now = (): number => timeOfDay() - clock.skewMillis
const ticks: (() => unknown)[] = []
/** Sorted by when they are due. */
const pending: Timeout[] = []
let immediates: Timeout[] = []
const calls = new Map<number, (result: CallResult) => void>()
let nextId = 1
let turnStart = 0

/** Promises that were rejected without a handler, with their reasons. */
export const rejections = new Map<object, unknown>()
/** The listening servers and the requests in progress, which keep the process alive. */
export const handles = new Set<object>()
/** Set by process.ts. */
export const handlers = { error(_error: unknown): void {}, rejection(_reason: unknown, _promise: object): void {} }

function guarded(callback: () => unknown): void {
  try {
    callback()
  } catch (error) {
    handlers.error(error)
  }
}

/** Runs a callback, and then all the ticks and promise jobs that follow from it. */
export function run(callback: () => unknown): void {
  guarded(callback)
  let failure: unknown
  do {
    while (ticks.length > 0) for (const tick of ticks.splice(0)) guarded(tick)
    failure = system.runJobs()
    if (failure !== undefined) handlers.error(failure)
  } while (ticks.length > 0 || failure !== undefined)
  for (const [promise, reason] of rejections) {
    rejections.delete(promise)
    run(() => handlers.rejection(reason, promise))
  }
}

/** The interpreter is slower than V8, so short work must not change the order of timers. */
const timerBase = (): number => (now() - turnStart > 20 ? now() : turnStart)

export class Timeout {
  _onTimeout: () => unknown
  readonly _idleTimeout: number
  readonly _repeat: boolean
  _due = 0
  #isReferenced = true
  #id = nextId++

  constructor(callback: Callback, delay: number, args: unknown[], repeats: boolean) {
    if (typeof callback !== "function")
      throw system.codedError("ERR_INVALID_ARG_TYPE", 'The "callback" argument must be of type function', TypeError)
    this._onTimeout = () => callback.apply(this, args)
    this._idleTimeout = delay >= 1 && delay <= 0x7fffffff ? Math.trunc(delay) : 1
    this._repeat = repeats
  }

  refresh(): this {
    this.close()
    this._due = timerBase() + this._idleTimeout
    pending.splice(pending.findLastIndex((timer) => timer._due <= this._due) + 1, 0, this)
    return this
  }

  close(): this {
    const index = pending.indexOf(this)
    if (index >= 0) pending.splice(index, 1)
    return this
  }

  ref(): this {
    this.#isReferenced = true
    return this
  }

  unref(): this {
    this.#isReferenced = false
    return this
  }

  hasRef(): boolean {
    return this.#isReferenced
  }

  [Symbol.toPrimitive](): number {
    return this.#id
  }
}

const clear = (timer: Timeout | number | undefined): void =>
  void (timer instanceof Timeout ? timer : pending.find((each) => +each === timer))?.close()

export const timers = {
  setTimeout: (callback: Callback, delay = 1, ...args: unknown[]) =>
    new Timeout(callback, delay, args, false).refresh(),
  setInterval: (callback: Callback, delay = 1, ...args: unknown[]) =>
    new Timeout(callback, delay, args, true).refresh(),
  setImmediate: (callback: Callback, ...args: unknown[]) =>
    immediates[immediates.push(new Timeout(callback, 0, args, false)) - 1],
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate(immediate?: Timeout): void {
    if (immediate) immediate._onTimeout = () => {}
  },
}

export const nextTick = (callback: Callback, ...args: unknown[]): void => void ticks.push(() => callback(...args))

/** Sends a request to another host. Returns a function that abandons it. */
export function send(
  host: string,
  port: number,
  request: object,
  callback: (result: CallResult) => void,
): () => boolean {
  const id = nextId++
  calls.set(id, callback)
  system.emit({ type: "call", id, host, port, request })
  return () => calls.delete(id)
}

export function onResult({ id, result }: ResultEvent): void {
  const callback = calls.get(id)
  calls.delete(id)
  callback?.(result)
}

export const isAlive = (): boolean =>
  immediates.length + calls.size + handles.size > 0 || pending.some((timer) => timer.hasRef())

/** Chains of immediates go on in the next turn, so that requests are not starved. */
const roundsPerTurn = 50

/** Handles one event, and then whatever is due. */
export function turn(callback: () => unknown): void {
  turnStart = now()
  run(callback)
  while (pending[0] && pending[0]._due <= turnStart && isAlive()) {
    const timer = pending.shift() as Timeout
    if (timer._repeat) timer.refresh()
    run(timer._onTimeout)
  }
  for (let round = 0; round < roundsPerTurn && immediates.length > 0; round++) {
    const due = immediates
    immediates = []
    for (const immediate of due) run(immediate._onTimeout)
  }
}

/** When the next turn is due without an event, in milliseconds since 1970. */
export const wakeAt = (): number | undefined => (immediates.length > 0 ? turnStart : pending[0]?._due)
