// Calls a webhook over the simulated network. TLS is not simulated, so `caBundle` is not checked.
import { goQuote } from "../../../api/go-text.ts"
import type { ApiObject } from "../../../api/meta.ts"
import { parseAddress } from "../../../base/cidr.ts"
import { isObject, type Json, type JsonObject } from "../../../base/json.ts"
import type { Result } from "../../../base/result.ts"
import { seconds } from "../../../base/time.ts"
import type { NetError } from "../../../net/sockets.ts"
import type { WebRequest, WebResponse } from "../../../net/web.ts"
import { cached, newUid, type RequestFlow } from "../../server-calls.ts"
import { registryRoot } from "../../resources.ts"

export interface ClientConfig {
  readonly url?: string
  readonly service?: {
    readonly namespace: string
    readonly name: string
    readonly path?: string
    readonly port?: number
  }
}

/** The `response` of an AdmissionReview. */
export interface AdmissionResponse {
  readonly uid?: Json
  readonly allowed?: Json
  readonly status?: Json
  readonly patch?: Json
  readonly patchType?: Json
  readonly warnings?: Json
}

interface Service extends ApiObject {
  readonly spec?: { readonly clusterIP?: string; readonly ports?: readonly { readonly port: number }[] }
}

const httpsPort = 443

const failed = (error: string): Result<never> => ({ ok: false, error })

export function* callWebhook(
  config: ClientConfig,
  timeoutSeconds: number,
  request: JsonObject,
): RequestFlow<Result<AdmissionResponse>> {
  const { service } = config
  const url = service
    ? `https://${service.name}.${service.namespace}.svc:${service.port ?? httpsPort}${service.path ?? "/"}`
    : (config.url ?? "")
  const [, origin = "", host = "", portText = httpsPort, ownPath = "/"] =
    /^(https:\/\/([^/:]*)(?::(\d+))?)(\/.*)?/.exec(url) ?? []
  const port = Number(portText)
  const path = `${ownPath}?timeout=${timeoutSeconds}s`
  const unreachable = (why: string): Result<never> =>
    failed(`failed to call webhook: Post ${goQuote(origin + path)}: ${why}`)

  const address = service ? yield* clusterIpOf(service, port) : addressOf(host)
  if (!address.ok) return unreachable(address.error)
  const uid = yield* newUid()
  const body = JSON.stringify({
    kind: "AdmissionReview",
    apiVersion: "admission.k8s.io/v1",
    request: { uid, ...request },
  })
  const headers = { "content-type": "application/json" }
  const post: WebRequest = {
    type: "container/get",
    method: "POST",
    path,
    agent: "kube-apiserver-admission",
    client: "",
    host,
    headers,
    body,
  }
  const call = { id: uid, timeout: seconds(timeoutSeconds) }
  const outcome = (yield { type: "backend", address: address.value, port, request: post, call }) as
    | WebResponse
    | { readonly error: NetError }
  if ("error" in outcome)
    return unreachable(outcome.error.code === "timeout" ? "context deadline exceeded" : outcome.error.message)
  // Only the webhook image counts as an HTTPS server. It is recognised by its JSON response.
  if (outcome.headers?.["content-type"] !== "application/json")
    return unreachable("http: server gave HTTP response to HTTPS client")
  if (outcome.status === 404) return failed("failed to call webhook: the server could not find the requested resource")
  if (outcome.status >= 300)
    return failed(
      `failed to call webhook: an error on the server (${goQuote(outcome.body)}) has prevented the request from succeeding`,
    )
  return readResponse(outcome.body, uid)
}

/** The API server connects to the cluster IP, so a call depends on kube-proxy's rules on its own machine. */
function* clusterIpOf(
  { namespace, name }: NonNullable<ClientConfig["service"]>,
  port: number,
): RequestFlow<Result<string>> {
  const service: Service | undefined = yield* cached(`${registryRoot}services/${namespace}/${name}`)
  if (!service) return failed(`service ${goQuote(name)} not found`)
  const { clusterIP, ports = [] } = service.spec ?? {}
  if (!clusterIP) return failed("webhooks behind an ExternalName Service are not simulated")
  if (clusterIP === "None") return failed('cannot route to service with ClusterIP "None"')
  if (!ports.some((each) => each.port === port))
    return failed(`no service port ${port} found for service ${goQuote(name)}`)
  return { ok: true, value: clusterIP }
}

const addressOf = (host: string): Result<string> =>
  parseAddress(host)?.family === 4
    ? { ok: true, value: host }
    : failed("host names in a webhook's url are not simulated: use clientConfig.service")

function readResponse(body: string, uid: string): Result<AdmissionResponse> {
  const invalid = (why: string): Result<never> => failed(`received invalid webhook response: ${why}`)
  let review: Json
  try {
    review = JSON.parse(body) as Json
  } catch {
    return invalid("the body is not JSON")
  }
  const response = isObject(review) ? review["response"] : undefined
  if (!isObject(response)) return invalid("webhook response was absent")
  if (response["uid"] !== uid)
    return invalid(`expected response.uid=${goQuote(uid)}, got ${JSON.stringify(response["uid"] ?? "")}`)
  return { ok: true, value: response }
}
