import { parseAddress } from "../../core/base/cidr.ts"
import { because, type Reason } from "../../core/base/reason.ts"
import { minutes } from "../../core/base/time.ts"
import { addressPool } from "../../kubernetes/cloud/load-balancer.ts"
import { clusterDns } from "../../machine/net/resolver.ts"
import { bodyLengthMax, methodOf, methods, takesBody, type RequestContent } from "./methods.ts"

/**
 * A traffic flow: requests sent at a steady rate regardless of their outcomes. This is an open load model, as in
 * vegeta.
 */
export interface FlowSpec extends RequestContent {
  readonly id: string
  /**
   * Where to send the requests: a Service ("web", "web.shop", "web.shop.svc.cluster.local:8080"), an address
   * ("10.96.0.7:80"), one node ("node-2:30080"), or each worker node in turn ("node:30080").
   */
  readonly target: string
  /** Requests per second. */
  readonly rate: number
  /** The default depends on the cluster's profile. */
  readonly arrivals?: Arrivals
  /** By default, only a GET or HEAD is repeated, if its reused connection was reset, as Go's HTTP client does. */
  readonly retry?: Retry
  readonly path: string
  /** The timeout for each try. */
  readonly timeoutMillis: number
  /** An inside client is on the cluster's network. An outside client can reach only nodes and load balancers. */
  readonly from: "inside" | "outside"
  /** Whether requests reuse open connections. A reused connection keeps going to the same endpoint. */
  readonly keepAlive: boolean
  /** Whether a 4xx response is a failure, as it is for users who ask for a page that should exist. */
  readonly failOn4xx?: true
  /** Whether each new request repeats an unanswered DNS query. Otherwise all wait until that query times out. */
  readonly retryDns?: true
  /** Set if `target` names an object, such as "ingress/shop", whose addresses a scenario has looked up. */
  readonly entrance?: Entrance
}

export const arrivalPatterns = ["random", "even"] as const
export type Arrivals = (typeof arrivalPatterns)[number]

export type Retry = {
  /** Includes the first one. */
  readonly tries: number
  /** The wait before the second try. It doubles for each further one. */
  readonly backoffMicros: number
}

export const triesMax = 10

/** The longest first back-off, so that the last one is at most ten minutes. */
export const backoffMicrosMax = (tries: number): number => minutes(10) >> Math.max(0, tries - 2)

/** How users outside the cluster reach an Ingress, a Gateway or an exposed Service. */
export type Entrance = {
  /** Used in turn, like the records of a DNS name. Empty for a node port, which every worker has. */
  readonly addresses: readonly string[]
  readonly port: number
  /** The Host header. Empty if users type an address. */
  readonly host: string
  /** Simplified: the client does not verify the certificate. */
  readonly tls: boolean
  /** The objects that route the requests, outermost first: "ingresses/default/shop", "services/default/web". */
  readonly objects: readonly string[]
}

/** Tells the client that a running flow's entrance has changed. */
export interface EntranceChanged {
  readonly type: "traffic/entrance"
  readonly id: string
  readonly entrance: Entrance
}

/** Commands for the traffic client. They are recorded as simulation inputs, so that they can be replayed. */
export type TrafficInput =
  | ({ readonly type: "traffic/start" } & FlowSpec)
  | { readonly type: "traffic/stop"; readonly id: string }
  | { readonly type: "traffic/rate"; readonly id: string; readonly rate: number }

declare module "../../core/sim/types.ts" {
  interface Messages {
    trafficInputs: TrafficInput | EntranceChanged
  }
}

export const isTrafficInput = (body: { readonly type: string }): body is TrafficInput =>
  body.type === "traffic/start" || body.type === "traffic/stop" || body.type === "traffic/rate"

export const flowsMax = 20
/** The maximum requests per second, for one flow and for all together. */
const rateMax = 20_000
const timeoutMillisMin = 100
const timeoutMillisMax = 30_000

/** The rates of the running flows, by ID. Frozen. */
export type RunningFlows = Readonly<Record<string, number>>

export const noFlows: RunningFlows = Object.freeze({})

type Refusal =
  | ReturnType<typeof refusalOfSpec>
  | ReturnType<typeof refusalOfContent>
  | Reason<"flow/none" | "flow/rate" | "flow/total" | "flow/taken" | "flow/many">
export type TrafficReason = NonNullable<Refusal>

/** Why an input is rejected given the running flows, or undefined if it is valid. */
export function refusalOf(running: RunningFlows, input: TrafficInput): Refusal {
  const runs = Object.hasOwn(running, input.id)
  if (input.type === "traffic/stop") return runs ? undefined : because("flow/none", { id: input.id })
  if (input.type === "traffic/rate" && !runs) return because("flow/none", { id: input.id })
  if (!Number.isInteger(input.rate) || input.rate < 1 || input.rate > rateMax)
    return because("flow/rate", { max: rateMax })
  const others = Object.entries(running).filter(([id]) => id !== input.id)
  const total = others.reduce((sum, [, rate]) => sum + rate, input.rate)
  if (total > rateMax) return because("flow/total", { max: rateMax, total })
  if (input.type === "traffic/rate") return undefined
  if (runs) return because("flow/taken", { id: input.id })
  if (others.length >= flowsMax) return because("flow/many", { max: flowsMax })
  return refusalOfContent(input) ?? refusalOfSpec(input)
}

function refusalOfContent(content: RequestContent): Reason<"flow/method" | "flow/bodiless" | "flow/body"> | undefined {
  const method = methodOf(content)
  if (!methods.includes(method)) return because("flow/method", { methods: methods.join(", ") })
  if (content.body === undefined) return undefined
  if (!takesBody(method)) return because("flow/bodiless", { method })
  return content.body.length > bodyLengthMax ? because("flow/body", { max: bodyLengthMax }) : undefined
}

function refusalOfSpec({
  id,
  path,
  timeoutMillis,
  target,
  from,
  entrance,
}: FlowSpec): Reason<"flow/id" | "flow/path" | "flow/timeout" | "flow/target" | "flow/outside"> | undefined {
  if (!/^[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?$/.test(id)) return because("flow/id")
  if (!path.startsWith("/") || path.length > 200 || /[^\x21-\x7e]/.test(path)) return because("flow/path")
  if (!Number.isInteger(timeoutMillis) || timeoutMillis < timeoutMillisMin || timeoutMillis > timeoutMillisMax)
    return because("flow/timeout", { min: timeoutMillisMin, max: timeoutMillisMax })
  if (entrance) return undefined
  const read = readTarget(target)
  if (!read) return because("flow/target")
  const isExposed = read.type === "node" || (read.type === "address" && addressPool.includes(read.address))
  return from === "outside" && !isExposed ? because("flow/outside") : undefined
}

/** The running flows after a valid input. */
export function runningAfter(running: RunningFlows, input: TrafficInput): RunningFlows {
  const rest = Object.fromEntries(Object.entries(running).filter(([id]) => id !== input.id))
  return Object.freeze(input.type === "traffic/stop" ? rest : { ...rest, [input.id]: input.rate })
}

export type Target =
  | { readonly type: "name"; readonly name: string; readonly port: number }
  | { readonly type: "address"; readonly address: string; readonly port: number }
  /** Without a name, targets each worker node in turn. */
  | { readonly type: "node"; readonly name: string | undefined; readonly port: number }
  /** `name` is as the scenario wrote it: "ingress/shop". */
  | ({ readonly type: "entrance"; readonly name: string } & Entrance)

export const targetOf = ({ target, entrance }: FlowSpec): Target | undefined =>
  entrance ? { type: "entrance", name: target, ...entrance } : readTarget(target)

const label = "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?"
const namePattern = new RegExp(`^${label}(\\.${label})*$`)

/** Parses a target, or returns undefined. Short names are completed as for a Pod in the "default" namespace. */
export function readTarget(text: string): Target | undefined {
  const [, host = "", digits] = /^([^:]{1,253})(?::(\d{1,5}))?$/.exec(text) ?? []
  const port = digits === undefined ? 80 : Number(digits)
  if (host === "" || port < 1 || port > 65_535) return undefined
  if (parseAddress(host)?.family === 4) return { type: "address", address: host, port }
  if (!namePattern.test(host)) return undefined
  if (host === "node" || /^(node-\d+|control-plane(-\d+)?)$/.test(host))
    return { type: "node", name: host === "node" ? undefined : host, port }
  return { type: "name", name: completeName(host), port }
}

function completeName(name: string): string {
  const labels = name.split(".")
  if (labels.length === 1) return `${name}.default.svc.${clusterDns.domain}`
  if (labels.length === 2) return `${name}.svc.${clusterDns.domain}`
  return labels.length === 3 && labels[2] === "svc" ? `${name}.${clusterDns.domain}` : name
}
