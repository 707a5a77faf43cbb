// The class sheet while the class is still working.
import { equalJson } from "../../../core/base/json.ts"
import { normalizeStudent } from "../../../core/base/student-name.ts"
import { totalPercent, type Score } from "../../../teaching/lessons/standing.ts"
import type { ClassSheet, Column, StudentRow, VerifiedWork } from "../../../worker/protocol/class-sheet.ts"
import type { BoardStudent, Report } from "../../../worker/protocol/live-class.ts"

export interface Replay {
  readonly sheet: ClassSheet
  /** What each student's page said when their file was downloaded, by their id. */
  readonly claims: ReadonlyMap<string, Report["scores"]>
}

/** A replay's result stands until the student's page claims other points. */
export function liveRow(
  student: BoardStudent,
  label: string,
  columns: readonly Column[],
  replay: Replay | undefined,
): StudentRow {
  const graded = replay?.sheet.students.find((row) => normalizeStudent(row.student) === normalizeStudent(student.name))
  const earlier = replay?.claims.get(student.id)
  const work = columns.flatMap(({ id }) => {
    const claim = student.report.scores[id]
    const confirmed = graded?.work.find(({ assignment }) => assignment === id)
    if (confirmed && equalJson({ ...claim }, { ...earlier?.[id] })) return [confirmed]
    return claim ? [unconfirmed(id, claim)] : []
  })
  return {
    student: label,
    account: undefined,
    files: [],
    work,
    total: totalPercent(columns, ({ id }) => work.find(({ assignment }) => assignment === id)),
    flags: graded?.flags ?? [],
    notes: graded?.notes ?? [],
  }
}

const unconfirmed = (assignment: string, score: Score): VerifiedWork => ({
  assignment,
  ...score,
  isUnconfirmed: true,
  flags: [],
  notes: [],
  steps: [],
  predictions: [],
  fingerprints: [],
  run: undefined,
})
