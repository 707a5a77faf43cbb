// Tells the Browser pane which Pod wrote a response, however many proxies the response then passes.
import { browserAgent, originHeader, type WebResponse } from "../../net/web.ts"
import type { Context } from "../../../core/sim/types.ts"
import { podsIn } from "../runtime/records.ts"

/** Adds {@link originHeader} to a response for the browser, unless a server behind this one has added it. */
export function withOrigin(context: Context, request: object, response: WebResponse): WebResponse {
  if (!("agent" in request) || request.agent !== browserAgent || response.headers?.[originHeader]) return response
  let origin = context.hostName
  for (const [, { sandboxes, containers }] of podsIn(context.disk)) {
    const container = containers.find(({ process, state }) => process === context.self && state === "running")
    const [pod] = sandboxes
    if (container && pod) origin = `${context.hostName} ${pod.namespace}/${pod.name} ${container.asked}`
  }
  return { ...response, headers: { ...response.headers, [originHeader]: origin } }
}
