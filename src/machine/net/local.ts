import type { Micros } from "../../core/base/time.ts"
import { actorId, type ActorId, type Body, type Context } from "../../core/sim/types.ts"
import { tapOf } from "./packet-tap.ts"

/**
 * A request to the process on the same host that has bound the name `binding`, such as a Pod's address and port. It
 * does not cross the network, and is delivered in a single simulation event. If the name is not bound, the sender gets
 * {@link LocalRefused}.
 */
export interface LocalRequest {
  readonly binding: string
  readonly from: ActorId
  readonly tag: string
}

/** A local request before it is addressed. */
export type LocalPayload<Message = Body> = Message extends LocalRequest ? Omit<Message, keyof LocalRequest> : never

export interface LocalRefused {
  readonly type: "local/refused"
  readonly tag: string
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    local: LocalRefused
  }
}

/** A notification for the process that has bound a name. It is dropped if the name is not bound. */
export interface LocalNotification {
  readonly binding: string
}

export const isLocal = (body: Body): body is Extract<Body, LocalNotification> => "binding" in body

/** Sends a local request. It arrives after `micros`, which can model the time that the operation takes. */
export function requestLocally(context: Context, request: Extract<Body, LocalRequest>, micros = 1): void {
  context.send(actorId(context.host, 0), 0, (context.now + micros) as Micros, request)
  tapOf(context)?.sentLocally(context, request)
}

export function notifyLocally(context: Context, notification: Body & LocalNotification): void {
  context.send(actorId(context.host, 0), 0, (context.now + 1) as Micros, notification)
}

/** Sends {@link LocalRefused} in reply to a request for a name that is not bound. A notification gets no reply. */
export function refuseLocally(stack: Context, body: LocalRequest | LocalNotification): void {
  if (!("from" in body)) return
  const refused: LocalRefused = { type: "local/refused", tag: body.tag }
  stack.send(body.from, 0, (stack.now + 1) as Micros, refused)
}
