import { useMemo, type ReactNode } from "react"
import { classId } from "../../platform/class-site.ts"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { ViewButtons } from "../grading/view-buttons.tsx"
import { hideNames, showView, useBoard, useNames, views } from "./board-store.ts"
import { Invitation } from "./invitation.tsx"
import { Points } from "./points.tsx"
import { Predictions } from "./predictions.tsx"
import { StuckSteps } from "./stuck-steps.tsx"
import { StudentTable } from "./student-table.tsx"
import { t } from "./text.ts"
import { boardToken } from "./token.ts"
import { useAssignments } from "./use-course.ts"
import { useServerTime } from "./use-now.ts"

/** The instructor's view of a live class. */
export function Board(): ReactNode {
  const isRefused = useBoard(({ status }) => status === "refused")
  if (boardToken !== undefined && !isRefused) return <OpenBoard />
  return (
    <p role="alert" className="mx-auto max-w-xl p-10 text-center text-[15px]">
      <TextWithCode text={t(classId === undefined ? "noClass" : "noToken")} />
    </p>
  )
}

function OpenBoard(): ReactNode {
  const { status, invitation, students: byId, hidesNames, problem, view = "now" } = useBoard((state) => state)
  const nameOf = useNames()
  const assignments = useAssignments()
  const now = useServerTime()
  const { compare } = useMemo(() => new Intl.Collator(undefined, { numeric: true }), [])
  const students = [...byId.values()].toSorted((a, b) => compare(nameOf(a), nameOf(b)))
  const online = students.filter(({ isOnline }) => isOnline).length
  const lacking = students.filter(({ lacksWork }) => lacksWork).length
  const warnings =
    status === "offline" ? [t("offline")] : [problem, lacking > 0 ? t("lacksWork", { count: lacking }) : undefined]
  return (
    <div className="relative flex h-full flex-col gap-4 overflow-y-auto p-4 md:px-6" data-testid="board">
      <div className="flex flex-wrap items-center gap-x-4 gap-y-2">
        <h2 className="text-[20px] font-semibold tracking-tight">{t("title")}</h2>
        <p className="text-muted" data-testid="board-count">
          {status === "connecting" ? t("connecting") : t("online", { online, count: students.length })}
        </p>
        <ViewButtons views={views} shown={view} labelOf={(each) => t(`view>${each}`)} onShow={showView} />
        <label className="ml-auto flex min-h-7 items-center gap-2">
          <input
            type="checkbox"
            className="accent-accent"
            checked={hidesNames}
            onChange={({ currentTarget }) => hideNames(currentTarget.checked)}
          />
          {t("hideNames")}
        </label>
      </div>
      {warnings.map(
        (warning) =>
          warning !== undefined && (
            <p
              key={warning}
              role="alert"
              className="rounded-lg border border-l-3 border-line border-l-not-ready px-3 py-2"
            >
              {warning}
            </p>
          ),
      )}
      {view === "link" && invitation && <Invitation {...invitation} />}
      {view !== "link" && invitation && students.length === 0 && <p className="text-muted">{t("invite>nobody")}</p>}
      {students.length > 0 && view === "now" && (
        <>
          <StuckSteps students={students} assignments={assignments} now={now} />
          <StudentTable students={students} assignments={assignments} now={now} />
        </>
      )}
      {students.length > 0 && view === "predictions" && <Predictions students={students} assignments={assignments} />}
      {students.length > 0 && view === "points" && <Points students={students} assignments={assignments} />}
    </div>
  )
}
