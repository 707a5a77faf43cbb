// An interpreter with Node's modules loaded, and one turn of its event loop.
import { assert } from "../../../core/base/assert.ts"
import { outOfMemory, tooDeep } from "../meter.ts"
import { bytesOfPages, capture, restore, type Pages } from "../pages.ts"
import { QuickJs, type Handle } from "../quickjs.ts"
import { library } from "./library.ts"

export const heapLimitMebibytes = 256
/** A step is one iteration of a loop in the interpreter: roughly one bytecode instruction. */
export const stepLimit = 100_000_000
const stepsPerMicro = 20
/** A system call or a write takes as many steps as this, and one more for each character. */
const stepsPerCall = 2_000
/** The host reads a whole file for each call on it. Without a charge, a loop of such calls would freeze the simulation. */
const fileCharactersPerStep = 16
/** With this stack, most endless recursion is an error that the program can catch, before the meter stops it. */
const stackBytes = 160 * 1024
/**
 * Garbage that waits for the collector spreads over pages, which checkpoints then cannot share. So a small heap is
 * collected every few turns.
 */
const turnsPerCollection = 8
const smallHeapBytes = 1024 * 1024
const smallValueBytes = 512
/** A loop that waits for the clock would take real time. After this many readings in a turn, each skips ahead. */
const exactClockReadings = 100
const clockSkipMicros = 200

export interface SystemReply {
  readonly json: string
  /** The length of the file that the call was about, if any. */
  readonly fileLength: number
}

/** What a turn can reach. All values are JSON. */
export interface System {
  /** When the turn begins, in microseconds since 1970. */
  readonly clock: number
  call(request: string): SystemReply
  /** Returns false to end the process at once. */
  emit(message: string): boolean
}

/** Why an interpreter cannot be used again: the program exited, reached a limit, or made the event loop itself throw. */
export type Stop = "exit" | "steps" | "memory" | "depth" | "broken"

export interface Usage {
  readonly steps: number
  readonly cpuMicros: number
  /** The heap beyond that of an empty program. */
  readonly bytes: number
  readonly stop: Stop | undefined
}

/** The memory with which every process starts, and the functions of lib/main.ts in it. */
interface Base {
  readonly memory: Uint8Array
  readonly allocatedBytes: number
  readonly dispatch: Handle
}

const cache: { base?: Base } = {}

class Exit extends Error {}

function boot(): Base {
  const interpreter = new QuickJs(heapLimitMebibytes)
  interpreter.initialize(stackBytes)
  interpreter.enableHooks()
  const checked = (result: Handle): Handle => {
    const error = interpreter.thrown(result)
    assert(error === undefined, "Node's modules do not load", error && interpreter.text(error))
    return result
  }
  const run = (script: string): Handle => checked(interpreter.evaluate(script, "boot", "script"))
  const define = run("globalThis.host = {}; (name, value) => { host[name] = value }")
  for (const name of ["call", "emit", "evaluate", "runJobs"])
    interpreter.call(define, interpreter.string(name), interpreter.hostFunction(name))
  interpreter.hooks = {
    resolve: (_, specifier) => specifier,
    load: (name) => library[name],
    rejected: (_, reason) => assert(false, "Node's modules do not load", interpreter.text(reason)),
  }
  checked(interpreter.evaluate('import "./main.ts"', "boot", "module"))
  const dispatch = run("{ const { dispatch } = host; delete globalThis.host; dispatch }")
  fillFreeSlots(interpreter)
  return { memory: interpreter.memory.slice(), allocatedBytes: interpreter.allocatedBytes, dispatch }
}

/**
 * QuickJS keeps small values in arenas, by size. Loading leaves free slots in all of them, and a program that reused
 * those would change every page. Strings of each size fill them, until a new arena is needed.
 */
function fillFreeSlots(interpreter: QuickJs): void {
  for (let length = 1; length < smallValueBytes; length += 4) {
    const [text, before] = ["x".repeat(length), interpreter.allocatedBytes]
    while (interpreter.allocatedBytes === before) interpreter.string(text)
  }
}

export class Runtime {
  readonly #base = (cache.base ??= boot())
  readonly #interpreter = new QuickJs(heapLimitMebibytes)

  /** Without pages, it is a process that has not started. */
  constructor(pages: Pages) {
    const interpreter = this.#interpreter
    interpreter.growTo(Math.max(this.#base.memory.length, bytesOfPages(pages)))
    restore(interpreter.memory, this.#base.memory, pages)
    interpreter.hooks = {
      resolve: (importer, specifier) => this.#dispatch(["resolve", importer, specifier]),
      load: (name) => this.#dispatch(["load", name]),
      rejected: (promise, reason, isHandled) =>
        void this.#dispatch([isHandled ? "handled" : "rejected"], promise, reason),
    }
  }

  get memoryBytes(): number {
    return this.#interpreter.memory.length
  }

  get #heapBytes(): number {
    return Math.max(0, this.#interpreter.allocatedBytes - this.#base.allocatedBytes)
  }

  capture(before: Pages): Pages {
    return capture(this.#interpreter.memory, this.#base.memory, before)
  }

  /** Passes an event to the program, and runs it until it waits for the next. */
  turn(event: string, system: System): Usage {
    const interpreter = this.#interpreter
    let readings = 0
    const steps = (): number => stepLimit - Math.max(0, interpreter.steps)
    const cpuMicros = (): number =>
      Math.ceil(steps() / stepsPerMicro) + Math.max(0, readings - exactClockReadings) * clockSkipMicros
    interpreter.steps = stepLimit
    interpreter.clock = () => (readings++, system.clock + cpuMicros())
    interpreter.onCall = (name, args) => this.#onCall(system, name, args)
    let stop: Stop | undefined
    try {
      const turns = Number(this.#dispatch(["event", event]))
      if (Number.isNaN(turns)) stop = "broken"
      else if (turns % turnsPerCollection === 0 && this.#heapBytes < smallHeapBytes) interpreter.collectGarbage()
    } catch (error) {
      stop = stopOf(error, interpreter.steps)
    }
    // Beyond the limit on depth, even this call would trap.
    const bytes = stop === "depth" ? 0 : this.#heapBytes
    return { steps: steps(), cpuMicros: cpuMicros(), bytes, stop }
  }

  #onCall(system: System, name: string, args: readonly Handle[]): Handle | undefined {
    const interpreter = this.#interpreter
    if (name === "runJobs") {
      let error: Handle | undefined
      while (error === undefined && interpreter.hasJob) error = interpreter.runJob()
      return error
    }
    const [text = "", filename = "", type] = args.map((arg) => interpreter.text(arg))
    if (name === "evaluate") return interpreter.evaluate(text, filename, type === "module" ? type : "script")
    interpreter.steps -= stepsPerCall + text.length
    if (name === "call") {
      const { json, fileLength } = system.call(text)
      interpreter.steps -= Math.floor(fileLength / fileCharactersPerStep)
      return interpreter.string(json)
    }
    if (!system.emit(text)) throw new Exit()
    return undefined
  }

  /** Calls lib/main.ts. If that throws, the result is undefined and the error stays pending in the interpreter. */
  #dispatch(words: readonly string[], ...values: readonly Handle[]): string | undefined {
    const interpreter = this.#interpreter
    const strings = words.map((word) => interpreter.string(word))
    const result = interpreter.call(this.#base.dispatch, ...strings, ...values)
    const text = interpreter.isException(result) ? undefined : interpreter.text(result)
    interpreter.free(result, ...strings)
    return text
  }
}

function stopOf(error: unknown, remainingSteps: number): Stop {
  if (error instanceof Exit) return "exit"
  if (remainingSteps === outOfMemory) return "memory"
  if (remainingSteps === tooDeep) return "depth"
  if (remainingSteps < 0) return "steps"
  throw error
}
