// A real API server stores five resources under historical names. The simulated one uses their plurals, and etcdctl
// translates, so that it shows the keys of a real cluster.
import { prefixEnd } from "../../core/base/table.ts"
import { endOf, everyKeyAfter, type KeyRange } from "../../kubernetes/etcd/key-value.ts"

export const registry = "/registry/"

/** The real prefix of each such resource, by its plural. */
export const storagePrefixes: ReadonlyMap<string, string> = new Map([
  ["nodes", "minions"],
  ["services", "services/specs"],
  ["endpoints", "services/endpoints"],
  ["ingresses", "ingress"],
  ["replicationcontrollers", "controllers"],
])

const renamed = [...storagePrefixes].map(([plural, real]) => ({
  stored: `${registry}${plural}/`,
  shown: `${registry}${real}/`,
}))

export function shownKey(key: string): string {
  const found = renamed.find(({ stored }) => key.startsWith(stored))
  return found ? found.shown + key.slice(found.stored.length) : key
}

/** A range of stored keys that includes every key that is shown in `range`. The same object if it needs no filtering. */
export function storedRange(range: KeyRange): KeyRange {
  const end = endOf(range) ?? "\uffff"
  const touches = (prefix: string): boolean => range.key < prefixEnd(prefix) && prefix < end
  const covers = (prefix: string): boolean => range.key <= prefix && prefixEnd(prefix) <= end
  const affected = renamed.filter(
    ({ stored, shown }) => (touches(stored) || touches(shown)) && !(covers(stored) && covers(shown)),
  )
  if (affected.length === 0) return range
  const bounds = [range.key, end, ...affected.flatMap(({ stored }) => [stored, prefixEnd(stored)])].toSorted()
  return { key: bounds[0] ?? range.key, rangeEnd: bounds.at(-1) ?? everyKeyAfter }
}
