// Searches for the few candidates that make a check pass. Each trial simulates a cluster, so there must be few trials.

/** A computation that yields whenever other work may run. */
export type Sliced<T> = Generator<void, T, void>

export type Passes<T> = (chosen: readonly T[]) => Sliced<boolean>

/** Most mistakes are one difference, and a likely one. */
const singlesFirst = 5
const singlesMax = 12
/** More than these are another way to solve the task, or work that is still to be done. */
export const mistakesMax = 3

/** A set from which nothing can be left out. `candidates` are in the order of their likelihood. */
export function* smallest<T>(candidates: readonly T[], passes: Passes<T>): Sliced<readonly T[] | undefined> {
  const single = yield* firstPassing(candidates.slice(0, singlesFirst), passes)
  if (single || candidates.length < 2) return single
  if (!(yield* passes(candidates))) return yield* firstPassing(candidates.slice(singlesFirst, singlesMax), passes)
  let needed = yield* neededAmong(candidates, [], passes)
  // One candidate can undo another, so that a third is needed only in their company.
  for (const candidate of needed.length > 1 ? needed : []) {
    const others = needed.filter((each) => each !== candidate)
    if (others.length > 0 && (yield* passes(others))) needed = others
  }
  // Two candidates can need each other, although the check needs neither.
  return (needed.length > 2 ? yield* firstPassing(needed.slice(0, singlesMax), passes) : undefined) ?? needed
}

function* firstPassing<T>(candidates: readonly T[], passes: Passes<T>): Sliced<readonly T[] | undefined> {
  for (const candidate of candidates) if (yield* passes([candidate])) return [candidate]
  return undefined
}

/** Junker's QuickXplain. The check passes with `given` and all candidates, and fails with `given` alone. */
export function* neededAmong<T>(
  candidates: readonly T[],
  given: readonly T[],
  passes: Passes<T>,
): Sliced<readonly T[]> {
  if (candidates.length < 2) return candidates
  const half = Math.ceil(candidates.length / 2)
  const [likely, others] = [candidates.slice(0, half), candidates.slice(half)]
  if (yield* passes([...given, ...likely])) return yield* neededAmong(likely, given, passes)
  const second = yield* neededAmong(others, [...given, ...likely], passes)
  if (yield* passes([...given, ...second])) return second
  return [...(yield* neededAmong(likely, [...given, ...second], passes)), ...second]
}
