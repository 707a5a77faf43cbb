// A round is one pass through a stand-in's calls. Needed calls are made one after another, and the first failure ends the
// round. Optional calls are sent at once, and nothing waits for them.
//
// Work must grow with the number of calls, not of routes through them. So a request carries a trail of the addresses
// that have been called for it, and the response brings the longer trail back. A second call to an address is still
// made, but tells its server to call nothing. With A→B, A→C, B→D, C→D and D→E, D calls E once. A cycle ends the same way.
import type { Call, ServiceName } from "../../../../core/api/calls/contract.ts"
import type { KnownService } from "../../../../core/api/calls/directory.ts"
import { seconds, type Micros } from "../../../../core/base/time.ts"
import type { WebRequest } from "../../../net/web.ts"
import type { CallResult } from "../calls.ts"
import type { Server } from "../servers/handler.ts"
import { failureOf } from "./call-text.ts"

export const trailHeader = "x-orrery-trail"
/** The trail of a second call to an address. */
export const repeated = "repeated"
/**
 * Begins the trail of an optional call. The servers behind it wait for their own optional calls, because those would
 * otherwise branch without limit.
 */
const inBackground = "background"

/** Shorter than the visitors' timeout, so that they get an error from the front end. */
const connectLimitMicros = seconds(1)
const responseLimitMicros = seconds(10)

/** `Purpose` tells the owner what the round was for. */
export interface Round<Purpose> {
  readonly purpose: Purpose
  readonly calls: readonly Call[]
  readonly trail: string
}

export interface CallInFlight<Purpose> {
  readonly type: "call"
  /** Absent if nothing waits for the call. */
  readonly round?: Round<Purpose>
  readonly call: Call
  /** The position in the call's targets. */
  readonly target: number
  readonly trail: string
  readonly sentAt: Micros
}

export interface RoundOwner<Purpose> {
  readonly server: Pick<Server<unknown, CallInFlight<Purpose>>, "call" | "config" | "now">
  onOptionalFailure(error: string): void
  onEnd(round: Round<Purpose>, error?: string): void
}

const markFor = ({ name, namespace }: ServiceName, port: number): string => ` ${name}.${namespace}:${port};`

const markOf = ({ service, targets: [{ host, port }] }: Call): string =>
  markFor(service ?? { name: host, namespace: "" }, port)

/** The trail of a request that no stand-in has sent. It has the server's own Services, at which a cycle then ends. */
export const firstTrail = (services: readonly KnownService[]): string =>
  services.flatMap((service) => service.ports.map(({ port }) => markFor(service, port))).join("")

export function beginRound<Purpose>(
  owner: RoundOwner<Purpose>,
  { purpose, calls, trail: given }: Round<Purpose>,
): void {
  if (given.startsWith(inBackground)) return continueRound(owner, { purpose, calls, trail: given })
  let trail = given
  for (const call of calls.filter(({ kind }) => kind === "optional")) {
    // An optional call has a mark of its own. A needed call to the same address must still learn the whole result.
    const [mark, optionalMark] = [markOf(call), ` ?${markOf(call).trim()}`]
    const isRepeated = trail.includes(mark) || trail.includes(optionalMark)
    send(owner, { call, target: 0, trail: isRepeated ? repeated : inBackground + trail + mark })
    if (!isRepeated) trail += optionalMark
  }
  continueRound(owner, { purpose, calls: calls.filter(({ kind }) => kind !== "optional"), trail })
}

function continueRound<Purpose>(owner: RoundOwner<Purpose>, round: Round<Purpose>): void {
  const [call, ...calls] = round.calls
  if (!call) return owner.onEnd(round)
  const isRepeated = round.trail.includes(markOf(call))
  const trail = isRepeated ? round.trail : round.trail + markOf(call)
  send(owner, { round: { ...round, calls, trail }, call, target: 0, trail: isRepeated ? repeated : trail })
}

function send<Purpose>({ server }: RoundOwner<Purpose>, attempt: Omit<CallInFlight<Purpose>, "type" | "sentAt">): void {
  const { targets, protocol, path } = attempt.call
  const target = targets[attempt.target] ?? targets[0]
  const web: WebRequest = {
    type: "container/get",
    path,
    agent: "Go-http-client/1.1",
    client: server.config.address,
    headers: { [trailHeader]: attempt.trail },
    ...(protocol === "https" && { tls: true }),
  }
  server.call(
    {
      type: "call",
      ...target,
      ...(target.port !== 0 && { request: protocol === "connection" ? { type: "container/connect" } : web }),
      connectLimitMicros,
      limitMicros: responseLimitMicros,
    },
    { ...attempt, type: "call", sentAt: server.now },
  )
}

export function onCallResult<Purpose>(
  owner: RoundOwner<Purpose>,
  attempt: CallInFlight<Purpose>,
  result: CallResult,
): void {
  const { round, call, target, sentAt } = attempt
  const hasTimedOut = owner.server.now - sentAt >= connectLimitMicros
  const error = failureOf(call, call.targets[target] ?? call.targets[0], result, hasTimedOut)
  if (error !== undefined && target + 1 < call.targets.length) return send(owner, { ...attempt, target: target + 1 })
  if (error !== undefined && call.kind === "optional") owner.onOptionalFailure(error)
  if (!round) return
  const response = result.type === "done" && result.response?.type === "http" ? result.response : undefined
  const next = { ...round, trail: response?.headers?.[trailHeader] ?? round.trail }
  if (error === undefined || call.kind === "optional") continueRound(owner, next)
  else owner.onEnd(next, error)
}
