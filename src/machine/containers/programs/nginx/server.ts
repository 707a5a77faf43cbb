// nginx's master process: start-up, reloads, proxying and logs.
import { parseAddress } from "../../../../core/base/cidr.ts"
import type { WebResponse } from "../../../net/web.ts"
import { parentOf, type FileSystem } from "../../files/filesystem.ts"
import { mountAt } from "../../files/mounts.ts"
import { compareVersions } from "../../images/releases.ts"
import { stamps } from "../../logs.ts"
import { cannotLeaveRoot, hasCapability, mayBind } from "../../security.ts"
import { delayOf, type Call, type CallResult } from "../calls.ts"
import { makeDirectories, withErrno } from "../servers/data-directory.ts"
import { headersOf, http, portOf, type Handler, type IncomingHttp, type Server } from "../servers/handler.ts"
import { createNeededFiles } from "../servers/needed-files.ts"
import { runEntrypoint } from "./entrypoint.ts"
import { loadConfiguration, type Configuration, type Peer, type Scope } from "./configuration.ts"
import { errorPage, route, serverFor, withErrorPage, withVariables, type Routed, type Visit } from "./routing.ts"
import { commandLineOf } from "./tool.ts"
import { defaultConditions, describeFailure, mayTryAgain, statusOfFailure, type FailedTry } from "./next-upstream.ts"
import { openLogs, writeLog } from "./logs.ts"

/** Without `resolve`, nginx resolves upstream hosts once, when it loads its configuration. */
interface Loaded {
  readonly configuration: Configuration
  readonly addresses: Readonly<Record<string, string>>
}

interface Memory {
  readonly loaded: Loaded | undefined
  /** How many turns the round robin of each upstream has had. */
  readonly turns: Readonly<Record<string, number>>
}

type Proxied = Extract<Routed, { proxy: unknown }>

/** One try to pass a request to a server. */
interface Try {
  readonly request: IncomingHttp
  readonly routed: Proxied
  /** The server being tried, followed by the fallbacks. */
  readonly peers: readonly Peer[]
}

type Pending =
  | { readonly type: "lookup"; readonly loading: Loaded; readonly peer: Peer }
  | (Try & { readonly type: "proxy" })

type Nginx = Server<Memory, Pending>

const workerUid = 101

const logged = (level: string, ...lines: readonly string[]): string =>
  lines.map((line) => `${stamps.error} [${level}] 1#1: ${line}\n`).join("")

export const nginx: Handler<Memory, Pending> = {
  start(server) {
    server.memory = { loaded: undefined, turns: {} }
    if (server.config.viaEntrypoint) runEntrypoint(server)
    server.log(commandLineOf(server.config.argv.slice(1)).notice)
    load(server)
  },
  reload(server) {
    server.log(logged("notice", "signal 1 (SIGHUP) received, reconfiguring"))
    load(server)
  },
  accepts(server, request) {
    // A reload may have removed the port.
    const servers = server.memory.loaded?.configuration.servers ?? []
    return servers.some(({ listens }) => listens.some(({ port }) => port === portOf(request)))
  },
  handshake(server, port, host) {
    if (!isTlsPort(server, port)) return "plain HTTP"
    const servers = server.memory.loaded?.configuration.servers.filter((each) => each.certificate) ?? []
    return { certificate: serverFor(servers, { port, headers: { host } })?.certificate ?? "", isFromFile: true }
  },
  http(server, request) {
    const visit = visitOf(server, request)
    const virtual = serverFor(server.memory.loaded?.configuration.servers ?? [], visit)
    if (!virtual) return server.refuse(request)
    // The master process has the port, but no worker could start to answer.
    if (cannotLeaveRoot(server.config.security)) return
    if (isTlsPort(server, visit.port) && !request.tls) {
      const page = errorPage(400, visit)
      const body = page.body.replace("<hr>", "<center>The plain HTTP request was sent to HTTPS port</center>\n<hr>")
      return finish(server, request, visit, { scope: virtual, response: { ...page, body } })
    }
    const routed = route(virtual, visit, workerFiles(server))
    if ("response" in routed) return finish(server, request, visit, routed)
    const { peers, authority } = routed.proxy
    const { turns } = server.memory
    const turn = Object.hasOwn(turns, authority) ? (turns[authority] ?? 0) : 0
    server.tally({ ...server.memory, turns: { ...turns, [authority]: turn + 1 } })
    const first = turn % peers.length
    forward(server, { request, routed, peers: [...peers.slice(first), ...peers.slice(0, first)] })
  },
  called(server, pending, result) {
    if (pending.type === "proxy") return proxied(server, pending, result)
    const { loading, peer } = pending
    if (result.type === "failed") return emergency(server, `host not found in upstream "${peer.text}" in ${peer.place}`)
    resolve(server, { ...loading, addresses: { ...loading.addresses, [peer.host]: result.address } })
  },
  terminate: (server) => server.exit(0, logged("notice", "signal 15 (SIGTERM) received, exiting", "exit")),
}

const isTlsPort = ({ memory }: Nginx, port: number): boolean =>
  (memory.loaded?.configuration.servers ?? []).some(({ listens }) =>
    listens.some((each) => each.tls && each.port === port),
  )

/** Ends a start. A failed reload keeps the old configuration. */
function emergency(server: Nginx, message: string): void {
  if (server.memory.loaded) server.log(logged("emerg", message))
  else server.exit(1, `${logged("emerg", message)}nginx: [emerg] ${message}\n`)
}

function load(server: Nginx): void {
  const { file, globals } = commandLineOf(server.config.argv.slice(1))
  const configuration = loadConfiguration(server.files, file, globals)
  if ("error" in configuration) return emergency(server, configuration.error)
  const isOld = compareVersions(server.config.env["NGINX_VERSION"] ?? "", "1.27.3") < 0
  const resolving = isOld ? configuration.peers.find(({ resolves }) => resolves) : undefined
  if (resolving) emergency(server, `invalid parameter "resolve" in ${resolving.place}`)
  else resolve(server, { configuration, addresses: {} })
}

function resolve(server: Nginx, loading: Loaded): void {
  const peer = loading.configuration.peers.find(
    ({ host, resolves }) => !resolves && !Object.hasOwn(loading.addresses, host),
  )
  if (peer) server.call({ type: "call", host: peer.host, port: peer.port }, { type: "lookup", loading, peer })
  else activate(server, loading)
}

function activate(server: Nginx, loaded: Loaded): void {
  const { configuration } = loaded
  const isFirst = !server.memory.loaded
  for (const what of configuration.unsimulated) server.log(`Orrery: ${what} is not simulated\n`)
  const problem = (isFirst ? prepareFiles(server, configuration) : undefined) ?? openLogs(server, configuration.logs)
  if (problem !== undefined) return emergency(server, problem)
  const listens = configuration.servers.flatMap((each) => each.listens)
  const portsOn = (isLocal: boolean): readonly number[] =>
    listens.flatMap(({ port, loopbackOnly }) => (loopbackOnly === isLocal ? port : []))
  const taken = server.listen(portsOn(true), true) ?? server.listen(portsOn(false))
  const { security } = server.config
  if (taken) {
    const why = mayBind(security, taken) ? "98: Address already in use" : "13: Permission denied"
    return emergency(server, `bind() to 0.0.0.0:${taken} failed (${why})`)
  }
  const pidFile = { path: configuration.pidFile, text: "1\n", error: 'open() "{path}" failed ({errno}: {reason})' }
  const unwritable = isFirst ? createNeededFiles(server.files, [pidFile]) : undefined
  if (unwritable !== undefined) return emergency(server, unwritable)
  // A daemon forks, and the container ends with its first process.
  if (configuration.daemon) return server.exit(0)
  server.memory = { ...server.memory, loaded }
  writeLog(
    server,
    configuration.errorLog,
    logged("notice", 'using the "epoll" event method', "start worker processes", "start worker process 29"),
  )
  if (!cannotLeaveRoot(security)) return
  const call = hasCapability(security, "SETGID") ? "setuid" : "setgid"
  server.log(logged("emerg", `${call}(${workerUid}) failed (1: Operation not permitted)`))
  server.log(logged("alert", "worker process 29 exited with fatal code 2 and cannot be respawned"))
}

/** Creates the temporary directories. Returns the error that stops the start, if any. */
function prepareFiles(server: Nginx, { tempDirectories, switchesUser }: Configuration): string | undefined {
  const { files, config } = server
  const isRoot = config.security.user.uid === 0
  if (!isRoot && switchesUser !== undefined) {
    const warning = `the "user" directive makes sense only if the master process runs with super-user privileges, ignored in ${switchesUser}`
    server.log(`${logged("warn", warning)}nginx: [warn] ${warning}\n`)
  }
  for (const directory of tempDirectories) {
    // nginx creates no parents. Outside a volume, a missing one may only be missing from the simulated image.
    const isOrphan = mountAt(config.mounts, directory) && !files.isDirectory(parentOf(directory.replace(/\/$/, "")))
    const uncreated = isOrphan ? "No such file or directory" : makeDirectories(files, directory)
    if (uncreated !== undefined) return `mkdir() "${directory}" failed (${withErrno(uncreated)})`
    if (isRoot && !hasCapability(config.security, "CHOWN"))
      return `chown("${directory}", ${workerUid}) failed (1: Operation not permitted)`
  }
  return undefined
}

/** The master process reads the configuration and opens the logs, but the workers read what they serve. */
function workerFiles(server: Nginx): FileSystem {
  const worker = server.memory.loaded?.configuration.worker
  return worker ? server.filesAs(worker) : server.files
}

const visitOf = (server: Nginx, request: IncomingHttp): Visit => ({
  method: request.method ?? "GET",
  target: request.path,
  headers: headersOf(request, server.config.address),
  client: server.clientOf(request),
  port: portOf(request),
  variables: {
    hostname: server.config.env["HOSTNAME"] ?? "",
    scheme: request.tls ? "https" : "http",
    server_addr: server.config.address,
    nginx_version: server.config.env["NGINX_VERSION"] ?? "",
  },
})

function targetOf(server: Nginx, { peers }: Try): Pick<Call, "type" | "host" | "port"> {
  const { port = 0, host: name = "", resolves = false } = peers[0] ?? {}
  // nginx's own resolver applies no search domains.
  const isLookedUp = resolves && !parseAddress(name)
  const host = isLookedUp ? name.replace(/\.?$/, ".") : (server.memory.loaded?.addresses[name] ?? name)
  return { type: "call", host, port }
}

function forward(server: Nginx, attempt: Try): void {
  const { request, routed } = attempt
  const { scope, proxy, target } = routed
  const visit = visitOf(server, request)
  const added = scope.proxyHeaders.map(([name, value]) => [
    name,
    withVariables(value, visit, "", { proxy_host: proxy.authority }),
  ])
  const merged: Record<string, string> = { ...request.headers, host: proxy.authority, ...Object.fromEntries(added) }
  const { host = "", ...headers } = merged
  server.call(
    {
      ...targetOf(server, attempt),
      connectLimitMicros: delayOf(scope.connectTimeoutMicros),
      limitMicros: delayOf(scope.readTimeoutMicros),
      request: {
        type: "container/get",
        path: target,
        agent: request.agent,
        client: "",
        host,
        method: visit.method,
        headers,
        ...(request.body === undefined ? {} : { body: request.body }),
      },
    },
    { ...attempt, type: "proxy" },
  )
}

function proxied(server: Nginx, { request, routed, peers }: Try, result: CallResult): void {
  const { scope } = routed
  const visit = visitOf(server, request)
  if (result.type === "done" && result.response?.type === "http")
    return finish(server, request, visit, { scope, response: result.response })
  const why = result.type === "failed" ? result.why : "reset"
  const wasConnected = why === "reset" || (result.type === "failed" && result.wasConnected === true)
  const failure: FailedTry = { why, wasConnected }
  const { host = "", port = 0 } = peers[0] ?? {}
  const upstream = `, upstream: "http://${result.address}:${port}${routed.target}"`
  if (why === "unresolved") logError(server, visit, `${host} could not be resolved (3: Host not found)`)
  else logError(server, visit, describeFailure(failure), upstream)
  if (peers.length > 1 && mayTryAgain(defaultConditions, visit.method, failure))
    return forward(server, { request, routed, peers: peers.slice(1) })
  const failed = { scope, response: errorPage(statusOfFailure(failure), visit) }
  const virtual = serverFor(server.memory.loaded?.configuration.servers ?? [], visit)
  finish(server, request, visit, virtual ? withErrorPage(virtual, visit, workerFiles(server), failed) : failed)
}

function finish(
  server: Nginx,
  request: IncomingHttp,
  visit: Visit,
  { scope, response, error }: { readonly scope: Scope; readonly response: WebResponse; readonly error?: string },
): void {
  if (error !== undefined) logError(server, visit, error)
  const { status } = response
  const body = visit.method === "HEAD" ? "" : response.body
  const added = status < 400 ? scope.headers.map(([name, value]) => [name, withVariables(value, visit)] as const) : []
  const identity = `nginx/${visit.variables["nginx_version"]}`
  const facts = { status: String(status), body_bytes_sent: String(body.length), time_local: stamps.access }
  const { path, format } = scope.accessLog
  writeLog(server, path, `${withVariables(format, visit, "-", facts)}\n`)
  // Clients take Content-Length from the body, and drop the body of a response to HEAD.
  server.respond(
    request,
    http(status, response.body, {
      ...response.headers,
      ...encodingOf(scope, visit, response),
      server: identity,
      ...Object.fromEntries(added),
    }),
  )
}

/** No body is compressed, so only the response to HEAD, with which people check this setting, announces it. */
const encodingOf = ({ gzip }: Scope, { method, headers }: Visit, response: WebResponse): WebResponse["headers"] =>
  gzip === "on" &&
  method === "HEAD" &&
  headers["accept-encoding"]?.includes("gzip") &&
  response.headers?.["content-type"]?.startsWith("text/html")
    ? { "content-encoding": "gzip" }
    : {}

function logError(server: Nginx, { client, method, target, headers }: Visit, message: string, upstream = ""): void {
  const about = `client: ${client}, request: "${method} ${target} HTTP/1.1"${upstream}, host: "${headers["host"]}"`
  writeLog(
    server,
    server.memory.loaded?.configuration.errorLog ?? "stderr",
    `${stamps.error} [error] 29#29: ${message}, ${about}\n`,
  )
}
