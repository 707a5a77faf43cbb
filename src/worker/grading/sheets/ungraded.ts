// Work that could not be graded is not a 0, so it has no points, and its student has no total.
import { totalPercent } from "../../../teaching/lessons/standing.ts"
import type { Column, StudentRow } from "../../protocol/class-sheet.ts"

/** Something that a student did, and that could not be graded. */
export interface Failure {
  /** Undefined if it may belong to any, as a file that cannot be read does. */
  readonly assignment?: string | undefined
}

/**
 * Completes a row with its total, and with the assignments that these failures leave without a grade. A verified
 * result on the same assignment stands, even a 0. The 0 of a run that does not count is no such result.
 */
export function withTotal(
  row: Omit<StudentRow, "total">,
  columns: readonly Column[],
  failures: readonly Failure[],
  hasResult: (assignment: string) => boolean,
): StudentRow {
  const open = columns.filter(({ id }) => !hasResult(id) && failures.some(({ assignment = id }) => assignment === id))
  const ungraded = open.map(({ id }) => id)
  const work = row.work.filter(({ assignment }) => !ungraded.includes(assignment))
  const withheld = row.work.filter((each) => !work.includes(each))
  const remarks = (type: "flags" | "notes"): readonly string[] => [
    ...row[type],
    ...withheld.flatMap((each) => each[type].map((text) => `${each.assignment}: ${text}`)),
  ]
  const isKnown = work.length > 0 && open.every(({ weight }) => weight === 0)
  return {
    ...row,
    work,
    total: isKnown ? totalPercent(columns, ({ id }) => work.find(({ assignment }) => assignment === id)) : null,
    flags: remarks("flags"),
    notes: remarks("notes"),
    ...(ungraded.length > 0 && { ungraded }),
  }
}

export const isUngraded = ({ ungraded = [] }: StudentRow, id: string): boolean => ungraded.includes(id)
