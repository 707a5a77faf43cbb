import type { Mark } from "./marks.ts"

/** One row of the problem list, and every place that it applies to. */
export type MarkGroup = readonly [Mark, ...Mark[]]

/** Lists errors and warnings one by one, followed by the "not simulated" notes grouped by their text. */
export function groupMarks(marks: readonly Mark[]): readonly MarkGroup[] {
  const problems: MarkGroup[] = []
  const notes = new Map<string, MarkGroup>()
  for (const mark of marks) {
    if (mark.note === undefined) problems.push([mark])
    else {
      const group = notes.get(mark.note)
      notes.set(mark.note, group ? [...group, mark] : [mark])
    }
  }
  return [...problems, ...notes.values()]
}
