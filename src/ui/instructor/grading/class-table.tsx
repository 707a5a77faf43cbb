import { Check, CircleHelp, Flag, Info } from "lucide-react"
import { useState, type ReactNode } from "react"
import { isFlagged, passedCount, workOf } from "../../../worker/grading/sheets/class-report.ts"
import { labelOf } from "../../../worker/grading/sheets/class-sheet.ts"
import { selfReportedText } from "../../../worker/grading/sheets/result-sheet.ts"
import type { ClassSheet, Column, StudentRow, VerifiedWork } from "../../../worker/protocol/class-sheet.ts"
import { useText } from "../../widgets/text.ts"
import { Button } from "../../widgets/button.tsx"
import { dueText } from "../../../worker/grading/sheets/due.ts"
import { sawMore } from "../../../worker/grading/sheets/earlier-versions.ts"
import { isUngraded } from "../../../worker/grading/sheets/ungraded.ts"
import { openRun } from "./viewed-run.ts"
import { Diagnosed } from "./diagnosed.tsx"
import { TimeFactorLabel } from "../../learning/course/extra-time-note.tsx"

/** A cell, or without a column a whole student. */
interface Selection {
  readonly row: StudentRow
  readonly column?: Column
}

const button =
  "inline-flex min-h-6 w-full items-center gap-1 rounded-card px-2 text-left hover:bg-hover aria-pressed:outline aria-pressed:outline-accent"

/** Students by assignments, and the details of the selected cell. */
export function ClassTable({ sheet }: { readonly sheet: Pick<ClassSheet, "assignments" | "students"> }): ReactNode {
  const t = useText()
  const { assignments, students } = sheet
  const [chosen, select] = useState<Selection>()
  const selected = chosen && stillShown(chosen, sheet)
  const isSelected = (row: StudentRow, column?: Column): boolean => selected?.row === row && selected.column === column
  return (
    <div className="flex min-h-24 flex-1 gap-3 max-md:flex-col">
      <div className="min-h-0 min-w-0 flex-1 overflow-auto">
        <table className="w-full border-separate border-spacing-0 text-left text-small tabular-nums">
          <thead className="sticky one-pane:static top-0 z-10 bg-surface text-muted">
            <tr className="align-top *:px-2 *:py-1 *:font-medium">
              <th scope="col" className="sticky left-0 bg-surface one-pane:static">
                {t("grading>student")}
              </th>
              <th scope="col">{t("classSheet>total")}</th>
              <th scope="col">{t("classSheet>passed")}</th>
              {assignments.map((column) => (
                <th key={column.id} scope="col" title={column.title} className="max-w-36 min-w-24">
                  <span className="line-clamp-2 text-text">{column.title}</span>
                  <Terms column={column} />
                  <span className="block font-normal whitespace-nowrap">
                    {t("classSheet>columnPassed", {
                      part: students.filter((row) => workOf(row, column)?.passed).length,
                      total: students.length,
                    })}
                  </span>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {students.map((row, index) => (
              <tr key={index} className="*:border-t *:border-line *:p-px">
                <th scope="row" className="sticky left-0 max-w-56 bg-surface font-medium one-pane:static">
                  <button
                    type="button"
                    className={button}
                    aria-pressed={isSelected(row)}
                    onClick={() => select({ row })}
                  >
                    <span className="truncate">{labelOf(row)}</span>
                    {isFlagged(row) && <FlagIcon />}
                    {row.notes.length > 0 && <NoteIcon />}
                  </button>
                </th>
                <td>
                  {row.total === null ? (
                    <span className="px-2 whitespace-nowrap text-muted">{t("classSheet>noTotal")}</span>
                  ) : (
                    <span className="px-2 font-semibold">{`${row.total}%`}</span>
                  )}
                </td>
                <td>
                  <span className="px-2">{passedCount(row)}</span>
                </td>
                {assignments.map((column) => (
                  <td key={column.id}>
                    <Score
                      work={workOf(row, column)}
                      isUngraded={isUngraded(row, column.id)}
                      isSelected={isSelected(row, column)}
                      onSelect={() => select({ row, column })}
                    />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <section
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
        tabIndex={0}
        aria-live="polite"
        aria-label={t("classSheet>details")}
        className="grid content-start gap-2 overflow-y-auto rounded-card border border-line p-3 text-small wrap-anywhere max-md:max-h-40 one-pane:max-h-none! md:w-64"
      >
        {selected ? <Details {...selected} /> : <p className="text-muted">{t("classSheet>select")}</p>}
      </section>
    </div>
  )
}

/** A selection in a sheet that was brought up to date. */
function stillShown(
  { row, column }: Selection,
  { assignments, students }: Pick<ClassSheet, "assignments" | "students">,
): Selection | undefined {
  const isSame = (each: StudentRow): boolean => labelOf(each) === labelOf(row) && each.account?.id === row.account?.id
  const [sameRow, sameColumn] = [students.find(isSame), assignments.find(({ id }) => id === column?.id)]
  return sameRow && { row: sameRow, ...(sameColumn && { column: sameColumn }) }
}

function FlagIcon(): ReactNode {
  const t = useText()
  return <Flag size={12} className="shrink-0 fill-current text-failed" aria-label={t("grading>status>flagged")} />
}

function NoteIcon(): ReactNode {
  const t = useText()
  return <Info size={12} className="shrink-0 text-muted" aria-label={t("classSheet>hasNote")} />
}

function Terms({ column: { weight, due } }: { readonly column: Column }): ReactNode {
  const t = useText()
  return (
    <>
      {due !== undefined && (
        <span className="block font-normal">{t("course>syllabus>due", { date: dueText(due) })}</span>
      )}
      {weight !== undefined && <span className="block font-normal">{t("course>syllabus>weight", { weight })}</span>}
    </>
  )
}

interface ScoreProps {
  readonly work: VerifiedWork | undefined
  readonly isUngraded: boolean
  readonly isSelected: boolean
  readonly onSelect: () => void
}

function Score({ work, isUngraded, isSelected, onSelect }: ScoreProps): ReactNode {
  const t = useText()
  if (isUngraded)
    return (
      <button type="button" className={`${button} whitespace-nowrap`} aria-pressed={isSelected} onClick={onSelect}>
        {t("classSheet>ungraded")}
        <FlagIcon />
      </button>
    )
  if (!work) return <span className="px-2 text-muted">–</span>
  const attempt = work.selfReported?.attempt ?? 1
  return (
    <button type="button" className={`${button} whitespace-nowrap`} aria-pressed={isSelected} onClick={onSelect}>
      <span className={work.isUnconfirmed && "italic"}>{`${work.points}/${work.pointsMax}`}</span>
      {work.isUnconfirmed ? (
        <CircleHelp size={13} className="text-muted" aria-label={t("classSheet>unconfirmed")} />
      ) : work.flags.length > 0 ? (
        <FlagIcon />
      ) : (
        work.passed && <Check size={13} className="text-ready" aria-label={t("classSheet>passed")} />
      )}
      {work.notes.length > 0 && <NoteIcon />}
      <Diagnosed diagnosed={work.diagnosed} />
      <TimeFactorLabel factor={work.timeFactor} />
      {sawMore(work) && <span className="text-muted">{t("classSheet>saw", { ...work.earlier })}</span>}
      {work.isLate && <span className="text-muted">{t("classSheet>late")}</span>}
      {attempt > 1 && <span className="text-muted">{t("classSheet>attempt", { attempt })}</span>}
    </button>
  )
}

function Details({ row, column }: Selection): ReactNode {
  const t = useText()
  const work = column && workOf(row, column)
  const { flags, notes } = work ?? row
  const missed = work?.steps.filter(({ passed }) => !passed) ?? []
  const { run } = work ?? {}
  const lessonTitle = column?.kind === "lesson" ? column.title : undefined
  return (
    <>
      <h3 className="font-semibold">{labelOf(row)}</h3>
      {work && (
        <p>
          {t(work.passed ? "classSheet>workPassed" : "classSheet>workNotPassed", {
            title: column.title,
            points: work.points,
            of: work.pointsMax,
          })}
        </p>
      )}
      {!work && row.ungraded && <p>{t("classSheet>ungradedAbout")}</p>}
      {work?.isUnconfirmed && <p>{t("classSheet>unconfirmed")}.</p>}
      {flags.map((flag) => (
        <p key={flag} className="text-failed first-letter:uppercase">
          {flag}
        </p>
      ))}
      {notes.map((note) => (
        <p key={note} className="first-letter:uppercase">
          {note}
        </p>
      ))}
      {work?.timeFactor !== undefined && <p>{t("classSheet>checkTime")}</p>}
      {work?.selfReported && <p>{t("classSheet>selfReported", { text: selfReportedText(work.selfReported) })}</p>}
      {missed.map(({ id, title }) => (
        <p key={id} className="text-muted">
          {t("classSheet>missed", { title })}
        </p>
      ))}
      {run && (
        <Button
          variant="secondary"
          className="justify-self-start"
          onClick={() => void openRun(run, labelOf(row), lessonTitle)}
        >
          {t("grading>open")}
        </Button>
      )}
      {!work &&
        row.files.map((file) => (
          <p key={file} className="text-muted">
            {file}
          </p>
        ))}
    </>
  )
}
