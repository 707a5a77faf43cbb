// The configuration that the Gateway controller sends to the proxies of one Gateway. Matches and filters have their
// HTTPRoute form.

export interface ProxyConfig {
  readonly listeners: readonly ProxyListener[]
}

export interface ProxyListener {
  readonly port: number
  /** Empty for any host. */
  readonly hostname: string
  /** The certificate of an HTTPS listener, in PEM. */
  readonly certificates?: readonly string[]
  /** Oldest first, which breaks ties. */
  readonly routes: readonly ProxyRoute[]
}

export interface ProxyRoute {
  /** "namespace/name" */
  readonly name: string
  /** Never empty; "" matches any host. */
  readonly hostnames: readonly string[]
  readonly rules: readonly ProxyRule[]
}

export interface ProxyRule {
  readonly matches: readonly Match[]
  readonly filters: readonly Filter[]
  readonly backends: readonly ProxyBackend[]
  readonly mirrors: readonly ProxyMirror[]
  readonly timeoutMicros?: number
}

export interface ProxyBackend {
  readonly weight: number
  readonly filters: readonly Filter[]
  /** Absent if the reference is invalid. */
  readonly endpoints?: readonly ProxyEndpoint[]
}

export interface ProxyMirror {
  readonly share: number
  readonly endpoints: readonly ProxyEndpoint[]
}

export interface ProxyEndpoint {
  readonly address: string
  readonly port: number
}

export type ValueMatch = {
  readonly type?: "Exact" | "RegularExpression"
  readonly name: string
  readonly value: string
}

export type Match = {
  readonly path?: { readonly type?: "Exact" | "PathPrefix" | "RegularExpression"; readonly value?: string }
  readonly method?: string
  readonly headers?: readonly ValueMatch[]
  readonly queryParams?: readonly ValueMatch[]
}

export type HeaderModifier = {
  readonly set?: readonly { readonly name: string; readonly value: string }[]
  readonly add?: readonly { readonly name: string; readonly value: string }[]
  readonly remove?: readonly string[]
}

export type PathModifier = {
  readonly replaceFullPath?: string
  readonly replacePrefixMatch?: string
}

export type Redirect = {
  readonly scheme?: string
  readonly hostname?: string
  readonly path?: PathModifier
  readonly port?: number
  readonly statusCode?: number
}

export type Filter = {
  readonly type: string
  readonly requestHeaderModifier?: HeaderModifier
  readonly responseHeaderModifier?: HeaderModifier
  readonly requestRedirect?: Redirect
  readonly urlRewrite?: { readonly hostname?: string; readonly path?: PathModifier }
}

/**
 * A proxy polls with `GET /config?gateway=NAMESPACE/NAME&version=V`, and the controller waits up to `holdSeconds` for a
 * change.
 */
export const configApi = { port: 18_000, holdSeconds: 50 } as const

/** The proxy's readiness endpoint. */
export const proxyHealthPort = 19_003

/** Whether a hostname of a listener or route covers a host. A wildcard matches one or more labels. */
export const coversHost = (hostname: string, host: string): boolean =>
  hostname === "" || hostname === host || (hostname.startsWith("*.") && host.endsWith(hostname.slice(1)))
