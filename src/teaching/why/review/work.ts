// The objects that a learner has created or changed during a task.
import type { ApiObject } from "../../../core/api/meta.ts"
import { listAt, textAt, valueAt } from "../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Cause, Reason } from "../../diagnosis/cause.ts"
import type { ClusterSnapshot } from "../../diagnosis/facts/snapshot.ts"
import type { Values } from "../../diagnosis/phrases.ts"
import { keyOf, sinceOf } from "../../diagnosis/rule.ts"

export interface ReviewContext extends ClusterSnapshot {
  /** When the task began. */
  readonly since: Micros
}

/** Finds one kind of change that the API server accepts, and that does not do what it appears to. */
export type ObjectRule = (object: ApiObject, ctx: ReviewContext) => readonly Reason[]

export const workloadResources = [
  "deployments",
  "statefulsets",
  "daemonsets",
  "replicasets",
  "jobs",
  "cronjobs",
  "pods",
]

const reviewedResources = [
  ...workloadResources,
  "clusterrolebindings",
  "clusterroles",
  "configmaps",
  "horizontalpodautoscalers",
  "ingresses",
  "networkpolicies",
  "persistentvolumeclaims",
  "poddisruptionbudgets",
  "priorityclasses",
  "rolebindings",
  "roles",
  "secrets",
  "serviceaccounts",
  "services",
  "validatingadmissionpolicies",
  "validatingadmissionpolicybindings",
]

const isRecent = (time: string, ctx: ReviewContext): boolean => (sinceOf(ctx, time) ?? 0) > ctx.since

export const isNew = ({ metadata }: ApiObject, ctx: ReviewContext): boolean =>
  isRecent(metadata.creationTimestamp ?? "", ctx)

/** The entries of `managedFields` that a learner's tools have written during the task. */
export const recentWrites = (object: ApiObject, ctx: ReviewContext): readonly JsonObject[] =>
  listAt(object, "metadata", "managedFields").filter(
    (entry) => /^(kubectl|helm|curl)/.test(textAt(entry, "manager")) && isRecent(textAt(entry, "time"), ctx),
  )

export function changedObjects(ctx: ReviewContext): readonly ApiObject[] {
  return reviewedResources
    .flatMap((plural) => ctx.list(plural) as readonly ApiObject[])
    .filter((object) => recentWrites(object, ctx).length > 0)
}

/** A reason about an object. Its message can use `kind` and `name`. */
export const remark = (cause: Cause, object: ApiObject, about: Values = {}): Reason =>
  cause({ kind: object.kind, name: object.metadata.name, ...about }, keyOf(object))

/** A Pod itself, or the Pod template of a workload. */
export const podTemplateOf = (object: ApiObject): Json | undefined =>
  object.kind === "Pod"
    ? object
    : (valueAt(object, ["spec", "template"]) ?? valueAt(object, ["spec", "jobTemplate", "spec", "template"]))

export const containersOf = (template: Json | undefined): readonly JsonObject[] =>
  ["initContainers", "containers"].flatMap((field) => listAt(template, "spec", field))

/** The values of all fields with one of these names, at any depth. A list gives its items. */
export function valuesNamed(json: Json | undefined, ...fields: readonly string[]): readonly Json[] {
  if (Array.isArray(json)) return (json as readonly Json[]).flatMap((item) => valuesNamed(item, ...fields))
  return Object.entries(isObject(json) ? json : {}).flatMap(([key, value]) =>
    fields.includes(key) ? value : valuesNamed(value, ...fields),
  )
}

export function keysAt(json: Json | undefined, ...path: readonly string[]): readonly string[] {
  const value = valueAt(json, path)
  return isObject(value) ? Object.keys(value) : []
}
