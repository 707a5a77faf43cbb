import { isMap, keyValue, patchMarker } from "./patch-schema.ts"
import type { Values } from "./patch-schema.ts"

/** An item's identity: the value of its merge key, or the scalar itself. */
const identity = (item: unknown, mergeKey: string): unknown =>
  mergeKey ? (isMap(item) ? item[mergeKey] : undefined) : item

function positionIn(list: Values, item: unknown, mergeKey: string): number {
  const expected = identity(item, mergeKey)
  return list.findIndex((other) => identity(other, mergeKey) === expected)
}

export const isDeletion = (item: unknown): boolean => isMap(item) && item[patchMarker] === "delete"

/** Sorts `items` by their position in `order`, with deletions last. */
export function inOrderOf(items: Values, order: Values, mergeKey: string): unknown[] {
  if (mergeKey) for (const item of [...items, ...order]) keyValue(item, mergeKey)
  const kept = mergeKey ? items.filter((item) => !isDeletion(item)) : items
  const deleted = mergeKey ? items.filter(isDeletion) : []
  const placed = kept.map((item) => ({ item, place: positionIn(order, item, mergeKey) }))
  return [...placed.sort((a, b) => a.place - b.place).map(({ item }) => item), ...deleted]
}

/** Splits `items` into those that are in `by` and the rest. */
function partition(items: Values, by: Values, mergeKey: string): [present: unknown[], absent: unknown[]] {
  if (mergeKey) for (const item of items) keyValue(item, mergeKey)
  const present = (item: unknown): boolean => positionIn(by, item, mergeKey) >= 0
  return [items.filter(present), items.filter((item) => !present(item))]
}

/**
 * Orders a merged list. The patch's items follow `patchOrder` and the server-only items follow `serverOrder`. They are
 * interleaved so that each server item stays before the patch items that it preceded on the server. Upstream: "preserve
 * order in strategic merge patch".
 */
export function interleave(merged: Values, patchOrder: Values, serverOrder: Values, mergeKey: string): unknown[] {
  const [patchItems, serverOnlyItems] = partition(merged, patchOrder, mergeKey)
  const right = inOrderOf(patchItems, patchOrder, mergeKey)
  const left = inOrderOf(serverOnlyItems, serverOrder, mergeKey)
  const interleaved: unknown[] = []
  for (let i = 0, j = 0; i < left.length || j < right.length;) {
    if (i >= left.length) interleaved.push(right[j++])
    else if (j >= right.length) interleaved.push(left[i++])
    else {
      const [l, r] = [positionIn(serverOrder, left[i], mergeKey), positionIn(serverOrder, right[j], mergeKey)]
      interleaved.push(l >= 0 && r >= 0 && l < r ? left[i++] : right[j++])
    }
  }
  return interleaved
}
