import { isObject, type Json, type JsonObject } from "../../base/json.ts"

/**
 * How a value is merged and owned. Most types allow one of the three forms; a value without a schema allows all.
 * https://kubernetes.io/docs/reference/using-api/server-side-apply/#merge-strategy
 */
export interface MergeType {
  readonly scalar?: "string" | "numeric" | "boolean" | "untyped"
  readonly list?: ListType
  readonly map?: MapType
}

export interface ListType {
  readonly item: MergeType
  /** An atomic list has one owner and is replaced as a whole. */
  readonly atomic: boolean
  /** The fields that identify an item, sorted. Empty for a set, whose items are scalars. */
  readonly keys: readonly string[]
}

export interface MapType {
  readonly atomic: boolean
  readonly fields: ReadonlyMap<string, FieldType>
  /** The type of all other entries, where the map may have any. */
  readonly others?: MergeType
  /** Fields that are null when they are not set. */
  readonly nullable?: readonly string[]
}

export interface FieldType {
  /** The field's key in a `FieldSet`. */
  readonly element: string
  readonly type: MergeType
  /** The default value of the field when it is a list key and is not set. */
  readonly default?: Json | undefined
}

export const fieldType = (name: string, type: MergeType, byDefault?: Json): [string, FieldType] => [
  name,
  { element: `f:${name}`, type, default: byDefault },
]

export const noFields: MapType["fields"] = new Map()

/** Any value, owned as a whole. */
export const atomicType: MergeType = {
  scalar: "untyped",
  get list() {
    return { item: atomicType, atomic: true, keys: [] }
  },
  get map() {
    return { atomic: true, fields: noFields, others: atomicType }
  },
}

/** Any value: maps merge by key, and lists are atomic. */
export const deducedType: MergeType = {
  scalar: "untyped",
  list: { item: atomicType, atomic: true, keys: [] },
  get map() {
    return { atomic: false, fields: noFields, others: deducedType }
  },
}

export const typeOfEntry = (map: MapType, name: string): MergeType =>
  map.fields.get(name)?.type ?? map.others ?? deducedType

/** The map type of a value whose entries are owned one by one. */
export const granularMap = ({ map }: MergeType, value: Json | undefined): MapType | undefined =>
  isObject(value) && map && !map.atomic ? map : undefined

/** The list type of a value whose items are owned one by one. */
export const associativeList = ({ list }: MergeType, value: Json | undefined): ListType | undefined =>
  Array.isArray(value) && list && !list.atomic ? list : undefined

export const entryOf = (map: JsonObject | undefined, name: string): Json | undefined =>
  map !== undefined && Object.hasOwn(map, name) ? map[name] : undefined

/** The key of a list item in a `FieldSet`. */
export function elementOf({ keys, item: type }: ListType, item: Json): string {
  if (keys.length === 0 || !isObject(item)) return `v:${JSON.stringify(item)}`
  let text = ""
  for (const key of keys) {
    const given = entryOf(item, key)
    const value = given === undefined ? type.map?.fields.get(key)?.default : given
    if (value !== undefined) text += `${text && ","}${JSON.stringify(key)}:${JSON.stringify(value)}`
  }
  return `k:{${text}}`
}

/** The items of a list by their keys. Stored objects may have several items with one key. */
export function itemsByElement(list: ListType, items: readonly Json[]): Map<string, Json[]> {
  const groups = new Map<string, Json[]>()
  for (const item of items) {
    const element = elementOf(list, item)
    const group = groups.get(element)
    if (group) group.push(item)
    else groups.set(element, [item])
  }
  return groups
}
