import { useState, type ReactNode } from "react"
import { isFlagged } from "../../worker/grading/sheets/class-report.ts"
import type { ClassSheet } from "../../worker/protocol/class-sheet.ts"
import { useText } from "../text.ts"
import { StepButton, StepButtons } from "../widgets/card.tsx"
import { FlagList, StuckSteps, WrongPredictions } from "./class-lists.tsx"
import { ClassTable } from "./class-table.tsx"

const views = ["students", "flags", "stuck", "predictions"] as const

/** The class sheet: students by assignments, and what their work shows. */
export function ClassSheetView({ sheet }: { readonly sheet: ClassSheet }): ReactNode {
  const t = useText()
  const [view, setView] = useState<(typeof views)[number]>("students")
  const counts = {
    students: sheet.students.length,
    flagged: sheet.students.filter(isFlagged).length + sheet.unreadable.length,
  }
  return (
    <>
      <StepButtons>
        {views.map((each) => (
          <StepButton
            key={each}
            aria-pressed={each === view}
            className="border border-line aria-pressed:border-accent aria-pressed:font-medium aria-pressed:text-text"
            onClick={() => setView(each)}
          >
            {t(`classSheet>view>${each}`, counts)}
          </StepButton>
        ))}
      </StepButtons>
      {view === "students" && <ClassTable sheet={sheet} />}
      {view === "flags" && <FlagList sheet={sheet} />}
      {view === "stuck" && <StuckSteps sheet={sheet} />}
      {view === "predictions" && <WrongPredictions sheet={sheet} />}
    </>
  )
}
