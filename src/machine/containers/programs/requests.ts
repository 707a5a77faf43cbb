import { parseAddress } from "../../../core/base/cidr.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { plus, seconds, type Micros } from "../../../core/base/time.ts"
import { aaaaQueryOf, asksForAaaa, type AaaaQuery } from "../../net/address-families.ts"
import { noteFlow } from "../../net/conntrack.ts"
import { isDatagram, isDatagramRefused, sendDatagram, isTextPayload } from "../../net/datagram.ts"
import { exchange, exchangeOnConnection, retryOpen, type OpenConnection, type PortPayload } from "../../net/exchange.ts"
import { tapOf } from "../../net/packet-tap.ts"
import {
  candidatesOf,
  hasRecords,
  inHosts,
  isDnsResponse,
  parseResolvConf,
  muslAccepts,
  roundsOf,
  type QueryRound,
  type ResolverConfig,
  type DnsResponse,
  type DnsQuery,
} from "../../net/resolver.ts"
import { hostHeaderOf, isWebRequest } from "../../net/web.ts"
import type { Body, Context } from "../../../core/sim/types.ts"
import type { FileSystem } from "../files/filesystem.ts"
import { isLoopbackName, type Call } from "./calls.ts"
import { filesOf, type ProcessConfig } from "./contract.ts"
import {
  formatOutcome,
  type RequestProgress,
  type RequestOutcome,
  type CommandOutput,
  type RequestSpec,
} from "./request-results.ts"
import { hasMusl } from "./userland.ts"

/** A command's network request in progress. Frozen. */
export interface Request extends RequestProgress {
  readonly startedAt: Micros
  /** The names still to query, starting with the current one. Empty once the address is known. */
  readonly candidates: readonly string[]
  /** `tries` is the number of rounds begun for the current name. `question` is the ID of the latest query. */
  readonly tries: number
  readonly question: number
  readonly aaaa?: AaaaQuery
  readonly isMusl?: boolean
  /** The answer to the A query, while an AAAA query that followed it is open. */
  readonly firstAnswer?: DnsResponse | undefined
}

/** The process settings that a request needs: the source address, and the files that configure the resolver. */
export type RequestSource = Pick<ProcessConfig, "container" | "address" | "env" | "mounts" | "files"> &
  Partial<Pick<ProcessConfig, "image" | "system">>

/** Linux gives up on a connection attempt after about two minutes. */
const connectMicros = seconds(130)

interface RequestTimer {
  readonly type: "request/dns" | "request/late"
  readonly process: number
  readonly question: number
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    containerRequests: RequestTimer
  }
}

/** The process whose network request this event belongs to, if any. */
export function requesterOf(body: Body): number | undefined {
  if (body.type === "request/dns" || body.type === "request/late") return body.process
  if (
    (isDatagram(body) || isDatagramRefused(body)) &&
    typeof (body.payload as { readonly id?: unknown } | null)?.id === "number"
  )
    return Math.floor((body.payload as { readonly id: number }).id / queriesPerProcess)
  const tag =
    body.type === "exchange/again"
      ? body.ask.tag
      : body.type === "exchange/connected" || body.type === "exchange/failed" || body.type === "container/outcome"
        ? body.tag
        : ""
  return tag.startsWith("request/") ? Number(tag.slice("request/".length)) : undefined
}

/**
 * The number of DNS query IDs reserved for each process. It is more than one lookup can need: 33 candidate names, three
 * servers, five attempts each, two record types.
 */
const queriesPerProcess = 1_000

/** Starts a request, resolving its host first if necessary. */
export function beginRequest(
  context: Context,
  config: RequestSource,
  process: number,
  spec: RequestSpec,
): Request | CommandOutput {
  const files = filesOf(context, config)
  const known = spec.type === "resolve" ? undefined : addressOf(files, config, spec.host)
  const request = newRequest(context, process, spec, known ?? "")
  const limitMicros = firstLimitOf(spec)
  if (limitMicros !== undefined) armTimeout(context, process, request.question, limitMicros)
  if (known !== undefined) return connect(context, config, process, request)
  const resolver = resolverOf(files)
  const isMusl = usesLibc(spec) && hasMusl(config)
  const candidates = candidatesOf(spec.host, resolver, isMusl)
  const wantsOneType = spec.type === "resolve" && (spec.record !== undefined || parseAddress(spec.host) !== undefined)
  const aaaa = wantsOneType || !asksForAaaa(context) ? "never" : aaaaQueryOf(resolver, isMusl)
  return queryDns(context, config, process, { ...request, candidates, aaaa, isMusl }, resolver)
}

function firstLimitOf(spec: RequestSpec): number | undefined {
  if (spec.type === "resolve") return undefined
  return spec.type === "call" ? (spec.connectLimitMicros ?? spec.limitMicros) : spec.limitMicros
}

const usesLibc = (spec: RequestSpec): boolean =>
  spec.type === "call" ? !spec.ownResolver : spec.type === "resolve" && !spec.record && !spec.server

/** Starts a call on a connection that is already open to the address `spec.host`. */
export function beginOnConnection(
  context: Context,
  process: number,
  spec: Call & { readonly request: PortPayload; readonly limitMicros: number },
  connection: OpenConnection,
): Request {
  const request = newRequest(context, process, spec, spec.host)
  armTimeout(context, process, request.question, spec.limitMicros)
  exchangeOnConnection(context, connection, { ...spec.request, tag: `request/${process}` })
  return deepFreeze(request)
}

const newRequest = ({ now }: Context, process: number, spec: RequestSpec, address: string): Request => ({
  spec,
  startedAt: now,
  candidates: [],
  tries: 0,
  question: process * queriesPerProcess,
  address,
  missed: [],
})

/** Resolves a host without DNS: an IP address, the Pod's own names, or an entry in /etc/hosts. */
function addressOf(files: FileSystem, config: RequestSource, host: string): string | undefined {
  const { address, env } = config
  if (isLoopbackName(host) || host === env["HOSTNAME"]) return address
  return parseAddress(host)?.family === 4 ? host : inHosts(files.read("/etc/hosts") ?? "", host)
}

const armTimeout = (context: Context, process: number, question: number, micros: number): void =>
  context.timer(`request/${process}`, (context.now + Math.max(1, micros)) as Micros, {
    type: "request/late",
    process,
    question,
  })

const resolverOf = (files: FileSystem): ResolverConfig => parseResolvConf(files.read("/etc/resolv.conf") ?? "")

function roundsFor({ spec, isMusl = false }: Request, resolver: ResolverConfig): readonly QueryRound[] {
  const servers = spec.type === "resolve" && spec.server ? [spec.server] : resolver.servers
  return roundsOf(servers.length > 0 ? servers : ["127.0.0.1"], resolver, isMusl)
}

/** The name server that was queried last. */
const serverOf = (request: Request, files: FileSystem): string =>
  roundsFor(request, resolverOf(files))[Math.max(0, request.tries - 1)]?.servers[0] ?? ""

function questionOf({ spec, question: id, aaaa, firstAnswer }: Request, name: string): DnsQuery {
  if (spec.type === "resolve" && spec.record === "SRV") return { id, name, type: "SRV" }
  if (name.endsWith(".arpa")) return { id, name, type: "PTR" }
  if (firstAnswer) return { id, name, type: "AAAA" }
  return aaaa === "parallel" ? { id, name, type: "A", withAaaa: true } : { id, name, type: "A" }
}

/** Begins the next round of queries for the current candidate name, or gives up after the last. */
function queryDns(
  context: Context,
  config: RequestSource,
  process: number,
  request: Request,
  resolver = resolverOf(filesOf(context, config)),
): Request | CommandOutput {
  const [name] = request.candidates
  const round = roundsFor(request, resolver)[request.tries]
  if (name === undefined || !round) {
    cancelRequestTimers(context, process)
    tapOf(context)?.unresolved(context, config.address, request.spec.host)
    return ended(context, request, { type: "unresolved", server: undefined })
  }
  // musl repeats a query with the same ID, so a late response to an earlier round still counts.
  const question = request.isMusl && request.tries > 0 ? request.question : request.question + 1
  const queried = deepFreeze({ ...request, tries: request.tries + 1, question })
  const query = Object.freeze(questionOf(queried, name))
  for (const server of round.servers) sendDatagram(context, server, 53, query, config.address)
  context.timer(`dns/${process}`, plus(context.now, round.waitMicros), { type: "request/dns", process, question })
  return queried
}

/** Handles an event for a request. Returns the updated request, or its result. */
export function onRequestEvent(
  context: Context,
  config: RequestSource,
  process: number,
  request: Request,
  body: Body,
): Request | CommandOutput {
  if (body.type === "exchange/again") {
    // Skip the retry if the dropped connection attempt predates this request. It then belongs to an earlier command of
    // the same script, which has given up.
    if (body.dropped && body.dropped.at < request.startedAt) return request
    retryOpen(context, body)
    return request
  }
  if (body.type === "exchange/connected") return onConnected(context, process, request)
  if (body.type === "request/late")
    return ended(context, request, { type: "late", resolving: request.candidates.length > 0 })
  if (body.type === "request/dns")
    return body.question === request.question ? onDnsTimeout(context, config, process, request) : request
  if ((isDatagram(body) || isDatagramRefused(body)) && isTextPayload(body.payload)) {
    cancelRequestTimers(context, process)
    if (!isDatagram(body)) return ended(context, request, { type: "failed", why: "refused" })
    noteFlow(context, body.flow, "over")
    return ended(context, request, { type: "got", result: { type: "said", text: body.payload.text } })
  }
  if (isDatagramRefused(body))
    return !request.isMusl && (body.payload as { readonly id: number }).id === request.question
      ? onDnsTimeout(context, config, process, request)
      : request
  if (isDatagram(body)) noteFlow(context, body.flow, "over")
  if (isDatagram(body))
    return isDnsResponse(body.payload) && body.payload.id === request.question
      ? onDnsResponse(context, config, process, request, body.payload)
      : request
  if (body.type !== "container/outcome" && body.type !== "exchange/failed") return request
  cancelRequestTimers(context, process)
  const { passed } = body
  if (passed) noteFlow(context, passed.flow, body.type === "exchange/failed" ? "refused" : "over")
  if (body.type === "exchange/failed") return ended(context, request, { type: "failed", why: body.error.code })
  return ended(context, request, { type: "got", result: body.result })
}

/** Replaces the limit for connecting by that for the response. */
function onConnected(context: Context, process: number, request: Request): Request {
  const { spec, question, wasConnected } = request
  if (wasConnected || spec.type !== "call") return request
  armTimeout(context, process, question, spec.limitMicros ?? connectMicros)
  return deepFreeze({ ...request, wasConnected: true })
}

/** Cancels a request's timers. */
export function cancelRequestTimers(context: Context, process: number): void {
  context.cancel(`dns/${process}`)
  context.cancel(`request/${process}`)
}

/** Handles a DNS query that has timed out or been refused. */
function onDnsTimeout(
  context: Context,
  config: RequestSource,
  process: number,
  request: Request,
): Request | CommandOutput {
  // glibc makes do with the one answer that it has.
  if (request.firstAnswer) return onDnsResponse(context, config, process, request, request.firstAnswer)
  return queryDns(context, config, process, request)
}

function onDnsResponse(
  context: Context,
  config: RequestSource,
  process: number,
  request: Request,
  answer: DnsResponse,
): Request | CommandOutput {
  const { aaaa, firstAnswer, tries, candidates, isMusl } = request
  // Several servers may answer one query.
  if (isMusl && (candidates.length === 0 || !muslAccepts(answer))) return request
  if (aaaa !== "afterwards") return onNameAnswered(context, config, process, request, answer)
  if (firstAnswer) return onNameAnswered(context, config, process, { ...request, firstAnswer: undefined }, firstAnswer)
  // The second query is part of the same try, so it goes to the same server.
  return queryDns(context, config, process, { ...request, firstAnswer: answer, tries: tries - 1 })
}

function onNameAnswered(
  context: Context,
  config: RequestSource,
  process: number,
  request: Request,
  answer: DnsResponse,
): Request | CommandOutput {
  context.cancel(`dns/${process}`)
  const { spec, candidates } = request
  const [address] = answer.addresses
  if (address !== undefined && spec.type !== "resolve")
    return connect(context, config, process, { ...request, candidates: [], address })
  const server = serverOf(request, filesOf(context, config))
  if (spec.type === "resolve" && hasRecords(answer))
    return ended(context, request, { type: "resolved", server, answer })
  const next: Request = { ...request, missed: [...request.missed, { name: answer.name, code: answer.code }] }
  if (candidates.length > 1)
    return queryDns(context, config, process, { ...next, candidates: candidates.slice(1), tries: 0 })
  cancelRequestTimers(context, process)
  tapOf(context)?.unresolved(context, config.address, request.spec.host)
  return ended(context, next, { type: "unresolved", server })
}

const ended = (context: Context, request: Request, end: RequestOutcome): CommandOutput =>
  formatOutcome(request, end, context.now - request.startedAt)

/** A connection to a loopback name travels to the Pod's own address, so the request states its source. */
const sourceOf = (config: RequestSource, { spec, address }: Request): string =>
  isLoopbackName(spec.host) || isLoopbackName(address) ? "127.0.0.1" : config.address

function send(
  context: Context,
  config: RequestSource,
  process: number,
  request: Request,
  call: Call,
): Request | CommandOutput {
  if (!call.request) {
    cancelRequestTimers(context, process)
    return ended(context, request, { type: "addressed" })
  }
  if (firstLimitOf(call) === undefined) armTimeout(context, process, request.question, connectMicros)
  const to = { protocol: "tcp", address: request.address, port: call.port } as const
  if (call.request.type === "udp") {
    const payload = Object.freeze({ id: request.question, text: call.request.text })
    sendDatagram(context, to.address, to.port, payload, config.address)
  } else {
    const body = {
      client: sourceOf(config, request),
      ...(isWebRequest(call.request) && { host: hostHeaderOf(call.host, call.port, call.request.tls) }),
      ...call.request,
      tag: `request/${process}`,
      ...(call.connectLimitMicros !== undefined && { wantsConnected: true as const }),
    }
    exchange(context, config.address, to, body)
  }
  return deepFreeze(request)
}

function connect(context: Context, config: RequestSource, process: number, request: Request): Request | CommandOutput {
  const { spec, address } = request
  if (spec.type === "call") return send(context, config, process, request, spec)
  if (spec.type !== "get") return request
  if (spec.limitMicros === undefined) armTimeout(context, process, request.question, connectMicros)
  const host = spec.hostHeader ?? hostHeaderOf(spec.host, spec.port)
  const client = sourceOf(config, request)
  const words: PortPayload & { readonly client: string } =
    spec.path === ""
      ? { type: "container/connect", client }
      : { type: "container/get", path: spec.path, agent: "curl/8.14.1", client, host }
  exchange(
    context,
    config.address,
    { protocol: "tcp", address, port: spec.port },
    { ...words, tag: `request/${process}` },
  )
  return deepFreeze(request)
}
