// How long the controller waits for an endpoint. An exchange does not report its handshake, so shortly before the first
// timeout, the controller opens a second connection. If the endpoint's machine answers that, the endpoint is only slow.
import { millis, plus, type Micros } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import { exchange } from "../../../machine/net/exchange.ts"
import type { Target } from "./external-name.ts"
import type { ProxySettings } from "./proxy-settings.ts"

export interface UpstreamTimeout {
  readonly type: "ingress/late"
  readonly number: number
  readonly phase: "connect" | "read"
}

interface Sent {
  readonly number: number
  readonly tag: string
  readonly endpoint: Target
}

interface ConnectCheck extends Sent {
  readonly type: "ingress/check"
  readonly connectUntil: Micros
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    ingressTimeouts: UpstreamTimeout | ConnectCheck
  }
}

/** It is shorter than any timeout, because those are whole seconds. */
const checkTime = millis(500)

export function armTimeout(context: Context, number: number, phase: UpstreamTimeout["phase"], at: Micros): void {
  const inFuture = Math.max(at, context.now + 1) as Micros
  context.backgroundTimer(`late/${number}`, inFuture, { type: "ingress/late", number, phase })
}

export const cancelTimeout = (context: Context, number: number): void => context.cancel(`late/${number}`)

/** Call it when a request has been sent to an endpoint. */
export function awaitResponse(context: Context, sent: Sent, { connectMax, readMax }: ProxySettings): void {
  const at = (context.now + Math.min(connectMax, readMax) - checkTime) as Micros
  const check: ConnectCheck = { type: "ingress/check", ...sent, connectUntil: plus(context.now, connectMax) }
  context.backgroundTimer(`late/${sent.number}`, at, check)
}

/** The reply has the tag of the request, followed by "/check". */
export function checkConnection(context: Context, source: string, check: ConnectCheck): void {
  const { number, tag, endpoint, connectUntil } = check
  exchange(context, source, { protocol: "tcp", ...endpoint }, { type: "container/connect", tag: `${tag}/check` })
  armTimeout(context, number, "connect", connectUntil)
}
