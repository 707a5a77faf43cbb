import { equalJson, isObject, type Json, type JsonObject } from "../../base/json.ts"
import { emptyBuilder, leaf, union, type FieldSet } from "./field-set.ts"
import {
  associativeList,
  deducedType,
  entryOf,
  granularMap,
  itemsByElement,
  type ListType,
  type MapType,
  type MergeType,
} from "./merge-type.ts"

export interface Comparison {
  /** Fields that were added or have another value. */
  readonly changed: FieldSet | undefined
  readonly removed: FieldSet | undefined
}

const same: Comparison = { changed: undefined, removed: undefined }
const changedLeaf: Comparison = { changed: leaf, removed: undefined }
const removedLeaf: Comparison = { changed: undefined, removed: leaf }

/** The fields in which two versions of a value differ. The leaves of `ignored` are skipped. */
export function compare(
  before: Json | undefined,
  after: Json | undefined,
  type: MergeType,
  ignored?: FieldSet,
): Comparison {
  if (before === after || ignored === leaf) return same
  const map = granularMap(type, after) ?? granularMap(type, before)
  const list = map ? undefined : (associativeList(type, after) ?? associativeList(type, before))
  const children = map ? compareMaps(before, after, map, ignored) : list ? compareLists(before, after, list) : same
  if (before === undefined) return withSelf(children, changedLeaf)
  if (after === undefined) return withSelf(children, removedLeaf)
  if (!map && !list) return equalJson(before, after) ? same : changedLeaf
  // A map or list compared with another kind of value: null counts as an empty one, unless nothing else differs.
  if (isObject(before) === isObject(after) && Array.isArray(before) === Array.isArray(after)) return children
  return children !== same && (before === null || after === null) ? children : withSelf(children, changedLeaf)
}

const withSelf = (children: Comparison, self: Comparison): Comparison =>
  children === same
    ? self
    : { changed: union(children.changed, self.changed), removed: union(children.removed, self.removed) }

/** Collects the comparisons of the children of one value. */
class Children {
  #changed = emptyBuilder()
  #removed = this.#changed

  add(element: string, { changed, removed }: Comparison): void {
    this.#changed = this.#changed.with(element, changed)
    this.#removed = this.#removed.with(element, removed)
  }

  result(): Comparison {
    const [changed, removed] = [this.#changed.build(false), this.#removed.build(false)]
    return changed || removed ? { changed, removed } : same
  }
}

function compareMaps(before: Json | undefined, after: Json | undefined, map: MapType, ignored?: FieldSet): Comparison {
  const from = isObject(before) ? before : undefined
  const to = isObject(after) ? after : undefined
  const children = new Children()
  for (const name in to) compareEntry(name, from, to, map, ignored, children)
  for (const name in from) if (entryOf(to, name) === undefined) compareEntry(name, from, to, map, ignored, children)
  if (map.nullable && !(from && to))
    for (const name of map.nullable)
      if (entryOf(from ?? to, name) === undefined) compareEntry(name, from, to, map, ignored, children)
  return children.result()
}

function compareEntry(
  name: string,
  from: JsonObject | undefined,
  to: JsonObject | undefined,
  map: MapType,
  ignored: FieldSet | undefined,
  children: Children,
): void {
  let before = entryOf(from, name)
  let after = entryOf(to, name)
  if ((before === undefined || after === undefined) && map.nullable?.includes(name)) {
    if (from) before ??= null
    if (to) after ??= null
  }
  if (before === after) return
  const field = map.fields.get(name)
  const element = field?.element ?? `f:${name}`
  children.add(element, compare(before, after, field?.type ?? map.others ?? deducedType, ignored?.[element]))
}

function compareLists(before: Json | undefined, after: Json | undefined, list: ListType): Comparison {
  if (equalJson(before, after)) return same
  const from = itemsByElement(list, Array.isArray(before) ? before : [])
  const to = itemsByElement(list, Array.isArray(after) ? after : [])
  const children = new Children()
  for (const [element, items] of to) children.add(element, compareItems(from.get(element) ?? [], items, list.item))
  for (const [element, items] of from) if (!to.has(element)) children.add(element, compareItems(items, [], list.item))
  return children.result()
}

/** Items that share a key are owned together, as one leaf. */
function compareItems(before: readonly Json[], after: readonly Json[], type: MergeType): Comparison {
  if (before.length <= 1 && after.length <= 1) return compare(before[0], after[0], type)
  if (before.length > 1 && after.length > 1) return equalJson(before, after) ? same : changedLeaf
  return before.length > 1
    ? withSelf(compare(undefined, after[0], type), removedLeaf)
    : withSelf(compare(before[0], undefined, type), changedLeaf)
}
