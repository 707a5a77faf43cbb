import { Table } from "../base/table.ts"

/** An LRU cache, like client-go's. Values must be frozen. */
export interface Recent<V> {
  readonly max: number
  next: number
  readonly entries: Table<string, { readonly place: number; readonly value: V }>
  /** Keys by sequence number, least recently used first. */
  readonly order: Table<number, string>
}

export const emptyRecent = <V>(max: number): Recent<V> => ({ max, next: 1, entries: new Table(), order: new Table() })

/** Returns a key's value and marks it as recently used. */
export function recall<V>(recent: Recent<V>, key: string): V | undefined {
  const known = recent.entries.get(key)
  if (known) keep(recent, key, known.value)
  return known?.value
}

/** Stores a value, and evicts the least recently used entry if the cache is full. */
export function keep<V>(recent: Recent<V>, key: string, value: V): void {
  const known = recent.entries.get(key)
  if (known) recent.order.delete(known.place)
  const place = recent.next++
  recent.entries.set(key, Object.freeze({ place, value }))
  recent.order.set(place, key)
  const oldest = recent.entries.size > recent.max ? recent.order.first() : undefined
  if (!oldest) return
  recent.order.delete(oldest[0])
  recent.entries.delete(oldest[1])
}
