// go-yaml applies `<<` where it is written, so it overrides the keys above it. In the YAML specification and in
// js-yaml, keys that are already present always win.
import { defineMappingTag, defineScalarTag, defineSequenceTag, mapTag, mergeTag, NOT_RESOLVED, seqTag } from "js-yaml"

/** A placeholder for an unquoted `<<` until it is known to be a key. */
const mergeKey = Symbol("<<")
const asValue = (value: unknown): unknown => (value === mergeKey ? "<<" : value)

type Fields = Record<string, unknown>
const isFields = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value)

/** The keys that a mapping got from a merge. Setting one of them again is not a duplicate. */
const mergedKeys = new WeakMap<Fields, Set<string>>()

function merge(target: Fields, value: unknown): string {
  const sources: readonly unknown[] = Array.isArray(value) ? value : [value]
  if (!sources.every(isFields)) return "map merge requires map or sequence of maps as the value"
  const keys = mergedKeys.get(target) ?? new Set()
  mergedKeys.set(target, keys)
  for (const source of sources.toReversed())
    for (const [key, item] of Object.entries(source)) {
      mapTag.addPair(target, key, item)
      keys.add(key)
    }
  return ""
}

/** Mappings with go-yaml's merge order. */
export const mapping = defineMappingTag<Fields>(mapTag.tagName, {
  create: () => ({}),
  identify: () => false,
  keys: mapTag.keys,
  get: mapTag.get,
  has: (fields, key) => mapTag.has(fields, key) && !mergedKeys.get(fields)?.has(String(key)),
  addPair: (fields, key, value) =>
    key === mergeKey ? merge(fields, value) : mapTag.addPair(fields, key, asValue(value)),
})

/** Sequences, in which `<<` is an ordinary string. */
export const sequence = defineSequenceTag<unknown[]>(seqTag.tagName, {
  create: () => [],
  identify: () => false,
  addItem: (items, item) => void items.push(asValue(item)),
})

/** A plain `<<`, and the explicit `!!merge <<`, which js-yaml handles itself. */
export const mergeKeyTags = [
  defineScalarTag("!merge-key", {
    implicit: true,
    implicitFirstChars: ["<"],
    resolve: (source) => (source === "<<" ? mergeKey : NOT_RESOLVED),
    identify: () => false,
  }),
  { ...mergeTag, implicit: false },
]
