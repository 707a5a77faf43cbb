// The log of an API server that runs in a container, and its deadline for connecting to etcd.
import { goQuote } from "../../core/api/go-text.ts"
import { plus, seconds } from "../../core/base/time.ts"
import type { Level } from "../../machine/config/klog.ts"
import { exitWith } from "../../machine/containers/programs/contract.ts"
import { klog, noteError } from "../../machine/containers/programs/startup.ts"
import { dialTimeoutOf, type NetError } from "../../machine/net/sockets.ts"
import { grpcHandshakeError } from "../../machine/net/tls.ts"
import type { Context } from "../../core/sim/types.ts"
import type { ApiServerState } from "./state.ts"

export function log({ config }: ApiServerState, context: Context, level: Level, text: string): void {
  if (config.certificate !== "") klog(context, config, level, text)
}

const deadlineTimer = "apiserver/etcd-deadline"
/** How long a starting server waits for a connection to etcd. */
const dialTimeout = seconds(20)
const fatalCode = 255

export function awaitEtcd({ config }: ApiServerState, context: Context): void {
  if (config.certificate !== "")
    context.backgroundTimer(deadlineTimer, plus(context.now, dialTimeout), { type: deadlineTimer })
}

/** A member without a quorum still accepts connections, and the server then keeps waiting. */
export function onEtcdDeadline(state: ApiServerState, context: Context): void {
  const { feed, net, etcd, config } = state
  const connection = net.connections.get(etcd.connection)
  if (feed.filled || connection?.state === "open") return
  if (connection) logEtcdError(state, context, dialTimeoutOf(connection))
  const error = "Error creating leases: error creating storage factory: context deadline exceeded"
  log(state, context, "F", `instance.go:233] ${error}`)
  noteError(context, state.etcdError ?? error)
  exitWith(context, config, fatalCode)
}

/** The connection to etcd could not be made. */
export function logEtcdError(state: ApiServerState, context: Context, { code, message }: NetError): void {
  if (code === "closed" || code === "lost" || code === "reset") return
  const { endpoints, tls, tried } = state.etcd
  const index = (tried - 1) % endpoints.length
  const [host = "", port = ""] = (endpoints[index] ?? "").split(":")
  const name = tls?.[index]?.serverName ?? host
  const cause = message.replace(`${host}:`, `${name}:`)
  const detail = code === "tls" ? grpcHandshakeError(cause) : `transport: Error while dialing: ${cause}`
  const address = goQuote(`${name}:${port}`)
  state.etcdError = `failed to connect to etcd at ${name}:${port}: ${cause}`
  log(
    state,
    context,
    "W",
    `logging.go:55] [core] grpc: addrConn.createTransport failed to connect to {Addr: ${address}, ServerName: ${address}, }. Err: connection error: desc = ${goQuote(detail)}`,
  )
}
