import { deepFreeze } from "../../base/freeze.ts"
import type { Json, JsonObject } from "../../base/json.ts"
import type { Micros } from "../../base/time.ts"
import type { Instant } from "../../base/instant.ts"
import type { ApiObject } from "../../api/meta.ts"
import type { IndexName } from "../../client/indexes.ts"
import type { EventDraft } from "../../client/event-correlation.ts"
import type { Watched } from "../../client/informer.ts"
import type { User } from "../../net/http.ts"
import type { EventId, Evidence, Read } from "../../sim/types.ts"

/** What controllers may watch; informers are shared within the process. */
export type Source =
  | "nodes"
  | "nodeLeases"
  | "csiNodes"
  | "namespaces"
  | "pods"
  | "serviceAccounts"
  | "configMaps"
  | "secrets"
  | "services"
  | "endpoints"
  | "endpointSlices"
  | "replicaSets"
  | "replicationControllers"
  | "deployments"
  | "daemonSets"
  | "statefulSets"
  | "controllerRevisions"
  | "persistentVolumeClaims"
  | "persistentVolumes"
  | "storageClasses"
  | "volumeAttachments"
  | "csiDrivers"
  | "jobs"
  | "cronJobs"
  | "podDisruptionBudgets"
  | "resourceQuotas"
  | "horizontalPodAutoscalers"
  | "customResourceDefinitions"
  | "clusterRoles"
  | "certificateSigningRequests"

/** The custom resources of one type, by its place in the API: "custom/example.com/v1/widgets/Namespaced". */
export type CustomSource = `custom/${string}`
export type AnySource = Source | CustomSource

const core = (plural: string, ...indexes: readonly IndexName[]): Watched => ({
  group: "",
  version: "v1",
  plural,
  namespaced: true,
  indexes: ["owner", ...indexes],
})
const apps = (plural: string, ...indexes: readonly IndexName[]): Watched => ({
  ...core(plural, ...indexes),
  group: "apps",
})
const clusterWide = (plural: string, group = ""): Watched => ({
  group,
  version: "v1",
  plural,
  namespaced: false,
  indexes: ["owner"],
})

export const sources: Readonly<Record<Source, Watched>> = deepFreeze({
  nodes: clusterWide("nodes"),
  nodeLeases: { ...core("leases"), group: "coordination.k8s.io", namespace: "kube-node-lease" },
  csiNodes: clusterWide("csinodes", "storage.k8s.io"),
  namespaces: clusterWide("namespaces"),
  pods: core("pods", "unmanaged", "node"),
  serviceAccounts: core("serviceaccounts"),
  configMaps: core("configmaps"),
  secrets: core("secrets"),
  services: core("services"),
  endpoints: core("endpoints"),
  endpointSlices: { ...core("endpointslices"), group: "discovery.k8s.io" },
  replicaSets: apps("replicasets", "unmanaged"),
  replicationControllers: core("replicationcontrollers"),
  deployments: apps("deployments"),
  daemonSets: apps("daemonsets"),
  statefulSets: apps("statefulsets"),
  controllerRevisions: apps("controllerrevisions"),
  persistentVolumeClaims: core("persistentvolumeclaims"),
  persistentVolumes: clusterWide("persistentvolumes"),
  storageClasses: clusterWide("storageclasses", "storage.k8s.io"),
  volumeAttachments: clusterWide("volumeattachments", "storage.k8s.io"),
  csiDrivers: clusterWide("csidrivers", "storage.k8s.io"),
  jobs: { ...core("jobs"), group: "batch" },
  cronJobs: { ...core("cronjobs"), group: "batch" },
  podDisruptionBudgets: { ...core("poddisruptionbudgets"), group: "policy" },
  resourceQuotas: core("resourcequotas"),
  horizontalPodAutoscalers: { ...core("horizontalpodautoscalers"), group: "autoscaling", version: "v2" },
  customResourceDefinitions: clusterWide("customresourcedefinitions", "apiextensions.k8s.io"),
  clusterRoles: clusterWide("clusterroles", "rbac.authorization.k8s.io"),
  certificateSigningRequests: clusterWide("certificatesigningrequests", "certificates.k8s.io"),
})

export const isCustom = (source: string): source is CustomSource => source.startsWith("custom/")

export function watchedOf(source: AnySource): Watched {
  if (!isCustom(source)) return sources[source]
  const [, group = "", version = "", plural = "", scope] = source.split("/")
  return deepFreeze({ group, version, plural, namespaced: scope === "Namespaced", indexes: ["owner"] })
}

/** One change of an object that a controller watches. */
export interface Seen<S extends AnySource = Source> {
  readonly source: S
  readonly key: string
  readonly object: ApiObject | undefined
  readonly before: ApiObject | undefined
}

/** The same, with what made it. */
export interface News extends Seen<AnySource> {
  readonly cause: EventId
}

/** What a decision may look at: caches and memory, and nothing else. */
export interface View {
  readonly now: Micros
  readonly instant: Instant
  /** When this controller began: the origin of the grids of loops that only look. */
  readonly beganAt: Micros
  readonly config: ManagerConfig
  /** See `Setup.firstRelease`. */
  readonly firstRelease?: boolean
  get<T extends ApiObject>(source: AnySource, key: string): T | undefined
  list<T extends ApiObject>(source: Source): readonly T[]
  /** Those with that value in an index of the source, in the order of their keys. */
  by<T extends ApiObject>(source: AnySource, index: IndexName, value: string): readonly T[]
  inNamespace<T extends ApiObject>(source: Source, namespace: string): readonly T[]
  count(source: Source): number
  /** Whether the cache of a type that was defined has been whole once. */
  knows(source: CustomSource): boolean
  /** What an earlier decision left under this key. */
  memory<T>(key: string): T | undefined
}

export interface ManagerConfig {
  readonly server: string
  /** From where Nodes get their ranges of Pod addresses: "10.244.0.0/16". */
  readonly clusterCidr: string
  /** The controllers that do not run, by name. */
  readonly disabled?: readonly string[]
  /** `--root-ca-file` */
  readonly rootCertificate?: string
  /** The certificate of `--cluster-signing-cert-file`, and `--cluster-signing-duration`. */
  readonly signing?: { readonly authority: string; readonly durationMicros?: Micros }
  /** `--node-monitor-period`, `--node-monitor-grace-period` and `--node-startup-grace-period`. */
  readonly nodeMonitor?: { readonly period?: Micros; readonly grace?: Micros; readonly startupGrace?: Micros }
}

/** What a server answered; status 0 where it did not. */
export interface Reply {
  readonly status: number
  readonly body: Json
  /** Of a request to another server that failed: its message, or the network's. */
  readonly error?: string
}

/**
 * One request. `sees` names the cached object that must have caught up with its answer before the key is looked at again; without
 * a key the object that was answered.
 */
export interface Write {
  readonly method: "GET" | "POST" | "PUT" | "PATCH" | "DELETE"
  readonly path: string
  readonly body?: Json
  /** "ADDRESS:PORT" of a server other than the API server. For `refused`, no answer from it counts as a refusal. */
  readonly server?: string
  /** Treat it like a GET: `keep` stores its {@link Reply}, and no outcome fails the plan. For controllers with their own back-off. */
  readonly anyReply?: true
  readonly sees?: { readonly source: AnySource; readonly key?: string }
  /** Of a PATCH: that it is a plain merge, as custom resources take no other. */
  readonly merges?: boolean
  /** The key of the controller's memory under which the answer's body is kept once it has succeeded, for a later decision to read; of a GET its {@link Reply}, whatever that is. */
  readonly keep?: string
  /** Recorded when it has succeeded; "{name}" stands for the name of the object that was answered. */
  readonly done?: Told
  /** Recorded when it was refused; {@link serverWords} stand for what the server said. */
  readonly refused?: Told
  /** After a conflict the key rests so long, and up to as long again, instead of the queue's back-off: for controllers that try again themselves. */
  readonly restMicros?: Micros
}

/** Where a controller's memory says that the server would take nothing new for this key, as its namespace goes; whoever sees it forgets it with the key. */
export const closedKey = (key: string): string => `${key}|closed`

/** In an event or a body: to be replaced by the message of the server's refusal. Nobody else writes that character. */
export const serverWords = "\u0000"

/** An Event to be recorded, by component. */
export interface Told {
  readonly component: string
  readonly draft: EventDraft
}

interface Aside {
  /** What to keep for later decisions, by key; null forgets. */
  readonly remember?: Readonly<Record<string, unknown>>
  /** Recorded at once, or when the plan's writes have succeeded. */
  readonly events?: readonly Told[]
  /** Other keys of this controller that are to be looked at because of this decision. */
  readonly wake?: readonly string[]
}

/** The order of a plan's writes, where it is not all at once. */
interface Stages {
  /** Begin with one write, and double while all succeed: whatever refuses the first will refuse them all. */
  readonly slowStart?: true
  /** One write after the other, whatever comes of each. */
  readonly inTurn?: true
  /** Sent when all writes have succeeded. */
  readonly afterwards?: Write
  /** Sent after that, each batch when all of the one before have succeeded. */
  readonly stages?: readonly (readonly Write[])[]
  /** Sent when one was refused; {@link serverWords} in its body stand for what the server said. The key then backs off all the same. */
  readonly otherwise?: Write
}

/** What a controller decides for a key. */
export type Plan =
  | ({ readonly type: "write"; readonly writes: readonly Write[]; readonly because: Evidence } & Stages & Aside)
  | ({
      readonly type: "wait"
      readonly until: Micros
      readonly why: string
      readonly about?: JsonObject
      readonly read: readonly Read[]
    } & Aside)
  | ({ readonly type: "settled" } & Aside)

export const settled: Plan = Object.freeze({ type: "settled" })

/** One controller: a pure decision over one key, and what wakes it. */
export interface Controller {
  readonly name: string
  /** Its service account in kube-system: whom its requests come from. */
  readonly account: string
  /** Set if its requests come from another user than that service account. */
  readonly user?: User
  /** Set if it does not run under `Setup.firstRelease`. */
  readonly notInFirstRelease?: true
  readonly qps: number
  readonly burst: number
  readonly workers: number
  readonly watches: readonly Source[]
  /** The keys that a change concerns. */
  readonly wakes: (seen: Seen, view: View) => readonly string[]
  /** The same for custom resources, by a controller that watches all there are. */
  readonly wakesByCustom?: (seen: Seen<CustomSource>, view: View) => readonly string[]
  /** The keys that a change concerns, but that can wait for more of its like: they are looked at so long after the first one. */
  readonly gathers?: { readonly micros: Micros; readonly wakes: Controller["wakes"] }
  /** What to remember from the first whole look, before any key is worked on. */
  readonly begin?: (view: View) => Readonly<Record<string, unknown>>
  readonly reconcile: (key: string, view: View) => Plan
  /** Asserts what must hold for the writes of any plan, given the view that it was made from. Called in strict runs only. */
  readonly checkWrites?: (key: string, view: View, writes: readonly Write[]) => void
}

/** Evidence names so many of the objects that were read, and no more. */
export const readMax = 20

/** Objects by name, the first few of many. */
export const named = (objects: readonly ApiObject[]): string => {
  const names = objects.slice(0, 5).map(({ metadata }) => metadata.name)
  return objects.length > names.length ? `${names.join(", ")} … (${objects.length})` : names.join(", ")
}

/** The revision of an object, as evidence. */
export const readOf = ({ kind, metadata }: ApiObject): Read => ({
  kind,
  name: metadata.name,
  revision: metadata.resourceVersion ?? "",
  ...(metadata.namespace ? { namespace: metadata.namespace } : {}),
})
