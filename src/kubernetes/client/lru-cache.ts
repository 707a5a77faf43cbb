import { Table } from "../../core/base/table.ts"

/** An LRU cache, like client-go's. Values must be frozen. */
export interface LruCache<V> {
  readonly max: number
  next: number
  readonly entries: Table<string, { readonly sequence: number; readonly value: V }>
  /** Keys by sequence number, least recently used first. */
  readonly order: Table<number, string>
}

export const emptyLruCache = <V>(max: number): LruCache<V> => ({
  max,
  next: 1,
  entries: new Table(),
  order: new Table(),
})

/** Returns a key's value and marks it as recently used. */
export function lruGet<V>(cache: LruCache<V>, key: string): V | undefined {
  const known = cache.entries.get(key)
  if (known) lruSet(cache, key, known.value)
  return known?.value
}

/** Stores a value, and evicts the least recently used entry if the cache is full. */
export function lruSet<V>(cache: LruCache<V>, key: string, value: V): void {
  const known = cache.entries.get(key)
  if (known) cache.order.delete(known.sequence)
  const sequence = cache.next++
  cache.entries.set(key, Object.freeze({ sequence, value }))
  cache.order.set(sequence, key)
  const oldest = cache.entries.size > cache.max ? cache.order.first() : undefined
  if (!oldest) return
  cache.order.delete(oldest[0])
  cache.entries.delete(oldest[1])
}
