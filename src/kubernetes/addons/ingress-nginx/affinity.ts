// https://kubernetes.github.io/ingress-nginx/user-guide/nginx-configuration/annotations/#session-affinity
import { fingerprint } from "../../../core/base/hash.ts"
import type { WebRequest, WebResponse } from "../../../machine/net/web.ts"
import { hostPortOf, type Target } from "./external-name.ts"
import { annotationOf, cookieOf, type Ingress } from "./ingress.ts"

/** The session cookie of one request. */
export interface Affinity {
  readonly name: string
  readonly attributes: string
  /** The value that the client has sent. */
  readonly value: string | null
  /** Whether a failed try moves the session to another endpoint. Otherwise every try goes to the same one. */
  readonly changesOnFailure: boolean
}

export function affinityOf(ingress: Ingress, { headers = {}, path, tls }: WebRequest): Affinity | undefined {
  if (annotationOf(ingress, "affinity") !== "cookie") return undefined
  const setting = (name: string): string | undefined => annotationOf(ingress, `session-cookie-${name}`)
  const name = setting("name") || "INGRESSCOOKIE"
  const prefixes = (ingress.spec?.rules ?? []).flatMap(({ http }) => http?.paths ?? []).map((each) => each.path ?? "/")
  const location = prefixes.filter((each) => path.startsWith(each)).toSorted((a, b) => b.length - a.length)[0]
  const maxAge = setting("max-age") ?? setting("expires")
  const attributes = [
    maxAge && `Max-Age=${maxAge}`,
    `Path=${setting("path") ?? location ?? "/"}`,
    (tls || setting("secure") === "true") && "Secure",
    "HttpOnly",
    setting("samesite") && `SameSite=${setting("samesite")}`,
  ]
  return {
    name,
    attributes: attributes.filter(Boolean).join("; "),
    value: cookieOf(headers, name) ?? null,
    changesOnFailure: setting("change-on-failure") === "true",
  }
}

const valueFor = (endpoint: Target): string => fingerprint(`session/${hostPortOf(endpoint)}`, 2)

/** The endpoint that the client's cookie names, if it is among them. */
export const stickyEndpoint = (affinity: Affinity | undefined, endpoints: readonly Target[]): Target | undefined =>
  affinity && endpoints.find((endpoint) => valueFor(endpoint) === affinity.value)

/** Sets the cookie, unless the client has that of this endpoint. */
export function withSessionCookie(response: WebResponse, affinity: Affinity, endpoint: Target): WebResponse {
  if (affinity.value === valueFor(endpoint)) return response
  const cookies = [response.headers?.["set-cookie"], `${affinity.name}=${valueFor(endpoint)}; ${affinity.attributes}`]
  return { ...response, headers: { ...response.headers, "set-cookie": cookies.filter(Boolean).join(", ") } }
}
