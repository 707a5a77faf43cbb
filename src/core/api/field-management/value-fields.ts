import { isObject, type Json, type JsonObject } from "../../base/json.ts"
import { emptyBuilder, hasChildren, isMember, leaf, selfKey, union, type FieldSet } from "./field-set.ts"
import { associativeList, elementOf, granularMap, itemsByElement, typeOfEntry, type MergeType } from "./merge-type.ts"

// Conversions between a value and the set of its fields.

/** The fields that a configuration sets. A declared struct that has fields is not itself a member. */
export function fieldsIn(value: Json, type: MergeType): FieldSet | undefined {
  const [map, list] = [granularMap(type, value), associativeList(type, value)]
  let builder = emptyBuilder()
  if (map) {
    for (const [name, item] of Object.entries(value as JsonObject)) {
      const below = fieldsIn(item, typeOfEntry(map, name))
      const isOwned = !map.fields.has(name) || item === null || (isObject(item) && Object.keys(item).length === 0)
      builder = builder.with(`f:${name}`, isOwned ? union(below, leaf) : below)
    }
  } else if (list) {
    for (const [element, items] of itemsByElement(list, value as readonly Json[]))
      builder = builder.with(element, items.length > 1 ? leaf : union(fieldsIn(items[0] as Json, list.item), leaf))
  } else return value === null && (type.map ?? type.list)?.atomic === false ? undefined : leaf
  return builder.build(false)
}

/** The value without the members of `set`. A map or list that loses everything becomes null. */
export function withoutFields(value: Json, type: MergeType, set: FieldSet | undefined): Json {
  if (set === undefined || !hasChildren(set)) return value
  const [map, list] = [granularMap(type, value), associativeList(type, value)]
  if (map) {
    const kept = Object.entries(value as JsonObject)
      .filter(([name]) => !isMember(set[`f:${name}`]))
      .map(([name, item]) => [name, withoutFields(item, typeOfEntry(map, name), set[`f:${name}`])])
    return kept.length > 0 ? (Object.fromEntries(kept) as JsonObject) : null
  }
  if (!list) return value
  const kept = (value as readonly Json[]).flatMap((item) => {
    const below = set[elementOf(list, item)]
    return isMember(below) ? [] : [withoutFields(item, list.item, below)]
  })
  return kept.length > 0 ? kept : null
}

function typeAt(type: MergeType, element: string): MergeType | undefined {
  return element.startsWith("f:") ? type.map && typeOfEntry(type.map, element.slice(2)) : type.list?.item
}

/** The set plus every declared field that has a member below it. */
export function withParents(set: FieldSet | undefined, type: MergeType | undefined): FieldSet | undefined {
  if (set === undefined || type === undefined || !hasChildren(set)) return set
  let builder = emptyBuilder()
  for (const [element, child] of Object.entries(set)) {
    if (element === selfKey) continue
    const below = withParents(child, typeAt(type, element))
    const isDeclared = element.startsWith("f:") && type.map?.fields.has(element.slice(2))
    builder = builder.with(element, isDeclared ? union(below, leaf) : below)
  }
  return builder.build(isMember(set))
}

/** After a schema has made a map or list atomic, the owner of a part of it owns all of it. */
export function fittedTo(set: FieldSet, type: MergeType | undefined): FieldSet {
  if (type === undefined || !hasChildren(set)) return set
  if ((type.map ?? type.list)?.atomic) return leaf
  let builder = emptyBuilder()
  for (const [element, child] of Object.entries(set))
    if (element !== selfKey) builder = builder.with(element, fittedTo(child, typeAt(type, element)))
  return builder.build(isMember(set)) ?? leaf
}
