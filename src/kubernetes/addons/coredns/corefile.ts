// Reads a Corefile into the settings of each plugin. Errors have CoreDNS's wording.
import { parseAddress } from "../../../core/base/cidr.ts"
import { parseDuration } from "../../../core/base/duration.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { parseResolvConf } from "../../../machine/net/resolver.ts"
import { expandImports, type ConfigFiles } from "./imports.ts"
import { readRewrite, type Rewrite } from "./rewrite.ts"
import { argumentError, CorefileError, parseBlocks, parseError, type Directive } from "./syntax.ts"
import { readTemplate, type Template } from "./template.ts"
import { readZoneFile, unsimulatedIn, type ZoneFile } from "./zone-file.ts"
import { normalName } from "./zones.ts"

export interface Corefile {
  readonly servers: readonly Server[]
  /** Absent without the `reload` plugin. */
  readonly reloadMicros?: number
  /** Absent without the `prometheus` plugin. */
  readonly metricsPort?: number
  readonly health: boolean
  /** How long CoreDNS goes on answering after SIGTERM. Absent without the `lameduck` option of `health`. */
  readonly lameduckMicros?: Micros
  readonly ready: boolean
  readonly notSimulated: readonly string[]
  /** Lines for the log. */
  readonly warnings: readonly string[]
}

/** The plugins of one zone on one port. */
export interface Server {
  readonly zone: string
  readonly port: number
  errors?: true
  loop?: true
  loadbalance?: true
  log?: { readonly zones: readonly string[]; readonly classes: readonly string[] }
  cache?: Cache
  rewrites?: readonly Rewrite[]
  templates?: readonly Template[]
  hosts?: Source & { readonly entries: readonly (readonly string[])[] }
  /** Without `namespaces`, all of them have records. */
  kubernetes?: Source & { readonly pods: boolean; readonly namespaces?: readonly string[] }
  files?: readonly ZoneFile[]
  forwards?: readonly Forward[]
}

/** A plugin that serves records. In its `fallthrough` zones, unknown names are passed to the next plugin. */
interface Source {
  readonly zones: readonly string[]
  readonly fallthrough: readonly string[]
  readonly ttl: number
}

export interface Cache {
  readonly zones: readonly string[]
  readonly success: { readonly ttl: number; readonly disabled: readonly string[] }
  readonly denial: { readonly ttl: number; readonly disabled: readonly string[] }
}

export interface Forward {
  readonly zone: string
  readonly except: readonly string[]
  readonly upstreams: readonly { readonly address: string; readonly port: number }[]
  readonly sequential: boolean
  /** Without it, a query is forwarded with the protocol that its client used. */
  readonly protocol?: "tcp" | "udp"
}

interface Reading {
  readonly server: Server
  readonly readFile: (path: string) => string | undefined
  /** Records a setting that is valid but not simulated. */
  readonly note: (what: string) => void
}

/** The most queries that can be waiting for an upstream server. */
export const concurrentMax = 1_000
const dnsPort = 53
const defaultMetricsPort = 9_153
const repeatable = ["file", "forward", "rewrite", "template", "log"]

export function readCorefile(text: string, files: ConfigFiles): Result<Corefile> {
  try {
    return success(read(text, files))
  } catch (error) {
    if (error instanceof CorefileError) return refusal(error.message)
    throw error
  }
}

/** The settings as one text, with their imports. It changes when a reload is needed. */
export function fingerprintOf(text: string, files: ConfigFiles): string {
  try {
    return expandImports(text, files)
      .lines.map(({ words }) => words.join(" "))
      .join("\n")
  } catch (error) {
    if (error instanceof CorefileError) return error.message
    throw error
  }
}

function read(text: string, files: ConfigFiles): Corefile {
  const notSimulated = new Set<string>()
  const note = (what: string): void => void notSimulated.add(what)
  const { lines, unmatched } = expandImports(text, files)
  const blocks = parseBlocks(lines)
  const servers: Server[] = []
  for (const { keys, directives } of blocks) {
    for (const key of keys) {
      const server = serverAt(key, note)
      if (!server) continue
      if (servers.some(({ zone, port }) => zone === server.zone && port === server.port))
        throw new CorefileError(`cannot serve dns://${server.zone}.:${server.port} - it is already defined`)
      servers.push(server)
      for (const directive of directives) configure(directive, directives, { server, readFile: files.read, note })
    }
  }
  const all = blocks.flatMap(({ directives }) => directives)
  const has = (plugin: string): Directive | undefined => all.find(({ name }) => name === plugin)
  const missing = servers.flatMap((server) => server.files ?? []).filter(({ records }) => !records)
  const [reload, prometheus] = [has("reload"), has("prometheus")]
  const lameduck = has("health")?.options.findLast(({ name }) => name === "lameduck")
  const lameduckMicros = parseDuration(lameduck?.args[0] ?? "")
  return {
    servers,
    health: has("health") !== undefined,
    ready: has("ready") !== undefined,
    notSimulated: [...notSimulated].toSorted(),
    warnings: [
      ...unmatched.map((pattern) => `No files matching import glob pattern: ${pattern}`),
      ...missing.map(
        ({ path }) => `plugin/file: Failed to open "open ${path}: no such file or directory": trying again in 1m0s`,
      ),
    ],
    ...(prometheus && { metricsPort: Number(/:(\d+)$/.exec(prometheus.args[0] ?? "")?.[1] ?? defaultMetricsPort) }),
    ...(lameduckMicros !== undefined && { lameduckMicros }),
    ...(reload && { reloadMicros: parseDuration(reload.args[0] ?? "") ?? seconds(30) }),
  }
}

function serverAt(key: string, note: Reading["note"]): Server | undefined {
  const [, scheme = "dns", zone = "", port = dnsPort] = /^(?:(\w+):\/\/)?(.*?)(?::(\d{1,5}))?$/s.exec(key) ?? []
  if (scheme === "dns" && !zone.includes("/")) return { zone: normalName(zone), port: Number(port) }
  note(`the server block ${key}`)
  return undefined
}

function configure(directive: Directive, siblings: readonly Directive[], reading: Reading): void {
  const { name } = directive
  const setup = plugins[name]
  if (!setup) return reading.note(name)
  try {
    if (!repeatable.includes(name) && siblings.find((each) => each.name === name) !== directive)
      throw new CorefileError("this plugin can only be used once per Server Block")
    setup(directive, reading)
  } catch (error) {
    throw error instanceof CorefileError ? new CorefileError(`plugin/${name}: ${error.message}`) : error
  }
}

const zonesIn = (args: readonly string[], defaultValue: string): readonly string[] =>
  args.length > 0 ? args.map(normalName) : [defaultValue]

/** The options by name. `simulated` and `others` are the valid names, separated by spaces. */
function optionsOf(
  { name: plugin, options }: Directive,
  { note }: Reading,
  simulated: string,
  others: string,
): (name: string) => Directive | undefined {
  for (const { name, line } of options)
    if (others.split(" ").includes(name)) note(`${plugin} ${name}`)
    else if (!simulated.split(" ").includes(name)) throw parseError(line, `unknown property '${name}'`)
  return (name) => options.findLast((option) => option.name === name)
}

const fallthroughOf = (option: Directive | undefined): readonly string[] => (option ? zonesIn(option.args, "") : [])

function numberIn(option: Directive | undefined, defaultValue: number): number {
  if (!option) return defaultValue
  const [text] = option.args
  if (text === undefined) throw argumentError(option)
  if (!/^-?\d+$/.test(text)) throw new CorefileError(`strconv.Atoi: parsing "${text}": invalid syntax`)
  return Number(text)
}

function kubernetes(directive: Directive, reading: Reading): void {
  const option = optionsOf(
    directive,
    reading,
    "pods ttl fallthrough namespaces",
    "endpoint_pod_names endpoint tls labels namespace_labels noendpoints ignore kubeconfig multicluster startup_timeout apiserver_qps apiserver_burst apiserver_max_inflight",
  )
  const [pods = "disabled"] = option("pods")?.args ?? []
  if (!["disabled", "verified", "insecure"].includes(pods))
    throw new CorefileError(`wrong value for pods: ${pods},  must be one of: disabled, verified, insecure`)
  if (pods === "verified") reading.note("kubernetes pods verified")
  const ttl = numberIn(option("ttl"), 5)
  if (ttl < 0 || ttl > 3_600)
    throw parseError(option("ttl")?.line ?? directive.line, `ttl must be in range [0, 3600]: ${ttl}`)
  const zones = zonesIn(directive.args, reading.server.zone)
  const exposing = directive.options.filter(({ name }) => name === "namespaces")
  const empty = exposing.find(({ args }) => args.length === 0)
  if (empty) throw argumentError(empty)
  reading.server.kubernetes = {
    zones,
    ...(exposing.length > 0 && { namespaces: exposing.flatMap(({ args }) => args) }),
    ttl,
    pods: pods !== "disabled",
    fallthrough: fallthroughOf(option("fallthrough")),
  }
}

function hosts(directive: Directive, reading: Reading): void {
  const inline = directive.options.filter(({ name, args }) => args.length > 0 && /[.:]/.test(name))
  const options = directive.options.filter((each) => !inline.includes(each))
  const option = optionsOf({ ...directive, options }, reading, "fallthrough ttl", "no_reverse reload")
  const [path = "/etc/hosts", ...zones] = directive.args
  const lines = (reading.readFile(path) ?? "").split("\n").map((line) => line.replace(/#.*/, "").trim().split(/\s+/))
  const entries = [...lines, ...inline.map(({ name, args }) => [name, ...args])]
    .filter(([address = ""]) => parseAddress(address)?.family === 4)
    .map((words) => words.map(normalName))
  reading.server.hosts = {
    entries,
    zones: zonesIn(zones, reading.server.zone),
    ttl: numberIn(option("ttl"), 3_600),
    fallthrough: fallthroughOf(option("fallthrough")),
  }
}

function zoneFile(directive: Directive, reading: Reading): void {
  const { server, readFile } = reading
  const [path, ...zones] = directive.args
  if (path === undefined) throw argumentError(directive)
  optionsOf(directive, reading, "upstream", "reload reload_by_mtime fallthrough")
  const files = zonesIn(zones, server.zone).map((zone) => readZoneFile(zone, path, readFile(path)))
  for (const what of files.flatMap(unsimulatedIn)) reading.note(what)
  server.files = [...(server.files ?? []), ...files]
}

function forward(directive: Directive, reading: Reading): void {
  const [from = "", ...targets] = directive.args
  if (targets.length === 0) throw argumentError(directive)
  const option = optionsOf(
    directive,
    reading,
    "except policy max_concurrent force_tcp prefer_udp",
    "max_fails max_connect_attempts health_check tls tls_servername expire max_age max_idle_conns next failfast_all_unhealthy_upstreams failover",
  )
  const [policy = "random"] = option("policy")?.args ?? []
  if (!["random", "round_robin", "sequential"].includes(policy))
    throw parseError(option("policy")?.line ?? directive.line, `unknown policy '${policy}'`)
  if (policy === "round_robin") reading.note("forward policy round_robin")
  if (numberIn(option("max_concurrent"), concurrentMax) !== concurrentMax)
    reading.note(`forward max_concurrent other than ${concurrentMax}`)
  const upstreams = targets.flatMap((target) => {
    const [, scheme = "dns", address = "", port] = /^(?:(\w+):\/\/)?(.*?)(?::(\d{1,5}))?$/s.exec(target) ?? []
    if (scheme !== "dns") reading.note(`forward to ${scheme}://`)
    if (parseAddress(address)) return [{ address, port: scheme === "dns" ? Number(port ?? dnsPort) : dnsPort }]
    const file = reading.readFile(target)
    if (file === undefined) throw new CorefileError(`not an IP address or file: "${target}"`)
    return parseResolvConf(file).servers.map((server) => ({ address: server, port: dnsPort }))
  })
  if (upstreams.length === 0) throw new CorefileError("no nameservers found")
  const except = (option("except")?.args ?? []).map(normalName)
  const protocol = option("force_tcp") ? "tcp" : option("prefer_udp") ? "udp" : undefined
  const { server } = reading
  server.forwards = [
    ...(server.forwards ?? []),
    { zone: normalName(from), except, upstreams, sequential: policy === "sequential", ...(protocol && { protocol }) },
  ]
}

function cache(directive: Directive, reading: Reading): void {
  const option = optionsOf(directive, reading, "success denial disable", "prefetch serve_stale servfail keepttl")
  const hasTtl = /^-?\d+$/.test(directive.args[0] ?? "")
  const settings = (type: "success" | "denial", defaultValue: number): Cache["success"] => {
    // The option's first argument is a capacity.
    const own = option(type)
    const fallback = hasTtl ? numberIn(directive, defaultValue) : defaultValue
    const ttl = numberIn(own && own.args.length > 1 ? { ...own, args: own.args.slice(1) } : undefined, fallback)
    if (ttl <= 0) throw new CorefileError(`cache TTL can not be zero or negative: ${ttl}`)
    const disabling = directive.options.filter(({ name, args }) => name === "disable" && args[0] === type)
    return { ttl, disabled: disabling.flatMap(({ args }) => zonesIn(args.slice(1), "")) }
  }
  const zones = zonesIn(directive.args.slice(hasTtl ? 1 : 0), reading.server.zone)
  reading.server.cache = { zones, success: settings("success", 3_600), denial: settings("denial", 1_800) }
}

function log({ args, options }: Directive, { server, note }: Reading): void {
  const zones = args.filter((word) => !word.includes("{"))
  if (zones.length < args.length) note("log formats")
  const unknown = options.find(({ name }) => name !== "class")
  if (unknown) throw argumentError({ ...unknown, args: [] })
  const classes = options.flatMap((option) => option.args)
  server.log = {
    zones: [...(server.log?.zones ?? []), ...zonesIn(zones, "")],
    classes: classes.length > 0 ? classes : ["all"],
  }
}

function reloadPlugin({ args: [interval] }: Directive): void {
  if (interval === undefined) return
  const micros = parseDuration(interval)
  if (micros === undefined) throw new CorefileError(`time: invalid duration "${interval}"`)
  if (micros < seconds(2)) throw new CorefileError("interval value must be greater or equal to 2s")
}

function checkProbeAddress({ name, args }: Directive, { note }: Reading): void {
  if (args.some((address) => !/:(8080|8181)$/.test(address))) note(`${name} on another address`)
}

function healthPlugin(directive: Directive, reading: Reading): void {
  checkProbeAddress(directive, reading)
  const lameduck = optionsOf(directive, reading, "lameduck", "")("lameduck")
  if (lameduck && lameduck.args.length !== 1) throw argumentError(lameduck)
  const [duration = "0s"] = lameduck?.args ?? []
  if (parseDuration(duration) === undefined)
    throw new CorefileError(`unable to parse lameduck duration value: '${duration}'`)
}

const plugins: Readonly<Record<string, (directive: Directive, reading: Reading) => void>> = {
  cache,
  file: zoneFile,
  forward,
  hosts,
  kubernetes,
  log,
  health: healthPlugin,
  ready(directive, reading) {
    checkProbeAddress(directive, reading)
    optionsOf(directive, reading, "", "monitor")
  },
  prometheus({ args: [address = ""] }, { note }) {
    if (!/^(0\.0\.0\.0)?:\d+$/.test(address)) note("prometheus on a single address")
  },
  reload: reloadPlugin,
  errors(directive, reading) {
    optionsOf(directive, reading, "", "stacktrace consolidate")
    reading.server.errors = true
  },
  loadbalance({ args: [policy = "round_robin"], options }, { server, note }) {
    if (policy !== "round_robin") note(`loadbalance ${policy}`)
    for (const { name } of options) note(`loadbalance ${name}`)
    server.loadbalance = true
  },
  loop(directive, { server }) {
    if (directive.args.length > 0) throw argumentError(directive)
    server.loop = true
  },
  template(directive, { server, note }) {
    server.templates = [...(server.templates ?? []), ...readTemplate(directive, server.zone, note)]
  },
  rewrite(directive, { server, note }) {
    server.rewrites = [...(server.rewrites ?? []), ...readRewrite(directive, note)]
  },
}
