// The TLS handshake. It takes no round trip of its own: the client's settings travel with the opening of the
// connection, and the checks of both sides are made where it arrives. Nothing is encrypted.
import { verify } from "../../core/api/x509/pki.ts"
import type { Instant } from "../../core/base/instant.ts"

export interface ClientTls {
  /** The CA bundle that the client trusts. Without one it does not verify the server. */
  readonly authority?: string
  /** The client certificate, from a client that holds its key. */
  readonly certificate?: string
  /** The name that the server's certificate must have; `dial` fills in the address. */
  readonly serverName?: string
  /** Set if a gRPC client was given an http:// URL, and so makes no handshake. */
  readonly plain?: true
  /** Set by etcd's clients, which speak gRPC. */
  readonly grpc?: true
  /** Set by a client that only wants to see the server's certificate. The connection ends after the handshake. */
  readonly handshakeOnly?: true
}

export interface ServerTls {
  /** Empty while the server waits for one. */
  readonly certificate: string
  /** If set, the server requires a client certificate that this CA bundle signed. */
  readonly clientAuthority?: string
}

/** The error of a failed handshake, as each side reports it. */
export interface HandshakeFailure {
  readonly client: string
  readonly server: string
}

export const prefaceError = "error reading server preface"
export const notTlsError = "tls: first record does not look like a TLS handshake"

/** Upstream: Go's crypto/tls. */
export function handshakeFailure(
  server: ServerTls,
  client: ClientTls | undefined,
  now: Instant,
): HandshakeFailure | undefined {
  const { authority, certificate, serverName, plain } = client ?? {}
  if (plain) return { client: `${prefaceError}: EOF`, server: notTlsError }
  if (server.certificate === "")
    return { client: "remote error: tls: internal error", server: "no serving certificate available for the kubelet" }
  const distrust =
    authority === undefined ? undefined : verify(server.certificate, authority, now, "server auth", serverName)
  if (distrust)
    return { client: `tls: failed to verify certificate: ${distrust}`, server: "remote error: tls: bad certificate" }
  if (server.clientAuthority === undefined) return undefined
  if (certificate === undefined)
    return { client: "remote error: tls: certificate required", server: "tls: client didn't provide a certificate" }
  const refusal = verify(certificate, server.clientAuthority, now, "client auth")
  if (!refusal) return undefined
  return { client: `remote error: tls: ${alertFor(refusal)}`, server: `tls: failed to verify certificate: ${refusal}` }
}

/** What gRPC reports for a failed handshake. Some failures show only when it reads the server's first frame. */
export function grpcHandshakeError(message: string): string {
  if (message.startsWith(prefaceError)) return message
  return `${message.startsWith("remote") ? prefaceError : "transport: authentication handshake failed"}: ${message}`
}

function alertFor(refusal: string): string {
  if (refusal.includes("has expired")) return "expired certificate"
  return refusal.includes("unknown authority") ? "unknown certificate authority" : "bad certificate"
}
