import type { Json, JsonObject, Plain } from "../base/json.ts"

/**
 * The fields of every Kubernetes object. Concrete kinds add their own, and {@link fieldsOf} reads those of an unknown
 * kind. Shared objects are frozen, so only a mutable copy (a draft, see draft.ts) may be modified.
 */
export type ApiObject = {
  apiVersion: string
  kind: string
  metadata: ObjectMeta
}

/**
 * Object metadata. The server sets uid, resourceVersion, creationTimestamp and generation. `name` is "" until it is
 * generated from generateName.
 */
export type ObjectMeta = {
  name: string
  generateName?: string
  namespace?: string
  selfLink?: string
  uid?: string
  /** An etcd revision in decimal. Compare it only for equality. */
  resourceVersion?: string
  generation?: number
  /** RFC 3339 in whole seconds, like all timestamps in metadata (see instant.ts). */
  creationTimestamp?: string
  deletionTimestamp?: string
  deletionGracePeriodSeconds?: number
  labels?: Record<string, string>
  annotations?: Record<string, string>
  ownerReferences?: OwnerReference[]
  finalizers?: string[]
  managedFields?: ManagedFieldsEntry[]
}

export type OwnerReference = {
  apiVersion: string
  kind: string
  name: string
  uid: string
  controller?: boolean
  blockOwnerDeletion?: boolean
}

export type ManagedFieldsEntry = {
  manager?: string
  operation?: string
  apiVersion?: string
  time?: string
  fieldsType?: string
  fieldsV1?: JsonObject
  subresource?: string
}

export type ListMeta = {
  resourceVersion?: string
  continue?: string
  remainingItemCount?: number
  selfLink?: string
}

export type List<T> = {
  apiVersion: string
  kind: string
  metadata: ListMeta
  items: T[]
}

export type WatchEventType = "ADDED" | "MODIFIED" | "DELETED" | "BOOKMARK" | "ERROR"

/** One watch event. It carries an object, a bookmark (an object with only a resourceVersion) or a Status. */
export interface WatchEvent<T = ApiObject> {
  type: WatchEventType
  object: T
}

/**
 * The response for an error, and for a successful delete that does not return the object. status.ts has the
 * constructors.
 */
export type Status = {
  kind: "Status"
  apiVersion: "v1"
  metadata: ListMeta
  status: "Success" | "Failure"
  message?: string
  reason?: StatusReason
  details?: StatusDetails
  code?: number
}

export type StatusDetails = {
  name?: string
  group?: string
  kind?: string
  uid?: string
  causes?: StatusCause[]
  retryAfterSeconds?: number
}

export type StatusCause = {
  reason?: string
  message?: string
  field?: string
}

export type StatusReason =
  | "Unauthorized"
  | "Forbidden"
  | "NotFound"
  | "AlreadyExists"
  | "Conflict"
  | "Gone"
  | "Invalid"
  | "ServerTimeout"
  | "StoreReadError"
  | "Timeout"
  | "TooManyRequests"
  | "BadRequest"
  | "MethodNotAllowed"
  | "NotAcceptable"
  | "RequestEntityTooLarge"
  | "UnsupportedMediaType"
  | "InternalError"
  | "Expired"
  | "ServiceUnavailable"

export interface GroupResource {
  group: string
  resource: string
}

export type GroupKind = {
  group: string
  kind: string
}

export type GroupVersionKind = GroupKind & {
  version: string
}

/** `T` as the server returns it, with metadata always present. The types of kubernetes-models make it optional. */
export type Served<T> = Plain<Omit<T, "metadata" | "apiVersion" | "kind">> & ApiObject

/** "apps/v1" → group "apps", version "v1"; "v1" → the core group "". */
export function parseApiVersion(apiVersion: string): { group: string; version: string } {
  const slash = apiVersion.indexOf("/")
  return slash < 0
    ? { group: "", version: apiVersion }
    : { group: apiVersion.slice(0, slash), version: apiVersion.slice(slash + 1) }
}

/** The inverse of {@link parseApiVersion}. */
export const apiVersionOf = (group: string, version: string): string => (group ? `${group}/${version}` : version)

/** A resource as error messages name it: "deployments.apps", or "pods" in the core group. */
export const groupResourceText = ({ group, resource }: GroupResource): string =>
  group ? `${resource}.${group}` : resource

/** The object's fields by name, for code that does not know its kind. */
export const fieldsOf = (object: ApiObject): Record<string, Json | undefined> => object

/** The object's key in caches and queues: "namespace/name", or "name" without a namespace. */
export const keyOf = ({ metadata }: ApiObject): string =>
  metadata.namespace ? `${metadata.namespace}/${metadata.name}` : metadata.name

/** The owner that manages the object, if there is one (at most one reference has `controller: true`). */
export const controllerOf = ({ metadata }: ApiObject): OwnerReference | undefined =>
  metadata.ownerReferences?.find((owner) => owner.controller)
