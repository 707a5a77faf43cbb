// Follows a request through the API server. Connections to the API server are streams, which the packet tap does not
// trace, so each API request is matched with the traced request that its sender was serving when it arrived.
import type { Kernel } from "../../../core/sim/kernel.ts"
import { eventId, type Event } from "../../../core/sim/types.ts"
import type { HttpRequest } from "../../../machine/net/http.ts"
import type { Departure } from "../../../machine/net/packet-tap.ts"
import { isWebRequest, type WebRequest } from "../../../machine/net/web.ts"
import { auditedRequests } from "../../../teaching/diagnosis/facts/audit.ts"
import type { ApiCall, ConnectionTrace } from "./connection-trace.ts"

const callsMax = 20

/** The connections of a request that wait for their server, from the client's own inwards. */
const unanswered = (trace: ConnectionTrace): readonly ConnectionTrace[] =>
  trace.state === "serving"
    ? [trace, ...trace.apiCalls.flatMap(({ backend }) => (backend ? unanswered(backend) : []))]
    : []

/** Call it for each event that an API server receives as a result of the learner's action. */
export function noteApiCall(requests: readonly ConnectionTrace[], { body, from, seq }: Event): void {
  if (body.type !== "packet" || body.frame.type !== "request") return
  const request = body.frame.payload as HttpRequest
  // All commands on a machine are one process. Of their requests, only that of `kubectl proxy` repeats the path.
  const isCause = ({ server, serverPlace, departure }: ConnectionTrace): boolean =>
    server === body.source &&
    (serverPlace?.kind === "pod" || (departure.payload as Partial<WebRequest>).path === request.path)
  const cause = requests.flatMap(unanswered).findLast(isCause)
  if (cause && cause.apiCalls.length < callsMax) cause.apiCalls.push({ event: eventId(from, seq), request })
}

/** The call that an API server passes on to a Pod with this departure. */
export function forwardedCall(requests: readonly ConnectionTrace[], { payload }: Departure): ApiCall | undefined {
  if (!isWebRequest(payload as WebRequest)) return undefined
  const suffix = `/proxy${(payload as WebRequest).path}`
  return requests
    .flatMap(unanswered)
    .flatMap(({ apiCalls }) => apiCalls)
    .find(({ request, backend }) => !backend && request.path.endsWith(suffix))
}

/** Copies the entries of a connection's calls from the audit log, which would soon drop them. */
export function keepAuditEntries({ apiCalls }: ConnectionTrace, kernel: Kernel): void {
  for (const call of apiCalls)
    call.audited = auditedRequests(kernel, ({ event, own }) => !own && event === call.event)[0]
}
