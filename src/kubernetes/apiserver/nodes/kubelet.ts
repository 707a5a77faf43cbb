import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Status } from "../../../core/api/meta.ts"
import { failure, isFailure, notFound, internal, badRequest } from "../../../core/api/status.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import type { HttpRequest, HttpResponse } from "../../../machine/net/http.ts"
import type { NetError } from "../../../machine/net/sockets.ts"
import type { RequestFlow, KubeletAddress } from "../server-calls.ts"
import type { Exchange } from "../exchange.ts"
import { readStored } from "../lookup.ts"
import { objectKey } from "../resources.ts"

/** A kubelet's response, or a network error. */
export type KubeletOutcome = HttpResponse | { readonly error: NetError }

/**
 * The address of a node's kubelet, following kubeadm's
 * `--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname`. Upstream: NodeConnectionInfoGetter.
 */
export function* kubeletOf({ server }: Exchange, name: string): RequestFlow<KubeletAddress | Status> {
  const nodes = server.resources.byId("/v1/nodes")
  const node = yield* readStored(objectKey(nodes, "", name))
  if (!node) return notFound(nodes.name, name)
  if (isFailure(node)) return node
  return addressOf(node)
}

export function addressOf({ status }: Node): KubeletAddress | Status {
  const { addresses = [], daemonEndpoints } = status ?? {}
  const found = ["InternalIP", "ExternalIP", "Hostname"].flatMap((requested) =>
    addresses.filter(({ type }) => type === requested),
  )[0]
  const known = addresses.map(({ type, address }) => `{${type} ${address}}`).join(" ")
  return found
    ? { address: found.address, port: daemonEndpoints?.kubeletEndpoint?.Port || 10_250 }
    : failure(500, undefined, `no preferred addresses found; known addresses: [${known}]`)
}

/** Forwards a request to a kubelet over a new connection. */
export function* callKubelet(
  { address, port }: KubeletAddress,
  method: HttpRequest["method"],
  path: string,
  scrapeTimeout?: Micros,
): RequestFlow<HttpResponse | Status> {
  const outcome = (yield {
    type: "kubelet",
    address,
    port,
    method,
    path,
    ...(scrapeTimeout === undefined ? {} : { scrapeTimeout }),
  }) as KubeletOutcome
  if (!("error" in outcome)) return outcome
  const verb = `${method[0]}${method.slice(1).toLowerCase()}`
  return failure(500, undefined, `${verb} "https://${address}:${port}${path}": ${outcome.error.message}`)
}

/** metrics-server's timeout for scraping a kubelet. */
const metricsTimeout = seconds(10)

/**
 * Queries one kubelet for metrics. The API server runs one of these generators per kubelet, in parallel (see
 * `../child-flows.ts`).
 */
export const scrapeKubelet = ({
  kubelet,
  path,
}: {
  readonly kubelet: KubeletAddress
  readonly path: string
}): RequestFlow<HttpResponse | Status> => callKubelet(kubelet, "GET", path, metricsTimeout)

const notFoundText = "the server could not find the requested resource"

const genericErrors: Readonly<Record<number, readonly [reason: Parameters<typeof failure>[1], message: string]>> = {
  401: ["Unauthorized", "the server has asked for the client to provide credentials"],
  404: ["NotFound", notFoundText],
  405: ["MethodNotAllowed", "the server does not allow this method on the requested resource"],
}

/** Converts a kubelet's error response to the API server's Status. Upstream: GenericHttpResponseChecker. */
export function kubeletError({ status, body }: HttpResponse, { info }: Exchange): Status {
  const text = typeof body === "string" ? body : ""
  if (status === 500) return internal(text)
  if (status === 400) return badRequest(text)
  const place = `${info.resource}/${info.subresource}`
  const details = { name: info.name, kind: place, causes: [{ reason: "UnexpectedServerResponse", message: text }] }
  const [reason, message] = status === 403 ? (["Forbidden", text] as const) : (genericErrors[status] ?? [])
  return failure(status, reason, `${message ?? notFoundText} ( ${place} ${info.name})`, details)
}
