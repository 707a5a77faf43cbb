import { deepFreeze } from "../../core/base/freeze.ts"
import type { HttpRequest, User } from "../net/http.ts"
import { hangUp } from "../net/rpc.ts"
import type { Endpoint, Request } from "./effects.ts"
import type { Terminal } from "./machine.ts"
import type { CallState, TerminalState } from "./types.ts"
import type { ClientTls } from "../net/tls.ts"

/** The call state of a command that has made no request yet. */
export const idle: Omit<CallState, "process"> = deepFreeze({
  connection: "",
  request: null,
  attempts: 0,
  watch: null,
  unreadItems: [],
  watchOver: false,
  listening: false,
  editing: false,
  uploading: false,
  tty: false,
  interrupted: false,
  requestCount: 0,
})

/**
 * Updates the network call state of a command. `flow` is the ID of the command's generator flow (see `core/sim/flows.ts`).
 * Does nothing if the command has ended.
 */
export function updateCall(state: TerminalState, flow: number, fields: Partial<CallState>): void {
  const callState = state.calls.get(flow)
  if (callState) state.calls.set(flow, Object.freeze({ ...callState, ...fields }))
}

/** Cancels an ended command's timers and closes its connection. */
export function forgetCall(terminal: Terminal, flow: number): void {
  const callState = terminal.state.calls.get(flow)
  if (!callState) return
  for (const timer of ["patience", "again", "request"]) terminal.context.cancel(`${timer}/${flow}`)
  if (callState.connection !== "") hangUp(terminal.context, terminal.state.net, callState.connection)
  terminal.state.calls.delete(flow)
}

/**
 * The placeholder `user` of a request. A terminal has no identity of its own, because the credentials are in each
 * request.
 */
const noUser: User = deepFreeze({ name: "", groups: [] })

/** Builds the HTTP request that is sent over the network. */
export function payloadOf(request: Request): HttpRequest {
  const { endpoint, withinMicros: _timeout, ...sent } = request
  return {
    ...sent,
    headers: { "user-agent": "kubectl/v1.36.3", ...request.headers },
    user: noUser,
    ...(endpoint.certificate ? { clientCertificate: endpoint.certificate.cert } : {}),
  }
}

/** Whether a connection to endpoint `a` can be reused for `b`. */
export const isSameEndpoint = (a: Endpoint | undefined, b: Endpoint): boolean =>
  a?.server === b.server &&
  a.serverName === b.serverName &&
  a.insecure === b.insecure &&
  a.authority === b.authority &&
  a.certificate?.cert === b.certificate?.cert

/** The address and port of an endpoint, parsed from its URL. No DNS lookup is done. */
export function serverOf({ server }: Endpoint): readonly [address: string, port: number] {
  const [, host = "", port = server.startsWith("https:") ? "443" : "80"] =
    /^https?:\/\/([^/:]+)(?::(\d+))?/.exec(server) ?? []
  return [host, Number(port)]
}

/**
 * The TLS settings for an endpoint. Without a CA, a client trusts only the system's roots, none of which signed a
 * cluster's certificate.
 */
export const tlsOf = ({ authority = "", serverName, insecure, certificate }: Endpoint): ClientTls => ({
  ...(serverName === undefined ? {} : { serverName }),
  ...(insecure ? {} : { authority }),
  ...(certificate ? { certificate: certificate.cert } : {}),
})
