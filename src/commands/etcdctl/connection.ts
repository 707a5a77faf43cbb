// How etcdctl and kubeadm call etcd. Upstream: go.etcd.io/etcd/client/v3.
import { keyPairError } from "../../core/api/x509/pki.ts"
import { type Micros, seconds } from "../../core/base/time.ts"
import { parseUrl } from "../../kubernetes/etcd/membership.ts"
import { type EtcdFailure, type EtcdRequest, type EtcdResponses } from "../../kubernetes/etcd/protocol.ts"
import type { NetError } from "../../machine/net/sockets.ts"
import { type ClientTls, grpcHandshakeError } from "../../machine/net/tls.ts"
import { readFile } from "../../machine/terminal/effects.ts"
import { addressOf, type NetworkRun } from "../../machine/terminal/network/effects.ts"
import type { RpcOutcome } from "../../machine/terminal/rpc.ts"
import { badArguments, cannotOpen, CommandError, logLine } from "./command.ts"

/** The etcd endpoints, and the paths of the client's TLS files. */
export interface Connection {
  readonly endpoints: readonly string[]
  readonly cacert?: string | undefined
  readonly cert?: string | undefined
  readonly key?: string | undefined
  readonly skipVerify?: boolean
  readonly timeout?: Micros | undefined
}

/** Why a call failed. `cause` is the last connection error, which the client logs while it retries. */
export interface Failure {
  readonly error: string
  readonly cause?: string
}

export const isFailure = (answer: object): answer is Failure => "error" in answer

const deadlineExceeded = "context deadline exceeded"
const commandTimeout = seconds(5)
/** How long an endpoint gets to show that it is up, if there are others. */
const probeTimeout = seconds(1)

export function* now(): NetworkRun<Micros> {
  return (yield { type: "now" }) as Micros
}

function* textOf(path: string): NetworkRun<string> {
  const file = yield* readFile(path)
  if (typeof file !== "string") throw badArguments(cannotOpen(path, file.problem))
  return file
}

/** Without `--cacert` the client trusts the system's CAs, none of which signed etcd's certificate. */
function* credentialsOf({ cacert, cert, key, skipVerify }: Connection): NetworkRun<ClientTls> {
  if (!cert !== !key)
    throw badArguments(`KeyFile and CertFile must both be present[key: ${key ?? ""}, cert: ${cert ?? ""}]`)
  const pair = cert && key ? { certificate: yield* textOf(cert), key: yield* textOf(key) } : undefined
  const mismatch = pair && keyPairError(pair)
  if (mismatch) throw badArguments(mismatch)
  const authority = cacert ? yield* textOf(cacert) : ""
  return { ...(skipVerify ? {} : { authority }), ...(pair ? { certificate: pair.certificate } : {}) }
}

function* send(
  connection: Connection,
  credentials: ClientTls,
  endpoint: string,
  payload: EtcdRequest,
  withinMicros: Micros,
): NetworkRun<object> {
  const scheme = connection.cacert || connection.cert || connection.skipVerify ? "https" : "http"
  const url = endpoint.replace(/\/$/, "").replace(/^(?!\w+:\/\/)/, `${scheme}://`)
  const { host, port, secure } = parseUrl(url) ?? {}
  const dialError = (problem: string): Failure => ({
    error: deadlineExceeded,
    cause: `transport: Error while dialing: dial tcp: ${problem}`,
  })
  if (host === undefined || port === undefined) return dialError(`address ${endpoint}: missing port in address`)
  const address = yield* addressOf(host, withinMicros)
  if (address === undefined) return dialError(`lookup ${host}: no such host`)
  const tls: ClientTls = secure ? { ...credentials, serverName: host, grpc: true } : { plain: true, grpc: true }
  const streams = payload.type === "watch"
  const outcome = (yield { type: "rpc", address, port, tls, payload, streams, withinMicros }) as RpcOutcome
  if ("error" in outcome) return failureOf(outcome.error, `${address}:${port}`)
  return outcome.response as EtcdFailure | object
}

function failureOf({ code, message }: NetError, target: string): Failure {
  const error = deadlineExceeded
  if (code === "deadline") return { error }
  if (code !== "tls")
    return {
      error,
      cause: `transport: Error while dialing: ${message.replace(/^dial tcp \S+:/, `dial tcp ${target}:`)}`,
    }
  return { error, cause: grpcHandshakeError(message) }
}

/** Calls one of the endpoints. As in gRPC, a connection error is reported only when the timeout is over. */
export function* attempt<R extends EtcdRequest>(
  connection: Connection,
  request: R,
): NetworkRun<EtcdResponses[R["type"]] | Failure> {
  const { endpoints, timeout = commandTimeout } = connection
  const deadline = (yield* now()) + timeout
  const credentials = yield* credentialsOf(connection)
  let chosen = endpoints.at(-1) ?? ""
  for (const endpoint of endpoints.slice(0, -1)) {
    const status = yield* send(connection, credentials, endpoint, { type: "status" }, probeTimeout)
    if (isFailure(status) || (status as EtcdResponses["status"]).learner) continue
    chosen = endpoint
    break
  }
  const within = Math.max(1, deadline - (yield* now())) as Micros
  const answer = yield* send(connection, credentials, chosen, request, within)
  const left = deadline - (yield* now())
  if (isFailure(answer) && answer.cause && left > 0) yield { type: "sleep", micros: left as Micros }
  return answer as EtcdResponses[R["type"]] | Failure
}

/** Logs a connection error as the client does: its own error says only that time ran out. */
export function* logFailure({ endpoints }: Connection, { cause }: Failure): NetworkRun<void> {
  if (cause === undefined) return
  yield* logLine("warn", "retrying of unary invoker failed", {
    logger: "etcd-client",
    target: `etcd-endpoints://${endpoints[0]?.replace(/^\w+:\/\//, "")}`,
    attempt: 0,
    error: `rpc error: code = DeadlineExceeded desc = latest balancer error: last connection error: connection error: desc = "${cause}"`,
  })
}

/** The same as {@link attempt}, but a failure ends the command. */
export function* request<R extends EtcdRequest>(
  connection: Connection,
  requested: R,
): NetworkRun<EtcdResponses[R["type"]]> {
  const answer = yield* attempt(connection, requested)
  if (!isFailure(answer)) return answer
  yield* logFailure(connection, answer)
  throw new CommandError(answer.error)
}
