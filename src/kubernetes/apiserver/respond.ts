import type { ApiObject, Status } from "../../core/api/meta.ts"
import { isFailure } from "../../core/api/status.ts"
import { toYaml } from "../../core/api/yaml-writer.ts"
import { respond } from "../../machine/net/rpc.ts"
import type { HttpRequest, HttpResponse } from "../../machine/net/http.ts"
import type { Context } from "../../core/sim/types.ts"
import { record } from "./audit.ts"
import { objectTypes, yamlType } from "./body.ts"
import { streamKey } from "./cache/watchers.ts"
import { noteName } from "./directory.ts"
import type { HandlerResult } from "./exchange.ts"
import { negotiate } from "./negotiate.ts"
import type { Origin } from "./origin.ts"
import type { ApiServerState } from "./state.ts"
import { countRequest } from "./prometheus.ts"
import { auditResponse } from "./audit-log/events.ts"
import { accessReviewIn } from "./verbs/review.ts"

const jsonHeaders = Object.freeze({ "content-type": "application/json" })

/** The response head of a watch. */
export const streamHead: HttpResponse = Object.freeze({ status: 200, headers: jsonHeaders, body: null })

/**
 * Completes a request: sends the response and writes the audit entry. For a loopback request, which the server sent to
 * itself, it instead returns the status code and the name of the background task that sent it.
 */
export function completeRequest(
  state: ApiServerState,
  context: Context,
  flow: number,
  response: HandlerResult | Status,
): { readonly task: string; readonly code: number } | undefined {
  const origin = state.origins.get(flow)
  if (!origin) return undefined
  forgetRequest(state, flow, origin)
  const status = isFailure(response) ? response : response.type === "refused" ? response.status : undefined
  const code = status?.code ?? (!isFailure(response) && response.type === "answer" ? response.code : 200)
  recordAudit(state, context, origin, code, status, isFailure(response) ? undefined : response)
  if (status) explain(context, origin, status)
  else if (!isFailure(response)) noteName(context, origin, response)
  if (!origin.stream) return { task: origin.task, code }
  if (isFailure(response) || response.type !== "watching")
    respond(context, state.net, origin.stream, inYaml(responseOf(response), origin.request))
  return undefined
}

/** Removes a request from the server's tables, and from the count of requests in flight. */
export function forgetRequest(state: ApiServerState, flow: number, { stream, limit }: Origin): void {
  state.origins.delete(flow)
  if (stream) state.flowOfStream.delete(streamKey(stream))
  if (limit !== "none") state.inFlight[limit]--
}

export function responseOf(response: Exclude<HandlerResult, { type: "watching" }> | Status): HttpResponse {
  if (isFailure(response)) return errorResponse(response, [])
  if (response.type === "refused") return errorResponse(response.status, response.warnings)
  const { code, body, warnings = [], headers = {} } = response
  return Object.freeze({ status: code, headers: headersOf(warnings, headers), body })
}

/** Serializes the response as YAML if the client prefers that. */
function inYaml(response: HttpResponse, { headers }: HttpRequest): HttpResponse {
  const accept = headers["accept"] ?? ""
  if (!accept.includes(yamlType) || typeof response.body === "string") return response
  const media = negotiate(accept, { types: objectTypes, allows: () => true })
  if (isFailure(media) || media.type !== yamlType) return response
  return Object.freeze({
    ...response,
    headers: { ...response.headers, "content-type": yamlType },
    body: toYaml(response.body),
  })
}

function errorResponse(status: Status, warnings: readonly string[]): HttpResponse {
  const seconds = status.details?.retryAfterSeconds
  return Object.freeze({
    status: status.code ?? 500,
    headers: headersOf(warnings, seconds === undefined ? {} : { "retry-after": String(seconds) }),
    body: status,
  })
}

/**
 * Builds the response headers: the JSON content type, `own`, and any warnings in the RFC 7234 format (code 299, no
 * agent, and the text).
 */
function headersOf(
  warnings: readonly string[],
  own: Readonly<Record<string, string>>,
): Readonly<Record<string, string>> {
  if (warnings.length > 0)
    return { ...jsonHeaders, ...own, warning: warnings.map((text) => `299 - ${JSON.stringify(text)}`).join(", ") }
  return Object.keys(own).length > 0 ? { ...jsonHeaders, ...own } : jsonHeaders
}

/** The name of the object in a response, which a create may have generated. */
function nameOf(response: HandlerResult | undefined): string {
  if (response?.type !== "answer") return ""
  const { metadata } = (response.body ?? {}) as Partial<ApiObject>
  return metadata?.name ?? ""
}

export function recordAudit(
  state: ApiServerState,
  context: Context,
  origin: Origin,
  code: number,
  status: Status | undefined,
  response?: HandlerResult,
): void {
  const { info } = origin
  const body = response?.type === "answer" ? response.body : undefined
  if (origin.audited)
    auditResponse(state, context, origin, { code, status, body, streams: response?.type === "watching" })
  const review = accessReviewIn(body, origin.request.user)
  const entry = {
    at: origin.at,
    event: origin.cause,
    answeredAt: context.now,
    user: origin.request.user.name,
    groups: origin.request.user.groups,
    verb: info.verb,
    group: info.apiGroup,
    resource: info.isResourceRequest ? info.resource : info.path,
    subresource: info.subresource,
    namespace: info.namespace,
    name: info.name || nameOf(response) || nameIn(origin),
    code,
    reason: status?.reason ?? "",
    message: status?.message ?? "",
    revisions: origin.revisions,
    steps: origin.steps,
    own: origin.stream === null,
    ...(review && { review }),
  }
  record(state.audit, entry, state.config.auditMax)
  countRequest(state.audit.counts, info, code)
}

/** The name in the request body, for creates that were rejected. */
const nameIn = ({ request }: Origin): string => (request.body as Partial<ApiObject> | undefined)?.metadata?.name ?? ""

/** Records a rejected request and its reason, so that the web page's "Why?" explanations can cite it. */
function explain(context: Context, { request, info }: Origin, { code = 500, reason, message = "" }: Status): void {
  context.because({
    say: "apiserver/refused",
    about: { user: request.user.name, verb: info.verb, path: info.path, code, reason: reason ?? "", message },
    read: [],
  })
}
