// How long the controller waits for an endpoint. An exchange does not report its handshake, so shortly before the connect
// timeout, the controller opens a second connection. If that is accepted, the endpoint is only slow.
import { millis, plus, seconds, type Micros } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import { exchange } from "../../../machine/net/exchange.ts"
import type { Target } from "./external-name.ts"
import { annotationOf, type Ingress } from "./ingress.ts"

export interface UpstreamTimeout {
  readonly type: "ingress/late"
  readonly number: number
  readonly phase: "connect" | "read"
}

interface ConnectCheck {
  readonly type: "ingress/check"
  readonly number: number
  readonly tag: string
  readonly endpoint: Target
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    ingressTimeouts: UpstreamTimeout | ConnectCheck
  }
}

/** nginx's `proxy_connect_timeout`, as the controller sets it. */
export const connectMax = seconds(5)
const checkTime = millis(500)

/** An invalid value means the default. */
export const readMaxOf = (ingress: Ingress): Micros =>
  seconds(Number(/^[1-9]\d{0,5}$/.exec(annotationOf(ingress, "proxy-read-timeout") ?? "")?.[0] ?? 60))

export const armTimeout = (context: Context, number: number, phase: UpstreamTimeout["phase"], at: Micros): void =>
  context.backgroundTimer(`late/${number}`, at, { type: "ingress/late", number, phase })

export const cancelTimeout = (context: Context, number: number): void => context.cancel(`late/${number}`)

/** Call it when a request has been sent to an endpoint. */
export function awaitResponse(context: Context, sent: Omit<ConnectCheck, "type">, readMax: Micros): void {
  if (readMax <= connectMax) return armTimeout(context, sent.number, "read", plus(context.now, readMax))
  const at = (context.now + connectMax - checkTime) as Micros
  context.backgroundTimer(`late/${sent.number}`, at, { type: "ingress/check", ...sent })
}

/** The reply has the tag of the request, followed by "/check". */
export function checkConnection(context: Context, source: string, { number, tag, endpoint }: ConnectCheck): void {
  const { address, port } = endpoint
  exchange(context, source, { protocol: "tcp", address, port }, { type: "container/connect", tag: `${tag}/check` })
  armTimeout(context, number, "connect", plus(context.now, checkTime))
}
