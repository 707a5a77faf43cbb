// A request has one timer. It first limits the wait for a connection to an endpoint, and then that for the response.
import { plus, type Micros } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"

export interface UpstreamTimeout {
  readonly type: "ingress/late"
  readonly number: number
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    ingressTimeouts: UpstreamTimeout
  }
}

export function armTimeout(context: Context, number: number, limit: Micros): void {
  const at = plus(context.now, Math.max(limit, 1) as Micros)
  context.backgroundTimer(`late/${number}`, at, { type: "ingress/late", number })
}

export const cancelTimeout = (context: Context, number: number): void => context.cancel(`late/${number}`)
