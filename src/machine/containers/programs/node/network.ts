// A Node.js process's ports, the requests that it serves, and the calls that it makes.
import { deepFreeze } from "../../../../core/base/freeze.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import type { Message } from "../../../javascript/node/protocol.ts"
import { isExchange, refuseExchange, resetExchange } from "../../../net/exchange.ts"
import { ownAddress } from "../../../net/host-network.ts"
import type { Body, Context } from "../../../../core/sim/types.ts"
import { mayBind } from "../../security.ts"
import { isLoopbackName, type Call } from "../calls.ts"
import { loopbackMark, portBinding, respondToRequest, type Outcome } from "../contract.ts"
import { beginRequest, cancelRequestTimers, onRequestEvent, type RequestSource } from "../requests.ts"
import { clientOf, headersOf, http, loopback, portOf, type Incoming } from "../servers/handler.ts"
import type { SystemResult } from "./files.ts"
import { headersIn, integerIn, textIn, textsIn } from "./messages.ts"
import type { Host, Nodes, Running } from "./state.ts"

const firstEphemeralPort = 40_000
/** More calls at once are refused. This also ends a program that calls itself without end. */
const callsMax = 512

export const addressOf = ({ config, context }: Host): string => config?.address ?? ownAddress(context)

/** A container listens on its Pod's address, also for loopback. The laptop's ports can be reached only from itself. */
const bindingOf = ({ config }: Host, port: number): string => portBinding(config?.address ?? loopback, port)

export function listen({ nodes, host, number }: Running, requested: number, address: string): SystemResult {
  const isLoopback = address.startsWith("127.") || address === "::1"
  const isOwn = isLoopback || ["::", "0.0.0.0", addressOf(host), host.config?.env["HOSTNAME"]].includes(address)
  if (!isOwn) return { problem: "EADDRNOTAVAIL" }
  const port = requested || firstEphemeralPort + nodes.ports.size
  if (host.config && !mayBind(host.config.security, port)) return { problem: "EACCES" }
  if (!host.context.bind(bindingOf(host, port))) return { problem: "EADDRINUSE" }
  if (isLoopback) host.context.bind(loopbackMark(bindingOf(host, port)))
  nodes.ports.set(port, Object.freeze({ process: number, isLoopback, binding: bindingOf(host, port) }))
  return { value: port }
}

export function unlisten(nodes: Nodes, context: Context, process: number, port: number): void {
  const listener = nodes.ports.get(port)
  if (listener?.process !== process) return
  context.unbind(listener.binding)
  if (listener.isLoopback) context.unbind(loopbackMark(listener.binding))
  nodes.ports.set(port, Object.freeze({ ...listener, process: 0 }))
}

export function refuse(context: Context, request: Incoming): void {
  if (isExchange(request)) refuseExchange(context, request)
  else respondToRequest(context, request, { type: "refused" })
}

function reset(context: Context, request: Incoming): void {
  if (isExchange(request)) resetExchange(context, request)
  else refuse(context, request)
}

/**
 * Accepts a connection to a process's port, as the kernel does even while the program is busy. Returns the event for
 * the program if it is an HTTP request, unless the process's backlog `isFull`.
 */
export function accept({ nodes, host, number }: Running, request: Incoming, isFull: boolean): object | undefined {
  const { context } = host
  const [client, port] = [host.config ? clientOf(request, host.config.address) : loopback, portOf(request)]
  if (nodes.ports.get(port)?.isLoopback && client !== loopback) refuse(context, request)
  else if (request.type !== "container/get") respondToRequest(context, request, resultWithoutHttp(request))
  else if (!isFull) {
    const id = nodes.next++
    nodes.unanswered.set(id, deepFreeze({ ...request, process: number }))
    const { method = "GET", path: url, body = "" } = request
    // Every request changes the program's heap, so only the method can tell a write from a read.
    if (!["GET", "HEAD", "OPTIONS"].includes(method)) context.changed()
    return { type: "request", id, port, method, url, headers: headersOf(request, addressOf(host)), body, client }
  }
  return undefined
}

function resultWithoutHttp(request: Incoming): Outcome["result"] {
  if (request.type === "container/health") return { type: "unimplemented" }
  if (request.type !== "container/connect") return http(400, "")
  return request.serverName === undefined ? { type: "connected" } : { type: "connected", tls: "plain HTTP" }
}

export function respond({ nodes, host }: Running, message: Extract<Message, { type: "respond" | "reset" }>): void {
  const request = nodes.unanswered.get(message.id)
  if (!request) return
  nodes.unanswered.delete(message.id)
  if (message.type === "reset") reset(host.context, request)
  else respondToRequest(host.context, request, http(message.status, message.body, message.headers))
}

/** The laptop has no container, so its resolver's files are passed as if they were an image's. */
function sourceOf(host: Host, target: string): RequestSource {
  if (host.config) return host.config
  const files = Object.fromEntries(
    ["/etc/hosts", "/etc/resolv.conf"].map((path) => [path, host.files.read(path) ?? ""]),
  )
  return { container: "", address: isLoopbackName(target) ? loopback : addressOf(host), env: {}, mounts: [], files }
}

function requestOf(host: Host, target: string, fields: JsonObject): NonNullable<Call["request"]> {
  if (fields["protocol"] === "redis") {
    const { words, password, database } = fields
    const message = { words: textsIn(words), password: textIn(password) || null, database: integerIn(database) }
    return { type: "container/request", protocol: "redis", message }
  }
  const { host: hostHeader, "user-agent": agent = "", ...headers } = headersIn(fields["headers"])
  return {
    type: "container/get",
    method: textIn(fields["method"]),
    path: textIn(fields["path"]),
    ...(hostHeader !== undefined && { host: hostHeader }),
    client: isLoopbackName(target) ? loopback : addressOf(host),
    body: textIn(fields["body"]),
    agent,
    headers,
  }
}

/** Starts a call. Like `continueCall`, it returns the event for the program once the call has ended. */
export function startCall(
  running: Running,
  { id, host: target, port, request }: Extract<Message, { type: "call" }>,
): object | undefined {
  const { nodes, host } = running
  if (nodes.calls.size >= callsMax) return { type: "result", id, result: { why: "refused", address: target } }
  const call: Call = {
    type: "call",
    host: target,
    port: port & 0xffff,
    request: requestOf(host, target, request as JsonObject),
  }
  const number = nodes.next++
  return advance(running, number, id, beginRequest(host.context, sourceOf(host, target), number, call))
}

export function continueCall(running: Running, number: number, body: Body): object | undefined {
  const { nodes, host } = running
  const call = nodes.calls.get(number)
  if (!call) return undefined
  const source = sourceOf(host, call.request.spec.host)
  return advance(running, number, call.id, onRequestEvent(host.context, source, number, call.request, body))
}

function advance(
  { nodes, number: process }: Running,
  number: number,
  id: number,
  next: ReturnType<typeof beginRequest>,
): object | undefined {
  if (!("code" in next)) {
    nodes.calls.set(number, deepFreeze({ process, id, request: next }))
    return undefined
  }
  nodes.calls.delete(number)
  return { type: "result", id, result: next.called ?? {} }
}

/** Closes the sockets of a process that has ended. */
export function closeSockets(nodes: Nodes, context: Context, process: number): void {
  for (const port of nodes.ports.keys()) unlisten(nodes, context, process, port)
  for (const [id, request] of nodes.unanswered.clone().entries())
    if (request.process === process && nodes.unanswered.delete(id)) reset(context, request)
  for (const [number, call] of nodes.calls.clone().entries())
    if (call.process === process && nodes.calls.delete(number)) cancelRequestTimers(context, number)
}
