import { cacheHash } from "../../base/hash.ts"
import { isObject } from "../../base/json.ts"
import { elementText } from "../../base/managed-fields.ts"

/**
 * A set of field paths in the FieldsV1 format of `metadata.managedFields`. A key is `f:NAME` for a field, `k:{…}` for a
 * list item with those keys, or `v:VALUE` for an item of a set. `{}` is a member without children, and a member that
 * has children has the key ".". `undefined` is the empty set.
 */
export interface FieldSet {
  readonly [element: string]: FieldSet
}

export const selfKey = "."
export const leaf: FieldSet = Object.freeze({})

const interned = new WeakSet<object>([leaf])

/** Whether a value is a set that was built here. Such a set is frozen and valid, so drafts share it. */
export const isInterned = (value: unknown): boolean => isObject(value) && interned.has(value)

/**
 * An immutable builder of sets. Builders form a trie, so adding the same children in the same order allocates nothing
 * and gives the same frozen set: the Pods of a ReplicaSet share their sets and the hashes of them.
 */
export class SetBuilder {
  readonly #previous: SetBuilder | undefined
  readonly #key: string
  readonly #child: FieldSet
  #leaves: Map<string, SetBuilder> | undefined
  #branches: Map<FieldSet, Map<string, SetBuilder>> | undefined
  #built: FieldSet | undefined

  constructor(previous?: SetBuilder, key = "", child = leaf) {
    this.#previous = previous
    this.#key = key
    this.#child = child
  }

  with(key: string, child: FieldSet | undefined): SetBuilder {
    if (child === undefined) return this
    const successors = child === leaf ? (this.#leaves ??= new Map()) : this.#successorsWith(child)
    let next: SetBuilder | undefined = successors.get(key)
    if (!next) {
      successors.set(key, (next = new SetBuilder(this, key, child)))
      trie.size++
    }
    return next
  }

  /** The set of the added children. `isMember` says whether their parent is in it too. */
  build(isMember: boolean): FieldSet | undefined {
    if (!this.#previous) return isMember ? leaf : undefined
    if (isMember) return this.with(selfKey, leaf).build(false)
    return (this.#built ??= SetBuilder.#materialize(this))
  }

  #successorsWith(child: FieldSet): Map<string, SetBuilder> {
    let successors = (this.#branches ??= new Map()).get(child)
    if (!successors) this.#branches.set(child, (successors = new Map()))
    return successors
  }

  static #materialize(last: SetBuilder): FieldSet {
    const steps: SetBuilder[] = []
    for (let step = last; step.#previous; step = step.#previous) steps.push(step)
    steps.sort((a, b) => (a.#key < b.#key ? -1 : 1))
    const set: Record<string, FieldSet> = {}
    for (const step of steps) set[step.#key] = step.#child
    cacheHash(Object.freeze(set))
    interned.add(set)
    return set
  }
}

/** The trie is only a cache. It is cleared at this size, and results do not depend on its contents. */
const trieSizeMax = 20_000
const trie = { root: new SetBuilder(), size: 0 }

export function emptyBuilder(): SetBuilder {
  if (trie.size > trieSizeMax) Object.assign(trie, { root: new SetBuilder(), size: 0 })
  return trie.root
}

export function hasChildren(set: FieldSet): boolean {
  if (set === leaf) return false
  for (const key in set) if (key !== selfKey) return true
  return false
}

/** Whether the path that leads to this node is itself in the set. */
export const isMember = (set: FieldSet | undefined): boolean =>
  set !== undefined && (set[selfKey] !== undefined || !hasChildren(set))

export function union(a: FieldSet | undefined, b: FieldSet | undefined): FieldSet | undefined {
  if (a === undefined || b === undefined || a === b) return a ?? b
  let builder = emptyBuilder()
  for (const key in a) if (key !== selfKey) builder = builder.with(key, union(a[key], b[key]))
  for (const key in b) if (key !== selfKey && a[key] === undefined) builder = builder.with(key, b[key])
  return builder.build(isMember(a) || isMember(b))
}

export function intersection(a: FieldSet | undefined, b: FieldSet | undefined): FieldSet | undefined {
  if (a === undefined || b === undefined) return undefined
  if (a === b) return a
  let builder = emptyBuilder()
  for (const key in a) if (key !== selfKey) builder = builder.with(key, intersection(a[key], b[key]))
  return builder.build(isMember(a) && isMember(b))
}

/** The members of `a` that are not members of `b`. The children of a removed member stay. */
export function difference(a: FieldSet | undefined, b: FieldSet | undefined): FieldSet | undefined {
  if (a === undefined || b === undefined) return a
  if (a === b) return undefined
  if (!overlaps(a, b)) return a
  let builder = emptyBuilder()
  for (const key in a) if (key !== selfKey) builder = builder.with(key, difference(a[key], b[key]))
  return builder.build(isMember(a) && !isMember(b))
}

export function overlaps(a: FieldSet | undefined, b: FieldSet | undefined): boolean {
  if (a === undefined || b === undefined) return false
  for (const key in b) if (key !== selfKey && overlaps(a[key], b[key])) return true
  return isMember(a) && isMember(b)
}

/** `set` without the members of `subtrees` and everything below them. */
export function without(set: FieldSet | undefined, subtrees: FieldSet | undefined): FieldSet | undefined {
  if (set === undefined || subtrees === undefined) return set
  if (isMember(subtrees)) return undefined
  let builder = emptyBuilder()
  for (const key in set) if (key !== selfKey) builder = builder.with(key, without(set[key], subtrees[key]))
  return builder.build(isMember(set))
}

/** The part of `set` at or below the leaves of `pattern`, where the key "*" matches any element. */
export function within(set: FieldSet | undefined, pattern: FieldSet | undefined): FieldSet | undefined {
  if (set === undefined || pattern === undefined) return undefined
  if (!hasChildren(pattern)) return set
  let builder = emptyBuilder()
  for (const key in set)
    if (key !== selfKey) builder = builder.with(key, within(set[key], pattern[key] ?? pattern["*"]))
  return builder.build(isMember(set))
}

/** The set of these paths of field names. */
export const setOfPaths = (...paths: readonly (readonly string[])[]): FieldSet | undefined =>
  paths.reduce<FieldSet | undefined>((set, path) => union(set, setOfPath(path)), undefined)

const setOfPath = (path: readonly string[]): FieldSet | undefined =>
  path.reduceRight<FieldSet | undefined>(
    (child, name) =>
      emptyBuilder()
        .with(name === "*" ? name : `f:${name}`, child)
        .build(false),
    leaf,
  )

/** The members as kubectl and the API server print them: `.spec.containers[name="web"].image`. */
export function pathsOf(set: FieldSet | undefined, prefix = ""): string[] {
  const children = Object.entries(set ?? {}).filter(([key]) => key !== selfKey)
  return [
    ...children.filter(([, child]) => isMember(child)).map(([key]) => prefix + elementText(key)),
    ...children.flatMap(([key, child]) => pathsOf(child, prefix + elementText(key))),
  ]
}

/**
 * Parses a FieldsV1 value from a client, or returns undefined if it is malformed. Unknown kinds of element are skipped.
 */
export function readFieldSet(value: unknown): FieldSet | undefined {
  if (!isObject(value)) return undefined
  if (interned.has(value)) return value as FieldSet
  let builder = emptyBuilder()
  for (const [key, item] of Object.entries(value)) {
    if (key === selfKey) continue
    const child = readFieldSet(item)
    if (child === undefined || !isElement(key)) return undefined
    if ("fkvi".includes(key.charAt(0))) builder = builder.with(key, child)
  }
  return builder.build(Object.hasOwn(value, selfKey)) ?? leaf
}

function isElement(key: string): boolean {
  if (key[1] !== ":") return false
  if (!"kvi".includes(key.charAt(0))) return true
  try {
    const parsed: unknown = JSON.parse(key.slice(2))
    return !key.startsWith("k") || isObject(parsed)
  } catch {
    return false
  }
}
