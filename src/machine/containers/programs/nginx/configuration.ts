// Interprets nginx's directives as virtual servers, locations and upstreams.
import { parseDuration } from "../../../../core/base/duration.ts"
import { memoised } from "../../../../core/base/memo.ts"
import { seconds } from "../../../../core/base/time.ts"
import { compiled } from "../../../shell/commands/patterns.ts"
import { accountsOf } from "../../../shell/permissions.ts"
import type { FileSystem } from "../../files/filesystem.ts"
import type { WorkerAccount } from "../../security.ts"
import { checkDirectives, decidesResponse } from "./directives.ts"
import { ConfigurationError, parseDirectives, readDirectives, reject, type Directive } from "./syntax.ts"
import { loadCertificate } from "./certificates.ts"

export interface Configuration {
  readonly files: readonly string[]
  readonly daemon: boolean
  /** Where the `user` directive is. */
  readonly switchesUser: string | undefined
  readonly worker: WorkerAccount
  readonly pidFile: string
  readonly errorLog: string
  /** Every destination of a log. */
  readonly logs: readonly string[]
  /** In the order in which nginx creates them. */
  readonly tempDirectories: readonly string[]
  readonly servers: readonly VirtualServer[]
  /** The hosts that requests are passed to. */
  readonly peers: readonly Peer[]
  readonly unsimulated: readonly string[]
}

export interface VirtualServer extends Scope {
  readonly listens: readonly Listen[]
  readonly names: readonly string[]
  readonly certificate: string | undefined
}

interface Listen {
  readonly port: number
  readonly loopbackOnly: boolean
  readonly isDefault: boolean
  readonly tls: boolean
}

export interface Location extends Scope {
  readonly modifier: string
  readonly pattern: string
}

export interface Peer {
  readonly host: string
  readonly port: number
  /** Set if its name is looked up while nginx runs, instead of once. */
  readonly resolves?: boolean
  /** As it was written. */
  readonly text: string
  readonly place: string
}

export interface Proxy {
  /** The host or upstream name of the URL. */
  readonly authority: string
  /** The path that replaces the location's prefix, if the URL has one. */
  readonly path: string | undefined
  readonly peers: readonly Peer[]
}

type Pairs = readonly (readonly [string, string])[]

/** Settings that inner blocks inherit. */
interface Inherited {
  readonly root: string
  readonly index: readonly string[]
  readonly defaultType: string
  readonly gzip: string
  readonly headers: Pairs
  readonly proxyHeaders: Pairs
  readonly connectTimeoutMicros: number
  readonly readTimeoutMicros: number
  readonly access: Pairs
  readonly errorPages: readonly (readonly string[])[]
  readonly accessLog: { readonly path: string; readonly format: string }
  /** A directive that would decide the response and is not simulated. */
  readonly unsimulated: string | undefined
}

export interface Scope extends Inherited {
  readonly alias: string | undefined
  readonly tryFiles: readonly string[] | undefined
  readonly returns: { readonly status: number; readonly text: string | undefined } | undefined
  readonly proxy: Proxy | undefined
  readonly locations: readonly Location[]
}

export const mainFile = "/etc/nginx/nginx.conf"
const defaultPidFile = "/run/nginx.pid"

const combined =
  '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"'

const defaults: Inherited = {
  root: "/etc/nginx/html",
  index: ["index.html"],
  defaultType: "text/plain",
  gzip: "off",
  headers: [],
  proxyHeaders: [],
  connectTimeoutMicros: seconds(60),
  readTimeoutMicros: seconds(60),
  access: [],
  errorPages: [],
  accessLog: { path: "/var/log/nginx/access.log", format: combined },
  unsimulated: undefined,
}

const all = (block: readonly Directive[], name: string): readonly Directive[] =>
  block.filter((directive) => directive.name === name)

function single(block: readonly Directive[], name: string): Directive | undefined {
  const [first, second] = all(block, name)
  return second ? reject(`"${name}" directive is duplicate`, second.place) : first
}

/** The expression of a `~` or `~*` location. */
export const expressionOf = memoised((source) => compiled(source, 0))
export const sourceOf = ({ modifier, pattern }: Pick<Location, "modifier" | "pattern">): string =>
  modifier === "~*" ? `(?i)${pattern}` : pattern

/** Reads the configuration as `nginx -c file -g globals` does. */
export function loadConfiguration(
  files: FileSystem,
  file: string,
  globals: string,
): Configuration | { readonly error: string } {
  try {
    const { directives, paths } = readDirectives(files, file)
    const main = [...parseDirectives(globals, ""), ...directives]
    return { ...interpret(main, files), worker: workerOf(single(main, "user"), files), files: paths }
  } catch (error) {
    if (error instanceof ConfigurationError) return { error: error.message }
    throw error
  }
}

/** The images' nginx is built with the user "nginx" as its default. Unless it is root, it ignores the directive. */
function workerOf(directive: Directive | undefined, files: FileSystem): WorkerAccount {
  const [user = "nginx", group = user] = directive?.args ?? []
  if (directive && files.permissions?.user.uid === 0) {
    const has = (database: "passwd" | "group", account: string): boolean =>
      accountsOf(files, database).some(({ name }) => name === account)
    if (!has("passwd", user)) reject(`getpwnam("${user}") failed`, directive.place)
    if (!has("group", group)) reject(`getgrnam("${group}") failed`, directive.place)
  }
  return { user, group }
}

function interpret(main: readonly Directive[], files: FileSystem): Omit<Configuration, "files" | "worker"> {
  const unsimulated = checkDirectives(main, "main").map(
    ({ name, place, parameter }) => `${parameter ? `"${parameter}" of ` : ""}the "${name}" directive in ${place}`,
  )
  const http = single(main, "http")?.block ?? []
  if (!single(main, "events")) reject('no "events" section in configuration', "")
  const inherited = inherit(defaults, http, http)
  const servers = all(http, "server").map(({ block = [] }): VirtualServer => {
    const listens = all(block, "listen").map(listenOf)
    return {
      ...scopeOf(inherited, block, http),
      listens: listens.length > 0 ? listens : [{ port: 80, loopbackOnly: false, isDefault: false, tls: false }],
      certificate: loadCertificate(files, [...block, ...http]),
      names: all(block, "server_name").flatMap(({ args }) => args.map((name) => name.toLowerCase())),
    }
  })
  const securedPorts = servers.flatMap(({ listens, certificate }) =>
    certificate ? listens.map(({ port }) => port) : [],
  )
  for (const [index, { listens }] of servers.entries())
    if (listens.some(({ tls, port }) => tls && !securedPorts.includes(port)))
      reject(
        'no "ssl_certificate" is defined for the "listen ... ssl" directive',
        all(http, "server")[index]?.place ?? "",
      )
  const errorLog = all([...http, ...main], "error_log")[0]?.args[0] ?? "/var/log/nginx/error.log"
  for (const upstream of all(http, "upstream")) checkResolving(upstream, http)
  const upstreamPeers = all(http, "upstream").flatMap(({ block = [] }) => peersIn(block))
  return {
    daemon: single(main, "daemon")?.args[0] !== "off",
    switchesUser: single(main, "user")?.place,
    pidFile: single(main, "pid")?.args[0] ?? defaultPidFile,
    tempDirectories: tempDirectoriesOf(http),
    servers,
    peers: [...upstreamPeers, ...servers.flatMap(peersBelow)],
    unsimulated,
    errorLog,
    logs: [errorLog, ...servers.map(({ accessLog }) => accessLog.path), ...logsIn(main)],
  }
}

function tempDirectoriesOf(http: readonly Directive[]): readonly string[] {
  const given = http.filter(({ name }) => name.endsWith("_temp_path"))
  const missing = ["client", "proxy", "fastcgi", "uwsgi", "scgi"].filter(
    (use) => !given.some(({ name }) => name.startsWith(use)),
  )
  return [...given.flatMap(({ args }) => args.slice(0, 1)), ...missing.map((use) => `/var/cache/nginx/${use}_temp`)]
}

/** `server NAME resolve` needs a zone and a resolver. */
function checkResolving({ args: [name], block = [], place }: Directive, http: readonly Directive[]): void {
  if (!peersIn(block).some(({ resolves }) => resolves)) return
  if (all(block, "zone").length === 0)
    reject(`resolving names at run time requires upstream "${name}" in ${place} to be in shared memory`, "")
  if (all([...block, ...http], "resolver").length === 0)
    reject(`no resolver defined to resolve names at run time in upstream "${name}"`, place)
}

const logsIn = (directives: readonly Directive[]): readonly string[] =>
  directives.flatMap(({ name, args, block = [] }) =>
    /^(access|error)_log$/.test(name) ? args.slice(0, 1) : logsIn(block),
  )

const peersBelow = ({ proxy, locations }: Scope): readonly Peer[] => [
  ...(proxy?.peers ?? []),
  ...locations.flatMap(peersBelow),
]

const listenParameter =
  /^(default(_server)?|ssl|http2|quic|proxy_protocol|deferred|bind|reuseport|(backlog|rcvbuf|sndbuf|fastopen|ipv6only|so_keepalive)=.*)$/

function listenOf({ args: [address = "", ...parameters], place }: Directive): Listen {
  if (address.startsWith("unix:")) reject(`the Unix socket "${address}" is not simulated`, place)
  if (/[/?]/.test(address)) reject(`invalid host in "${address}" of the "listen" directive`, place)
  if (/^[^[]*:(?!\d+$)/.test(address)) reject(`invalid port in "${address}" of the "listen" directive`, place)
  const [, host = "", digits = "80"] = /^(?:(.*):)?(\d+)$/.exec(address) ?? ["", address]
  if (!/^(|\*|localhost|[\d.]+|\[.*\])$/.test(host))
    reject(`host not found in "${address}" of the "listen" directive`, place)
  const port = Number(digits)
  if (port < 1 || port > 65_535) reject(`invalid port in "${address}" of the "listen" directive`, place)
  const invalid = parameters.find((parameter) => !listenParameter.test(parameter))
  if (invalid !== undefined) reject(`invalid parameter "${invalid}"`, place)
  return {
    port,
    loopbackOnly: /^(localhost|127\..*|\[::1\])$/.test(host),
    isDefault: parameters.some((parameter) => parameter.startsWith("default")),
    tls: parameters.includes("ssl"),
  }
}

function inherit(outer: Inherited, block: readonly Directive[], http: readonly Directive[]): Inherited {
  const own = <T>(found: readonly T[], inherited: readonly T[]): readonly T[] => (found.length > 0 ? found : inherited)
  const argsOf = (name: string): readonly (readonly string[])[] => all(block, name).map(({ args }) => args)
  const pairs = (name: string): Pairs => argsOf(name).map(([key = "", value = ""]) => [key.toLowerCase(), value])
  const access = block.filter(({ name }) => name === "allow" || name === "deny")
  const duration = (name: string): number | undefined =>
    parseDuration(single(block, name)?.args[0]?.replace(/\d$/, "$&s") ?? "")
  const log = all(block, "access_log")[0]
  return {
    root: single(block, "root")?.args[0] ?? outer.root,
    index: own(argsOf("index").flat(), outer.index),
    defaultType: single(block, "default_type")?.args[0] ?? outer.defaultType,
    gzip: single(block, "gzip")?.args[0] ?? outer.gzip,
    headers: own(pairs("add_header"), outer.headers),
    proxyHeaders: own(pairs("proxy_set_header"), outer.proxyHeaders),
    connectTimeoutMicros: duration("proxy_connect_timeout") ?? outer.connectTimeoutMicros,
    readTimeoutMicros: duration("proxy_read_timeout") ?? outer.readTimeoutMicros,
    access: own(
      access.map(({ name, args }) => [name, args[0] ?? ""] as const),
      outer.access,
    ),
    errorPages: own(argsOf("error_page"), outer.errorPages),
    accessLog: log ? { path: log.args[0] ?? "", format: logFormatOf(log, http) } : outer.accessLog,
    unsimulated: block.find(({ name }) => decidesResponse(name))?.name ?? outer.unsimulated,
  }
}

function logFormatOf({ args: [, name = "combined"], place }: Directive, http: readonly Directive[]): string {
  if (name === "combined") return combined
  const format = all(http, "log_format").find(({ args }) => args[0] === name)
  if (!format) return reject(`unknown log format "${name}"`, place)
  return format.args.filter((part, index) => index > 0 && !part.startsWith("escape=")).join("")
}

function scopeOf(outer: Inherited, block: readonly Directive[], http: readonly Directive[]): Scope {
  const inherited = inherit(outer, block, http)
  const proxyPass = single(block, "proxy_pass")
  const isPlainProxy = !/\$|^https:|^http:\/\/unix:/.test(proxyPass?.args[0] ?? "")
  const returns = all(block, "return")[0]
  const locations = all(block, "location").map((directive): Location => ({
    ...matcherOf(directive, all(block, "location")),
    ...scopeOf(inherited, directive.block ?? [], http),
  }))
  return {
    ...inherited,
    ...(isPlainProxy ? {} : { unsimulated: `proxy_pass ${proxyPass?.args[0]}` }),
    alias: single(block, "alias")?.args[0],
    tryFiles: single(block, "try_files")?.args,
    returns: returns && returnOf(returns),
    proxy: proxyPass && isPlainProxy ? proxyOf(proxyPass, http) : undefined,
    locations,
  }
}

function matcherOf(directive: Directive, siblings: readonly Directive[]): Pick<Location, "modifier" | "pattern"> {
  const { args, place } = directive
  const [, modifier = "", pattern = ""] = /^(=|\^~|~\*?|) ?(.*)$/s.exec(args.join(" ")) ?? []
  if (args.length === 2 && modifier !== args[0]) reject(`invalid location modifier "${args[0]}"`, place)
  const isExpression = modifier.startsWith("~")
  if (isExpression && !expressionOf(sourceOf({ modifier, pattern })))
    reject(`the regular expression "${pattern}" is invalid or not simulated`, place)
  if (!isExpression && siblings.find((other) => other.args.join(" ") === args.join(" ")) !== directive)
    reject(`duplicate location "${pattern}"`, place)
  return { modifier, pattern }
}

function returnOf({ args: [first = "", text], place }: Directive): Scope["returns"] {
  if (/^\d{1,3}$/.test(first)) return { status: Number(first), text }
  const isUrl = text === undefined && /^(https?:\/\/|\$scheme)/.test(first)
  return isUrl ? { status: 302, text: first } : reject(`invalid return code "${first}"`, place)
}

function proxyOf({ args: [url = ""], place }: Directive, http: readonly Directive[]): Proxy {
  const [, authority, path] = /^http:\/\/([^/]+)(\/.*)?$/.exec(url) ?? []
  if (authority === undefined) return reject("invalid URL prefix", place)
  const upstream = all(http, "upstream").find(({ args }) => args[0] === authority)
  const peers = upstream ? peersIn(upstream.block ?? []) : [peerOf(authority, place)]
  if (upstream && peers.length === 0) reject("no servers are inside upstream", upstream.place)
  return { authority, path, peers }
}

const peersIn = (upstream: readonly Directive[]): readonly Peer[] =>
  all(upstream, "server")
    .filter(({ args }) => !args.includes("down"))
    .map(({ args, place }) => ({ ...peerOf(args[0] ?? "", place), resolves: args.includes("resolve") }))

function peerOf(text: string, place: string): Peer {
  if (text.startsWith("unix:")) reject(`the Unix socket "${text}" is not simulated`, place)
  if (/[/?]/.test(text)) reject(`invalid host in upstream "${text}"`, place)
  const [host = "", digits = "80"] = text.split(":")
  const port = /^\d+$/.test(digits) ? Number(digits) : 0
  return port < 1 || port > 65_535 ? reject(`invalid port in upstream "${text}"`, place) : { host, port, text, place }
}
