// Incremental functions over a long list of immutable objects, such as the Pods of a Service, that changes little
// between calls. They find the differences by comparing references, so they never read an object twice. Like the caches
// in memo.ts, they are outside the simulation: a result depends only on the list.

/** The results for the objects that left and entered a list. An updated object appears in both. */
export interface Difference<T> {
  readonly removed: readonly T[]
  readonly added: readonly T[]
}

/** `objects.map(compute)`, and how that differs from the last call's results. */
export function differences<O extends object, T>(
  compute: (object: O) => T,
): (objects: readonly O[]) => Difference<T> & { readonly all: readonly T[] } {
  let lastObjects: readonly O[] = []
  let lastResults: readonly T[] = []
  return (objects) => {
    const removed: T[] = []
    const added: T[] = []
    let next = 0
    const all = objects.map((object) => {
      // Unlike `===`, `Object.is` does not load the objects, most of which have left the processor's cache.
      const at = Object.is(lastObjects[next], object) ? next : lastObjects.indexOf(object, next)
      if (at < 0) {
        const result = compute(object)
        added.push(result)
        return result
      }
      while (next < at) removed.push(lastResults[next++] as T)
      return lastResults[next++] as T
    })
    while (next < lastResults.length) removed.push(lastResults[next++] as T)
    lastObjects = objects
    lastResults = all
    return { all, removed, added }
  }
}

/** `objects.map(compute)`. */
export function incrementalMap<O extends object, T>(
  compute: (object: O) => T,
): (objects: readonly O[]) => readonly T[] {
  const follow = differences(compute)
  return (objects) => follow(objects).all
}

/** `objects.filter(test)`. */
export function incrementalFilter<O extends object>(
  test: (object: O) => boolean,
): <T extends O>(objects: readonly T[]) => T[] {
  const follow = differences(test)
  return (objects) => {
    const { all } = follow(objects)
    return objects.filter((_, i) => all[i])
  }
}

export interface Group<L, T> {
  readonly label: L
  readonly items: readonly T[]
}

/**
 * Sorts items into groups. `entriesOf` gives the items for one object, each with the label of its group. Labels are
 * compared as JSON. `compare` orders the items of a group and must tell any two apart. The groups have no particular order.
 */
export function incrementalGroups<O extends object, L, T>(
  entriesOf: (object: O) => readonly (readonly [label: L, item: T])[],
  compare: (a: T, b: T) => number,
): (objects: readonly O[]) => readonly Group<L, T>[] {
  const groups = new Map<string, { readonly key: string; readonly label: L; readonly items: T[] }>()
  const follow = differences((object: O) =>
    entriesOf(object).map(([label, item]) => {
      const key = JSON.stringify(label)
      const group = groups.get(key) ?? { key, label, items: [] }
      groups.set(key, group)
      return { group, item }
    }),
  )
  return (objects) => {
    const { removed, added } = follow(objects)
    for (const { group, item } of removed.flat()) group.items.splice(group.items.indexOf(item), 1)
    for (const { group, item } of added.flat()) insertSorted(group.items, item, compare)
    for (const { key, items } of groups.values()) if (items.length === 0) groups.delete(key)
    return Array.from(groups.values(), ({ label, items }) => ({ label, items: items.slice() }))
  }
}

function insertSorted<T>(items: T[], item: T, compare: (a: T, b: T) => number): void {
  let [low, high] = [0, items.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (compare(item, items[middle] as T) < 0) high = middle
    else low = middle + 1
  }
  items.splice(low, 0, item)
}
