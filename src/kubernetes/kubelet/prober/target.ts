import type { Container, Probe } from "../../../core/api/kinds/core/pod/types.ts"
import type { HttpGet } from "../../../machine/net/http-get.ts"
import { expandAll } from "../../../core/api/expansion.ts"

/** A handler that connects to a port. "get" is `httpGet`, "connect" is `tcpSocket` and "health" is `grpc`. */
export type PortTarget = HttpGet | { readonly type: "connect" | "health"; readonly port: number; readonly host: string }

interface InvalidTarget {
  readonly type: "invalid"
  readonly error: string
}

/** A probe's handler, with its host and port resolved. */
export type ProbeTarget = { readonly type: "exec"; readonly argv: readonly string[] } | PortTarget | InvalidTarget

/** Resolves a numeric or named port. Returns undefined if it is invalid. Upstream: ResolveContainerPort. */
export function portOf(port: number | string | undefined, container: Pick<Container, "ports">): number | undefined {
  if (port === undefined) return undefined
  const named = typeof port === "string" ? container.ports?.find(({ name }) => name === port)?.containerPort : undefined
  const number = named ?? (typeof port === "number" ? port : /^\d+$/.test(port) ? Number(port) : 0)
  return number > 0 && number < 65_536 ? number : undefined
}

/** The URL of an HTTP probe, formatted as Go does. */
export function urlOf(scheme: string, host: string, port: number, path: string): string {
  const address = host.includes(":") ? `[${host}]` : host
  const rest = path === "" || path.startsWith("/") || path.startsWith("?") ? path : `/${path}`
  return `${scheme.toLowerCase()}://${address}:${port}${rest}`
}

const invalidPort = (port: number | string = 0): InvalidTarget => ({
  type: "invalid",
  error: typeof port === "string" ? `strconv.Atoi: parsing "${port}": invalid syntax` : `invalid port number: ${port}`,
})

/** The request of a probe's or a hook's `httpGet`. Upstream: NewRequestForHTTPGetAction. */
export function httpTargetOf(
  httpGet: Probe["httpGet"],
  container: Container,
  podAddress: string,
): HttpGet | InvalidTarget {
  const port = portOf(httpGet?.port, container)
  if (!httpGet || port === undefined) return invalidPort(httpGet?.port)
  const { scheme = "http", path = "", httpHeaders = [] } = httpGet
  const host = httpGet.host || podAddress
  return {
    type: "get",
    host,
    port,
    path: path.startsWith("/") ? path : `/${path}`,
    url: urlOf(scheme, host, port, path),
    headers: Object.fromEntries(httpHeaders.map(({ name, value }) => [name.toLowerCase(), value])),
  }
}

export function targetOf(
  { exec, httpGet, tcpSocket, grpc }: Probe,
  container: Container,
  podAddress: string,
): ProbeTarget {
  if (exec) {
    // Only literal values are known here, so a variable with `valueFrom` expands to nothing.
    const env = Object.fromEntries((container.env ?? []).map(({ name, value = "" }) => [name, value]))
    return { type: "exec", argv: expandAll(exec.command, env) ?? [] }
  }
  if (grpc) return { type: "health", port: grpc.port, host: podAddress }
  if (httpGet) return httpTargetOf(httpGet, container, podAddress)
  const port = portOf(tcpSocket?.port, container)
  return port === undefined
    ? invalidPort(tcpSocket?.port)
    : { type: "connect", port, host: tcpSocket?.host || podAddress }
}
