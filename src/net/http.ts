import type { Json } from "../base/json.ts"

/** An authenticated user. A real cluster derives this from a client certificate or token. */
export interface User {
  readonly name: string
  readonly groups: readonly string[]
  readonly uid?: string
  readonly extra?: Readonly<Record<string, readonly string[]>>
}

/** A request to an API server, with a real method, path and query, and a JSON body. */
export interface HttpRequest {
  /** External clients may send other methods too. */
  readonly method: "GET" | "HEAD" | "POST" | "PUT" | "PATCH" | "DELETE"
  readonly path: string
  /** Lower-case names. */
  readonly headers: Readonly<Record<string, string>>
  readonly body?: Json
  readonly user: User
  /** The certificate, in PEM, of a client that has proved that it holds the key. */
  readonly clientCertificate?: string
}

/**
 * A header of the simulator's own, on a watch of a whole resource: the fields that the client reads, such as
 * "spec.podCIDR,status.addresses". Updates that change none of them are not sent, since the client would ignore them.
 */
export const readFieldsHeader = "x-orrery-read-fields"

/** A response. For a watch this is the head, and the events follow as stream chunks. */
export interface HttpResponse {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  readonly body: Json
}
