import type { Table } from "../../core/base/table.ts"
import { endOf, type KeyRange } from "./key-value.ts"

/**
 * Maps keys to their watchers. The key space is split wherever a watched range starts or ends. Each segment, indexed by
 * its first key, lists the watchers that cover it, so finding a key's watchers takes one lookup. etcd uses an interval
 * tree.
 */
export type WatchIndex = Table<string, readonly number[]>

/** The watchers of a key, in the order in which they were added. */
export const watchersOf = (index: WatchIndex, key: string): readonly number[] => index.atOrBelow(key)?.[1] ?? noWatchers

const noWatchers: readonly number[] = Object.freeze([])

export function addWatcher(index: WatchIndex, range: KeyRange, watcher: number): void {
  const end = endOf(range)
  cutAt(index, range.key)
  if (end !== undefined) cutAt(index, end)
  for (const key of index.keys(range.key, end)) {
    index.set(key, Object.freeze([...(index.get(key) as readonly number[]), watcher]))
  }
}

/** Removes `watcher`. The range must be the one that it was added with. */
export function removeWatcher(index: WatchIndex, range: KeyRange, watcher: number): void {
  const end = endOf(range)
  for (const key of index.keys(range.key, end)) {
    index.set(key, Object.freeze((index.get(key) as readonly number[]).filter((other) => other !== watcher)))
  }
  joinAt(index, range.key)
  if (end !== undefined) joinAt(index, end)
}

function cutAt(index: WatchIndex, key: string): void {
  if (!index.has(key)) index.set(key, watchersOf(index, key))
}

/** Merges a segment into the previous one if they have the same watchers. */
function joinAt(index: WatchIndex, key: string): void {
  const watchers = index.get(key)
  if (!watchers) return
  index.delete(key)
  const before = watchersOf(index, key)
  if (before.length !== watchers.length || before.some((watcher, i) => watcher !== watchers[i]))
    index.set(key, watchers)
}
