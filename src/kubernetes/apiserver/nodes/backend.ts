// HTTP requests that the API server sends to Pods, over the Pod network like any other client on its host.
import { plus, seconds, type Micros } from "../../../core/base/time.ts"
import { noteFlow } from "../../../machine/net/conntrack.ts"
import { exchange, retryOpen, type ExchangeFailed } from "../../../machine/net/exchange.ts"
import { ownAddress } from "../../../machine/net/host-network.ts"
import { resume, type FlowDriver } from "../../../core/sim/flows.ts"
import type { Body, Context } from "../../../core/sim/types.ts"
import type { NetError } from "../../../machine/net/sockets.ts"
import type { ServerCall } from "../server-calls.ts"
import type { ApiServerState } from "../state.ts"

const tagPrefix = "backend/"
const dialTimeout = seconds(30)

/** Sends a flow's request. The flow is resumed with the response, or with `{ error }`. */
export function toBackend(
  context: Context,
  flow: number,
  { address, port, request, call }: Extract<ServerCall, { type: "backend" }>,
): "later" {
  const timeout = call?.timeout ?? dialTimeout
  const tag = awaitBackend(context, flow, call?.id ?? "", timeout, `dial tcp ${address}:${port}: i/o timeout`)
  exchange(context, ownAddress(context), { protocol: "tcp", address, port }, { ...request, tag })
  return "later"
}

/** Returns the tag of the message that resumes the flow. After `timeout`, the flow gets an error with `message`. */
export function awaitBackend(context: Context, flow: number, id: string, timeout: Micros, message: string): string {
  const tag = `${tagPrefix}${flow}/${id}`
  const failed: ExchangeFailed = { type: "exchange/failed", tag, error: { code: "timeout", message } }
  context.timer(tag, plus(context.now, timeout), failed)
  return tag
}

type BackendReply = Pick<ExchangeFailed, "tag" | "passed"> & { readonly error?: NetError; readonly result?: unknown }

/** Handles a message about such a request. Returns false for other messages. */
export function onBackend(
  driver: FlowDriver<ServerCall, ApiServerState>,
  state: ApiServerState,
  context: Context,
  body: Body,
): boolean {
  if (body.type === "exchange/again" && body.ask.tag.startsWith(tagPrefix)) {
    retryOpen(context, body)
    return true
  }
  if (body.type !== "container/outcome" && body.type !== "exchange/failed" && body.type !== "webhook/reply")
    return false
  const { tag, error, passed, result }: BackendReply = body
  if (!tag.startsWith(tagPrefix)) return false
  const isTimer = error?.code === "timeout" && body.type !== "webhook/reply"
  const isLate = !isTimer && context.armed(tag) === undefined
  context.cancel(tag)
  context.cancel(`exchange/${tag}`)
  if (passed) noteFlow(context, passed.flow, error ? "refused" : "over")
  if (!isLate)
    resume(driver, state, context, Number.parseInt(tag.slice(tagPrefix.length), 10), error ? { error } : result)
  return true
}
