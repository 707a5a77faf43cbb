// Envoy as a sidecar: one listener that sends every request to one address, and the admin interface.
import { serverCertificate } from "../../../../core/api/x509/server-certificates.ts"
import { readDocuments } from "../../../../core/api/yaml.ts"
import { listAt, numberAt, textAt } from "../../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../../core/base/json.ts"
import { refusal, success, type Result } from "../../../../core/base/result.ts"
import { flagsOfType } from "../../../options/flags.ts"
import { serverFlags } from "../../../options/server.ts"
import { http, portOf } from "../servers/handler.ts"
import { fetchUrl } from "./fetch.ts"
import { listen, notSimulated, page, sampleServer, tickAfter, type Answer, type App, type Visit } from "./sample.ts"

interface Proxy {
  readonly port: number
  readonly adminPort: number
  /** "HOST:PORT", or undefined if the routes are not simulated. */
  readonly upstream: string | undefined
  readonly certificate: string | undefined
}

interface Envoy {
  readonly isReady: boolean
  /** Undefined if the configuration needs more than is simulated. */
  readonly proxy: Proxy | undefined
}

const kiadaImage = "luksa/kiada-ssl-proxy"
const defaultPath = "/etc/envoy/envoy.yaml"
const adminLog = "/tmp/envoy.admin.log"
const adminLogLinesMax = 100
const limits =
  "Orrery: this configuration is not simulated. Envoy can only forward every request from one listener on 0.0.0.0 to one endpoint\n"

/** The item of a list that has exactly one. */
function onlyAt(object: Json | undefined, ...path: readonly string[]): JsonObject | undefined {
  const items = listAt(object, ...path)
  return items.length === 1 ? items[0] : undefined
}

const portAt = (object: Json | undefined, ...path: readonly string[]): number =>
  numberAt(object, ...path, "address", "socket_address", "port_value")

/** The fields that are followed, or that do not change where a request goes. */
const knownFields: ReadonlySet<string> = new Set(
  `@type access_log access_log_path address admin certificate_chain cluster cluster_name clusters codec_type
  common_tls_context connect_timeout dns_lookup_family domains endpoint endpoints filename filter_chains filters
  http_filters lb_endpoints lb_policy listeners load_assignment match name path port_value prefix private_key protocol
  route route_config routes socket_address stat_prefix static_resources tls_certificates transport_socket type
  typed_config virtual_hosts`.split(/\s+/),
)

function hasOnlyKnownSettings(value: Json | undefined): boolean {
  if (Array.isArray(value)) return value.every(hasOnlyKnownSettings)
  if (!isObject(value)) return true
  return Object.entries(value).every(([field, setting]) =>
    field === "domains"
      ? Array.isArray(setting) && setting.includes("*")
      : knownFields.has(field) && hasOnlyKnownSettings(setting),
  )
}

const hostAt = (object: Json | undefined, ...path: readonly string[]): string =>
  textAt(object, ...path, "address", "socket_address", "address")

function proxyOf(config: Json | undefined, { server: { files } }: App): Result<Proxy | undefined> {
  const listener = onlyAt(config, "static_resources", "listeners")
  const chain = onlyAt(listener, "filter_chains")
  const manager = onlyAt(chain, "filters")?.["typed_config"]
  const route = onlyAt(onlyAt(manager, "route_config", "virtual_hosts"), "routes")
  const cluster = onlyAt(config, "static_resources", "clusters")
  const endpoint = onlyAt(onlyAt(cluster, "load_assignment", "endpoints"), "lb_endpoints")?.["endpoint"]
  const onlyForwards =
    textAt(route, "match", "prefix") === "/" && Object.keys(route?.["route"] ?? {}).join() === "cluster"
  if (!endpoint || !onlyForwards || !onlyAt(manager, "http_filters")) return success(undefined)
  const listensEverywhere = hostAt(listener) === "0.0.0.0" && ["", "0.0.0.0"].includes(hostAt(config, "admin"))
  if (!listensEverywhere || !hasOnlyKnownSettings(config) || cluster?.["transport_socket"]) return success(undefined)
  const target = textAt(route, "route", "cluster")
  if (target !== textAt(cluster, "name")) return refusal(`route: unknown cluster '${target}'`)
  const tls = onlyAt(chain, "transport_socket", "typed_config", "common_tls_context", "tls_certificates")
  const paths = chain?.["transport_socket"]
    ? ["certificate_chain", "private_key"].map((field) => textAt(tls, field, "filename"))
    : []
  if (paths.includes("")) return success(undefined)
  const missing = paths.find((path) => files.read(path) === undefined)
  if (missing) return refusal(`Invalid path: ${missing}`)
  return success({
    port: portAt(listener),
    adminPort: portAt(config, "admin"),
    upstream: `${hostAt(endpoint)}:${portAt(endpoint)}`,
    certificate: paths[0] && files.read(paths[0]),
  })
}

/** What luksa/kiada-ssl-proxy has built in: HTTPS for the Kiada in its Pod. */
const kiadaProxy = ({ server }: App): Proxy => ({
  port: 8443,
  adminPort: 9901,
  upstream: "127.0.0.1:8080",
  certificate:
    server.files.read("/etc/certs/example-com.crt") ??
    serverCertificate([["CN", "example.com"]], ["example.com"], server.clock),
})

function readProxy(app: App, path: string): Result<Proxy | undefined> {
  const { files, config } = app.server
  const text = files.read(path)
  if (text === undefined) {
    const isBuiltIn = path === defaultPath && !config.mounts.some((mount) => /^\/etc\/envoy\/?$/.test(mount.path))
    if (!isBuiltIn) return refusal(`Invalid path: ${path}`)
    return success(app.name === kiadaImage ? kiadaProxy(app) : undefined)
  }
  const { documents, problem } = readDocuments(text)
  return problem ? refusal(`line ${problem.line}: ${problem.message}`) : proxyOf(documents[0]?.value, app)
}

function administer(visit: Visit<Envoy>): Answer {
  const { server, method, path } = visit
  if (path === "/ready") return server.memory.isReady ? "LIVE\n" : http(503, "DRAINING\n")
  if (path === "/")
    return page(
      visit,
      ["fail", "ok"]
        .map(
          (action) =>
            `<form method="post" action="/healthcheck/${action}"><p><button>healthcheck/${action}</button></p></form>`,
        )
        .join(""),
    )
  if (!["/healthcheck/fail", "/healthcheck/ok", "/quitquitquit"].includes(path)) return notSimulated(visit)
  if (method !== "POST") return http(405, "POST required\n")
  if (path === "/quitquitquit") tickAfter(visit, 1_000)
  else server.memory = { ...server.memory, isReady: path.endsWith("ok") }
  return "OK\n"
}

export const envoy = sampleServer<Envoy>({
  start(app) {
    const { server } = app
    const { flags, notice } = serverFlags(server.config.argv.slice(1), flagsOfType("text", "config-path,c"))
    const path = flags.text("config-path", defaultPath)
    const read = readProxy(app, path)
    if (!read.ok) return server.exit(1, `${notice}error initializing configuration '${path}': ${read.error}\n`)
    // Kiada's probes and clients still need the admin interface and TLS.
    const proxy = read.value ?? (app.name === kiadaImage ? { ...kiadaProxy(app), upstream: undefined } : undefined)
    server.memory = { isReady: true, proxy }
    server.log(proxy?.upstream ? notice : notice + limits)
    const ports = proxy ? [proxy.port, proxy.adminPort].filter(Boolean) : []
    for (const port of ports) if (!listen(app, port)) return
  },
  certificate: ({ server: { memory } }, port) => (port === memory.proxy?.port ? memory.proxy.certificate : undefined),
  before(visit) {
    const { server, request, method } = visit
    if (portOf(request) !== server.memory.proxy?.adminPort) return undefined
    const answer = administer(visit)
    const earlier = (server.files.read(adminLog) ?? "").split("\n").slice(-adminLogLinesMax).join("\n")
    const status = typeof answer === "string" ? 200 : answer.status
    server.writeLogFile(adminLog, `${earlier}"${method} ${request.path} HTTP/1.1" ${status} "${request.agent}"\n`)
    return answer
  },
  routes: {
    *"/*"({ server, method, request: { path, tls, headers = {}, body = "" } }) {
      const { proxy } = server.memory
      if (!proxy?.upstream) return http(501, limits)
      if (proxy.certificate && !tls) return http(400, "This port expects HTTPS\n")
      const response = yield* fetchUrl(`http://${proxy.upstream}${path}`, { method, headers, body })
      return response.ok ? response.value : http(503, `upstream connect error: ${response.error}\n`)
    },
  },
  tick: ({ server }) => server.exit(0),
  terminate: ({ server }) => server.exit(0, "caught SIGTERM\n"),
})
