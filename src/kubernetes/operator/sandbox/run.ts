// Runs an operator's code. No interpreter state is part of the simulation: a reconcile that waits for the API server is
// run again from its beginning, with the responses so far, and must then do the same as before.
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { outOfMemory, tooDeep } from "../../../machine/javascript/meter.ts"
import { QuickJs, type Handle } from "../../../machine/javascript/quickjs.ts"
import { sdkSource } from "./sdk-source.ts"

export interface Script {
  readonly filename: string
  readonly source: string
}

/** Everything on which a run depends. Times are microseconds since 1970. */
export interface RunInput {
  /** The argument of `reconcile`. Without it, the run only returns the file's `watch` export. */
  readonly request?: { readonly namespace?: string; readonly name: string }
  readonly seed: number
  readonly startedAt: number
  /** One for each call so far: JSON with a `value` or a `failure`. */
  readonly responses: readonly { readonly json: string; readonly at: number }[]
}

export interface RunOutput {
  /** The SDK's messages, in order. The code can tamper with these, so their fields cannot be trusted. */
  readonly messages: readonly JsonObject[]
  /** The limit that stopped the run. */
  readonly exceeded?: string
}

/** A step is one iteration of a loop in the interpreter: roughly one bytecode instruction. */
const stepLimit = 20_000_000
const memoryLimitMebibytes = 32
/** With this stack, QuickJS reports most endless recursion as an error before the meter stops it. */
const stackBytes = 128 * 1024
const messageLimit = 1_000
const outputLimitMebibytes = 2

class LimitExceeded extends Error {}

interface Prepared {
  readonly interpreter: QuickJs
  /** The function that the SDK's source returns. */
  readonly receive: Handle
  /** The memory before any run. */
  readonly snapshot: Uint8Array
}

/** An interpreter to reuse, because browsers limit how many WebAssembly memories exist at once. */
const spare: Prepared[] = []

function prepare(): Prepared {
  const interpreter = new QuickJs(memoryLimitMebibytes)
  interpreter.initialize(stackBytes)
  const receive = interpreter.call(interpreter.evaluate(sdkSource, "sdk", "script"), interpreter.hostFunction("emit"))
  return { interpreter, receive, snapshot: interpreter.memory.slice() }
}

export function runScript({ filename, source }: Script, { request, seed, startedAt, responses }: RunInput): RunOutput {
  const prepared = spare.pop() ?? prepare()
  const { interpreter, receive, snapshot } = prepared
  const messages: JsonObject[] = []
  let outputLength = 0
  interpreter.memory.set(snapshot)
  interpreter.steps = stepLimit
  interpreter.clock = () => startedAt
  interpreter.onCall = (_, [argument = 0]) => {
    const text = interpreter.text(argument)
    outputLength += text.length
    if (messages.length === messageLimit) throw new LimitExceeded(`${messageLimit} log lines and calls`)
    if (outputLength > outputLimitMebibytes * 1024 * 1024)
      throw new LimitExceeded(`${outputLimitMebibytes} MiB of logs and requests`)
    messages.push(messageIn(text))
    return undefined
  }
  const send = (json: string, ...values: readonly Handle[]): void => {
    interpreter.call(receive, interpreter.string(json), ...values)
    while (interpreter.hasJob) interpreter.runJob()
  }
  try {
    send(JSON.stringify({ type: "seed", seed }))
    const loading = interpreter.evaluate(source, filename, "module")
    const error = interpreter.thrown(loading)
    send(JSON.stringify(error ? { type: "threw" } : { type: "run", request }), error ?? loading)
    for (const { json, at } of responses) {
      interpreter.clock = () => at
      send(json)
    }
  } catch (error) {
    return { messages, exceeded: limitOf(error, interpreter.steps) }
  }
  // Memory cannot shrink, and its size affects the next run's allocations.
  if (interpreter.memory.length === snapshot.length) spare.push(prepared)
  return { messages }
}

function messageIn(text: string): JsonObject {
  try {
    const message = JSON.parse(text) as Json
    return isObject(message) ? message : {}
  } catch {
    return {}
  }
}

function limitOf(error: unknown, remainingSteps: number): string {
  if (error instanceof LimitExceeded) return error.message
  if (remainingSteps === outOfMemory) return `${memoryLimitMebibytes} MiB of memory`
  if (remainingSteps === tooDeep) return "the limit on recursion"
  if (remainingSteps < 0) return `${stepLimit / 1_000_000} million steps`
  return `the interpreter's resources (${String(error)})`
}
