import { isObject, type Json, type JsonObject } from "../../base/json.ts"
import {
  associativeList,
  elementOf,
  entryOf,
  granularMap,
  itemsByElement,
  typeOfEntry,
  type ListType,
  type MapType,
  type MergeType,
} from "./merge-type.ts"

/** Merges an applied configuration into the live value. Nothing is removed here. */
export function merge(live: Json | undefined, applied: Json, type: MergeType): Json {
  const form = applied ?? live
  const map = granularMap(type, form)
  if (map && isObject(live) && Object.keys(live).length > 0) return mergeMaps(live, (applied ?? {}) as JsonObject, map)
  const list = associativeList(type, form)
  if (list && Array.isArray(live) && live.length > 0) return mergeLists(live, (applied ?? []) as readonly Json[], list)
  return applied
}

function mergeMaps(live: JsonObject, applied: JsonObject, map: MapType): JsonObject {
  const merged = Object.entries(applied).map(([name, value]) => [
    name,
    merge(entryOf(live, name), value, typeOfEntry(map, name)),
  ])
  return { ...live, ...(Object.fromEntries(merged) as JsonObject) }
}

/** Applied items keep the applied order. Other items stay as close as they can to their place in the live list. */
function mergeLists(live: readonly Json[], applied: readonly Json[], list: ListType): Json[] {
  const liveItems = itemsByElement(list, live)
  const liveOrder = live.map((item) => elementOf(list, item))
  const appliedOrder = applied.map((item) => elementOf(list, item))
  const isApplied = new Set(appliedOrder)
  const shared = appliedOrder.filter((element) => liveItems.has(element))
  const done = new Set<string>()
  const merged: Json[] = []
  let [atLive, atApplied, atShared] = [0, 0, 0]
  while (atLive < live.length || atApplied < applied.length) {
    const [liveElement, element] = [liveOrder[atLive], appliedOrder[atApplied]]
    if (liveElement !== undefined && !isApplied.has(liveElement)) {
      merged.push(live[atLive++] as Json)
    } else if (liveElement !== undefined && (done.has(liveElement) || liveElement !== shared[atShared])) {
      // The applied list decides where this item goes.
      atLive++
    } else if (element !== undefined) {
      const matches = liveItems.get(element) ?? []
      merged.push(merge(matches.length === 1 ? matches[0] : undefined, applied[atApplied++] as Json, list.item))
      done.add(element)
      if (element === shared[atShared]) atShared++
    }
  }
  return merged
}
