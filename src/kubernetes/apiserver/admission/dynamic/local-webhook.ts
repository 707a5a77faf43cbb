// The one way out of the simulation: under `orrery serve`, the API server can call a webhook on the developer's machine.
import { plus, seconds } from "../../../../core/base/time.ts"
import type { NetError } from "../../../../machine/net/sockets.ts"
import type { WebResponse } from "../../../../machine/net/web.ts"
import type { ActorId, Context } from "../../../../core/sim/types.ts"
import { awaitBackend } from "../../nodes/backend.ts"
import type { LocalWebhookRequest } from "../../server-calls.ts"

/** The host fact that `orrery serve` sets: whether it makes such calls. Other clusters do not have it. */
export const localWebhooksFact = "localWebhooks"

/** An output of the API server, which waits for a {@link LocalWebhookReply}. */
export type LocalWebhookCall = LocalWebhookRequest & {
  readonly type: "webhook/call"
  readonly replyTo: ActorId
  readonly tag: string
}

export type LocalWebhookOutcome = { readonly result: WebResponse } | { readonly error: NetError }

export type LocalWebhookReply = LocalWebhookOutcome & { readonly type: "webhook/reply"; readonly tag: string }

declare module "../../../../core/sim/types.ts" {
  interface Messages {
    localWebhook: LocalWebhookReply
  }
}

/** The caller enforces the webhook's timeout by the wall clock, which the simulation may be a little ahead of. */
const timeoutMargin = seconds(5)

export const isLoopback = (host: string): boolean => /^(localhost|127(\.\d{1,3}){3}|\[::1\])$/i.test(host)

export function toLocalWebhook(context: Context, flow: number, id: string, request: LocalWebhookRequest): "later" {
  const tag = awaitBackend(context, flow, id, plus(seconds(request.timeoutSeconds), timeoutMargin), "no reply")
  const call: LocalWebhookCall = { ...request, type: "webhook/call", replyTo: context.self, tag }
  context.output(call)
  return "later"
}
