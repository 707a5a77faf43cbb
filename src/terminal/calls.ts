import { deepFreeze } from "../base/freeze.ts"
import type { HttpRequest, User } from "../net/http.ts"
import { hangUp } from "../net/rpc.ts"
import type { Endpoint, Request } from "./asks.ts"
import type { Terminal } from "./machine.ts"
import type { Calling, TerminalState } from "./memory.ts"
import type { ClientTls } from "../net/tls.ts"

/** The call state of a command that has made no request yet. */
export const idle: Omit<Calling, "process"> = deepFreeze({
  connection: "",
  request: null,
  attempts: 0,
  watch: null,
  told: [],
  watchOver: false,
  listening: false,
  editing: false,
  uploading: false,
  tty: false,
  interrupted: false,
  asked: 0,
})

/** Updates a command's call state. Does nothing if the command has ended. */
export function note(state: TerminalState, flow: number, fields: Partial<Calling>): void {
  const calling = state.calls.get(flow)
  if (calling) state.calls.set(flow, Object.freeze({ ...calling, ...fields }))
}

/** Cancels an ended command's timers and closes its connection. */
export function forgetCall(at: Terminal, flow: number): void {
  const calling = at.state.calls.get(flow)
  if (!calling) return
  for (const timer of ["patience", "again", "request"]) at.context.cancel(`${timer}/${flow}`)
  if (calling.connection !== "") hangUp(at.context, at.state.net, calling.connection)
  at.state.calls.delete(flow)
}

/** A terminal has no identity of its own: the credentials are in each request. */
const nobody: User = deepFreeze({ name: "", groups: [] })

/** Builds the HTTP request that is sent over the network. */
export function payloadOf(request: Request): HttpRequest {
  const { endpoint, withinMicros: _timeout, ...sent } = request
  return {
    ...sent,
    headers: { "user-agent": "kubectl/v1.36.3", ...request.headers },
    user: nobody,
    ...(endpoint.certificate ? { clientCertificate: endpoint.certificate.cert } : {}),
  }
}

/** Whether a connection to one endpoint can be reused for the other. */
export const isSameEndpoint = (a: Endpoint | undefined, b: Endpoint): boolean =>
  a?.server === b.server &&
  a.insecure === b.insecure &&
  a.authority === b.authority &&
  a.certificate?.cert === b.certificate?.cert

/** The address and port of an endpoint, which never names its server by a host name. */
export function serverOf({ server }: Endpoint): readonly [address: string, port: number] {
  const [, host = "", port = server.startsWith("https:") ? "443" : "80"] =
    /^https?:\/\/([^/:]+)(?::(\d+))?/.exec(server) ?? []
  return [host, Number(port)]
}

/** Without a CA a client trusts the system's roots, none of which signed a cluster's certificate. */
export const tlsOf = ({ authority = "", insecure, certificate }: Endpoint): ClientTls => ({
  ...(insecure ? {} : { authority }),
  ...(certificate ? { certificate: certificate.cert } : {}),
})
