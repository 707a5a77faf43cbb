import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"

/** A set of completion indexes of an Indexed Job. In the Job's status it is written like "1,3-5,7". */
export type Indexes = ReadonlySet<number>

export const indexAnnotation = "batch.kubernetes.io/job-completion-index"

/** Parses a list of indexes, skipping invalid entries and indexes that are not below `completions`. */
export function indexesIn(text: string | undefined, completions: number): Indexes {
  const found = new Set<number>()
  for (const part of (text ?? "").split(",")) {
    const [, first, last] = /^(\d{1,9})(?:-(\d{1,9}))?$/.exec(part) ?? []
    if (first === undefined) continue
    for (let index = Number(first); index <= Math.min(completions - 1, Number(last ?? first)); index++) found.add(index)
  }
  return found
}

/** Formats indexes. Three or more consecutive ones become a range. */
export function textOf(indexes: Indexes): string {
  const runs: [first: number, last: number][] = []
  for (const index of [...indexes].toSorted((a, b) => a - b)) {
    const run = runs.at(-1)
    if (run && run[1] === index - 1) run[1] = index
    else runs.push([index, index])
  }
  return runs
    .map(([first, last]) => (first === last ? String(first) : `${first}${last === first + 1 ? "," : "-"}${last}`))
    .join(",")
}

/** A Pod's completion index, if it has one. */
export function indexOf({ metadata }: Pod): number | undefined {
  const text = metadata.annotations?.[indexAnnotation] ?? ""
  return /^\d{1,9}$/.test(text) ? Number(text) : undefined
}

/** The lowest `count` indexes below `completions` that are in none of the `taken` sets. */
export function pendingIndexes(count: number, completions: number, ...taken: readonly Indexes[]): readonly number[] {
  const pending: number[] = []
  for (let index = 0; index < completions && pending.length < count; index++)
    if (!taken.some((each) => each.has(index))) pending.push(index)
  return pending
}
