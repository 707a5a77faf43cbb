import { isObject, type Json } from "../../../core/base/json.ts"
import { optional, record } from "../../../core/base/shape/record.ts"
import { oneOf, booleanShape, integerShape } from "../../../core/base/shape/scalars.ts"
import { either, scalar, type Shape } from "../../../core/base/shape/shape.ts"
import type { Action, WorkerRequest, TerminalRequest } from "../../../worker/protocol/protocol.ts"
import { arrivalPatterns, triesMax } from "../../../world/traffic/flows.ts"
import { methods } from "../../../world/traffic/methods.ts"

const string = scalar({}, (value) => (typeof value === "string" ? value : undefined), "a string")
const none = scalar({}, (value) => (value === null ? true : undefined), "null")
const flag = optional(scalar({}, (value) => (value === true ? true : undefined), "true"))
const count = integerShape(0, Number.MAX_SAFE_INTEGER)

const onHost = record({ type: string, host: string })
const onProcess = record({ type: string, host: string, process: string })
const onZone = record({ type: string, zone: string })
const key = record({ type: string, run: string })
const file = record({ type: string, run: string, text: either(string, none) })

const actions: Readonly<Record<Action["type"], Shape<unknown>>> = {
  "host/crash": onHost,
  "host/hang": onHost,
  "host/resume": onHost,
  "host/restart": onHost,
  "host/reimage": onHost,
  "link/partition": onHost,
  "link/heal": onHost,
  "process/kill": onProcess,
  "process/stop": onProcess,
  "process/start": onProcess,
  "process/hang": onProcess,
  "process/resume": onProcess,
  "topology/add-node": onZone,
  "topology/remove-zone": onZone,
  "topology/add-zone": record({ type: string }),
  "topology/remove-node": record({ type: string, node: string }),
  "browser/open": record({ type: string, url: string, text: optional(string) }),
  "browser/auto-refresh": record({ type: string, on: booleanShape }),
  "browser/reload": record({ type: string }),
  "browser/back": record({ type: string }),
  "browser/forward": record({ type: string }),
  "browser/proceed": record({ type: string }),
  "browser/clear": record({ type: string }),
  "traffic/stop": record({ type: string, id: string }),
  "traffic/rate": record({ type: string, id: string, rate: count }),
  "traffic/start": record({
    type: string,
    id: string,
    rate: count,
    target: string,
    method: optional(oneOf(...methods)),
    path: string,
    body: optional(string),
    timeoutMillis: count,
    from: oneOf("inside", "outside"),
    keepAlive: booleanShape,
    failOn4xx: flag,
    retryDns: flag,
    arrivals: optional(oneOf(...arrivalPatterns)),
    retry: optional(record({ tries: integerShape(1, triesMax), backoffMicros: count })),
  }),
}

const terminalOrders: Readonly<Record<TerminalRequest["type"], Shape<unknown>>> = {
  run: record({
    type: string,
    run: string,
    line: string,
    stdin: optional(string),
    shell: optional(string),
    host: optional(string),
    follow: booleanShape,
  }),
  type: record({ type: string, run: string, text: string }),
  interrupt: key,
  eof: key,
  edited: file,
  downloaded: file,
}

/**
 * Parses a message from the page, or throws. Requests that change the cluster are fully validated, because a malformed
 * input would stop it for every client. The others only read.
 */
export function readRequest(text: string): WorkerRequest {
  const request = JSON.parse(text) as Json
  const type = typeOf(request)
  if (type === "act" && isObject(request)) check(actions, request["action"] ?? null)
  else if (Object.hasOwn(terminalOrders, type)) check(terminalOrders, request)
  return request as unknown as WorkerRequest
}

function typeOf(value: Json): string {
  if (!isObject(value) || typeof value["type"] !== "string") throw new Error("expected an object with a type")
  return value["type"]
}

function check(shapes: Readonly<Record<string, Shape<unknown>>>, value: Json): void {
  const type = typeOf(value)
  if (!Object.hasOwn(shapes, type)) throw new Error(`unknown type ${type}`)
  const [problem] = shapes[type]?.problems(value, type) ?? []
  if (problem) throw new Error(`${problem.path}: ${problem.message}`)
}
