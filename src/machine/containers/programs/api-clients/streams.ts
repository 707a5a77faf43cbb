// The one stream that a client in a container may have open: a watch, a followed log or an exec.
import { deepFreeze } from "../../../../core/base/freeze.ts"
import type { Micros } from "../../../../core/base/time.ts"
import { cancel, upload, type Reply } from "../../../net/rpc.ts"
import type { Context } from "../../../../core/sim/types.ts"
import type { Effect, StreamBatch } from "../../../terminal/effects.ts"
import type { Clients, ClientStream } from "../process-table.ts"

export interface StreamTimeout {
  readonly type: "client/timeout"
  readonly flow: number
}

declare module "../../../../core/sim/types.ts" {
  interface Messages {
    clientStreams: StreamTimeout
  }
}

const timerOf = (flow: number): string => `client-stream/${flow}`

function setStream({ calls }: Clients, flow: number, stream: ClientStream | undefined): void {
  const known = calls.get(flow)
  if (known) calls.set(flow, deepFreeze({ ...known, stream }))
}

export function closeStream(clients: Clients, context: Context, flow: number): void {
  const { stream } = clients.calls.get(flow) ?? {}
  if (!stream) return
  context.cancel(timerOf(flow))
  cancel(context, clients.net, stream.handle)
  setStream(clients, flow, undefined)
}

export function performOnStream(
  clients: Clients,
  context: Context,
  flow: number,
  effect: Extract<Effect, { readonly type: "next" | "unwatch" | "upload" }>,
): { readonly now: StreamBatch | null } | "later" {
  const { stream } = clients.calls.get(flow) ?? {}
  if (effect.type === "unwatch") closeStream(clients, context, flow)
  else if (effect.type === "upload" && stream)
    upload(
      context,
      clients.net,
      stream.handle,
      deepFreeze([{ type: "stdin", text: effect.text ?? "" }, { type: "eof" }]),
    )
  if (effect.type !== "next") return { now: null }
  if (!stream || (stream.state === "over" && stream.unread.length === 0)) return { now: "over" }
  if (stream.unread.length > 0) {
    setStream(clients, flow, { ...stream, unread: [] })
    return { now: stream.unread }
  }
  setStream(clients, flow, { ...stream, state: "awaited" })
  const timeout: StreamTimeout = { type: "client/timeout", flow }
  context.timer(timerOf(flow), (context.now + Math.max(1, effect.withinMicros)) as Micros, timeout)
  return "later"
}

/** The result with which a client resumes after a reply or a timeout. Undefined if it is not waiting for that. */
export function onReply(clients: Clients, context: Context, flow: number, reply: Reply | "timeout"): unknown {
  const { stream } = clients.calls.get(flow) ?? {}
  if (reply !== "timeout" && reply.type === "response") {
    if (stream?.state === "opening") setStream(clients, flow, { ...stream, state: reply.more ? "open" : "over" })
    return reply.payload
  }
  const isFailure = reply !== "timeout" && reply.type === "failed"
  if (isFailure && (!stream || stream.state === "opening" || clients.calls.get(flow)?.isCalling)) {
    closeStream(clients, context, flow)
    return { error: reply.error }
  }
  if (!stream) return undefined
  const items = reply === "timeout" ? [] : reply.type === "chunk" ? reply.items : undefined
  const state = items ? "open" : "over"
  if (stream.state !== "awaited")
    return setStream(clients, flow, { ...stream, state, unread: [...stream.unread, ...(items ?? [])] })
  context.cancel(timerOf(flow))
  setStream(clients, flow, { ...stream, state })
  return items ?? "over"
}
