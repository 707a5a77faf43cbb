import { deepFreeze } from "../../../core/base/freeze.ts"
import type { Json, JsonObject } from "../../../core/base/json.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Instant } from "../../../core/base/instant.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import type { IndexName } from "../../client/indexes.ts"
import type { EventDraft } from "../../client/event-correlation.ts"
import type { Watched } from "../../client/informer.ts"
import type { User } from "../../../machine/net/http.ts"
import type { EventId, Evidence, Read } from "../../../core/sim/types.ts"

/** The resources that controllers can watch. Informers are shared within the process. */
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
  | "ipAddressPools"
  | "certificates"
  | "issuers"
  | "clusterIssuers"

/**
 * The custom resources of one type, identified by its API path and scope: "custom/example.com/v1/widgets/Namespaced".
 * The built-in resources that the garbage collector watches only when needed are named in the same way.
 */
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
  controllerRevisions: apps("controllerrevisions", "unmanaged"),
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
  customResourceDefinitions: { ...clusterWide("customresourcedefinitions", "apiextensions.k8s.io"), isCollector: true },
  clusterRoles: clusterWide("clusterroles", "rbac.authorization.k8s.io"),
  certificateSigningRequests: clusterWide("certificatesigningrequests", "certificates.k8s.io"),
  // These exist only with their add-on.
  ipAddressPools: { ...core("ipaddresspools"), group: "metallb.io", version: "v1beta1", namespace: "metallb-system" },
  certificates: { ...core("certificates"), group: "cert-manager.io" },
  issuers: { ...core("issuers"), group: "cert-manager.io" },
  clusterIssuers: clusterWide("clusterissuers", "cert-manager.io"),
})

export const isCustom = (source: string): source is CustomSource => source.startsWith("custom/")

export function watchedOf(source: AnySource): Watched {
  if (!isCustom(source)) return sources[source]
  const [, group = "", version = "", plural = "", scope] = source.split("/")
  return deepFreeze({ group, version, plural, namespaced: scope === "Namespaced", indexes: ["owner"] })
}

/** One change of an object that a controller watches. */
export interface SourceChange<S extends AnySource = Source> {
  readonly source: S
  readonly key: string
  readonly object: ApiObject | undefined
  readonly before: ApiObject | undefined
}

/** A change, with the ID of the simulation event that caused it. */
export interface CausedChange extends SourceChange<AnySource> {
  readonly cause: EventId
}

/**
 * Everything that a reconcile may read: the time, the informer caches, and the values that earlier reconciles stored
 * (the controller's memory).
 */
export interface View {
  readonly now: Micros
  readonly instant: Instant
  /** When this controller started. Periodic ticks are counted from here. */
  readonly beganAt: Micros
  readonly config: ManagerConfig
  get<T extends ApiObject>(source: AnySource, key: string): T | undefined
  list<T extends ApiObject>(source: Source): readonly T[]
  /** The objects with this value in an index, in key order. */
  by<T extends ApiObject>(source: AnySource, index: IndexName, value: string): readonly T[]
  inNamespace<T extends ApiObject>(source: Source, namespace: string): readonly T[]
  count(source: Source): number
  /** Whether the informer of a custom resource type has synced. */
  hasSynced(source: CustomSource): boolean
  /** Whether any such informer awaits its first list. One that has failed does not count, as it may never sync. */
  isSyncing(): boolean
  /** The value that an earlier reconcile stored under this key. */
  memory<T>(key: string): T | undefined
}

export interface ManagerConfig {
  readonly server: string
  /** The range from which Nodes get their Pod CIDRs, such as "10.244.0.0/16". */
  readonly clusterCidr: string
  /** The controllers that do not run, by name. */
  readonly disabled?: readonly string[]
  /** `--root-ca-file` */
  readonly rootCertificate?: string
  /** The public key of `--service-account-private-key-file`. */
  readonly tokenSigningKey?: string
  /**
   * `authority` is the certificate in `--cluster-signing-cert-file`, and `durationMicros` is
   * `--cluster-signing-duration`.
   */
  readonly signing?: { readonly authority: string; readonly durationMicros?: Micros }
  /** `--node-monitor-period`, `--node-monitor-grace-period` and `--node-startup-grace-period`. */
  readonly nodeMonitor?: { readonly period?: Micros; readonly grace?: Micros; readonly startupGrace?: Micros }
}

/** A server's response. The status is 0 if there was none. */
export interface Reply {
  readonly status: number
  readonly body: Json
  /**
   * Set if a request to a server other than the API server (`Write.server`) failed: that server's error message, or the
   * network error.
   */
  readonly error?: string
}

/**
 * One request that a controller asks to send, which may also be a read. `sees` names the cached object that must
 * reflect the response before the controller reconciles the same work queue key again. If `sees.key` is absent, that is
 * the object in the response.
 */
export interface Write {
  readonly method: "GET" | "POST" | "PUT" | "PATCH" | "DELETE"
  readonly path: string
  readonly body?: Json
  /** "ADDRESS:PORT" of a server other than the API server. Getting no response from it also triggers `refused`. */
  readonly server?: string
  /**
   * Treats the request like a GET: `keep` stores its {@link Reply} whatever the status, and a failure causes no retry.
   * For controllers with their own back-off.
   */
  readonly anyReply?: true
  readonly sees?: { readonly source: AnySource; readonly key?: string }
  /** Sends a PATCH as a JSON merge patch, because custom resources do not support strategic merge. */
  readonly merges?: boolean
  /**
   * The memory key under which a successful response's body is stored for a later reconcile. For a GET, the {@link
   * Reply} is stored whatever its status.
   */
  readonly keep?: string
  /** The Event to record on success. "{name}" is replaced by the name of the object in the response. */
  readonly done?: ControllerEvent
  /**
   * The Events to record if the request is refused. {@link serverMessagePlaceholder} is replaced by the server's
   * message.
   */
  readonly refused?: ControllerEvent | readonly ControllerEvent[]
  /**
   * After a 409 Conflict, the retry waits this long plus up to 100% jitter, instead of the work queue's back-off. For
   * controllers with their own retry loop.
   */
  readonly restMicros?: Micros
}

/**
 * The memory key that is set to true when a create for the work queue key `key` is rejected because its namespace is
 * terminating. A controller that reads it must clear it when the object is gone.
 */
export const namespaceTerminatingKey = (key: string): string => `${key}|closed`

/**
 * In an Event or a request body, this character is replaced by the server's error message. It occurs in no other text.
 */
export const serverMessagePlaceholder = "\u0000"

/** An Event to record, and the component that reports it. */
export interface ControllerEvent {
  readonly component: string
  readonly draft: EventDraft
}

interface SideEffects {
  /** Values to store in memory for later reconciles, by key. null deletes an entry. */
  readonly remember?: Readonly<Record<string, unknown>>
  /** Events to record. A "write" plan records them after its writes have succeeded, and other plans immediately. */
  readonly events?: readonly ControllerEvent[]
  /** Other keys of this controller to queue. */
  readonly wake?: readonly string[]
}

/** The ordering of a plan's writes. By default they are all sent at once. */
interface WriteOrdering {
  /**
   * Starts with one write and doubles the batch while all succeed, since an error that refuses the first is likely to
   * refuse them all.
   */
  readonly slowStart?: true
  /** Sends the writes one at a time, continuing after failures. */
  readonly inTurn?: true
  /** Sent when all of the plan's `writes` have succeeded, before any `stages`. */
  readonly afterwards?: Write
  /** Further batches, each sent once the previous one has succeeded. */
  readonly stages?: readonly (readonly Write[])[]
  /**
   * Sent if one of the plan's `writes` failed, but not if `afterwards` or a later stage did. {@link
   * serverMessagePlaceholder} in its body is replaced by the server's message. The reconcile is still retried with
   * back-off.
   */
  readonly otherwise?: Write
}

/**
 * The result of reconciling a key: send requests ("write"), reconcile again at `until` ("wait"), or do nothing until
 * the next change ("settled"). `because`, `why`, `about` and `read` explain the decision to the user.
 */
export type Plan =
  | ({ readonly type: "write"; readonly writes: readonly Write[]; readonly because: Evidence } & WriteOrdering &
      SideEffects)
  | ({
      readonly type: "wait"
      readonly until: Micros
      readonly why: string
      readonly about?: JsonObject
      readonly read: readonly Read[]
    } & SideEffects)
  | ({ readonly type: "settled" } & SideEffects)

export const settled: Plan = Object.freeze({ type: "settled" })

/**
 * A controller: a pure reconcile function for one work queue key, and the rules for which changes queue ("wake") which
 * keys.
 */
export interface Controller {
  readonly name: string
  /** The service account in kube-system that its requests authenticate as. */
  readonly account: string
  /** The user of its requests, if that is not the service account in `account`. */
  readonly user?: User
  readonly qps: number
  readonly burst: number
  readonly workers: number
  readonly watches: readonly Source[]
  /** The keys to queue for a change. */
  readonly wakes: (change: SourceChange, view: View) => readonly string[]
  /** Like `wakes`, for a controller that watches all custom resources. */
  readonly wakesByCustom?: (change: SourceChange<CustomSource>, view: View) => readonly string[]
  /** Keys whose changes are batched: each is reconciled `micros` after its first change. */
  readonly batching?: { readonly micros: Micros; readonly wakes: Controller["wakes"] }
  /** The initial memory, computed once the caches have synced and before any key is reconciled. */
  readonly begin?: (view: View) => Readonly<Record<string, unknown>>
  readonly reconcile: (key: string, view: View) => Plan
  /**
   * Asserts what must hold for the writes of any plan, given the view that it was made from. Called only in strict
   * runs, which are tests that turn on invariant checks.
   */
  readonly checkWrites?: (key: string, view: View, writes: readonly Write[]) => void
}

/** The maximum number of objects that a plan lists as read when it explains its decision. */
export const readMax = 20

/** Lists the names of the first few objects, with the total if there are more. */
export const listNames = (objects: readonly ApiObject[]): string => {
  const names = objects.slice(0, 5).map(({ metadata }) => metadata.name)
  return objects.length > names.length ? `${names.join(", ")} … (${objects.length})` : names.join(", ")
}

/** Identifies the version of an object that a decision was based on, for the explanation shown to the user. */
export const readOf = ({ kind, metadata }: ApiObject): Read => ({
  kind,
  name: metadata.name,
  revision: metadata.resourceVersion ?? "",
  ...(metadata.namespace ? { namespace: metadata.namespace } : {}),
})
