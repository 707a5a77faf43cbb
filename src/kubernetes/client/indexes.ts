import { prefixEnd, type Table } from "../../core/base/table.ts"
import { controllerOf, keyOf, type ApiObject } from "../../core/api/meta.ts"

/**
 * The name of a secondary index on an informer cache. Actor state stores only the name; the index functions are below.
 */
export type IndexName = keyof typeof rules

const rules = {
  /** By the uid of each owner. */
  owner: ({ metadata }: ApiObject): readonly string[] => metadata.ownerReferences?.map(({ uid }) => uid) ?? [],
  /** Objects without a controller, by namespace. */
  unmanaged: (object: ApiObject): readonly string[] => (controllerOf(object) ? [] : [object.metadata.namespace ?? ""]),
  /** Pods by the node that they are bound to. */
  node: (object: ApiObject): readonly string[] => {
    const { nodeName } = (object as ApiObject & { readonly spec?: { readonly nodeName?: string } }).spec ?? {}
    return nodeName ? [nodeName] : []
  },
}

/** All indexes of a cache in one table, keyed by index name, indexed value and object key. */
export type Indexed = Table<string, ApiObject>

const separator = "\n"
const indexPrefix = (name: IndexName, value: string): string => `${name}${separator}${value}${separator}`

function indexKeysOf(names: readonly IndexName[], object: ApiObject | undefined): string[] {
  return object
    ? names.flatMap((name) => rules[name](object).map((value) => indexPrefix(name, value) + keyOf(object)))
    : []
}

/** Brings the indexes up to date with a change of one object. */
export function reindex(
  indexed: Indexed,
  names: readonly IndexName[],
  before: ApiObject | undefined,
  now: ApiObject | undefined,
): void {
  if (names.length === 0) return
  const indexKeys = indexKeysOf(names, now)
  for (const old of indexKeysOf(names, before)) if (!indexKeys.includes(old)) indexed.delete(old)
  if (now) for (const each of indexKeys) indexed.set(each, now)
}

/** The objects that the index `name` lists under `value`, ordered by object key. */
export function objectsBy(indexed: Indexed, name: IndexName, value: string): readonly ApiObject[] {
  const prefix = indexPrefix(name, value)
  return indexed.values(prefix, prefixEnd(prefix))
}
