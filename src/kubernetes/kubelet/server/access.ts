// Authentication and authorization of requests to the kubelet. Tokens and permissions are checked by the API server,
// whose answers are cached. Upstream: InstallAuthFilter in pkg/kubelet/server.
import { valuesIn } from "../../../core/api/x509/certificates.ts"
import { commonNameOf, readCertificate, verify } from "../../../core/api/x509/pki.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { instant } from "../../../core/base/instant.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { minutes, plus, seconds, type Micros } from "../../../core/base/time.ts"
import { requester, sendRequest, type ApiReply } from "../../client/api-client.ts"
import { structured } from "../../../machine/config/klog.ts"
import type { HttpRequest, HttpResponse, User } from "../../../machine/net/http.ts"
import type { Handle } from "../../../machine/net/rpc.ts"
import type { Context } from "../../../core/sim/types.ts"
import { log } from "../journal.ts"
import { okBody, type KubeletState } from "../kubelet-state.ts"
import { plainText } from "./request.ts"
import type { ServerSettings } from "./settings.ts"

/** A question to the API server. `failure` is the kubelet's response if it gets no answer. */
interface Review {
  readonly kind: "TokenReview" | "SubjectAccessReview"
  readonly spec: JsonObject
  readonly failure: HttpResponse
}

/** The tag of a review in flight, with the request that waits for it. */
export interface ReviewTag {
  readonly review: Review
  readonly stream: Handle
  readonly request: HttpRequest
}

type Decision = "allowed" | HttpResponse | Review

const unauthorized = plainText(401, "Unauthorized")
const anonymous: User = deepFreeze({ name: "system:anonymous", groups: ["system:unauthenticated"] })
const reviewTimeout = seconds(10)
const cacheTimes = { token: minutes(2), allowed: minutes(5), denied: seconds(30) }

const reviewApis = {
  TokenReview: { apiVersion: "authentication.k8s.io/v1", plural: "tokenreviews" },
  SubjectAccessReview: { apiVersion: "authorization.k8s.io/v1", plural: "subjectaccessreviews" },
}

const verbs: Readonly<Record<string, string>> = {
  GET: "get",
  POST: "create",
  PUT: "update",
  PATCH: "patch",
  DELETE: "delete",
}

/** The subresources of the Node of which one must be permitted, by the first segment of the path. */
const subresources: ReadonlyMap<string, readonly string[]> = new Map([
  ["checkpoint", ["checkpoint"]],
  ["configz", ["configz", "proxy"]],
  ["flagz", ["configz"]],
  ["healthz", ["healthz", "proxy"]],
  ["logs", ["log"]],
  ["metrics", ["metrics"]],
  ["pods", ["pods", "proxy"]],
  ["runningpods", ["pods", "proxy"]],
  ["stats", ["stats"]],
  ["statusz", ["statusz"]],
])

export const isReviewTag = (tag: unknown): tag is ReviewTag =>
  typeof tag === "object" && tag !== null && "review" in tag

/** "allowed", the response that refuses the request, or "pending" until `onReviewed` has the API server's answer. */
export function checkAccess(
  state: KubeletState,
  context: Context,
  stream: Handle,
  request: HttpRequest,
): "allowed" | "pending" | HttpResponse {
  const settings = state.config.serving
  // As at the API server, a simulated component that names its user is trusted.
  if (!settings || request.user.name !== "") return "allowed"
  const user = authenticate(state, context, settings, request)
  const decision = "groups" in user ? authorize(state, context, settings, user, request) : user
  if (decision === "allowed" || "status" in decision) return decision
  const { kind, spec } = decision
  const { apiVersion, plural } = reviewApis[kind]
  const reviewer = requester({ ...state.requester, name: "kubelet-webhook", program: "kubelet" })
  const tag: ReviewTag = deepFreeze({ review: decision, stream, request })
  const path = `/apis/${apiVersion}/${plural}`
  const body = { apiVersion, kind, spec }
  sendRequest(context, state.net, state.client, reviewer, { method: "POST", path, body, timeout: reviewTimeout }, tag)
  return "pending"
}

/** Caches the API server's answer. Without one, returns the response to the request that waits. */
export function onReviewed(
  { server: { reviews } }: KubeletState,
  context: Context,
  { review }: ReviewTag,
  reply: ApiReply,
): HttpResponse | undefined {
  const body = okBody(reply)
  const status = isObject(body) ? body["status"] : undefined
  if (!isObject(status)) {
    const err = reply.type === "failed" ? reply.error.message : "the API server refused the review"
    log(context, "E", structured("webhook.go:269", `Failed to make a ${review.kind} request`, { err }))
    return review.failure
  }
  for (const [key, { until }] of reviews.clone().entries()) if (until <= context.now) reviews.delete(key)
  const lifetime: Micros =
    cacheTimes[review.kind === "TokenReview" ? "token" : status["allowed"] ? "allowed" : "denied"]
  reviews.set(JSON.stringify(review.spec), deepFreeze({ status, until: plus(context.now, lifetime) }))
  return undefined
}

function cachedStatus({ server }: KubeletState, { now }: Context, { spec }: Review): JsonObject | undefined {
  const cached = server.reviews.get(JSON.stringify(spec))
  return cached && cached.until > now ? cached.status : undefined
}

/** Invalid credentials are refused, even if requests without any are not. */
function authenticate(
  state: KubeletState,
  context: Context,
  settings: ServerSettings,
  { clientCertificate, headers }: HttpRequest,
): User | HttpResponse | Review {
  const certificate = settings.clientAuthority === "" ? undefined : clientCertificate
  const problem =
    certificate &&
    verify(certificate, settings.clientAuthority, instant(context.epochMicros + context.now), "client auth")
  if (certificate && !problem) {
    const subject = readCertificate(certificate)?.subject ?? []
    return { name: commonNameOf(subject), groups: [...valuesIn(subject, "O"), "system:authenticated"] }
  }
  const refuse = (err: string): HttpResponse => {
    log(context, "E", structured("server.go:342", "Unable to authenticate the request due to an error", { err }))
    return unauthorized
  }
  const token = settings.reviewsTokens ? /^bearer +(\S+)/i.exec(headers["authorization"] ?? "")?.[1] : undefined
  if (token === undefined) return problem ? refuse(problem) : settings.anonymous ? anonymous : unauthorized
  const review: Review = { kind: "TokenReview", spec: { token }, failure: unauthorized }
  const status = cachedStatus(state, context, review)
  if (!status) return review
  if (!status["authenticated"]) return refuse("invalid bearer token")
  const { username, groups = [] } = status["user"] as { readonly username: string; readonly groups?: readonly string[] }
  return { name: username, groups }
}

function authorize(
  state: KubeletState,
  context: Context,
  { authorization }: ServerSettings,
  { name, groups }: User,
  { method, path }: HttpRequest,
): Decision {
  if (authorization === "AlwaysAllow") return "allowed"
  const verb = verbs[method] ?? ""
  const candidates = subresources.get(path.split(/[/?]/)[1] ?? "") ?? ["proxy"]
  const attributes = `user=${name}, verb=${verb}, resource=nodes`
  for (const subresource of candidates) {
    const resourceAttributes = { verb, version: "v1", resource: "nodes", subresource, name: context.hostName }
    const review: Review = {
      kind: "SubjectAccessReview",
      spec: { user: name, groups, resourceAttributes },
      failure: plainText(500, `Authorization error (${attributes}, subresource=${subresource})`),
    }
    const status = cachedStatus(state, context, review)
    if (!status) return review
    if (status["allowed"]) return "allowed"
  }
  return plainText(403, `Forbidden (${attributes}, subresource(s)=[${candidates.join(" ")}])\n`)
}
