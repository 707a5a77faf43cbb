import { seconds } from "../../../core/base/time.ts"
import type { HttpRequest, HttpResponse, User } from "../../../machine/net/http.ts"
import {
  cancel,
  end,
  hangUp,
  push,
  respond,
  stream,
  upload,
  type Handle,
  type Reply,
} from "../../../machine/net/rpc.ts"
import { dial } from "../../../machine/net/sockets.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { resume, type FlowDriver } from "../../../core/sim/flows.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { ServerCall } from "../server-calls.ts"
import { streamKey } from "../cache/watchers.ts"
import type { ApiServerState } from "../state.ts"
import type { KubeletOutcome } from "./kubelet.ts"
import type { Proxy } from "./proxies.ts"
import { endAuditedStream } from "../audit-log/events.ts"

export interface ProxyTag {
  readonly type: "kubelet"
  readonly flow: number
}

/** Kubelets trust this user. It stands for metrics-server, and for an API server that has no certificate files. */
const trustedUser: User = deepFreeze({ name: "kube-apiserver-kubelet-client", groups: ["system:authenticated"] })
const noUser: User = deepFreeze({ name: "", groups: [] })

/** The default timeout, long enough that in practice only a closed connection ends the request. */
const defaultTimeout = seconds(30 * 24 * 3_600)

/**
 * Sends a request to a kubelet for `flow`, the generator that serves a client's request (see `core/sim/flows.ts`). A real
 * server reuses connections, but here each request has its own.
 */
export function toKubelet(
  { config, net, origins, parentOf, proxies }: ApiServerState,
  context: Context,
  flow: number,
  { address, port, method, path, scrapeTimeout }: Extract<ServerCall, { type: "kubelet" }>,
): "later" {
  const client = origins.get(parentOf.get(flow) ?? flow)?.stream
  if (!client) return "later"
  const tag: ProxyTag = Object.freeze({ type: "kubelet", flow })
  const tls = (scrapeTimeout === undefined && config.kubeletTls) || undefined
  const request: HttpRequest = deepFreeze({
    method,
    path,
    headers: tls ? { "user-agent": "kube-apiserver" } : {},
    user: tls ? noUser : trustedUser,
    ...(tls?.certificate && { clientCertificate: tls.certificate }),
  })
  const connection = dial(context, net, address, port, undefined, tls)
  const kubelet = stream(context, net, connection, request, tag, scrapeTimeout ?? defaultTimeout)
  proxies.open.set(flow, Object.freeze({ client, kubelet, joined: false }))
  proxies.byStream.set(streamKey(client), flow)
  return "later"
}

/** Sends the response head to the client, and relays data between the client and the kubelet from then on. */
export function join({ net, proxies }: ApiServerState, context: Context, flow: number, head: HttpResponse): void {
  const proxy = proxies.open.get(flow)
  if (!proxy) return
  proxies.open.set(flow, Object.freeze({ ...proxy, joined: true }))
  respond(context, net, proxy.client, head, "more")
}

/**
 * Handles a reply from a kubelet. If a log or command stream breaks, the client's stream ends without an error, as with
 * a real server, which only copies bytes.
 */
export function onKubelet(
  driver: FlowDriver<ServerCall, ApiServerState>,
  state: ApiServerState,
  context: Context,
  { flow }: ProxyTag,
  reply: Reply,
): void {
  const { net, proxies } = state
  const proxy = proxies.open.get(flow)
  if (!proxy) return
  if (reply.type === "chunk") return push(context, net, proxy.client, reply.items)
  if (reply.type !== "response" || !reply.more) close(state, context, flow, proxy)
  if (reply.type === "response") resume(driver, state, context, flow, reply.payload)
  else if (proxy.joined) end(context, net, proxy.client)
  else if (reply.type === "failed") {
    const outcome: KubeletOutcome = { error: reply.error }
    resume(driver, state, context, flow, outcome)
  }
}

/** Relays data from the client to the kubelet. */
export function onUpload(
  { net, proxies }: ApiServerState,
  context: Context,
  client: Handle,
  items: readonly unknown[],
): void {
  const proxy = proxies.open.get(proxies.byStream.get(streamKey(client)) ?? 0)
  if (proxy) upload(context, net, proxy.kubelet, items)
}

/** Cancels the request that was forwarded to a kubelet for a client that has disconnected. */
export function dropProxy(state: ApiServerState, context: Context, client: Handle): void {
  const flow = state.proxies.byStream.get(streamKey(client)) ?? 0
  const proxy = state.proxies.open.get(flow)
  if (!proxy) return
  cancel(context, state.net, proxy.kubelet)
  close(state, context, flow, proxy)
}

function close(state: ApiServerState, context: Context, flow: number, { client, kubelet }: Proxy): void {
  const { net, proxies } = state
  endAuditedStream(state, context, client)
  proxies.open.delete(flow)
  proxies.byStream.delete(streamKey(client))
  hangUp(context, net, kubelet.connection)
}
