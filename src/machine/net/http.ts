import type { Json } from "../../core/base/json.ts"

/** An authenticated user. A real cluster derives this from a client certificate or token. */
export type User = {
  readonly name: string
  readonly groups: readonly string[]
  readonly uid?: string
  readonly extra?: Readonly<Record<string, readonly string[]>>
}

/** A request to an API server, with a real method, path and query, and a JSON body. */
export type HttpRequest = {
  /** Clients outside the simulation may send methods that are not listed here. */
  readonly method: "GET" | "HEAD" | "POST" | "PUT" | "PATCH" | "DELETE"
  readonly path: string
  /** Lower-case names. */
  readonly headers: Readonly<Record<string, string>>
  readonly body?: Json
  readonly user: User
  /** The client's TLS certificate, in PEM. Set only if the client has proved that it holds the private key. */
  readonly clientCertificate?: string
}

/**
 * An Orrery-only request header for a watch of a whole resource. It lists the fields that the client reads, such as
 * "spec.podCIDR,status.addresses". The server does not send updates that change none of them, since the client would
 * ignore those.
 */
export const readFieldsHeader = "x-orrery-read-fields"

/** An HTTP response. For a watch, this is only the initial response, and the events follow as stream chunks. */
export type HttpResponse = {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  readonly body: Json
}
