// What the kubelet's HTTP client does after a TLS handshake or a redirect. Upstream: pkg/probe/http and Go's net/http.
import { deepFreeze } from "../../core/base/freeze.ts"
import type { TlsReply, WebResponse } from "./web.ts"

/** One request of an `httpGet` probe or hook. */
export interface HttpGet {
  readonly type: "get"
  readonly url: string
  readonly host: string
  readonly port: number
  /** With the query. */
  readonly path: string
  /** By lower-case name. */
  readonly headers: Readonly<Record<string, string>>
  /** Set once the TLS handshake is over. */
  readonly isConnected?: true
  /** The number of redirects that led here. */
  readonly redirects?: number
  /** For a hook's retry without TLS, the host and port that did not speak HTTPS, and the error of that request. */
  readonly fallbackFrom?: { readonly address: string; readonly error: string }
}

/** The request to send next, or the client's error. With neither, the response is final. */
export interface HttpStep {
  readonly next?: HttpGet
  readonly error?: string
  /** An Event to record. */
  readonly warning?: { readonly reason: string; readonly message: string }
}

const requestsMax = 10

const notSimulated = (message: string): HttpStep => ({ warning: { reason: "NotSimulated", message } })

/** Decides how to go on. A hook retries without TLS if the server has none. */
export function nextHttpStep(get: HttpGet, reply: TlsReply | WebResponse, isHook: boolean): HttpStep {
  return deepFreeze(reply.type === "http" ? afterResponse(get, reply) : afterHandshake(get, reply, isHook))
}

function afterHandshake(get: HttpGet, { tls }: TlsReply, isHook: boolean): HttpStep {
  if (tls === "unknown name") return { error: `Get "${get.url}": remote error: tls: unrecognized name` }
  if (tls !== "plain HTTP")
    return {
      next: { ...get, isConnected: true },
      ...(!tls &&
        notSimulated(
          `TLS is not simulated for the server on port ${get.port}, so the handshake is assumed to succeed. On a real cluster, scheme HTTPS fails if the server speaks plain HTTP`,
        )),
    }
  const error = `Get "${get.url}": http: server gave HTTP response to HTTPS client`
  if (!isHook) return { error }
  const { authorization: _secret, ...headers } = get.headers
  const fallbackFrom = { address: `${get.host}:${get.port}`, error }
  return { next: { ...get, headers, url: get.url.replace("https", "http"), fallbackFrom } }
}

function afterResponse(get: HttpGet, { status, headers, body }: WebResponse): HttpStep {
  if (status === 501 && body.includes("not simulated")) return notSimulated(`GET ${get.path}: ${body.trim()}`)
  const location = headers?.["location"]
  if (![301, 302, 303, 307, 308].includes(status) || !location) return {}
  const [, ownScheme = "", ownAuthority = ""] = /^(\w+):\/\/([^/?]*)/.exec(get.url) ?? []
  const [, scheme = ownScheme, authority, rest = ""] = /^(?:(\w+):)?(?:\/\/([^/?#]*))?([^#]*)/.exec(location) ?? []
  const [, host, port = scheme === "https" ? 443 : 80] = /^(.*?)(?::(\d+))?$/.exec(authority ?? ownAuthority) ?? []
  // A redirect to another host is not followed.
  if (host !== get.host) return {}
  const redirects = (get.redirects ?? 0) + 1
  if (redirects >= requestsMax) return { error: `Get "${location}": stopped after ${requestsMax} redirects` }
  const base = authority === undefined ? get.path.replace(rest.startsWith("?") ? /\?.*/ : /[^/?]*(\?.*)?$/, "") : "/"
  const path = rest.startsWith("/") ? rest : base + rest.replace(/^\.\//, "")
  // Only a relative redirect keeps a custom Host header.
  const sent = authority === undefined ? get.headers : { ...get.headers, host: authority }
  const url = `${scheme}://${authority ?? ownAuthority}${path}`
  const { isConnected: _wasConnected, ...kept } = get
  return { next: { ...kept, url, port: Number(port), path, headers: sent, redirects } }
}
