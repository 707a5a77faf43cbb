import { useState, type ReactNode } from "react"
import { useStore } from "zustand"
import type { StudentRow } from "../../../worker/protocol/class-sheet.ts"
import { useLibrary } from "../../learning/course/library.ts"
import { Button } from "../../widgets/button.tsx"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { grading } from "../grading/actions.ts"
import { ClassTable } from "../grading/class-table.tsx"
import { useBoard, useNames } from "./board-store.ts"
import type { ClassProps } from "./class-props.ts"
import { gradeByReplay, gradedClaims } from "./grade-class.ts"
import { liveRow } from "./live-sheet.ts"
import { t } from "./text.ts"

/** The class sheet's table, with the points that the students' pages report. */
export function Points({ students, assignments }: ClassProps): ReactNode {
  const nameOf = useNames()
  const hidesNames = useBoard((state) => state.hidesNames)
  const folder = useBoard(({ invitation }) => invitation?.folder)
  const hasSyllabus = useLibrary().catalog?.syllabus !== undefined
  const sheet = useStore(grading, (state) => state.sheet)
  const claims = useStore(gradedClaims)
  const [isGrading, setGrading] = useState(false)
  const columns = assignments.filter(({ id }) => hasSyllabus || students.some(({ report }) => id in report.scores))
  const rows = students.map((each) => liveRow(each, nameOf(each), columns, sheet && claims && { sheet, claims }))
  const grade = (): void => {
    if (isGrading) return
    setGrading(true)
    void gradeByReplay().finally(() => setGrading(false))
  }
  return (
    <>
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1.5">
        <Button variant="primary" disabled={hidesNames} aria-busy={isGrading} onClick={grade}>
          {t("points>grade")}
        </Button>
        <p className="text-muted wrap-anywhere">
          {t("points>about")} <TextWithCode text={hidesNames ? t("points>hidden") : t("points>folder", { folder })} />
        </p>
      </div>
      <div className="flex min-h-48 flex-1 flex-col rounded-lg border border-line bg-surface p-2">
        <ClassTable sheet={{ assignments: columns, students: hidesNames ? rows.map(withoutRemarks) : rows }} />
      </div>
    </>
  )
}

/** Flags, notes and extra time are not for the projector. */
const withoutRemarks = (row: StudentRow): StudentRow => ({
  ...row,
  flags: [],
  notes: [],
  work: row.work.map(({ timeFactor: _factor, ...work }) => ({ ...work, flags: [], notes: [] })),
})
