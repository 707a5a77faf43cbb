/**
 * Memoizes a pure function of a string. Callers share results and must not mutate them. `undefined` is not cached, and
 * the cache is cleared when it holds `max` results. The cache is not part of the simulation's state and never affects
 * the simulation's outcome. Strings longer than `lengthMax` are not cached, so large inputs cannot exhaust memory.
 */
export function memoised<T>(compute: (text: string) => T, max = 10_000, lengthMax = 1_000): (text: string) => T {
  const known = new Map<string, T>()
  return (text) => {
    const before = known.get(text)
    if (before !== undefined) return before
    if (text.length > lengthMax) return compute(text)
    // Copy the key. A substring may be a view of its parent string, and would keep a whole manifest alive.
    const own = JSON.parse(JSON.stringify(text)) as string
    const result = compute(own)
    if (known.size >= max) known.clear()
    known.set(own, result)
    return result
  }
}

/** Memoizes a function of an immutable object. A result is cached as long as its object is alive. */
export function derived<O extends object, T>(compute: (object: O) => T): (object: O) => T {
  const known = new WeakMap<O, T>()
  return (object) => {
    let result = known.get(object)
    if (result === undefined) known.set(object, (result = compute(object)))
    return result
  }
}

/** Memoizes a curried function of two immutable objects: `derivedInContext(compute)(context)(object)`. */
export function derivedInContext<C extends object, O extends object, T>(
  compute: (context: C, object: O) => T,
): (context: C) => (object: O) => T {
  return derived((context: C) => derived((object: O) => compute(context, object)))
}
