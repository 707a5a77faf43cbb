// The kubelet's health port: plain HTTP, without authentication, on the loopback address.
import { isProcessRequest, portBinding, respondToRequest } from "../../../machine/containers/programs/contract.ts"
import type { Body, Context } from "../../../core/sim/types.ts"

export const healthzBinding = portBinding("127.0.0.1", 10_248)

/** Returns false for anything but a request to this port. */
export function serveHealthz(context: Context, body: Body): boolean {
  if (!isProcessRequest(body) || !("binding" in body) || body.binding !== healthzBinding) return false
  if (body.type !== "container/get") respondToRequest(context, body, { type: "connected" })
  else if (/^\/healthz(\?|$)/.test(body.path))
    respondToRequest(context, body, { type: "http", status: 200, body: "ok" })
  else respondToRequest(context, body, { type: "http", status: 404, body: "404 page not found\n" })
  return true
}
