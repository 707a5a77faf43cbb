// Calls an admission or conversion webhook over the simulated network, or on the machine of `orrery serve`.
import { goQuote } from "../../../../core/api/go-text.ts"
import type { WebhookClientConfig } from "../../../../core/api/kind.ts"
import type { ApiObject } from "../../../../core/api/meta.ts"
import { readBundle, readCertificate } from "../../../../core/api/x509/pki.ts"
import { isValidFor } from "../../../../core/api/x509/server-certificates.ts"
import { fromBase64 } from "../../../../core/base/base64.ts"
import { parseAddress } from "../../../../core/base/cidr.ts"
import { isObject, type Json, type JsonObject } from "../../../../core/base/json.ts"
import type { Result } from "../../../../core/base/result.ts"
import { seconds } from "../../../../core/base/time.ts"
import type { NetError } from "../../../../machine/net/sockets.ts"
import type { TlsHello, TlsReply, WebRequest, WebResponse } from "../../../../machine/net/web.ts"
import { cached, newUid, type RequestFlow, type ServerCall } from "../../server-calls.ts"
import { registryRoot } from "../../resources.ts"
import { isLoopback } from "./local-webhook.ts"

/** An AdmissionReview or a ConversionReview, whose request has no `uid` yet. */
interface Review {
  readonly kind: string
  readonly apiVersion: string
  readonly request: JsonObject
}

interface Service extends ApiObject {
  readonly spec?: { readonly clusterIP?: string; readonly ports?: readonly { readonly port: number }[] }
}

interface Lost {
  readonly error: NetError
}

const httpsPort = 443

const failed = (error: string): Result<never> => ({ ok: false, error })

/** Returns the review's `response`. */
export function* callWebhook(
  config: WebhookClientConfig,
  timeoutSeconds: number,
  review: Review,
): RequestFlow<Result<JsonObject>> {
  const { service } = config
  const url = service
    ? `https://${service.name}.${service.namespace}.svc:${service.port ?? httpsPort}${service.path ?? "/"}`
    : (config.url ?? "")
  const [, origin = "", host = "", portText = httpsPort, ownPath = "/"] =
    /^(https:\/\/(\[[^/]*\]|[^/:]*)(?::(\d+))?)(\/.*)?/.exec(url) ?? []
  const port = Number(portText)
  // client-go cleans the path, and the URLs that envtest writes depend on that.
  const path = `${ownPath.replaceAll(/\/+/g, "/")}?timeout=${timeoutSeconds}s`
  const bodyWith = (uid: string): string => JSON.stringify({ ...review, request: { uid, ...review.request } })
  const caBundle = fromBase64(config.caBundle ?? "")

  const local = isLoopback(host) ? ((yield { type: "local webhooks" }) as boolean | null) : null
  const hint = local === false ? " (orrery serve calls webhooks on your machine only with --local-webhooks)" : ""
  const unreachable = (why: string): Result<never> =>
    failed(`failed to call webhook: Post ${goQuote(origin + path)}: ${why}${hint}`)
  const lost = ({ error }: Lost): Result<never> =>
    unreachable(error.code === "timeout" ? "context deadline exceeded" : error.message)
  if (local) {
    const id = yield* newUid()
    const request = { url: origin + path, caBundle, body: bodyWith(id), timeoutSeconds }
    const outcome = (yield { type: "local webhook", id, request }) as WebResponse | Lost
    return "error" in outcome ? lost(outcome) : readResponse(outcome, id)
  }

  const address = service ? yield* clusterIpOf(service, port) : addressOf(host)
  if (!address.ok) return unreachable(address.error)
  const uid = yield* newUid()
  const body = bodyWith(uid)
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
  const send = (id: string, request: WebRequest | TlsHello): ServerCall => ({
    type: "backend",
    address: address.value,
    port,
    request,
    call: { id, timeout: seconds(timeoutSeconds) },
  })
  const hello = (yield send(`${uid}/tls`, { type: "container/connect", serverName: host })) as TlsReply | Lost
  if ("error" in hello) return lost(hello)
  // A simulated image that is given no certificate is assumed to have a valid one.
  if (typeof hello.tls === "object" && hello.tls.isFromFile) {
    const error = certificateError(hello.tls.certificate, host, caBundle)
    if (error) return unreachable(`tls: failed to verify certificate: x509: ${error}`)
  }
  const outcome = (yield send(uid, post)) as WebResponse | Lost
  if ("error" in outcome) return lost(outcome)
  // Only the webhook image counts as an HTTPS server. It is recognised by its JSON response.
  if (outcome.headers?.["content-type"] !== "application/json")
    return unreachable("http: server gave HTTP response to HTTPS client")
  return readResponse(outcome, uid)
}

/**
 * The issuer is matched by name, because clients of `orrery serve` bring real certificates, whose signatures cannot be
 * checked.
 */
function certificateError(pem: string, host: string, bundle: string): string | undefined {
  const certificate = readCertificate(pem)
  if (!certificate) return "malformed certificate"
  const { altNames = [], issuer } = certificate
  if (altNames.length === 0) return "certificate relies on legacy Common Name field, use SANs instead"
  if (!isValidFor(pem, host)) return `certificate is valid for ${altNames.join(", ")}, not ${host}`
  const isTrusted = readBundle(bundle).some(({ subject }) => subject.join() === issuer.join())
  return isTrusted ? undefined : "certificate signed by unknown authority"
}

/** The API server connects to the cluster IP, so a call depends on kube-proxy's rules on its own machine. */
function* clusterIpOf(
  { namespace, name }: NonNullable<WebhookClientConfig["service"]>,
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

function readResponse({ status, body }: WebResponse, uid: string): Result<JsonObject> {
  if (status === 404) return failed("failed to call webhook: the server could not find the requested resource")
  if (status >= 300)
    return failed(
      `failed to call webhook: an error on the server (${goQuote(body)}) has prevented the request from succeeding`,
    )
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
