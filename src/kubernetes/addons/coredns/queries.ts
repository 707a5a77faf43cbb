// Query handling: from a client or the loop plugin, through the plugins and upstream servers, to the answer.
import { deepFreeze } from "../../../core/base/freeze.ts"
import { Table } from "../../../core/base/table.ts"
import { plus, seconds, type Micros } from "../../../core/base/time.ts"
import {
  respondToRequest,
  exitWith,
  writeOutput,
  type Outcome,
  type ProcessConfig,
} from "../../../machine/containers/programs/contract.ts"
import { portOf, type IncomingProtocol } from "../../../machine/containers/programs/servers/handler.ts"
import { behindBy } from "../../../machine/containers/resources/backlog.ts"
import { noteFlow } from "../../../machine/net/conntrack.ts"
import {
  replyToDatagram,
  isDatagram,
  isDatagramRefused,
  sendDatagram,
  type Datagram,
} from "../../../machine/net/datagram.ts"
import {
  exchange,
  retryOpen,
  type ExchangeFailed,
  type ExchangeRequest,
  type RequestPath,
  type RetryOpen,
} from "../../../machine/net/exchange.ts"
import { sourcePortOf } from "../../../machine/net/host-network.ts"
import { hostAt } from "../../../machine/net/places.ts"
import {
  hasRecords,
  isDnsResponse,
  isDnsQuery,
  nodeResolver,
  type DnsResponse,
  type DnsQuery,
} from "../../../machine/net/resolver.ts"
import { isLoopback } from "../../../machine/net/routing.ts"
import type { Body, Context } from "../../../core/sim/types.ts"
import { cached, store, type AnswerCache } from "./cache.ts"
import { emptyAnswer, lookUp } from "./chain.ts"
import { concurrentMax, type Corefile, type Forward, type Server } from "./corefile.ts"
import { countAnswer, type QueryCounts } from "./metrics.ts"
import type { Zone } from "./records.ts"
import { admit, chargeForward, type Work } from "./work.ts"
import { closest, inZones, normalName } from "./zones.ts"

/** The transport of a query: a UDP datagram or a TCP connection. */
type Carrier = Datagram | IncomingProtocol

interface Query {
  readonly question: DnsQuery
  readonly server: Server
  readonly startedAt: Micros
  /** Absent for the loop plugin's own query. */
  readonly carrier?: Carrier
  /** An ExternalName Service's CNAME, whose target is being resolved. */
  readonly alias?: DnsResponse
  /** Shared by an A and an AAAA query that arrived together. */
  readonly pair?: number
}

interface Forwarded {
  readonly query: Query
  readonly name: string
  /** The upstream server that was queried, followed by those still to try. */
  readonly upstreams: Forward["upstreams"]
  readonly overTcp?: boolean
}

export interface Queries {
  readonly cache: AnswerCache
  readonly forwarded: Table<number, Forwarded>
  /** How often each of the loop plugin's names has come back. */
  readonly probes: Table<string, number>
  /** The first answer of each pair of queries, until the second is known. */
  readonly halves: Table<number, DnsResponse>
  readonly counts: QueryCounts
  /** The number of answers that wait for the CPU. */
  delayed: number
  nextId: number
}

/** The parts of the running process that a query needs. */
export interface Resolver {
  readonly context: Context
  readonly config: ProcessConfig
  readonly corefile: Corefile
  readonly queries: Queries
  readonly work: Work
  readonly records: (domain: string, ttl: number) => Zone | undefined
}

/** The end of a TCP connection to an upstream server. Its tag is the query's ID. */
type TcpResult = (Outcome & { readonly passed?: RequestPath }) | ExchangeFailed

interface UpstreamTimeout {
  readonly type: "coredns/timeout"
  readonly id: number
}

interface DelayedAnswer {
  readonly type: "coredns/answer"
  readonly query: Query
  readonly answer: DnsResponse
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    coreDnsQueries: UpstreamTimeout | DelayedAnswer
  }
}

const upstreamTimeout = seconds(2)
const triesMax = 2
/** Without the loop plugin, a real forwarding loop goes on until CoreDNS runs out of memory. */
const hopsMax = 30

export const noQueries = (): Queries => ({
  cache: new Table(),
  forwarded: new Table(),
  probes: new Table(),
  halves: new Table(),
  counts: new Table(),
  delayed: 0,
  nextId: 1,
})

/** Handles a question, an upstream's reply or a query's timer. False for any other event. */
export function handleQueryEvent(resolver: Resolver, body: Body): boolean {
  if (body.type === "coredns/timeout") retry(resolver, body.id, "i/o timeout")
  else if (body.type === "coredns/answer") onAnswerDue(resolver, body)
  else if (isDatagramRefused(body) && isDnsQuery(body.payload))
    retry(resolver, body.payload.id, "read: connection refused")
  else if (body.type === "container/request") onConnection(resolver, body)
  else if (body.type === "exchange/again") reconnect(resolver, body)
  else if (body.type === "container/outcome" || body.type === "exchange/failed") onTcpResult(resolver, body)
  else if (!isDatagram(body)) return false
  else if (isDnsQuery(body.payload)) onQuestion(resolver, body, body.payload)
  else if (isDnsResponse(body.payload)) {
    noteFlow(resolver.context, body.flow, "over")
    onUpstreamAnswer(resolver, body.payload)
  }
  return true
}

function onUpstreamAnswer(resolver: Resolver, answer: DnsResponse): void {
  const forwarded = take(resolver, answer.id)
  if (forwarded) complete(resolver, forwarded.query, answer)
}

function reconnect({ context, queries }: Resolver, attempt: RetryOpen): void {
  if (queries.forwarded.has(Number(attempt.ask.tag))) retryOpen(context, attempt)
}

function onTcpResult(resolver: Resolver, body: TcpResult): void {
  const hasFailed = body.type === "exchange/failed"
  if (body.passed) noteFlow(resolver.context, body.passed.flow, hasFailed ? "refused" : "over")
  if (hasFailed) retry(resolver, Number(body.tag), body.error.message.replace(/^.*?:\d+: /, ""))
  else if (body.result.type === "reply" && isDnsResponse(body.result.message))
    onUpstreamAnswer(resolver, body.result.message)
}

/** The loop plugin queries its own server for a random name and checks whether the query comes back. */
export function probeForLoops(resolver: Resolver): void {
  const { context, corefile, queries } = resolver
  queries.probes.clear()
  for (const server of corefile.servers.filter(({ loop }) => loop)) {
    const labels = [context.draw("loop", 2 ** 32), context.draw("loop", 2 ** 32), server.zone]
    const name = normalName(labels.join("."))
    queries.probes.set(name, 0)
    resolve(resolver, { question: { id: 0, name, type: "HINFO" }, server, startedAt: context.now }, name)
  }
}

const serverFor = ({ servers }: Corefile, port: number, name: string): Server | undefined =>
  closest(
    servers.filter((server) => server.port === port),
    normalName(name),
    ({ zone }) => zone,
  )

const clientOf = ({ passage }: Carrier): string => `${passage?.client}:${sourcePortOf(passage?.flow ?? 0)}`

const respond = (context: Context, carrier: Carrier, answer: DnsResponse): void =>
  carrier.type === "datagram"
    ? replyToDatagram(context, carrier, deepFreeze(answer))
    : respondToRequest(context, carrier, { type: "reply", message: deepFreeze(answer) })

function onConnection(resolver: Resolver, request: IncomingProtocol): void {
  if (isDnsQuery(request.message)) onQuestion(resolver, request, request.message)
  else respondToRequest(resolver.context, request, { type: "connected" })
}

function onQuestion(resolver: Resolver, carrier: Carrier, question: DnsQuery): void {
  const { context, config, corefile, queries } = resolver
  if (!admit(resolver.work, context, question.withAaaa ? 2 : 1)) return
  const server = serverFor(corefile, carrier.type === "datagram" ? carrier.port : portOf(carrier), question.name)
  if (!server) return respond(context, carrier, emptyAnswer(question, "REFUSED"))
  const returns = queries.probes.get(question.name)
  if (returns !== undefined && returns > 0) {
    const loop = `Loop (${clientOf(carrier)} -> :${server.port}) detected for zone "${server.zone}."`
    const help = "see https://coredns.io/plugins/loop#troubleshooting"
    writeOutput(context, config, `[FATAL] plugin/loop: ${loop}, ${help}. Query: "HINFO ${question.name}."\n`)
    return exitWith(context, config, 1)
  }
  if (returns !== undefined) queries.probes.set(question.name, returns + 1)
  const query: Query = { question, server, carrier, startedAt: context.now }
  if (!question.withAaaa) return begin(resolver, query)
  const pair = queries.nextId++
  begin(resolver, { ...query, pair })
  begin(resolver, { ...query, pair, question: { id: question.id + 1, name: question.name, type: "AAAA" } })
}

function begin(resolver: Resolver, query: Query): void {
  const { server, question } = query
  const known = cached(resolver.queries.cache, server, question, resolver.context.now)
  if (known) reply(resolver, query, known)
  else resolve(resolver, query, question.name)
}

/** `name` is the queried name, or the target of its alias. */
function resolve(resolver: Resolver, query: Query, name: string): void {
  const server = query.alias ? serverFor(resolver.corefile, query.server.port, name) : query.server
  if (!server) return complete(resolver, query, emptyAnswer(query.question, "REFUSED"))
  const step = lookUp(server, { ...query.question, name }, resolver.records)
  if (step.type === "forward") {
    const { upstreams, sequential, protocol } = step.forward
    const first = sequential || upstreams.length < 2 ? 0 : resolver.context.draw("forward", upstreams.length)
    const order = [...upstreams.slice(first), ...upstreams.slice(0, first)].slice(0, triesMax)
    const overTcp = protocol ? protocol === "tcp" : query.carrier?.type === "container/request"
    return send(resolver, { query, name: step.name, upstreams: order, overTcp })
  }
  const { answer, error } = step
  if (error !== undefined) return fail(resolver, query, error)
  const target = answer.leads?.at(-1)
  const wantsAddress = query.question.type === "A" || query.question.type === "AAAA"
  const isOpen = target !== undefined && wantsAddress && answer.addresses.length === 0
  if (isOpen && !query.alias && !name.endsWith(".arpa")) resolve(resolver, { ...query, alias: answer }, target)
  else complete(resolver, query, answer)
}

function send(resolver: Resolver, forwarded: Forwarded): void {
  const { context, config, queries } = resolver
  const { query, name, upstreams } = forwarded
  const { address, port } = upstreams[0] ?? { address: "", port: 0 }
  if (address === nodeResolver && hostAt(context, address) === undefined)
    return complete(resolver, query, answerWithoutInternet(query.question, name))
  const hops = (query.question.hops ?? 0) + 1
  if (hops > hopsMax) return fail(resolver, query, "forwarding loop: running out of memory is not simulated")
  if (queries.forwarded.size >= concurrentMax) return complete(resolver, query, emptyAnswer(query.question, "REFUSED"))
  chargeForward(resolver.work, context)
  const timeout: UpstreamTimeout = { type: "coredns/timeout", id: queries.nextId++ }
  queries.forwarded.set(timeout.id, deepFreeze(forwarded))
  const question: DnsQuery = { id: timeout.id, name, type: query.question.type, hops }
  const target = isLoopback(address) ? config.address : address
  if (forwarded.overTcp) {
    const request: ExchangeRequest = {
      type: "container/request",
      protocol: "dns",
      message: question,
      tag: String(question.id),
    }
    exchange(context, config.address, { protocol: "tcp", address: target, port }, deepFreeze(request))
  } else sendDatagram(context, target, port, Object.freeze(question), config.address)
  context.backgroundTimer(`upstream/${timeout.id}`, plus(context.now, upstreamTimeout), timeout)
}

/** In a cluster without the host `internet`, outside names fail at once instead of waiting for a server that is not simulated. */
const answerWithoutInternet = (question: DnsQuery, name: string): DnsResponse =>
  emptyAnswer(question, /\.[a-z]+$/i.test(name) ? "SERVFAIL" : "NXDOMAIN")

function take({ context, queries }: Resolver, id: number): Forwarded | undefined {
  const forwarded = queries.forwarded.get(id)
  queries.forwarded.delete(id)
  context.cancel(`upstream/${id}`)
  return forwarded
}

function retry(resolver: Resolver, id: number, error: string): void {
  const forwarded = take(resolver, id)
  if (!forwarded) return
  const [failed, ...upstreams] = forwarded.upstreams
  const operation = forwarded.overTcp ? "dial tcp " : `read udp ${resolver.config.address}->`
  // In a loop, every server that tried again would double the number of queries.
  if (upstreams.length > 0 && (forwarded.query.question.hops ?? 0) < 2) send(resolver, { ...forwarded, upstreams })
  else fail(resolver, forwarded.query, `${operation}${failed?.address}:${failed?.port}: ${error}`)
}

function fail(resolver: Resolver, query: Query, error: string): void {
  const { server, question } = query
  if (server.errors)
    writeOutput(
      resolver.context,
      resolver.config,
      `[ERROR] plugin/errors: 2 ${question.name}. ${question.type}: ${error}\n`,
    )
  complete(resolver, query, emptyAnswer(question, "SERVFAIL"))
}

function complete(resolver: Resolver, query: Query, found: DnsResponse): void {
  const { alias, server, question } = query
  const answer = alias
    ? { ...alias, leads: [...(alias.leads ?? []), ...(found.leads ?? [])], addresses: found.addresses }
    : found
  reply(resolver, query, store(resolver.queries.cache, server, question, deepFreeze(answer), resolver.context.now))
}

/** An answer is worked out at once, and then held back for as long as the server is behind. */
function reply(resolver: Resolver, query: Query, answer: DnsResponse): void {
  const { context, queries, work } = resolver
  const delay = behindBy(work.backlog, context.now)
  if (delay === 0) return deliver(resolver, query, answer)
  const delayed: DelayedAnswer = { type: "coredns/answer", query, answer }
  queries.delayed++
  context.timer(`answer/${queries.nextId++}`, plus(context.now, delay), deepFreeze(delayed))
}

function onAnswerDue(resolver: Resolver, { query, answer }: DelayedAnswer): void {
  resolver.queries.delayed--
  deliver(resolver, query, answer)
}

function deliver({ context, config, queries }: Resolver, query: Query, answer: DnsResponse): void {
  const { carrier, server, question } = query
  if (!carrier) return
  const { addresses } = answer
  const turn = server.loadbalance && addresses.length > 1 ? context.draw("loadbalance", addresses.length) : 0
  const rotated = [...addresses.slice(turn), ...addresses.slice(0, turn)]
  const response = joinPair(queries, query, { ...answer, id: question.id, name: question.name, addresses: rotated })
  if (response) respond(context, carrier, response)
  countAnswer(queries.counts, {
    proto: carrier.type === "datagram" ? "udp" : "tcp",
    rcode: answer.code,
    server: `dns://:${server.port}`,
    type: question.type,
    zone: `${server.zone}.`,
  })
  const { log } = server
  const isLogged = log?.classes.some((name) => name === "all" || name === classOf(answer))
  if (isLogged && inZones(normalName(question.name), log?.zones ?? []))
    writeOutput(context, config, logLine(query, carrier, answer, context.now))
}

/** The response to send, or undefined while the other query of a pair is open. See `DnsQuery.withAaaa`. */
function joinPair({ halves }: Queries, { pair, question }: Query, answer: DnsResponse): DnsResponse | undefined {
  if (pair === undefined) return answer
  const other = halves.get(pair)
  if (!other) {
    halves.set(pair, deepFreeze(answer))
    return undefined
  }
  halves.delete(pair)
  return question.type === "A" ? answer : other
}

const classOf = (answer: DnsResponse): string =>
  hasRecords(answer) ? "success" : answer.code === "NXDOMAIN" || answer.code === "NOERROR" ? "denial" : "error"

/** The sizes are those of a header, the question and one A record for each address. */
function logLine({ question, startedAt }: Query, carrier: Carrier, answer: DnsResponse, now: Micros): string {
  const { id, type, name } = question
  const size = name.length + 18
  const responseSize = size + answer.addresses.length * (name.length + 16)
  const duration = (Math.max(100, now - startedAt) / seconds(1)).toFixed(6)
  const request = `"${type} IN ${name}. ${carrier.type === "datagram" ? "udp" : "tcp"} ${size} false 512"`
  return `[INFO] ${clientOf(carrier)} - ${Math.abs(id) % 65_536} ${request} ${answer.code} qr,rd ${responseSize} ${duration}s\n`
}
