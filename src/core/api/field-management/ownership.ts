import type { Json } from "../../base/json.ts"
import { compare, type Comparison } from "./compare.ts"
import { difference, intersection, union, within, without, type FieldSet } from "./field-set.ts"
import type { MergeType } from "./merge-type.ts"
import { merge } from "./merge.ts"
import { fieldsIn, withoutFields, withParents } from "./value-fields.ts"

// The rules of field ownership. https://kubernetes.io/docs/reference/using-api/server-side-apply/#field-management

/** A manager's fields, as paths in one version of the kind. */
export interface Owner {
  readonly apiVersion: string
  readonly fieldsV1: FieldSet
}

/** The kind and the part of it that a request writes. */
export interface Scope {
  readonly apiVersion: string
  /** Undefined for a version that no longer exists. */
  typeIn(apiVersion: string): MergeType | undefined
  convert(value: Json, from: string, to: string): Json
  /** Subtrees that the request cannot change, and therefore cannot own. */
  readonly ignored: FieldSet | undefined
  /** If set, the only subtrees that it can change. */
  readonly only?: FieldSet | undefined
}

export interface Conflict<T> {
  readonly owner: T
  readonly fields: FieldSet
}

export interface Transfer<T> {
  /** The fields that the write added or changed. */
  readonly changed: FieldSet | undefined
  /** The owners, without the fields that were changed or removed. */
  readonly owners: T[]
  /** The changed fields that had an owner. */
  readonly conflicts: readonly Conflict<T>[]
}

/** The fields that owners lose in a change from `live` to `next`. */
export function transfer<T extends Owner>(scope: Scope, live: Json, next: Json, before: readonly T[]): Transfer<T> {
  const own = compareIn(scope, scope.apiVersion, live, next)
  const owners: T[] = []
  const conflicts: Conflict<T>[] = []
  for (const owner of before) {
    const comparison = owner.apiVersion === scope.apiVersion ? own : compareIn(scope, owner.apiVersion, live, next)
    if (!comparison) continue
    const fields = intersection(comparison.changed, owner.fieldsV1)
    if (fields) conflicts.push({ owner, fields })
    const fieldsV1 = difference(difference(owner.fieldsV1, fields), comparison.removed)
    if (fieldsV1) owners.push(fieldsV1 === owner.fieldsV1 ? owner : { ...owner, fieldsV1 })
  }
  return { changed: own?.changed, owners, conflicts }
}

function compareIn(scope: Scope, version: string, live: Json, next: Json): Comparison | undefined {
  const { apiVersion, ignored, only } = scope
  const type = scope.typeIn(version)
  if (!type) return undefined
  const all = compare(scope.convert(live, apiVersion, version), scope.convert(next, apiVersion, version), type, ignored)
  return only ? { changed: within(all.changed, only), removed: within(all.removed, only) } : all
}

export interface Applied<T> extends Transfer<T> {
  readonly object: Json
  /** The fields that the applier owns from now on. */
  readonly fields: FieldSet | undefined
}

/**
 * Merges a configuration into the live object and removes the fields that only its applier's `previous` configuration
 * held. The caller refuses the result if it has conflicts and is not forced.
 */
export function applyConfiguration<T extends Owner>(
  scope: Scope,
  live: Json,
  configuration: Json,
  previous: Owner | undefined,
  others: readonly T[],
): Applied<T> {
  const { apiVersion, ignored, only } = scope
  const type = scope.typeIn(apiVersion) as MergeType
  const mentioned = fieldsIn(configuration, type)
  const fields = without(only ? within(mentioned, only) : mentioned, ignored)
  const merged = merge(live, configuration, type)
  const owners = mentioned ? [...others, { apiVersion, fieldsV1: mentioned }] : others
  const object = previous ? prune(scope, merged, previous, owners) : merged
  return { ...transfer(scope, live, object, others), object, fields }
}

function prune(scope: Scope, merged: Json, previous: Owner, owners: readonly Owner[]): Json {
  const type = scope.typeIn(previous.apiVersion)
  if (!type) return merged
  const whole = scope.convert(merged, scope.apiVersion, previous.apiVersion)
  const dropped = withParents(previous.fieldsV1, type)
  let pruned = withoutFields(whole, type, dropped)
  // Each version's owners get their fields back, in the form of that version.
  for (const version of new Set([previous.apiVersion, ...owners.map(({ apiVersion }) => apiVersion)])) {
    const typeThere = scope.typeIn(version)
    if (!typeThere) continue
    const owned = owners
      .filter(({ apiVersion }) => apiVersion === version)
      .reduce<FieldSet | undefined>((all, { fieldsV1 }) => union(all, fieldsV1), undefined)
    const wholeThere = scope.convert(merged, scope.apiVersion, version)
    const missing = missingFrom(wholeThere, scope.convert(pruned, previous.apiVersion, version), typeThere)
    const restored = withoutFields(wholeThere, typeThere, difference(missing, withParents(owned, typeThere)))
    pruned = scope.convert(restored, version, previous.apiVersion)
  }
  // Fields that never had an owner, such as defaults, stay as long as their parent does.
  const result = withoutFields(whole, type, intersection(missingFrom(whole, pruned, type), dropped))
  return scope.convert(result, previous.apiVersion, scope.apiVersion)
}

const missingFrom = (whole: Json, part: Json, type: MergeType): FieldSet | undefined =>
  difference(withParents(fieldsIn(whole, type), type), withParents(fieldsIn(part, type), type))
