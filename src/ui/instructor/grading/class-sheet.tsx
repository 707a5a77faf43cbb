import { useEffect, useState, type ReactNode } from "react"
import { isFlagged } from "../../../worker/grading/sheets/class-report.ts"
import type { ClassSheet } from "../../../worker/protocol/class-sheet.ts"
import { useText } from "../../widgets/text.ts"
import { EarlierVersions, FlagList, StuckSteps, WrongPredictions } from "./class-lists.tsx"
import { ClassTable } from "./class-table.tsx"
import { ViewButtons } from "./view-buttons.tsx"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { gradebookFile } from "./gradebook-file.ts"

const GradebookView = lazyComponent(async () => (await import("./gradebook-view.tsx")).GradebookView)

const views = ["students", "flags", "versions", "stuck", "predictions", "gradebook"] as const

/** The class sheet: students by assignments, and what their work shows. */
export function ClassSheetView({ sheet }: { readonly sheet: ClassSheet }): ReactNode {
  const t = useText()
  const [view, setView] = useState<(typeof views)[number]>("students")
  useEffect(() => gradebookFile.subscribe((file) => file && setView("gradebook")), [])
  const counts = {
    students: sheet.students.length,
    versions: sheet.versions.length,
    flagged: sheet.students.filter(isFlagged).length + sheet.unreadable.length,
  }
  return (
    <>
      <ViewButtons
        views={views.filter((each) => each !== "versions" || counts.versions > 0)}
        shown={view}
        labelOf={(each) => t(`classSheet>view>${each}`, counts)}
        onShow={setView}
      />
      {view === "students" && sheet.unreadable.length > 0 && (
        <p className="text-small text-muted">{t("classSheet>unreadable", { count: sheet.unreadable.length })}</p>
      )}
      {view === "students" && <ClassTable sheet={sheet} />}
      {view === "flags" && <FlagList sheet={sheet} />}
      {view === "versions" && <EarlierVersions sheet={sheet} />}
      {view === "stuck" && <StuckSteps sheet={sheet} />}
      {view === "predictions" && <WrongPredictions sheet={sheet} />}
      {view === "gradebook" && <GradebookView sheet={sheet} />}
    </>
  )
}
