import { seconds } from "../../../core/base/time.ts"
import {
  backoffMicrosMax,
  noFlows,
  readTarget,
  refusalOf,
  type FlowSpec,
  type Retry,
  type TrafficInput,
  type TrafficReason,
} from "../../traffic/flows.ts"
import { methodOf, type Method } from "../../traffic/methods.ts"
import type { TrafficSpec } from "./fields.ts"
import type { ScriptReader } from "./reader.ts"

/** An object through which users enter the cluster, and as much of their URL as the script gives. */
export interface EntranceQuery {
  readonly kind: "Ingress" | "Gateway" | "Service"
  readonly name: string
  readonly namespace: string
  readonly port: number | undefined
  readonly host: string | undefined
  readonly path: string | undefined
  /** GET if absent. */
  readonly method?: Method
}

/** Starts, changes or stops a stream of requests. */
export interface TrafficAction {
  readonly type: "traffic"
  readonly input: TrafficInput
  /** Set if the stream can start only once this object has an address. */
  readonly through?: EntranceQuery
}

const defaultTimeout = seconds(2)

const targetRule =
  "must be svc/NAME, ingress/NAME or gateway/NAME, each with an optional .NAMESPACE and :PORT, or else IP:PORT or node:PORT"

/** The field to blame for each refusal of the traffic client. */
const mistakes: Partial<Record<TrafficReason["say"], readonly [field: string, message: string]>> = {
  "flow/id": ["name", "must have at most 40 characters"],
  "flow/rate": ["rps", "must be at least 1. To stop the traffic, remove to"],
  "flow/path": ["path", "must start with / and contain only ASCII characters, without spaces"],
  "flow/bodiless": ["body", "requires the method POST, PUT or PATCH"],
  "flow/timeout": ["timeout", "must be from 100ms to 30s"],
  "flow/target": ["to", targetRule],
  "flow/outside": ["to", "cannot be reached from outside the cluster: name an Ingress, a Gateway or a Service"],
}

export function readTraffic(reader: ScriptReader, spec: TrafficSpec, path: string): TrafficAction {
  const { name: id, to, rps: rate, keepAlive = false, retryDns = reader.isExperiment, timeout = defaultTimeout } = spec
  if (to === undefined) {
    for (const field of ["arrivals", "retry", "method", "body"] as const)
      if (spec[field]) reader.problem(`${path}.${field}`, "cannot change in running traffic: set it together with to")
    return { type: "traffic", input: rate === 0 ? { type: "traffic/stop", id } : { type: "traffic/rate", id, rate } }
  }
  const through = entranceIn(to, spec)
  const isProxied = through !== undefined && through.kind !== "Service"
  // A proxy that has lost its route answers 404, which is an outage for its users.
  const { failOn4xx = isProxied, from = through ? "outside" : "inside" } = spec
  const flow: FlowSpec = {
    id,
    target: through ? to : to.replace(/^(svc|service)\//, ""),
    rate,
    ...(spec.arrivals && { arrivals: spec.arrivals }),
    ...(spec.retry && { retry: readRetry(reader, spec.retry, `${path}.retry`) }),
    ...(spec.method && { method: spec.method }),
    path: spec.path ?? "/",
    ...(spec.body !== undefined && { body: spec.body }),
    timeoutMillis: timeout / 1_000,
    from,
    keepAlive,
    ...(failOn4xx && { failOn4xx }),
    ...(retryDns && { retryDns }),
  }
  const input: TrafficInput = { type: "traffic/start", ...flow }
  const refusal = refusalOf(noFlows, input)
  const [field, message = ""] = (refusal && mistakes[refusal.say]) ?? []
  if (field !== undefined && !(through && field === "to")) reader.problem(`${path}.${field}`, message)
  if (isProxied && from === "inside") reader.problem(`${path}.from`, `users of ${to} come from outside: remove from`)
  if (!through && spec.host !== undefined)
    reader.problem(`${path}.host`, "requires an Ingress, a Gateway, or a Service with from: outside")
  return { type: "traffic", input, ...(through && { through }) }
}

function readRetry(reader: ScriptReader, retry: NonNullable<TrafficSpec["retry"]>, path: string): Retry {
  const { tries, backoff = 0 } = retry === "none" ? { tries: 1 } : retry
  if (backoff > backoffMicrosMax(tries))
    reader.problem(`${path}.backoff`, "doubles with each try, and must not grow beyond 10m")
  return { tries, backoffMicros: backoff }
}

const kindsByPrefix: ReadonlyMap<string, EntranceQuery["kind"]> = new Map([
  ["ingress", "Ingress"],
  ["ing", "Ingress"],
  ["gateway", "Gateway"],
  ["gtw", "Gateway"],
  ["service", "Service"],
  ["svc", "Service"],
])

function entranceIn(to: string, spec: TrafficSpec): EntranceQuery | undefined {
  const { from, host, path } = spec
  const method = methodOf(spec)
  const [, prefix, qualified, port] = /^(?:(\w+)\/)?([a-z0-9][-.a-z0-9]*)(?::(\d{1,5}))?$/.exec(to) ?? []
  const kind = kindsByPrefix.get(prefix?.toLowerCase() ?? (readTarget(to)?.type === "name" ? "svc" : ""))
  if (!kind || qualified === undefined || (kind === "Service" && from !== "outside")) return undefined
  // The name of an Ingress or a Gateway may contain dots, and a namespace may not.
  const [, name = qualified, namespace = "default"] = /^(.+)\.([^.]+)$/.exec(qualified) ?? []
  return {
    kind,
    name,
    namespace,
    port: port === undefined ? undefined : Number(port),
    host,
    path,
    ...(method !== "GET" && { method }),
  }
}
