import type { Instant } from "../../core/base/instant.ts"
import type { ApiObject, Status, WatchEvent } from "../../core/api/meta.ts"
import type { RequestInfo } from "../../core/api/path.ts"
import type { Micros } from "../../core/base/time.ts"
import type { HttpRequest, HttpResponse } from "../../machine/net/http.ts"
import type { TlsHello, WebRequest } from "../../machine/net/web.ts"
import type { Flow } from "../../core/sim/flows.ts"
import type { Evidence } from "../../core/sim/types.ts"
import { isError, type EtcdError } from "../etcd/client.ts"
import type { LeaseId } from "../etcd/key-value.ts"
import type { EtcdRequest, EtcdResponses, WatchRequest } from "../etcd/protocol.ts"
import type { NodeReference } from "./access/node-graph.ts"
import type { RequestStep } from "./access/steps.ts"
import { etcdFailure, type StorageError } from "./etcd-failure.ts"
import type { WatchPlan } from "./cache/watchers.ts"
import type { Cost } from "./load/costs.ts"

/**
 * A call to the API server, yielded by the generator that serves a request. Such a generator is called a flow (see
 * `core/sim/flows.ts`), and it is resumed with the call's result.
 */
export type ServerCall =
  | { readonly type: "etcd"; readonly request: UnaryEtcdRequest }
  /** Waits for a CPU. See {@link work}. */
  | { readonly type: "work"; readonly cost: Cost }
  /** Returns the object at a key in the watch cache, or null. */
  | { readonly type: "cached"; readonly key: string }
  /** Returns the cached objects with this key prefix, in key order. */
  | { readonly type: "cached list"; readonly from: string }
  /** Waits until the watch cache is filled and has reached a revision. */
  | { readonly type: "until"; readonly revision: number }
  /** Returns the watch cache's current revision. */
  | { readonly type: "cache revision" }
  /** Returns why the server cannot decrypt all the values with this key prefix, or null. */
  | { readonly type: "unreadable"; readonly from: string }
  /** Returns the number of Pods in the cluster and the maximum that the simulation allows. */
  | { readonly type: "pod room" }
  /** The RBAC objects in the watch cache. */
  | { readonly type: "policy" }
  /** Whether a Pod on a node refers to an object. */
  | { readonly type: "used on node"; readonly reference: NodeReference }
  /** Adds a decision to the request's audit entry. */
  | { readonly type: "step"; readonly step: RequestStep }
  /** The text of `/metrics`. */
  | { readonly type: "metrics" }
  | { readonly type: "instant" }
  | { readonly type: "uid" }
  /** Records why a decision was made, for the web page's "Why?" explanations. It does not affect the request. */
  | { readonly type: "explain"; readonly evidence: Evidence }
  /** Returns the etcd lease to attach new Events to. */
  | { readonly type: "event lease" }
  /** Deletes the objects in parallel, each in a flow of its own, and returns all results in the same order. */
  | { readonly type: "remove all"; readonly removals: readonly Removal[] }
  /** Forwards a request to a kubelet. Returns the response, the head of a stream, or an error. */
  | {
      readonly type: "kubelet"
      readonly address: string
      readonly port: number
      readonly method: HttpRequest["method"]
      readonly path: string
      /** Set if the server asks in place of metrics-server. */
      readonly scrapeTimeout?: Micros
    }
  /** Sends an HTTP request to a Pod. Returns its response, or `{ error }`. */
  | {
      readonly type: "backend"
      readonly address: string
      readonly port: number
      readonly request: WebRequest | TlsHello
      /** An ID and a timeout for this call. Set if one flow makes several such calls. */
      readonly call?: { readonly id: string; readonly timeout: Micros }
    }
  /** Whether `orrery serve` calls webhooks on its own machine; null in other clusters. */
  | { readonly type: "local webhooks" }
  /** Calls such a webhook. Returns its response, or `{ error }`. */
  | { readonly type: "local webhook"; readonly id: string; readonly request: LocalWebhookRequest }
  /** Reads one path from several kubelets in parallel, and returns all responses in the same order. */
  | { readonly type: "ask all"; readonly kubelets: readonly KubeletAddress[]; readonly path: string }
  /** Sends `head` to the client, then connects the client's stream to the kubelet's. */
  | { readonly type: "join"; readonly head: HttpResponse }
  | { readonly type: "watch"; readonly plan: WatchPlan; readonly initial: readonly WatchEvent[] }

export type LocalWebhookRequest = {
  readonly url: string
  /** PEM. If it is empty, the system's authorities are trusted. */
  readonly caBundle: string
  readonly body: string
  readonly timeoutSeconds: number
}

/** The address of a kubelet's server. */
export interface KubeletAddress {
  readonly address: string
  readonly port: number
}

/** One object that a deletecollection request deletes. */
export interface Removal {
  readonly key: string
  readonly name: string
}

export type UnaryEtcdRequest = Exclude<EtcdRequest, WatchRequest>
export type RequestFlow<T> = Flow<ServerCall, T>

/** A result that is available immediately, or a flow that computes it. */
export type MaybeFlow<T> = T | RequestFlow<T>

/** Runs the step if it is a flow, and returns its result. */
export function* runStep<T>(step: MaybeFlow<T>): RequestFlow<T> {
  return isFlow(step) ? yield* step : step
}

export const isFlow = <T>(step: MaybeFlow<T>): step is RequestFlow<T> =>
  typeof step === "object" && step !== null && Symbol.iterator in step

/** The arguments of a request's flow. */
export interface RequestArgs {
  readonly request: HttpRequest
  readonly info: RequestInfo
}

/** Sends a request to etcd. Errors and timeouts are returned as a Status. */
export function* callEtcd<R extends UnaryEtcdRequest>(request: R): RequestFlow<EtcdResponses[R["type"]] | Status> {
  const response = (yield { type: "etcd", request }) as EtcdResponses[R["type"]] | EtcdError
  return isError(response) ? etcdFailure(response) : response
}

/** Like {@link callEtcd}, but returns etcd's own error for callers that distinguish errors. */
export function* callEtcdRaw<R extends UnaryEtcdRequest>(
  request: R,
): RequestFlow<EtcdResponses[R["type"]] | StorageError> {
  return (yield { type: "etcd", request }) as EtcdResponses[R["type"]] | EtcdError
}

/** Pays for a request, which takes time only if the server is behind. Returns a Status if the request timed out. */
export function* work(cost: Cost): RequestFlow<Status | undefined> {
  const outcome = (yield { type: "work", cost }) as Micros | Status
  if (typeof outcome !== "number") return outcome
  if (outcome > 0) yield { type: "sleep", micros: outcome }
  return undefined
}

export function* cached(key: string): RequestFlow<ApiObject | undefined> {
  return ((yield { type: "cached", key }) as ApiObject | null) ?? undefined
}

export interface CachedList {
  readonly revision: number
  readonly objects: readonly ApiObject[]
  /** Set if objects are missing because the server cannot decrypt them. */
  readonly error?: string
}

export function* cachedList(from: string): RequestFlow<CachedList> {
  return (yield { type: "cached list", from }) as CachedList
}

export function* unreadable(from: string): RequestFlow<string | null> {
  return (yield { type: "unreadable", from }) as string | null
}

export function* cacheRevision(): RequestFlow<number> {
  return (yield { type: "cache revision" }) as number
}

/** Waits for the watch cache to reach a revision. Returns a Status on failure. */
export function* untilFresh(revision: number): RequestFlow<Status | undefined> {
  return ((yield { type: "until", revision }) as Status | null) ?? undefined
}

export function* recordStep(step: RequestStep): RequestFlow<void> {
  yield { type: "step", step: Object.freeze(step) }
}

export function* instantNow(): RequestFlow<Instant> {
  return (yield { type: "instant" }) as Instant
}

export function* newUid(): RequestFlow<string> {
  return (yield { type: "uid" }) as string
}

export function* eventLease(): RequestFlow<LeaseId | Status> {
  return (yield { type: "event lease" }) as LeaseId | Status
}
