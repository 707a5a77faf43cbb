// The connections of probes and hooks. The kubelet makes them from the node's network namespace, not the Pod's.
import { parseAddress } from "../../../core/base/cidr.ts"
import type { Context } from "../../../core/sim/types.ts"
import { isLoopbackName } from "../../../machine/containers/programs/calls.ts"
import { portBinding, type Outcome } from "../../../machine/containers/programs/contract.ts"
import { nextHttpStep } from "../../../machine/containers/programs/tools/tools.on-demand.ts"
import { exchange, type ExchangeFailed } from "../../../machine/net/exchange.ts"
import { ownAddress } from "../../../machine/net/host-network.ts"
import type { HttpGet, HttpStep } from "../../../machine/net/http-get.ts"
import { requestLocally } from "../../../machine/net/local.ts"
import type { TlsHello, WebRequest } from "../../../machine/net/web.ts"
import type { PortTarget, ProbeTarget } from "./target.ts"

/** A reply to a probe or a hook, or the failure of a connection that left the node. */
export type Reply = Outcome | ExchangeFailed

const isNodeLoopback = (host: string): boolean => isLoopbackName(host) || host === "::1"

/** The address on which the server of that host listens. A Pod with `hostNetwork` listens on the node's. */
export const addressOf = (context: Context, host: string): string =>
  isNodeLoopback(host) || host === context.hostName ? ownAddress(context) : host

/** Whether a handler connects to an address that is neither the Pod's nor the node's. */
export function isRemoteTarget(context: Context, target: ProbeTarget, podAddress: string): boolean {
  if (!("host" in target)) return false
  const address = addressOf(context, target.host)
  return address !== podAddress && address !== ownAddress(context) && parseAddress(address)?.family === 4
}

/** The control plane's ports are known to serve TLS, which saves a handshake for each of its probes. */
const controlPlanePorts: readonly number[] = [6443, 10_257, 10_259]

/** Sends a probe's or a hook's request. Returns whether it crosses the network, where it may be lost. */
export function connect(
  context: Context,
  target: PortTarget,
  podAddress: string,
  purpose: "probe" | "lifecycle",
  tag: string,
): boolean {
  const { host, port } = target
  const [own, address] = [ownAddress(context), addressOf(context, host)]
  const sender = { client: isNodeLoopback(host) ? "127.0.0.1" : own, tag }
  const local = { binding: portBinding(address, port), from: context.self }
  if (target.type === "health") {
    requestLocally(context, { type: "container/health", ...sender, ...local })
    return false
  }
  const request = { ...(target.type === "get" ? payloadOf(target, purpose) : connection), ...sender }
  // A name is never bound, so its request is refused, and `dialError` reports the failed lookup.
  const isRemote = isRemoteTarget(context, target, podAddress)
  if (isRemote) exchange(context, own, { protocol: "tcp", address, port }, request)
  else requestLocally(context, { ...request, ...local })
  return isRemote
}

const connection = { type: "container/connect" } as const

function payloadOf(get: HttpGet, purpose: string): TlsHello | Omit<WebRequest, "client"> {
  const isTls = get.url.startsWith("https:")
  if (isTls && !get.isConnected && !controlPlanePorts.includes(get.port)) return { ...connection, serverName: "" }
  const { host, "user-agent": agent = `kube-${purpose}/1.36`, ...headers } = get.headers
  return {
    type: "container/get",
    path: get.path,
    agent,
    host: host || `${get.host}:${get.port}`,
    headers: { accept: "*/*", ...headers },
    ...(isTls && { tls: true }),
  }
}

/** Go's error for a connection that was not established. Undefined if it was. */
export function dialError(context: Context, { host, port }: PortTarget, reply: Reply): string | undefined {
  if (reply.type === "exchange/failed") return reply.error.message
  if (reply.result.type !== "refused") return undefined
  const address = host === "localhost" ? "127.0.0.1" : host === context.hostName ? ownAddress(context) : host
  return address === "" || parseAddress(address)
    ? `dial tcp ${address}:${port}: connect: connection refused`
    : `dial tcp: lookup ${host}: no such host (Orrery: the node's resolver is not simulated here; a real one knows no Service names)`
}

/** How an `httpGet` goes on after a reply. */
export function stepAfter(context: Context, get: HttpGet, reply: Reply, isHook: boolean): HttpStep {
  const error = dialError(context, get, reply)
  if (error !== undefined || reply.type === "exchange/failed") return { error: `Get "${get.url}": ${error ?? ""}` }
  const { result } = reply
  const isUnusual =
    result.type === "connected" ||
    (result.type === "http" && (result.status === 501 || result.headers?.["location"] !== undefined))
  return isUnusual ? nextHttpStep(get, result, isHook) : {}
}
