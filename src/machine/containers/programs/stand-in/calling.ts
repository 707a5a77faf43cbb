// A placeholder that makes the calls of its container: before it starts, for each request and, if nothing can send it a
// request, at an interval. One that finishes, such as a Job's, exits once its calls have succeeded.
import { callsIn } from "../../../../core/api/calls/calls.ts"
import type { Call, Caller, CallKind } from "../../../../core/api/calls/contract.ts"
import { hostsEntryOf } from "../../../../core/api/calls/directory.ts"
import { servicesSelecting } from "../../../../core/api/calls/service-names.ts"
import { seconds, type Micros } from "../../../../core/base/time.ts"
import { withRequest, type RequestCounts } from "../../../net/request-counts.ts"
import { metricsResponse, type WebResponse } from "../../../net/web.ts"
import { stamps } from "../../logs.ts"
import { killedBySigterm, type Handler, type IncomingHttp, type Server } from "../servers/handler.ts"
import { initialCounts, requestMetrics } from "../servers/request-metrics.ts"
import { reviewIn } from "../webhook-server.ts"
import { answerTo, failureAnswer, requestLine } from "./answer.ts"
import { callsNotice } from "./call-text.ts"
import { mayCall } from "./gaps.ts"
import { logAnswer, placeholder, settingsOf } from "./placeholder.ts"
import {
  beginRound,
  firstTrail,
  onCallResult,
  repeated,
  trailHeader,
  type CallInFlight,
  type RoundOwner,
} from "./rounds.ts"

interface Memory {
  readonly stage: "starting" | "serving" | "ending"
  readonly openRequests: number
  readonly counts: RequestCounts
}

type Purpose =
  | { readonly type: "start" | "interval" }
  | { readonly type: "request"; readonly request: IncomingHttp; readonly arrivedAt: Micros }

type Tag = CallInFlight<Purpose> | { readonly type: "start" | "interval" }

type StandIn = Server<Memory, Tag>

const intervalMicros = seconds(5)
const retryMicros = seconds(2)
/** A Job is often created together with its database, and its program usually retries for a while. */
const jobRetryMicros = seconds(60)

const callerOf = ({ config }: StandIn): Caller => config.caller as Caller

const callsOf = (server: StandIn, ...kinds: readonly CallKind[]): readonly Call[] =>
  callsIn(server.directory)(callerOf(server)).filter(({ kind }) => kinds.includes(kind))

const finishes = ({ config }: StandIn): boolean => config.standIn?.finishes === true

const log = (server: StandIn, level: "WARN" | "ERROR" | "FATAL", text: string): void =>
  server.log(`${stamps.milli} ${level.padEnd(5)} ${text}\n`)

const ownerOf = (server: StandIn): RoundOwner<Purpose> => ({
  server,
  onOptionalFailure: (error) => log(server, "WARN", `optional call failed: ${error}`),
  onEnd({ purpose, trail }, error) {
    if (purpose.type === "request") answer(server, purpose, trail, error)
    else if (purpose.type === "start") onStartCalls(server, error)
    else if (error !== undefined) log(server, "ERROR", error)
  },
})

function makeStartCalls(server: StandIn): void {
  const calls = finishes(server) ? callsOf(server, "start", "needed", "optional") : callsOf(server, "start")
  beginRound(ownerOf(server), { purpose: { type: "start" }, calls, trail: "" })
}

function onStartCalls(server: StandIn, error: string | undefined): void {
  if (error === undefined) return finishes(server) ? server.exit(0) : serve(server)
  const retryForMicros = callerOf(server).role === "init" ? Infinity : finishes(server) ? jobRetryMicros : 0
  if (server.uptimeMicros - (settingsOf(server).startMicros ?? 0) >= retryForMicros) {
    log(server, "FATAL", error)
    return server.exit(1)
  }
  log(server, "WARN", `retrying in 2s: ${error}`)
  server.inBackground("calls", retryMicros, { type: "start" })
}

function serve(server: StandIn): void {
  server.memory = { ...server.memory, stage: "serving" }
  if (mayCall(server.config)) server.inBackground("calls", intervalMicros, { type: "interval" })
}

function onInterval(server: StandIn): void {
  const caller = callerOf(server)
  if (caller.role === "main" && servicesSelecting(server.directory)(caller).length > 0) return
  server.inBackground("calls", intervalMicros, { type: "interval" })
  beginRound(ownerOf(server), {
    purpose: { type: "interval" },
    calls: callsOf(server, "needed", "optional"),
    trail: "",
  })
}

function answer(
  server: StandIn,
  { request, arrivedAt }: Extract<Purpose, { type: "request" }>,
  trail: string,
  error: string | undefined,
): void {
  const response: WebResponse =
    error === undefined ? answerTo(server, request, settingsOf(server).notice) : failureAnswer(server, request, error)
  if (error === undefined) logAnswer(server, request)
  else log(server, "ERROR", `${requestLine(request)} ${response.status}: ${error}`)
  const given = request.headers?.[trailHeader]
  const returnsTrail = given !== undefined && given !== repeated
  server.respond(
    request,
    returnsTrail ? { ...response, headers: { ...response.headers, [trailHeader]: trail } } : response,
  )
  const { stage, openRequests, counts } = server.memory
  const counted = withRequest(counts, request.method ?? "GET", response.status, server.now - arrivedAt)
  server.tally({ stage, openRequests: openRequests - 1, counts: counted })
  if (stage === "ending" && openRequests === 1) server.exit(0)
}

export const callingPlaceholder: Handler<Memory, Tag> = {
  ...placeholder,
  start(server) {
    const caller = callerOf(server)
    server.memory = { stage: "starting", openRequests: 0, counts: initialCounts }
    if (caller.addresses.length > 0) server.addToDirectory(hostsEntryOf(caller))
    server.log(callsNotice(callsIn(server.directory)(caller), caller.problems))
    if (finishes(server)) return server.after("calls", settingsOf(server).startMicros ?? 0, { type: "start" })
    placeholder.start(server)
    makeStartCalls(server)
  },
  accepts: (server) => server.memory?.stage === "serving" && placeholder.accepts(server),
  http(server, request) {
    if (server.isProbe(request) || (request.method === "POST" && reviewIn(request)))
      return placeholder.http(server, request)
    const given = request.headers?.[trailHeader]
    if (request.acceptsExposition || (request.path === "/metrics" && given === undefined))
      return server.respond(request, metricsResponse(request, requestMetrics(server.memory.counts)))
    server.tally({ ...server.memory, openRequests: server.memory.openRequests + 1 })
    const trail = given ?? firstTrail(servicesSelecting(server.directory)(callerOf(server)))
    const calls = trail === repeated ? [] : callsOf(server, "needed", "optional")
    beginRound(ownerOf(server), { purpose: { type: "request", request, arrivedAt: server.now }, calls, trail })
  },
  called(server, tag, result) {
    if (tag.type === "call") onCallResult(ownerOf(server), tag, result)
  },
  timer: (server, { type }) => (type === "start" ? makeStartCalls(server) : onInterval(server)),
  terminate(server) {
    if (finishes(server)) server.exit(killedBySigterm)
    else if (server.memory.openRequests === 0) server.exit(0)
    else server.memory = { ...server.memory, stage: "ending" }
  },
}
