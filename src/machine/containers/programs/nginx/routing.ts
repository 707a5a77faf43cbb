// How nginx answers one request, given its configuration and its files.
import { mediaTypeOf } from "../../../net/media-types.ts"
import { coversAddress } from "../../../../core/base/cidr.ts"
import { hostHeaderOf, statusLine, withoutPort, type WebResponse } from "../../../net/web.ts"
import { normalizePath, type FileSystem } from "../../files/filesystem.ts"
import { http, parameterOf, splitTarget } from "../servers/handler.ts"
import { expressionOf, sourceOf, type Location, type Proxy, type Scope, type VirtualServer } from "./configuration.ts"

export interface Visit {
  readonly method: string
  /** The path and the query. */
  readonly target: string
  readonly headers: Readonly<Record<string, string>>
  readonly client: string
  readonly port: number
  /** The variables of the server and the connection, such as `hostname` and `scheme`. */
  readonly variables: Readonly<Record<string, string>>
}

export type Routed = { readonly scope: Scope } & (
  | { readonly response: WebResponse; readonly error?: string }
  | { readonly proxy: Proxy; readonly target: string }
)

const redirectsMax = 10

/** The server for a Host header among those that listen on a port: by name, else the default one, else the first. */
export function serverFor(
  servers: readonly VirtualServer[],
  { headers, port }: Pick<Visit, "headers" | "port">,
): VirtualServer | undefined {
  const host = withoutPort(headers["host"] ?? "").toLowerCase()
  const listening = servers.filter(({ listens }) => listens.some((listen) => listen.port === port))
  return (
    listening.find(({ names }) => names.includes(host)) ??
    listening.find(({ names }) => names.some((name) => name.startsWith("*.") && host.endsWith(name.slice(1)))) ??
    listening.find(({ listens }) => listens.some((listen) => listen.port === port && listen.isDefault)) ??
    listening[0]
  )
}

/** An exact match wins; then the first regular expression, unless the longest prefix has `^~`; then that prefix. */
function locationFor(locations: readonly Location[], path: string): Location | undefined {
  const exact = locations.find(({ modifier, pattern }) => modifier === "=" && pattern === path)
  if (exact) return exact
  const [prefix] = locations
    .filter(({ modifier, pattern }) => (modifier === "" || modifier === "^~") && path.startsWith(pattern))
    .toSorted((a, b) => b.pattern.length - a.pattern.length)
  const matches = (each: Location): boolean =>
    each.modifier.startsWith("~") && expressionOf(sourceOf(each))?.matcher(path).find() === true
  const found = (prefix?.modifier === "^~" ? undefined : locations.find(matches)) ?? prefix
  return (found && locationFor(found.locations, path)) ?? found
}

/** Replaces the variables in a text. One that has no value becomes `unset`. */
export function withVariables(text: string, visit: Visit, unset = "", more: Visit["variables"] = {}): string {
  return text.replaceAll(/\$\{?(\w+)(?:(?<=\{\w+)\})?/g, (_, name: string) => {
    const value = Object.hasOwn(more, name) ? more[name] : variableOf(name, visit)
    return value === undefined ? `[$${name} is not simulated]` : value || unset
  })
}

function variableOf(name: string, { method, target, headers, client, port, variables }: Visit): string | undefined {
  const [path, query] = splitTarget(target)
  if (name.startsWith("http_"))
    return Object.entries(headers).find(([header]) => `http_${header.replaceAll("-", "_")}` === name)?.[1] ?? ""
  if (name.startsWith("arg_")) return parameterOf(query, name.slice("arg_".length))
  switch (name) {
    case "remote_addr":
      return client
    case "remote_user":
      return ""
    case "request":
      return `${method} ${target} HTTP/1.1`
    case "request_method":
      return method
    case "request_uri":
      return target
    case "uri":
      return path
    case "args":
    case "query_string":
      return query
    case "is_args":
      return query === "" ? "" : "?"
    case "host":
      return withoutPort(headers["host"] ?? "")
    case "server_port":
      return String(port)
    case "proxy_add_x_forwarded_for":
      return [headers["x-forwarded-for"], client].filter(Boolean).join(", ")
    default:
      return Object.hasOwn(variables, name) ? variables[name] : undefined
  }
}

/** Where nginx's error pages depart from the standard reason phrases. */
const pageReasons: Readonly<Record<number, string>> = {
  401: "Authorization Required",
  405: "Not Allowed",
  503: "Service Temporarily Unavailable",
  504: "Gateway Time-out",
}

export function errorPage(status: number, { variables }: Visit): WebResponse {
  const title = status in pageReasons ? `${status} ${pageReasons[status]}` : statusLine(status)
  const footer = `<hr><center>nginx/${variables["nginx_version"]}</center>`
  const body = `<html>\n<head><title>${title}</title></head>\n<body>\n<center><h1>${title}</h1></center>\n${footer}\n</body>\n</html>\n`
  return http(status, body, { "content-type": "text/html" })
}

export function route(server: VirtualServer, visit: Visit, files: FileSystem): Routed {
  if (isMalformed(splitTarget(visit.target)[0])) return { scope: server, response: errorPage(400, visit) }
  const routed = routeTo(server, visit, files, visit.target, 0)
  return "response" in routed ? withErrorPage(server, visit, files, routed) : routed
}

/** Applies `error_page` to an error that nginx itself produced. */
export function withErrorPage(
  server: VirtualServer,
  visit: Visit,
  files: FileSystem,
  routed: Extract<Routed, { response: WebResponse }>,
): Extract<Routed, { response: WebResponse }> {
  const { status } = routed.response
  const page = routed.scope.errorPages.find((args) => args.includes(String(status)))
  const replaced = page && routeTo(server, { ...visit, method: "GET" }, files, page.at(-1) ?? "", 1)
  if (!replaced || !("response" in replaced) || replaced.response.status !== 200) return routed
  const override = page.at(-2)?.startsWith("=") ? Number(page.at(-2)?.slice(1)) || 200 : status
  return { ...routed, response: { ...replaced.response, status: override } }
}

function routeTo(server: VirtualServer, visit: Visit, files: FileSystem, target: string, redirects: number): Routed {
  const [given] = splitTarget(target)
  const isNamed = redirects > 0 && given.startsWith("@")
  const path = isNamed ? given : `${normalizePath(percentDecoded(given))}${/.\/$/.test(given) ? "/" : ""}`
  const location = server.returns ? undefined : locationFor(server.locations, path)
  const scope: Scope = location ?? server
  const refuse = (status: number, error?: string): Routed => ({
    scope,
    response: errorPage(status, visit),
    ...(error === undefined ? {} : { error }),
  })
  const redirect = (to: string): Routed =>
    redirects < redirectsMax
      ? routeTo(server, visit, files, to, redirects + 1)
      : refuse(500, `rewrite or internal redirection cycle while internally redirecting to "${to}"`)
  if (scope.unsimulated)
    return { scope, response: http(501, `Orrery: nginx's "${scope.unsimulated}" is not simulated\n`) }
  if (scope.returns) return { scope, response: returned(scope, scope.returns, visit) }
  if (scope.access.find(([, clients]) => covers(clients, visit.client))?.[0] === "deny")
    return refuse(403, "access forbidden by rule")

  const below = (uri: string): string => uri.slice(location?.modifier.startsWith("~") ? 0 : location?.pattern.length)
  const fileAt = (uri: string): string => (scope.alias === undefined ? scope.root + uri : scope.alias + below(uri))
  const candidates = scope.tryFiles?.map((each) => withVariables(each, visit, "", { uri: path })) ?? []
  const exists = (each: string): boolean =>
    each.endsWith("/") ? files.isDirectory(fileAt(each)) : files.size(fileAt(each)) !== undefined
  const uri = scope.tryFiles ? candidates.slice(0, -1).find(exists) : path
  const fallback = candidates.at(-1) ?? ""
  if (uri === undefined) return /^=\d+$/.test(fallback) ? refuse(Number(fallback.slice(1))) : redirect(fallback)
  if (scope.proxy) {
    const original = isNamed ? visit.target : target
    return {
      scope,
      proxy: scope.proxy,
      target: scope.proxy.path === undefined ? original : scope.proxy.path + below(original),
    }
  }

  const file = fileAt(uri)
  if (uri.endsWith("/")) {
    const index = scope.index.find((name) => files.size(file + name) !== undefined)
    if (index !== undefined) return redirect(uri + index)
    if (files.isDirectory(file)) return refuse(403, `directory index of "${file}" is forbidden`)
    return refuse(404, `"${file}${scope.index[0]}" is not found (2: No such file or directory)`)
  }
  const body = files.read(file)
  if (body === undefined) {
    if (files.isDirectory(file))
      return {
        scope,
        response: returned(
          scope,
          { status: 301, text: `${uri.replaceAll(/[^!-~\p{Surrogate}]+/gu, (run) => encodeURI(run))}/` },
          visit,
        ),
      }
    if (files.readError?.(file) === "Input/output error")
      return refuse(500, `open() "${file}" failed (5: Input/output error)`)
    if (files.size(file) !== undefined) return refuse(403, `open() "${file}" failed (13: Permission denied)`)
    return refuse(404, `open() "${file}" failed (2: No such file or directory)`)
  }
  if (visit.method !== "GET" && visit.method !== "HEAD") return refuse(405)
  const type = mediaTypeOf(file)
  return { scope, response: http(200, body, { "content-type": type ?? scope.defaultType }) }
}

function returned(scope: Scope, { status, text }: NonNullable<Scope["returns"]>, visit: Visit): WebResponse {
  if (status === 444) return http(501, "Orrery: closing the connection with 444 is not simulated\n")
  if (text === undefined) return status < 300 ? http(status, "") : errorPage(status, visit)
  const expanded = withVariables(text, visit)
  if (![301, 302, 303, 307, 308].includes(status)) return http(status, expanded, { "content-type": scope.defaultType })
  const origin = `http://${hostHeaderOf(withoutPort(visit.headers["host"] ?? ""), visit.port)}`
  const page = errorPage(status, visit)
  return { ...page, headers: { ...page.headers, location: expanded.startsWith("/") ? origin + expanded : expanded } }
}

/** Whether the argument of `allow` or `deny` covers an IPv4 address. */
const covers = (clients: string, address: string): boolean =>
  clients === "all" || clients === address || coversAddress(clients, address)

function percentDecoded(path: string): string {
  try {
    return decodeURIComponent(path)
  } catch {
    return path
  }
}

/** Whether a path has a bad escape or a NUL, or leads above the root. */
function isMalformed(path: string): boolean {
  if (/%(?![0-9a-f]{2})|%00/i.test(path)) return true
  let depth = 0
  return percentDecoded(path)
    .split("/")
    .some((part) => (depth += part === ".." ? -1 : Number(part !== "" && part !== ".")) < 0)
}
