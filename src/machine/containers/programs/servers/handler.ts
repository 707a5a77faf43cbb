// The interface that a server program implements. Its host process (../web-server.ts) runs execs, counts CPU and
// applies faults.
import type { Directory, DirectoryEntry } from "../../../../core/api/calls/directory.ts"
import type { Json } from "../../../../core/base/json.ts"
import type { ProtocolRequest } from "../../../net/exchange.ts"
import type { ProxyDecision } from "../../../net/packet-tap.ts"
import type { Micros } from "../../../../core/base/time.ts"
import { hostHeaderOf, type TlsReply, type WebRequest, type WebResponse } from "../../../net/web.ts"
import type { FileSystem } from "../../files/filesystem.ts"
import type { Call, CallResult, Lookup } from "../calls.ts"
import type { Outcome, PortRequest, ProcessRequest, ProcessConfig } from "../contract.ts"
import { bindError, type WorkerAccount } from "../../security.ts"

export type Incoming = ProcessRequest & PortRequest
export type IncomingHttp = Incoming & WebRequest
export type IncomingProtocol = Incoming & ProtocolRequest

/** The running process. `Memory` is its plain-data state, and `Tag` identifies its timers and calls. */
export interface Server<Memory, Tag = never> {
  readonly config: ProcessConfig
  readonly files: FileSystem
  /** The files as its worker processes see them. */
  filesAs(account: WorkerAccount): FileSystem
  /** If the process is root, it continues as that account, as after `gosu`. */
  switchUser(account: WorkerAccount): void
  /** Locks a file until the process exits. False if it is locked already. */
  lock(path: string): boolean
  readonly now: Micros
  readonly uptimeMicros: number
  /** Microseconds since 1970. */
  readonly clock: number
  /** Assign a new value to change it. Unset until `start` assigns it. */
  memory: Memory
  /** Assigns `memory` where only a counter or a queue differs, so that the request still counts as a read. */
  tally(memory: Memory): void
  /** Replaces the text of an access log, so that the request still counts as a read. Returns the error, if any. */
  writeLogFile(path: string, text: string): string | undefined
  log(text: string): void
  /** Reports the rule by which a proxy routes the current request, for the drawing of its path. */
  reportRoute(decision: ProxyDecision): void
  /** Logs a final message and exits. */
  exit(code: number, text?: string): void
  /** Returns the first port that is in use or not permitted, if any. */
  listen(ports: readonly number[], isLoopbackOnly?: boolean): number | undefined
  /** False if another process of the Pod has the port. */
  listenUdp(port: number): boolean
  respond(request: Incoming, result: Outcome["result"]): void
  refuse(request: Incoming): void
  /** Sends a request; its result comes to {@link Handler.called}. */
  call(call: Call | Lookup, tag: Tag): void
  /** A random whole number from 0 up to, but not including, `below`. */
  draw(below: number): number
  /** Sets the memory that it holds beyond its resting usage. */
  hold(bytes: number): void
  /** Queues CPU work on its one thread. Returns the time until that is done, which a CPU limit lengthens. */
  work(cpuMicros: number): number
  /** Counts finished work in its CPU usage. */
  charge(cpuMicros: number): void
  /** Sets the timer of that name, replacing an earlier one; see {@link Handler.timer}. */
  after(name: string, micros: number, tag: Tag): void
  /** Like `after`, for work that repeats. It does not count as an effect of the learner's last action. */
  inBackground(name: string, micros: number, tag: Tag): void
  /** The names that the cluster has had. Only a stand-in may use them. */
  readonly directory: Directory
  addToDirectory(entry: DirectoryEntry): void
  /** Whether it comes from the kubelet's probe, or from a command that a probe or a hook runs. */
  isProbe(request: IncomingHttp): boolean
  /** The client's address as this server sees it. */
  clientOf(request: Incoming): string
  /** The client's ephemeral port. */
  clientPortOf(request: Incoming): number
}

export interface Handler<Memory, Tag = never> {
  start(server: Server<Memory, Tag>): void
  /** Whether the connection is accepted; all are by default. */
  accepts?(server: Server<Memory, Tag>, request: Incoming): boolean
  /** Its side of a TLS handshake. */
  handshake?(server: Server<Memory, Tag>, port: number, serverName: string): NonNullable<TlsReply["tls"]>
  http?(server: Server<Memory, Tag>, request: IncomingHttp): void
  /** The reply to a UDP datagram, if there is one. `client` is an address and port. */
  datagram?(server: Server<Memory, Tag>, datagram: { port: number; text: string; client: string }): string | undefined
  readonly protocol?: ProtocolRequest["protocol"] | "any"
  request?(server: Server<Memory, Tag>, request: IncomingProtocol): void
  /** The status for gRPC health checks. */
  health?(server: Server<Memory, Tag>): "serving" | "not serving"
  called?(server: Server<Memory, Tag>, tag: Tag, result: CallResult): void
  timer?(server: Server<Memory, Tag>, tag: Tag): void
  /** Standard input from a client of `kubectl attach`. */
  input?(server: Server<Memory, Tag>, text: string): void
  /** SIGHUP. */
  reload?(server: Server<Memory, Tag>): void
  /** SIGTERM. */
  terminate(server: Server<Memory, Tag>): void
}

export const killedBySigterm = 143

export const loopback = "127.0.0.1"

/** Whether a comma-separated list of addresses to listen on has only those of the loopback interface. */
export const isLoopbackList = (addresses: string): boolean =>
  addresses.split(",").every((address) => /^(127\.|::1$|localhost$)/.test(address.trim()))

/**
 * The address from which a request comes, as a server at `ownAddress` sees it. kubectl port-forward connects from inside
 * the Pod, and states no source.
 */
export function clientOf(request: Incoming, ownAddress: string): string {
  const stated = "client" in request ? request.client : undefined
  if (stated === loopback) return loopback
  const seen = request.passage?.client ?? stated ?? ""
  return stated === undefined && seen === ownAddress ? loopback : seen
}

export const portOf = ({ binding }: Incoming): number => Number(binding.slice(binding.lastIndexOf(":") + 1))

export const http = (status: number, body: string, headers?: WebResponse["headers"]): WebResponse => ({
  type: "http",
  status,
  body,
  ...(headers ? { headers } : {}),
})

export const json = (value: Json, status = 200): WebResponse =>
  http(status, `${JSON.stringify(value)}\n`, { "content-type": "application/json" })

/** A request's path and its query string. */
export function splitTarget(target: string): readonly [path: string, query: string] {
  const mark = target.indexOf("?")
  return mark < 0 ? [target, ""] : [target.slice(0, mark), target.slice(mark + 1)]
}

/** The decoded value of a query parameter; "" if it is absent. */
export function parameterOf(query: string, name: string): string {
  const pair = query.split("&").find((each) => each.startsWith(`${name}=`)) ?? ""
  const value = pair.slice(name.length + 1).replaceAll("+", " ")
  try {
    return decodeURIComponent(value)
  } catch {
    return value
  }
}

/** All headers of a request, by lower-case name. */
export const headersOf = (request: IncomingHttp, ownAddress: string): Readonly<Record<string, string>> => ({
  host:
    request.host ?? hostHeaderOf(request.client === loopback ? "localhost" : ownAddress, portOf(request), request.tls),
  "user-agent": request.agent,
  ...request.headers,
})

/** The error that a Go program prints when it cannot bind a port. */
export const goListenError = ({ security }: Pick<ProcessConfig, "security">, port: number): string =>
  `listen tcp :${port}: bind: ${bindError(security, port).toLowerCase()}\n`
