import { millis, minutes, nextOnGrid, seconds, type Micros } from "../../../core/base/time.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import {
  apiClient,
  requester,
  receiveReplies,
  withCredentials,
  type ApiClient,
  type Requester,
} from "../../client/api-client.ts"
import {
  isForInformer,
  startInformer,
  onInformerInput,
  informer,
  objectsOf,
  type Informer,
} from "../../client/informer.ts"
import { tablesNotice } from "../../../machine/net/manual-changes.ts"
import { networkOf, setTables } from "../../../machine/net/host-network.ts"
import { noTables, type Tables } from "../../../machine/net/netfilter.ts"
import { noSockets, type Sockets } from "../../../machine/net/sockets.ts"
import type { Body, Context, Program } from "../../../core/sim/types.ts"
import { filesOf, writeOutput, type ProcessConfig } from "../../../machine/containers/programs/contract.ts"
import { withRoutingLag } from "../routing-lag.ts"
import {
  askForRules,
  sharedRulesNotice,
  shareRules,
  usesSharedRules,
  workersOfUsers,
} from "../../../machine/net/shared-rules.ts"
import type { EndpointSlice, Service } from "./services.ts"
import { tablesFor, type ServiceWithSlices, type Place } from "./tables.ts"
import { userRulesFor } from "./user-rules.ts"
import { metricsBinding, syncHealthChecks, type HealthChecks } from "./health-checks.ts"
import { canary, mergeTables } from "./installed-rules.ts"
import type { Credentials } from "../../../machine/config/kubeconfig.ts"

declare module "../../../core/sim/types.ts" {
  interface Messages {
    kubeProxy: { readonly type: "kube-proxy/exit" | "proxy/sync" | "proxy/look" | "proxy/full" }
  }
}

interface KubeProxyState {
  readonly net: Sockets
  readonly client: ApiClient
  readonly services: Informer
  readonly slices: Informer
  readonly place: Place
  /** When the rules were last written; undefined until they have been. */
  syncedAt: Micros | undefined
  /**
   * `desired` holds the tables that the last sync computed. `fullAt` is the time of the last full sync. `origin` is the
   * process's start time, from which the periodic checks for flushed tables are counted.
   */
  desired: Tables | undefined
  fullAt: Micros
  readonly origin: Micros
  healthChecks?: HealthChecks
  /** On a control plane node, what the simulated users need besides its rules. */
  userRules?: Tables
}

/**
 * The settings that kube-proxy needs. They are passed in directly when it runs on a machine without a container, and
 * are otherwise read from its mounted ConfigMap.
 */
interface ProxySettings {
  readonly server: string
  readonly clusterCidr: string
  readonly credentials?: Credentials
}

/** Minimum interval between syncs (`iptables.minSyncPeriod` in kube-proxy's configuration). */
const minSync = seconds(1)
/**
 * `checkPeriod` is the interval between checks for flushed tables (`iptables.syncPeriod`, the "proxy/look" timer).
 * `fullPeriod` is the interval between full syncs (the "proxy/full" timer).
 */
const checkPeriod = seconds(30)
const fullPeriod = minutes(60)
/** The duration of iptables-restore for a small table. */
const restoreMicros = millis(10)
const folder = "/var/lib/kube-proxy"

/**
 * kube-proxy in iptables mode. It syncs its host's rules when Services or EndpointSlices change, at most once a second.
 * The rules remain after it exits.
 */
export const kubeProxy: Program<KubeProxyState, ProcessConfig & Partial<ProxySettings>> = {
  name: "kube-proxy",
  start(context, process) {
    const settings =
      process.server === undefined
        ? readSettings(context, process)
        : {
            server: process.server,
            clusterCidr: process.clusterCidr ?? "",
            ...(process.credentials ? { credentials: process.credentials } : {}),
          }
    const own = requester({
      name: "kube-proxy",
      user: {
        name: "system:serviceaccount:kube-system:kube-proxy",
        groups: ["system:serviceaccounts", "system:authenticated"],
      },
      qps: 5,
      burst: 10,
    })
    const state = initialState(context, own, settings ?? { server: "", clusterCidr: "" })
    context.bind(usesSharedRules(context) ? sharedRulesNotice : tablesNotice)
    context.bind(metricsBinding)
    if (usesSharedRules(context)) askForRules(context)
    if (!settings) context.timer("exit", (context.now + 1) as Micros, { type: "kube-proxy/exit" })
    if (settings)
      for (const each of [state.services, state.slices]) startInformer(context, state.net, state.client, each)
    return state
  },
  handle(state, body, context) {
    if (body.type === "kube-proxy/exit") return context.exit(1)
    if (body.type === "proxy/sync") return sync(state, context)
    if (body.type === "tables/shared") return setTables(context, body.tables)
    if (body.type === "tables/requested") return shareRules(context, state.desired, state.userRules)
    if (body.type === "tables/changed") return onTablesChanged(state, context)
    if (body.type === "proxy/look" || body.type === "proxy/full")
      return checkCanary(state, context, body.type === "proxy/full")
    const events = receiveReplies(context, state.net, state.client, body)?.replies ?? []
    const changes = [state.services, state.slices].flatMap((own) =>
      [...events, body]
        .filter((each) => isForInformer(own, each))
        .flatMap((each) => onInformerInput(context, state.net, state.client, own, each)),
    )
    // On the users' machine, the watches remain only because the timing of recordings depends on their messages.
    if (usesSharedRules(context)) return
    if (state.services.synced && state.slices.synced && (changes.length > 0 || state.syncedAt === undefined))
      syncSoon(state, context)
  },
}

/** Whether the rules have been written at least once. The health check reports this. */
export const isSynced = ({ syncedAt }: KubeProxyState): boolean => syncedAt !== undefined

function initialState(
  context: Context,
  own: Requester,
  { server, clusterCidr, credentials }: ProxySettings,
): KubeProxyState {
  const labelSelector = "!service.kubernetes.io/headless,!service.kubernetes.io/service-proxy-name"
  return {
    net: noSockets(),
    client: withCredentials(apiClient([server]), credentials, own.user),
    services: informer(
      "services",
      { group: "", version: "v1", plural: "services", namespaced: true, labelSelector },
      own,
    ),
    slices: informer(
      "slices",
      withRoutingLag(context, {
        group: "discovery.k8s.io",
        version: "v1",
        plural: "endpointslices",
        namespaced: true,
        labelSelector,
      }),
      own,
    ),
    place: Object.freeze({ node: context.hostName, clusterCidr }),
    syncedAt: undefined,
    desired: undefined,
    fullAt: context.now,
    origin: context.now,
  }
}

/** Reads the settings from the mounted ConfigMap. Logs an error and returns undefined if that fails. */
function readSettings(context: Context, process: ProcessConfig): ProxySettings | undefined {
  const files = filesOf(context, process)
  const read = (file: string, field: RegExp): string | undefined =>
    field.exec(files.read(`${folder}/${file}`) ?? "")?.[1]
  const server = read("kubeconfig.conf", /^\s*server: https:\/\/([\d.]+):\d+$/m)
  const clusterCidr = read("config.conf", /^clusterCIDR: "?([\d./]+)"?$/m)
  if (server !== undefined && clusterCidr !== undefined) return { server, clusterCidr }
  const file = server === undefined ? "kubeconfig.conf" : "config.conf"
  const existing = files.read(`${folder}/${file}`) !== undefined
  writeOutput(
    context,
    process,
    `E0101 server.go:107] "Error running ProxyServer" err="failed complete: ${existing ? `${folder}/${file}: no usable configuration` : `open ${folder}/${file}: no such file or directory`}"\n`,
  )
  return undefined
}

function syncSoon(state: KubeProxyState, context: Context): void {
  const at = Math.max(context.now + restoreMicros, (state.syncedAt ?? -Infinity) + minSync) as Micros
  const armed = context.armed("proxy/sync")
  if (armed === undefined || armed > at) context.timer("proxy/sync", at, { type: "proxy/sync" } satisfies Body)
}

/**
 * Handles an external change to the rules. If the canary chain is gone, the tables were flushed, and the next periodic
 * check restores them. Any other change lasts until a sync rewrites that chain, at the latest the hourly full sync.
 */
function onTablesChanged(state: KubeProxyState, context: Context): void {
  if (state.syncedAt === undefined) return
  shareRules(context, state.desired, state.userRules)
  if (!hasCanary(context))
    context.timer("proxy/look", nextOnGrid(state.origin, checkPeriod, context.now), { type: "proxy/look" })
  else if (context.armed("proxy/full") === undefined)
    context.timer("proxy/full", Math.max(context.now + 1, state.fullAt + fullPeriod) as Micros, { type: "proxy/full" })
}

const hasCanary = (context: Context): boolean => networkOf(context).tables.mangle?.[canary] !== undefined

function checkCanary(state: KubeProxyState, context: Context, full: boolean): void {
  if (full || !hasCanary(context)) sync(state, context, true)
}

function sync(state: KubeProxyState, context: Context, full = state.desired === undefined): void {
  const slices = new Map<string, EndpointSlice[]>()
  for (const slice of objectsOf<EndpointSlice>(state.slices)) {
    const key = `${slice.metadata.namespace}/${slice.metadata.labels?.["kubernetes.io/service-name"]}`
    slices.set(key, [...(slices.get(key) ?? []), slice])
  }
  const keyOf = ({ metadata }: ApiObject): string => `${metadata.namespace}/${metadata.name}`
  const backed = objectsOf<Service>(state.services).map((service): ServiceWithSlices => ({
    service,
    slices: slices.get(keyOf(service)) ?? [],
  }))
  const desired = tablesFor(backed, state.place)
  const found = networkOf(context).tables
  // Unless the rules were edited by hand, machines with the same inputs share one tables object.
  setTables(
    context,
    found === noTables || found === state.desired ? desired : mergeTables(found, desired, state.desired, full),
  )
  const userRules = userRulesFor(backed, workersOfUsers(context))
  shareRules(context, desired, userRules)
  if (userRules) state.userRules = userRules
  else delete state.userRules
  state.desired = desired
  state.healthChecks = syncHealthChecks(
    context,
    state.healthChecks,
    objectsOf<Service>(state.services),
    (service) => slices.get(keyOf(service)) ?? [],
  )
  state.syncedAt = context.now
  if (full) state.fullAt = context.now
}
