import { seconds, type Micros } from "../../core/base/time.ts"
import { call, type Delivery, type Handle, stream } from "../../machine/net/rpc.ts"
import { dial, type Sockets } from "../../machine/net/sockets.ts"
import type { Context } from "../../core/sim/types.ts"
import {
  type EtcdFailure,
  etcdPort,
  type EtcdRequest,
  type EtcdResponses,
  type WatchMessage,
  type WatchRequest,
} from "./protocol.ts"
import type { ClientTls } from "../../machine/net/tls.ts"

/**
 * A process's etcd client, stored as plain data in the process's state. Responses arrive as `Delivery` values from the
 * simulated network.
 */
export interface EtcdClient {
  /** Member addresses, in the order in which they are tried. The port defaults to 2379. */
  readonly endpoints: readonly string[]
  /** The TLS settings for each of `endpoints`, in the same order. Absent if the client does not use TLS. */
  readonly tls?: readonly ClientTls[]
  /** The number of connection attempts so far, which selects the next endpoint. */
  tried: number
  /** The ID of the open connection, or "" if there is none. */
  connection: string
}

/** An error from etcd, or a network error with gRPC's message. */
export type EtcdError = EtcdFailure | { readonly error: string }

export const etcdClient = (endpoints: readonly string[], tls: readonly ClientTls[] = []): EtcdClient => ({
  ...(tls.length > 0 ? { tls } : {}),
  endpoints: Object.freeze([...endpoints]),
  tried: 0,
  connection: "",
})

/**
 * The default timeout for the API server's requests to etcd. A caller can pass a shorter one. etcd itself gives up on a
 * request after seven seconds.
 */
const responseTimeout = seconds(10)

/** Sends a request to etcd. The result is a "response" or "failed" delivery with `tag`; see {@link etcdResponseOf}. */
export function sendEtcdRequest(
  context: Context,
  net: Sockets,
  etcd: EtcdClient,
  request: Exclude<EtcdRequest, WatchRequest>,
  tag: unknown,
  timeout: Micros = responseTimeout,
): Handle {
  return call(context, net, connected(context, net, etcd), request, tag, timeout)
}

/**
 * Opens a watch. It yields one "response" with the header ({@link etcdResponseOf}), then "chunk"s ({@link messagesOf})
 * until it ends, fails or is cancelled. After a break, the caller must reopen it from the last revision seen plus one.
 */
export function watch(
  context: Context,
  net: Sockets,
  etcd: EtcdClient,
  request: WatchRequest,
  tag: unknown,
  timeout: Micros = responseTimeout,
): Handle {
  return stream(context, net, connected(context, net, etcd), request, tag, timeout)
}

/**
 * Call this for every "broken" delivery. Returns true if the broken connection was the one to etcd; the next request
 * then uses the next endpoint.
 */
export function onConnectionBroken(etcd: EtcdClient, connection: string): boolean {
  if (etcd.connection !== connection) return false
  etcd.connection = ""
  return true
}

/** Converts a "response" or "failed" delivery to an etcd response or error. */
export function etcdResponseOf<T extends EtcdRequest["type"]>(
  delivery: Extract<Delivery, { type: "response" | "failed" }>,
): EtcdResponses[T] | EtcdError {
  if (delivery.type === "response") return delivery.payload as EtcdResponses[T] | EtcdFailure
  const { code, message } = delivery.error
  return { error: code === "deadline" ? message : `rpc error: code = Unavailable desc = ${message}` }
}

export const isError = (response: object): response is EtcdError => "error" in response

/** The messages of a watch's chunk. */
export const messagesOf = (delivery: Extract<Delivery, { type: "chunk" }>): readonly WatchMessage[] =>
  delivery.items as readonly WatchMessage[]

/**
 * Returns the connection, opening it if necessary. Real gRPC backs off for a second or more between connection
 * attempts. Here, every request that finds no connection makes an attempt at once.
 */
function connected(context: Context, net: Sockets, etcd: EtcdClient): string {
  if (etcd.connection !== "") return etcd.connection
  const index = etcd.tried++ % etcd.endpoints.length
  const [address = "", port = etcdPort] = (etcd.endpoints[index] ?? "").split(":")
  etcd.connection = dial(context, net, address, Number(port), undefined, etcd.tls?.[index])
  return etcd.connection
}
