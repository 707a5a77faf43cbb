import { minutes, type Micros } from "../../base/time.ts"
import { noteFlow } from "../../net/conntrack.ts"
import { isDatagram, isDatagramRefused, sendDatagram, sendEcho } from "../../net/datagram.ts"
import { exchange, openAgain, type ExchangeFailed, type OpenAgain, type Passed } from "../../net/exchange.ts"
import { ownAddress } from "../../net/host-network.ts"
import { sendTo } from "../../net/passage.ts"
import { hostAt } from "../../net/places.ts"
import { isAnswer, type Question } from "../../net/resolver.ts"
import type { Body, Context } from "../../sim/types.ts"
import { note } from "../calls.ts"
import type { Terminal } from "../machine.ts"
import type { NetworkAsk } from "./asks.ts"

type Sent = Exclude<NetworkAsk, { readonly type: "activate ssh" | "rpc" | "operation" | "input" }>

interface Late extends Body {
  readonly type: "network/late"
  readonly id: number
}

/** The upper bound for any timeout. */
const patienceMax = minutes(24 * 60)

/** More requests than any program makes. */
const asksPerFlow = 10_000

/** Sends a program's network request. {@link receiveNetworkResult} handles the result. */
export function askNetwork(at: Terminal, flow: number, ask: Sent): "later" {
  const { context } = at
  const asked = (at.state.calls.get(flow)?.asked ?? 0) + 1
  note(at.state, flow, { asked })
  sendAsk(context, `request/${flow}`, flow * asksPerFlow + asked, ask)
  return "later"
}

/**
 * Sends a request, from a Pod's address if one is given. {@link resultOf} returns `id` with the result, or when `timer`
 * fires.
 */
export function sendAsk(context: Context, timer: string, id: number, ask: Sent, podAddress?: string): void {
  const late: Late = { type: "network/late", id }
  context.timer(timer, (context.now + Math.min(patienceMax, Math.max(1, ask.withinMicros))) as Micros, late)
  if (ask.type === "exchange") {
    // The containers of a Pod listen on its address, which is also what their localhost reaches.
    const isLoopback = ask.address.startsWith("127.")
    const client = podAddress === undefined ? {} : { client: isLoopback ? "127.0.0.1" : podAddress }
    const loopback = podAddress === undefined || podAddress === ownAddress(context) ? "127.0.0.1" : podAddress
    const address = isLoopback ? loopback : ask.address
    const words: Body & { readonly tag: string } = { ...ask.words, ...client, tag: String(id) }
    exchange(context, podAddress ?? ownAddress(context), { protocol: "tcp", address, port: ask.port }, words)
  } else if (ask.type === "echo") sendEcho(context, ask.address, Object.freeze({ id }), podAddress)
  else {
    const question: Question = { id, name: ask.name, type: ask.record }
    sendDatagram(context, ask.server, 53, Object.freeze(question), podAddress)
  }
}

/** A machine's console starts on demand, for a message like this one. */
export function activateSsh(context: Context, address: string): void {
  const host = hostAt(context, address)
  const activation = { type: "terminal/sshd", by: context.self }
  if (host !== undefined) sendTo(context, host, activation, 1, 0)
}

/**
 * Matches a message to the program that is waiting for it, and returns that program's flow and result. Undefined if
 * none is waiting.
 */
export function hearNetwork(
  { state, context }: Terminal,
  body: Body,
): { readonly flow: number; readonly result: unknown } | undefined {
  if (body.type === "exchange/again") openAgain(context, body as OpenAgain)
  const heard = resultOf(body)
  if (!heard) return undefined
  if (heard.passed !== undefined) noteFlow(context, heard.passed, body.type === "exchange/failed" ? "refused" : "over")
  const flow = Math.floor(heard.id / asksPerFlow)
  if (state.calls.get(flow)?.asked !== heard.id % asksPerFlow) return undefined
  context.cancel(`request/${flow}`)
  // Advance the counter so that a duplicate result is ignored.
  note(state, flow, { asked: (heard.id % asksPerFlow) + 1 })
  return { flow, result: heard.result }
}

export function resultOf(
  body: Body,
): { readonly id: number; readonly result: unknown; readonly passed?: number } | undefined {
  if (body.type === "network/late") return { id: (body as Late).id, result: "late" }
  const idOf = (payload: unknown): number => Number((payload as { readonly id?: unknown } | null)?.id ?? 0)
  if (isDatagram(body))
    return isAnswer(body.payload) ? { id: idOf(body.payload), result: body.payload, passed: body.flow } : undefined
  if (isDatagramRefused(body)) return { id: idOf(body.payload), result: body.rejected ? "rejected" : "refused" }
  const { tag, passed, error } = body as Partial<ExchangeFailed> & { readonly passed?: Passed }
  if (body.type !== "exchange/failed" && body.type !== "container/outcome") return undefined
  const result = error ? { error } : (body as unknown as { readonly result: unknown }).result
  return { id: Number(tag), result, ...(passed ? { passed: passed.flow } : {}) }
}
