// Connections that reach one of etcd's ports, but that its listeners do not serve.
import { type Instant, instantAt } from "../../../core/base/instant.ts"
import type { Frame, NetError, Sockets } from "../../../machine/net/sockets.ts"
import { handshakeFailure, notTlsError, prefaceError } from "../../../machine/net/tls.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { EtcdSettings } from "./settings.ts"

/** The error that the client gets. The certificates are checked afterwards, when the connection is accepted. */
export function connectionError(
  { client, peer }: EtcdSettings,
  net: Sockets,
  context: Context,
  { passage, tls }: Extract<Frame, { type: "open" }>,
): NetError | undefined {
  const { address, port } = passage.to
  // A port is bound for the whole host, also if etcd listens only on the host's own address.
  if (address === "127.0.0.1" && [...client.outwardPorts, ...peer.outwardPorts].includes(port))
    return { code: "refused", message: `dial tcp ${address}:${port}: connect: connection refused` }
  if (!tls?.grpc) return undefined
  const served = net.tls?.[port]
  if (!served && !tls.plain) return { code: "tls", message: notTlsError }
  if (!peer.ports.includes(port)) return undefined
  if (served && handshakeFailure(served, tls, instantAt(context.epochMicros as Instant, context.now))) return undefined
  // The peer port answers in HTTP/1.1, which a gRPC client reads as the header of a frame.
  return { code: "tls", message: `${prefaceError}: http2: frame too large` }
}
