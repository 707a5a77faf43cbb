import { minutes, type Micros } from "../../../core/base/time.ts"
import { noteFlow } from "../../net/conntrack.ts"
import { isDatagram, isDatagramRefused, sendDatagram, sendEcho, isTextPayload } from "../../net/datagram.ts"
import { exchange, retryOpen, type ExchangeRequest } from "../../net/exchange.ts"
import { ownAddress } from "../../net/host-network.ts"
import { requestLocally } from "../../net/local.ts"
import { sendTo } from "../../net/packet-header.ts"
import { hostAt } from "../../net/places.ts"
import { isDnsResponse, type DnsQuery } from "../../net/resolver.ts"
import type { ActorId, Body, Context } from "../../../core/sim/types.ts"
import { updateCall } from "../calls.ts"
import type { Terminal } from "../machine.ts"
import type { NetworkEffect } from "./effects.ts"

type Sent = Exclude<
  NetworkEffect,
  {
    readonly type:
      | "activate ssh"
      | "asks for AAAA"
      | "directory"
      | "has musl"
      | "rpc"
      | "operation"
      | "input"
      | "environment"
  }
>

interface Late {
  readonly type: "network/late"
  readonly id: number
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    terminalNetwork: Late | { readonly type: "terminal/sshd"; readonly by: ActorId }
  }
}

/** The upper bound for any timeout. */
const timeoutMax = minutes(24 * 60)

/**
 * The number of request IDs reserved for each running program (a generator flow, see `core/sim/flows.ts`). A request's ID is
 * the flow's ID times this number, plus the program's request count.
 */
const requestsPerFlow = 10_000

/** Sends a program's network request, from the Pod address `source` if it has one. {@link receiveNetworkResult} handles the result. */
export function startNetworkRequest(
  terminal: Terminal,
  flow: number,
  request: Sent & { readonly source?: string },
): "later" {
  const { context } = terminal
  const count = (terminal.state.calls.get(flow)?.requestCount ?? 0) + 1
  updateCall(terminal.state, flow, { requestCount: count })
  sendNetworkRequest(context, `request/${flow}`, flow * requestsPerFlow + count, request, request.source)
  return "later"
}

/**
 * Sends a request, from `podAddress` if that is given, and sets a timeout with the name `timer`. {@link resultOf} later
 * returns `id` with the result, which is "late" if the timeout fired.
 */
export function sendNetworkRequest(
  context: Context,
  timer: string,
  id: number,
  request: Sent,
  podAddress?: string,
): void {
  const late: Late = { type: "network/late", id }
  context.timer(timer, (context.now + Math.min(timeoutMax, Math.max(1, request.withinMicros))) as Micros, late)
  if (request.type === "exchange") {
    // The containers of a Pod listen on the Pod's address, so a request from a Pod to localhost goes there, unless the
    // Pod uses the host network.
    const isLoopback = request.address.startsWith("127.")
    const client = podAddress === undefined ? {} : { client: isLoopback ? "127.0.0.1" : podAddress }
    const loopback = podAddress === undefined || podAddress === ownAddress(context) ? "127.0.0.1" : podAddress
    const address = isLoopback ? loopback : request.address
    const words: ExchangeRequest = { ...request.words, ...client, tag: String(id) }
    exchange(context, podAddress ?? ownAddress(context), { protocol: "tcp", address, port: request.port }, words)
  } else if (request.type === "local")
    requestLocally(context, { ...request.words, binding: request.binding, from: context.self, tag: String(id) })
  else if (request.type === "echo") sendEcho(context, request.address, Object.freeze({ id }), podAddress)
  else if (request.type === "datagram") {
    const address = request.address.startsWith("127.") ? (podAddress ?? ownAddress(context)) : request.address
    sendDatagram(context, address, request.port, Object.freeze({ id, text: request.text }), podAddress)
  } else {
    const isReverse = request.record === "A" && request.name.endsWith(".in-addr.arpa")
    const question: DnsQuery = {
      id,
      name: request.name,
      type: isReverse ? "PTR" : request.record,
      ...(request.withAaaa && { withAaaa: true }),
    }
    for (const server of request.servers) sendDatagram(context, server, 53, Object.freeze(question), podAddress)
  }
}

/**
 * Starts the ssh server of the machine at `address`. The machine's terminal process starts on demand when this message
 * arrives, as with socket activation.
 */
export function activateSsh(context: Context, address: string): void {
  const host = hostAt(context, address)
  const activation: Body = { type: "terminal/sshd", by: context.self }
  if (host !== undefined) sendTo(context, host, activation, 1, 0)
}

/**
 * Matches a message to the program that is waiting for it, and returns that program's flow and result. Undefined if
 * none is waiting.
 */
export function receiveNetworkResult(
  { state, context }: Terminal,
  body: Body,
): { readonly flow: number; readonly result: unknown } | undefined {
  if (body.type === "exchange/again") retryOpen(context, body)
  const received = resultOf(body)
  if (!received) return undefined
  if (received.passed !== undefined)
    noteFlow(context, received.passed, body.type === "exchange/failed" ? "refused" : "over")
  const flow = Math.floor(received.id / requestsPerFlow)
  if (state.calls.get(flow)?.requestCount !== received.id % requestsPerFlow) return undefined
  context.cancel(`request/${flow}`)
  // Advance the counter so that a duplicate result is ignored.
  updateCall(state, flow, { requestCount: (received.id % requestsPerFlow) + 1 })
  return { flow, result: received.result }
}

export function resultOf(
  body: Body,
): { readonly id: number; readonly result: unknown; readonly passed?: number } | undefined {
  if (body.type === "network/late") return { id: body.id, result: "late" }
  const idOf = (payload: unknown): number => Number((payload as { readonly id?: unknown } | null)?.id ?? 0)
  if (isDatagram(body))
    return isDnsResponse(body.payload) || isTextPayload(body.payload)
      ? { id: idOf(body.payload), result: body.payload, passed: body.flow }
      : undefined
  if (isDatagramRefused(body)) return { id: idOf(body.payload), result: body.rejected ? "rejected" : "refused" }
  if (body.type === "cri/answer") return { id: Number(body.tag), result: body.result }
  if (body.type !== "exchange/failed" && body.type !== "container/outcome") return undefined
  const { tag, passed } = body
  const result = body.type === "exchange/failed" ? { error: body.error } : body.result
  return { id: Number(tag), result, ...(passed ? { passed: passed.flow } : {}) }
}
