// Decides what goes into each column of a gradebook, and what only the instructor can decide.
import { normalizeStudent } from "../../../../core/base/student-name.ts"
import type { Column } from "../../../protocol/class-sheet.ts"
import type { Gradebook, GradeColumn } from "./formats.ts"

/** Stands for the weighted total where an assignment's id is expected. No id has a capital letter. */
export const totalSource = "TOTAL"

/** A column whose name is the id or the title of some assignments, or is "Orrery total". */
export interface Fit {
  readonly column: GradeColumn
  readonly sources: readonly [string, ...string[]]
  /** Whether the column can be filled in without asking. */
  readonly isCertain: boolean
}

function sourcesOf({ names }: GradeColumn, assignments: readonly Column[]): readonly string[] {
  const isName = (text: string): boolean => names.some((name) => normalizeStudent(name) === normalizeStudent(text))
  if (isName("Orrery total")) return [totalSource]
  return assignments.filter(({ id, title }) => isName(id) || isName(title)).map(({ id }) => id)
}

/**
 * A column is certain if it fits one assignment, and no other column does. Under headings in another language it never
 * is, because they do not tell Orrery whether it holds points, percentages or feedback.
 */
export function fitColumns({ platform, columns }: Gradebook, assignments: readonly Column[]): readonly Fit[] {
  const all = columns.map((column) => ({ column, sources: sourcesOf(column, assignments) }))
  return all.flatMap(({ column, sources: [first, ...others] }) => {
    if (first === undefined) return []
    const hasRival = all.some((other) => other.column !== column && other.sources.includes(first))
    const isCertain = platform !== undefined && others.length === 0 && !hasRival && !column.hasWords
    return [{ column, sources: [first, ...others], isCertain }]
  })
}
