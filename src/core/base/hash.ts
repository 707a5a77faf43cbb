/** A fast 64-bit running hash in two 32-bit lanes, identical in every JavaScript engine. Not cryptographic. */
export interface Hash {
  high: number
  low: number
}

export const emptyHash = (): Hash => ({ high: 0x6c62272e, low: 0x07bb0142 })

/** Mixes one 32-bit word into `hash`. */
export function mix(hash: Hash, word: number): void {
  hash.low = Math.imul(hash.low ^ word, 0x9e3779b1)
  hash.low ^= hash.low >>> 15
  hash.high = Math.imul(hash.high ^ word ^ hash.low, 0x85ebca77)
  hash.high ^= hash.high >>> 13
}

/** Mixes a number of any size. Integers beyond 32 bits are mixed as two words. */
export function mixNumber(hash: Hash, value: number): void {
  if ((value | 0) === value) return mix(hash, value)
  if (!Number.isSafeInteger(value)) return mixString(hash, String(value))
  mix(hash, value >>> 0)
  mix(hash, upperHalf(value))
}

const upperHalf = (value: number): number => Math.floor(value / 4294967296) ^ 0x5bd1

export function mixString(hash: Hash, text: string): void {
  mix(hash, hashText(text))
  mix(hash, text.length)
}

/** A 32-bit FNV-1a hash of UTF-16 code units. */
export function hashString(text: string): number {
  let h = 0x811c9dc5
  for (let i = 0; i < text.length; i++) h = Math.imul(h ^ text.charCodeAt(i), 0x01000193)
  return h | 0
}

/**
 * A 32-bit hash of UTF-16 code units. It reads four at a time, because strings dominate the cost of hashing the
 * simulation's events.
 */
function hashText(text: string): number {
  const { length } = text
  let h = 0x811c9dc5 ^ length
  let i = 0
  for (; i + 3 < length; i += 4) {
    h = Math.imul(
      h ^
        text.charCodeAt(i) ^
        (text.charCodeAt(i + 1) << 8) ^
        (text.charCodeAt(i + 2) << 16) ^
        (text.charCodeAt(i + 3) << 24),
      0x9e3779b1,
    )
    h ^= h >>> 15
  }
  for (; i < length; i++) h = Math.imul(h ^ text.charCodeAt(i), 0x01000193)
  return h ^ (h >>> 16)
}

const hashCache = new WeakMap<object, number>()

/**
 * The minimum number of nested values for which caching an object's hash pays off. Pods and Nodes reach it; Leases do
 * not.
 */
const cachedSizeMin = 60
/** Counts the values hashed so far. Its increase while hashing an object is that object's size. */
const visited = { values: 0 }

/** A 32-bit structural hash of a JSON-like value. The hashes of large frozen objects within the value are cached. */
export function hashValue(value: unknown): number {
  visited.values++
  switch (typeof value) {
    case "string":
      return hashText(value)
    case "number":
      return hashNumber(value)
    case "boolean":
      return value ? 0x3c6ef372 : 0x1b873593
    case "object":
      return value === null ? 0x2545f491 : hashObject(value)
    default:
      return 0
  }
}

function hashNumber(value: number): number {
  if ((value | 0) === value) return Math.imul(value ^ 0x27d4eb2f, 0x165667b1)
  // Hash large integers as two words, because converting them to strings is slow and they are common: simulated time
  // exceeds 32 bits after half an hour, as do actor addresses in a cluster of thousands of nodes.
  return Number.isSafeInteger(value)
    ? Math.imul(value ^ 0x27d4eb2f, 0x165667b1) ^ Math.imul(upperHalf(value), 0x85ebca77)
    : hashText(String(value))
}

function hashObject(value: object): number {
  const cached = hashCache.get(value)
  if (cached !== undefined) return cached
  const before = visited.values
  const h = Array.isArray(value) ? hashItems(value) : hashFields(value as Record<string, unknown>)
  // Check the size first, because `Object.isFrozen` costs as much as hashing a small object.
  if (visited.values - before >= cachedSizeMin && Object.isFrozen(value)) hashCache.set(value, h)
  return h
}

function hashItems(items: readonly unknown[]): number {
  let h = 0x61c88647 ^ items.length
  for (let i = 0; i < items.length; i++) h = combine(h, hashValue(items[i]))
  return h
}

function hashFields(fields: Readonly<Record<string, unknown>>): number {
  let h = 0x7feb352d
  for (const key in fields) {
    const item = fields[key]
    if (item !== undefined) h = combine(Math.imul(h ^ hashText(key), 0x01000193), hashValue(item))
  }
  return h
}

/** Combines the running hash with the next one. The result depends on order and nesting. */
function combine(h: number, next: number): number {
  const mixed = Math.imul(((h << 13) | (h >>> 19)) ^ next, 0x9e3779b1)
  return mixed ^ (mixed >>> 15)
}

/** Caches the hash of a small frozen object that is hashed often. */
export function cacheHash(value: object): void {
  hashCache.set(value, hashObject(value))
}

/** Sixteen hexadecimal digits. */
export function hex(hash: Hash): string {
  return (hash.high >>> 0).toString(16).padStart(8, "0") + (hash.low >>> 0).toString(16).padStart(8, "0")
}

/** A longer digest of a string: `words` groups of sixteen hexadecimal digits. */
export function fingerprint(text: string, words: number): string {
  return Array.from({ length: words }, (_, i) => {
    const hash = emptyHash()
    mixString(hash, `${i}/${text}`)
    return hex(hash)
  }).join("")
}
