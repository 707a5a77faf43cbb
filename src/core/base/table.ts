import { assert } from "./assert.ts"

type Key = string | number

/**
 * A B+ tree node. In a leaf, `items` holds the values of `keys`. In an inner node it holds the children, and each key
 * is a lower bound for its child. The first child takes all keys less than the second key.
 */
interface Node {
  /** The token of the table that may mutate this node. A table with a different token copies the node first. */
  readonly owner: object
  readonly isLeaf: boolean
  keys: Key[]
  items: unknown[]
}

const itemsMax = 32

/**
 * An ordered, copy-on-write map with O(1) `clone`. It is the only mutable collection allowed in the state of a
 * simulated process, so a checkpoint of the simulation copies only the roots of the trees. Keys are all strings
 * (ordered by code unit) or all numbers. Clones share values, so replace a value instead of mutating it.
 * Nodes split when full and are removed when empty, but never merged. The height is logarithmic in the number of
 * insertions (Sen and Tarjan, "Deletion without rebalancing in multiway search trees").
 */
export class Table<K extends Key, V> {
  // `#root` and `#token` are created on the first write, because a process has a dozen tables and most stay empty.
  #root: Node | undefined
  #token: object | undefined
  #size = 0

  constructor(entries?: Iterable<readonly [K, V]>) {
    if (entries) for (const [key, value] of entries) this.set(key, value)
  }

  /** Returns an independent copy in O(1). */
  clone(): Table<K, V> {
    const copy = new Table<K, V>()
    copy.#root = this.#root
    copy.#size = this.#size
    this.#token = undefined
    return copy
  }

  get size(): number {
    return this.#size
  }

  get(key: K): V | undefined {
    const found = this.#root && valueIn(this.#root, key)
    return found === missing ? undefined : (found as V | undefined)
  }

  has(key: K): boolean {
    return this.#root !== undefined && valueIn(this.#root, key) !== missing
  }

  set(key: K, value: V): void {
    assert(!Number.isNaN(key), "NaN is not a valid key")
    const owner = (this.#token ??= {})
    const root = this.#root ? owned(this.#root, owner) : { owner, isLeaf: true, keys: [], items: [] }
    if (put(root, key, value)) this.#size++
    const right = overflowOf(root)
    this.#root = right
      ? { owner, isLeaf: false, keys: [root.keys[0] as Key, right.keys[0] as Key], items: [root, right] }
      : root
  }

  /** Returns whether the key was present. */
  delete(key: K): boolean {
    if (!this.#root) return false
    let root = without(this.#root, key, (this.#token ??= {}))
    if (!root) return false
    while (!root.isLeaf && root.items.length === 1) root = root.items[0] as Node
    this.#root = root
    this.#size--
    return true
  }

  clear(): void {
    this.#root = undefined
    this.#size = 0
  }

  /**
   * Entries in key order with `from <= key < below`. Both bounds are optional. Do not modify the table while iterating.
   */
  *entries(from?: K, below?: K): IterableIterator<[K, V]> {
    if (this.#root) yield* entriesOf(this.#root, from, below) as Generator<[K, V]>
  }

  keys(from?: K, below?: K): K[] {
    return this.#root ? (gather(this.#root, from, below, "keys", []) as K[]) : []
  }

  values(from?: K, below?: K): V[] {
    return this.#root ? (gather(this.#root, from, below, "items", []) as V[]) : []
  }

  first(): [K, V] | undefined {
    let node = this.#size > 0 ? this.#root : undefined
    while (node && !node.isLeaf) node = node.items[0] as Node
    return node && [node.keys[0] as K, node.items[0] as V]
  }

  last(): [K, V] | undefined {
    return this.#root && (greatest(this.#root, undefined) as [K, V] | undefined)
  }

  /** The greatest entry with a key <= `key`. */
  atOrBelow(key: K): [K, V] | undefined {
    return this.#root && (greatest(this.#root, key) as [K, V] | undefined)
  }
}

/** The least string greater than every string that starts with `prefix`: the end of a prefix range. */
export function prefixEnd(prefix: string): string {
  return prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1)
}

/** The index of the greatest key <= `key`. If there is none, returns -1 for a leaf and 0 for an inner node. */
function indexIn({ isLeaf, keys }: Node, key: Key): number {
  let low = isLeaf ? 0 : 1
  let high = keys.length
  while (low < high) {
    const middle = (low + high) >> 1
    // The two branches of the `?:` are deliberately identical: each sees keys of only one type, which lets JavaScript
    // engines optimize the comparison.
    if (typeof key === "number" ? key < (keys[middle] as number) : key < (keys[middle] as string)) high = middle
    else low = middle + 1
  }
  return low - 1
}

const missing = Symbol("missing")

function valueIn(root: Node, key: Key): unknown {
  let node = root
  while (!node.isLeaf) node = node.items[indexIn(node, key)] as Node
  const index = indexIn(node, key)
  return index >= 0 && node.keys[index] === key ? node.items[index] : missing
}

const owned = (node: Node, owner: object): Node =>
  node.owner === owner ? node : { owner, isLeaf: node.isLeaf, keys: node.keys.slice(), items: node.items.slice() }

/** Sets a key under a node that the table already owns. Returns whether the key is new. */
function put(node: Node, key: Key, value: unknown): boolean {
  const index = indexIn(node, key)
  if (node.isLeaf) {
    const isNew = index < 0 || node.keys[index] !== key
    if (isNew) insert(node, index + 1, key, value)
    else node.items[index] = value
    return isNew
  }
  const child = (node.items[index] = owned(node.items[index] as Node, node.owner))
  const isNew = put(child, key, value)
  const right = overflowOf(child)
  if (right) insert(node, index + 1, right.keys[0] as Key, right)
  return isNew
}

/** If the node is overfull, splits it and returns its upper half. */
function overflowOf(node: Node): Node | undefined {
  const { owner, isLeaf, keys, items } = node
  if (keys.length <= itemsMax) return undefined
  const half = itemsMax / 2
  // Copy the lower half instead of truncating the arrays, because a truncated array keeps its capacity.
  node.keys = keys.slice(0, half)
  node.items = items.slice(0, half)
  return { owner, isLeaf, keys: keys.slice(half), items: items.slice(half) }
}

/** Returns the node without the key, owned by `owner`. If the key is absent, copies nothing and returns undefined. */
function without(node: Node, key: Key, owner: object): Node | undefined {
  const index = indexIn(node, key)
  const child = node.isLeaf ? undefined : without(node.items[index] as Node, key, owner)
  if (node.isLeaf ? index < 0 || node.keys[index] !== key : !child) return undefined
  const own = owned(node, owner)
  if (child && child.keys.length > 0) own.items[index] = child
  else remove(own, index)
  return own
}

// Inserts into copies of the arrays, because an array that grows in place reserves room for 16 more items, which would
// double the memory of most tables.
function insert(node: Node, index: number, key: Key, item: unknown): void {
  node.keys = node.keys.toSpliced(index, 0, key)
  node.items = node.items.toSpliced(index, 0, item)
}

// Avoids `splice`, which allocates an array for the removed items.
function remove({ keys, items }: Node, index: number): void {
  for (let i = index + 1; i < keys.length; i++) {
    keys[i - 1] = keys[i] as Key
    items[i - 1] = items[i]
  }
  keys.pop()
  items.pop()
}

/** The first index in a node that can hold keys >= `from`. */
function startIn(node: Node, from: Key): number {
  const index = indexIn(node, from)
  return node.isLeaf && (index < 0 || node.keys[index] !== from) ? index + 1 : index
}

/** One past the last index in a node that can hold keys less than `below`. */
const endIn = (node: Node, below: Key | undefined): number =>
  below === undefined ? node.keys.length : startIn(node, below) + (node.isLeaf ? 0 : 1)

function gather(
  node: Node,
  from: Key | undefined,
  below: Key | undefined,
  part: "keys" | "items",
  found: unknown[],
): unknown[] {
  const start = from === undefined ? 0 : startIn(node, from)
  const end = endIn(node, below)
  for (let i = start; i < end; i++) {
    if (node.isLeaf) found.push(part === "keys" ? node.keys[i] : node.items[i])
    else gather(node.items[i] as Node, i === start ? from : undefined, i === end - 1 ? below : undefined, part, found)
  }
  return found
}

function* entriesOf(node: Node, from: Key | undefined, below: Key | undefined): Generator<[Key, unknown]> {
  const end = endIn(node, below)
  for (let i = from === undefined ? 0 : startIn(node, from); i < end; i++) {
    assert(i < node.keys.length, "a table was modified during iteration")
    if (node.isLeaf) yield [node.keys[i] as Key, node.items[i]]
    else yield* entriesOf(node.items[i] as Node, from, below)
  }
}

/** The greatest entry under a node with a key <= `limit`. */
function greatest(node: Node, limit: Key | undefined): [Key, unknown] | undefined {
  const index = limit === undefined ? node.keys.length - 1 : indexIn(node, limit)
  if (node.isLeaf) return index < 0 ? undefined : [node.keys[index] as Key, node.items[index]]
  // A child's key is only a lower bound, and its smallest entries may have been deleted. If all that remain are above
  // `limit`, the entry is the last one of the previous child.
  return (
    greatest(node.items[index] as Node, limit) ??
    (index > 0 ? greatest(node.items[index - 1] as Node, undefined) : undefined)
  )
}
