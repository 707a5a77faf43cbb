import { sha512 } from "@noble/hashes/sha2.js"
import { bytesToHex } from "@noble/hashes/utils.js"
import { codesOf } from "../../../core/api/x509/der.ts"
import { utf8 } from "../../../core/base/base64.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { refusal, type Result } from "../../../core/base/result.ts"
import { minutes, type Micros } from "../../../core/base/time.ts"
import { apiClient, requester, receiveReplies, type ApiClient } from "../../client/api-client.ts"
import {
  isForInformer,
  startInformer,
  onInformerInput,
  informer,
  objectsOf,
  type Informer,
} from "../../client/informer.ts"
import { noSockets, type Sockets } from "../../../machine/net/sockets.ts"
import type { Body, Context, Program } from "../../../core/sim/types.ts"
import {
  fileOf,
  filesOf,
  portBinding,
  respondToRequest,
  writeOutput,
  type ProcessConfig,
  type ProcessRequest,
} from "../../../machine/containers/programs/contract.ts"
import type { EndpointSlice, Service } from "../kube-proxy/services.ts"
import { fingerprintOf, readCorefile, type Corefile } from "./corefile.ts"
import type { ConfigFiles } from "./imports.ts"
import { metricsPage } from "./metrics.ts"
import { handleQueryEvent, noQueries, probeForLoops, type Queries, type Resolver } from "./queries.ts"
import { countQueries, countRecords, holdMemory } from "./memory.ts"
import { newWork, type Work } from "./work.ts"
import { serviceOf, type Zone } from "./records.ts"
import { reloadedZone } from "./zone-file.ts"
import { formatDuration } from "../../../core/base/duration.ts"
import { denialIn } from "../../client/failures.ts"
import { coreDnsFlags } from "../../../machine/containers/images/coredns.ts"

declare module "../../../core/sim/types.ts" {
  interface Messages {
    coreDns: { readonly type: "coredns/exit" | "coredns/stop" }
  }
}

interface CoreDnsState {
  readonly config: ProcessConfig
  readonly net: Sockets
  readonly client: ApiClient
  readonly services: Informer
  readonly slices: Informer
  readonly namespaces: Informer
  corefile: Corefile
  /** The text that was read last, even if it was invalid, and when. */
  text: string | undefined
  checkedAt: Micros
  /** The settings in that text and in the files that it imported. */
  fingerprint: string
  zonesCheckedAt: Micros
  readonly queries: Queries
  readonly work: Work
  isShuttingDown?: true
}

const noCorefile: Corefile = deepFreeze({ servers: [], health: true, ready: true, notSimulated: [], warnings: [] })

/**
 * CoreDNS watches Services, EndpointSlices and Namespaces, and answers from its caches even while the API server is
 * down. It reaches the API through the Service `kubernetes`, so it needs its node's kube-proxy rules first.
 */
export const coreDns: Program<CoreDnsState, ProcessConfig> = {
  name: "coredns",
  graceful: true,
  start(context, config) {
    const own = requester({
      name: "coredns",
      user: {
        name: "system:serviceaccount:kube-system:coredns",
        groups: ["system:serviceaccounts", "system:authenticated"],
      },
      qps: 5,
      burst: 10,
    })
    const { KUBERNETES_SERVICE_HOST: host = "", KUBERNETES_SERVICE_PORT: port = "443" } = config.env
    const watched = (group: string, plural: string, namespaced = true): Informer =>
      informer(plural, { group, version: "v1", plural, namespaced }, own)
    const text = corefileOf(context, config)
    const state: CoreDnsState = {
      config,
      net: noSockets(),
      client: apiClient([`${host}:${port}`], true, config.address),
      services: watched("", "services"),
      slices: watched("discovery.k8s.io", "endpointslices"),
      namespaces: watched("", "namespaces", false),
      corefile: noCorefile,
      text,
      checkedAt: context.now,
      fingerprint: fingerprintOf(text ?? "", configFilesOf(context, config)),
      zonesCheckedAt: context.now,
      queries: noQueries(),
      work: newWork(config),
    }
    const read = load(state, context)
    if (!read.ok) {
      writeOutput(context, config, `${read.error}\n`)
      context.timer("exit", (context.now + 1) as Micros, { type: "coredns/exit" })
      return state
    }
    const keys = read.value.servers.map((server) => `${server.zone}.:${server.port}\n`).join("")
    writeOutput(context, config, `${keys}${checksumLine(state, read.value)}CoreDNS-1.14.3\nlinux/amd64\n`)
    serve(state, context, read.value)
    for (const each of [state.services, state.slices, state.namespaces])
      startInformer(context, state.net, state.client, each)
    return state
  },
  handle(state, body, context) {
    if (body.type === "coredns/exit") return context.exit(1)
    if (body.type === "coredns/stop") return context.exit(0)
    if (body.type === "signal/term") return shutDown(state, context)
    reloadIfDue(state, context)
    reloadZonesIfDue(state, context)
    const { queries, work } = state
    if (body.type === "coredns/collect") countQueries(work.memory, context, 0)
    else if (!handleQueryEvent(resolverOf(state, context), body)) onWatchEvent(state, context, body)
    holdMemory(work.memory, context, (queries.forwarded.size + queries.delayed) * work.weight, queries.cache.size)
  },
}

function onWatchEvent(state: CoreDnsState, context: Context, body: Body): void {
  const events = receiveReplies(context, state.net, state.client, body)?.replies ?? []
  for (const event of events) {
    const denial = event.type === "answer" && denialIn(event.response)
    if (denial) writeOutput(context, state.config, `[ERROR] plugin/kubernetes: Failed to watch: ${denial}\n`)
  }
  for (const own of [state.services, state.slices, state.namespaces])
    for (const each of [...events, body])
      if (isForInformer(own, each))
        countRecords(state.work.memory, onInformerInput(context, state.net, state.client, own, each))
}

/** The lame duck period covers the time in which kube-proxy still sends queries to a deleted Pod. */
function shutDown(state: CoreDnsState, context: Context): void {
  if (state.isShuttingDown) return
  state.isShuttingDown = true
  writeOutput(context, state.config, "[INFO] SIGTERM: Shutting down servers then terminating\n")
  const period = state.corefile.lameduckMicros
  if (period === undefined || period <= 0) return context.exit(0)
  writeOutput(context, state.config, `[INFO] plugin/health: Going into lameduck mode for ${formatDuration(period)}\n`)
  context.timer("stop", (context.now + period) as Micros, { type: "coredns/stop" })
}

const isSynced = ({ services, slices, namespaces }: CoreDnsState): boolean =>
  [services, slices, namespaces].every(({ synced }) => synced)

/** The state that the `ready` and `health` plugins report. */
export const knowsNames = (state: CoreDnsState): boolean =>
  state.corefile.ready && isSynced(state) && !state.isShuttingDown
export const isHealthy = ({ corefile }: CoreDnsState): boolean => corefile.health

/** The value of the flag `-conf`. */
function confFlag(config: ProcessConfig): string | undefined {
  return coreDnsFlags(config).flags.list("conf").at(-1)
}

/** What CoreDNS serves without `-conf` and without a Corefile in its working directory. */
const defaultCorefile = ".:53 {\n  whoami\n  log\n}\n"

const configFilesOf = (context: Context, config: ProcessConfig): ConfigFiles => ({
  read: (path) =>
    fileOf(context, config, path.startsWith("/") ? path : `${config.directory.replace(/\/$/, "")}/${path}`),
  list: (directory) => filesOf(context, config).list(directory),
})

function corefileOf(context: Context, config: ProcessConfig): string | undefined {
  const flag = confFlag(config)
  const text = configFilesOf(context, config).read(flag ?? "Corefile")
  return text ?? (flag === undefined ? defaultCorefile : undefined)
}

function load({ text, config }: CoreDnsState, context: Context): Result<Corefile> {
  if (text === undefined)
    return refusal(`loading Caddyfile via flag: open ${confFlag(config)}: no such file or directory`)
  return readCorefile(text, configFilesOf(context, config))
}

const checksumLine = ({ text = "" }: CoreDnsState, { reloadMicros }: Corefile): string =>
  reloadMicros === undefined
    ? ""
    : `[INFO] plugin/reload: Running configuration SHA512 = ${bytesToHex(sha512(codesOf(utf8(text))))}\n`

function serve(state: CoreDnsState, context: Context, corefile: Corefile): void {
  const { config } = state
  state.corefile = deepFreeze(corefile)
  state.queries.cache.clear()
  for (const warning of corefile.warnings) writeOutput(context, config, `[WARNING] ${warning}\n`)
  if (corefile.notSimulated.length > 0)
    writeOutput(context, config, `[INFO] not simulated: ${corefile.notSimulated.join(", ")}\n`)
  for (const { port } of corefile.servers)
    for (const protocol of ["udp", "tcp"]) context.bind(`${protocol}/${config.address}:${port}`)
  if (corefile.metricsPort !== undefined) context.bind(portBinding(config.address, corefile.metricsPort))
  probeForLoops(resolverOf(state, context))
}

/** Answers an HTTP request to the metrics port. False for any other request. */
export function serveMetrics({ corefile, queries }: CoreDnsState, context: Context, request: ProcessRequest): boolean {
  if (request.type !== "container/get" || !request.binding.endsWith(`:${corefile.metricsPort}`)) return false
  respondToRequest(context, request, metricsPage(queries.counts, request.path))
  return true
}

/**
 * The real plugin uses a timer. To keep an idle cluster quiet, this one checks on the first query or watch bookmark
 * after its interval.
 */
function reloadIfDue(state: CoreDnsState, context: Context): void {
  const { config, corefile } = state
  if (context.now < state.checkedAt + (corefile.reloadMicros ?? Infinity)) return
  state.checkedAt = context.now
  const text = corefileOf(context, config)
  const fingerprint = fingerprintOf(text ?? "", configFilesOf(context, config))
  if (text === undefined || fingerprint === state.fingerprint) return
  state.text = text
  state.fingerprint = fingerprint
  const read = load(state, context)
  if (!read.ok) {
    const report = read.error.startsWith("/")
      ? "[WARNING] plugin/reload: Corefile parse failed:"
      : "[INFO] Reloading\n[ERROR] plugin/reload: Corefile changed but reload failed: starting with listener file descriptors:"
    return writeOutput(context, config, `${report} ${read.error}\n`)
  }
  writeOutput(context, config, `[INFO] Reloading\n${checksumLine(state, read.value)}[INFO] Reloading complete\n`)
  serve(state, context, read.value)
}

const zoneReloadInterval = minutes(1)

function reloadZonesIfDue(state: CoreDnsState, context: Context): void {
  const { config, corefile } = state
  if (context.now < state.zonesCheckedAt + zoneReloadInterval || !corefile.servers.some(({ files }) => files)) return
  state.zonesCheckedAt = context.now
  const { read } = configFilesOf(context, config)
  const log = (line: string): void => writeOutput(context, config, `${line}\n`)
  const servers = corefile.servers.map((server) => ({
    ...server,
    ...(server.files && { files: server.files.map((file) => reloadedZone(file, read(file.path), log)) }),
  }))
  state.corefile = deepFreeze({ ...corefile, servers })
}

const resolverOf = (state: CoreDnsState, context: Context): Resolver => ({
  context,
  config: state.config,
  corefile: state.corefile,
  queries: state.queries,
  work: state.work,
  records: (domain, ttl) => zoneOf(state, domain, ttl),
})

function zoneOf(state: CoreDnsState, domain: string, ttl: number): Zone | undefined {
  const { services, slices, namespaces } = state
  if (!isSynced(state)) return undefined
  return {
    domain,
    ttl,
    service: (namespace, name) => services.cache.get(`${namespace}/${name}`) as Service | undefined,
    slices: (namespace, service) =>
      objectsOf<EndpointSlice>(slices).filter((slice) => serviceOf(slice) === `${namespace}/${service}`),
    namespaceExists: (name) => namespaces.cache.has(name),
    services: () => objectsOf<Service>(services),
  }
}
