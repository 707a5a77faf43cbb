import { Download } from "lucide-react"
import { useMemo, useRef, type ReactNode } from "react"
import { useStore } from "zustand"
import { fitColumns, totalSource, type Fit } from "../../../worker/grading/sheets/gradebook/columns.ts"
import {
  filledNameOf,
  fillGradebook,
  reportParts,
  type FilledGradebook,
} from "../../../worker/grading/sheets/gradebook/fill.ts"
import { readGradebook, withStudentColumns, type Gradebook } from "../../../worker/grading/sheets/gradebook/formats.ts"
import type { ClassSheet } from "../../../worker/protocol/class-sheet.ts"
import { downloadText } from "../../platform/download.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { FileInput } from "../../widgets/file-input.tsx"
import { useText } from "../../widgets/text.ts"
import { chooseForColumn, chooseGradebook, gradebookFile, useColumnChoices } from "./gradebook-file.ts"
import { Paired, Unmatched, usePairings } from "./gradebook-pairings.tsx"
import { control, ReportPart, text } from "./gradebook-parts.tsx"

/** Fills in the gradebook of Canvas or Moodle from the class sheet. */
export function GradebookView({ sheet }: { readonly sheet: ClassSheet }): ReactNode {
  const field = useRef<HTMLInputElement>(null)
  const file = useStore(gradebookFile)
  const read = useMemo(() => file && readGradebook(file.bytes), [file])
  return (
    <section
      tabIndex={-1}
      className="grid min-h-24 flex-1 content-start gap-3 overflow-auto p-0.5 text-small outline-none"
      data-testid="gradebook"
    >
      <p className="text-muted">{text("about")}</p>
      <ButtonRow>
        <Button variant="secondary" onClick={() => field.current?.click()}>
          {text("choose")}
        </Button>
        {read?.ok && (
          <span>{text("file", { file: file?.name, platform: read.value.platform ?? text("otherPlatform") })}</span>
        )}
      </ButtonRow>
      <FileInput ref={field} accept=".csv,.tsv,.txt" onFiles={([chosen]) => chooseGradebook(chosen, chosen.name)} />
      {read?.ok === false && (
        <p role="alert" className="text-failed">
          {text("unreadable", { file: file?.name, error: read.error })}
        </p>
      )}
      {file && read?.ok && <Filling name={file.name} read={read.value} sheet={sheet} />}
    </section>
  )
}

interface FillingProps {
  readonly name: string
  /** The gradebook before the instructor has named any column. */
  readonly read: Gradebook
  readonly sheet: ClassSheet
}

/** What a column can be chosen for, besides a source of points. No assignment's id has a capital letter. */
const roles = { unchanged: "", undecided: "UNDECIDED", studentName: "NAME", studentId: "ID" } as const
const isSource = (choice: string): boolean => !Object.values<string>(roles).includes(choice)

/** A column that may fit stays undecided until the instructor chooses for it, or puts its assignments elsewhere. */
function defaultChoice(fit: Fit | undefined, chosen: readonly string[]): string {
  if (!fit) return roles.unchanged
  if (fit.isCertain) return fit.sources[0]
  return fit.sources.every((source) => chosen.includes(source)) ? roles.unchanged : roles.undecided
}

function Filling({ name, read, sheet }: FillingProps): ReactNode {
  const t = useText()
  const pairings = usePairings()
  const headings = JSON.stringify(read.headings)
  const { sources, maxima } = useColumnChoices(headings)
  const gradebook = useMemo(() => {
    const indexesOf = (role: string): readonly number[] =>
      read.headings.map(({ index }) => index).filter((index) => sources[index] === role)
    return withStudentColumns(read, { names: indexesOf(roles.studentName), ids: indexesOf(roles.studentId) })
  }, [read, sources])
  const fits = fitColumns(read, sheet.assignments)
  const choices = read.columns.map((column) => {
    const fit = fits.find((each) => each.column === column)
    const source = sources[column.index] ?? defaultChoice(fit, Object.values(sources))
    return { column, source, pointsMax: column.pointsMax || Number(maxima[column.index]) }
  })
  const targets = choices.filter(({ source }) => isSource(source))

  /** What the instructor must answer before anything is filled in. */
  function question(): string | undefined {
    if (!read.platform && gradebook.students.length === 0) return text("needsStudents")
    const undecided = choices.filter(({ source }) => source === roles.undecided)
    if (undecided.length > 0)
      return text("needsDecision", { headings: undecided.map(({ column }) => `“${column.heading}”`).join(", ") })
    if (targets.length === 0) return text("needsColumn")
    const incomplete = targets.find(({ pointsMax }) => !(pointsMax > 0))
    const platform = read.platform ?? text("otherPlatform")
    return incomplete && text("needsPointsMax", { heading: incomplete.column.heading, platform })
  }

  const open = question()
  const filled = open === undefined ? fillGradebook(gradebook, sheet, targets, pairings) : undefined
  const status =
    open ?? text("summary", { grades: filled?.grades, students: filled?.students, all: gradebook.students.length })
  return (
    <div className="grid items-start gap-x-8 gap-y-3 lg:grid-cols-2">
      <table className="text-left">
        <thead className="text-muted">
          <tr className="*:pr-3 *:font-medium">
            <th scope="col">{text("column")}</th>
            <th scope="col">{text("source")}</th>
            <th scope="col">{text("pointsMax")}</th>
          </tr>
        </thead>
        <tbody>
          {choices.map(({ column: { index, heading, pointsMax }, source }) => (
            <tr key={index} className="*:border-t *:border-line *:py-1 *:pr-3">
              <th scope="row" translate="no" className="font-normal wrap-anywhere">
                {heading}
              </th>
              <td>
                <select
                  aria-label={text("sourceOf", { heading })}
                  className={`${control} w-full max-w-56 aria-invalid:border-failed`}
                  aria-invalid={source === roles.undecided}
                  value={source}
                  onChange={({ currentTarget }) => chooseForColumn(headings, "sources", index, currentTarget.value)}
                >
                  {source === roles.undecided && <option value={source}>{text("undecided")}</option>}
                  <option value={roles.unchanged}>{text("unchanged")}</option>
                  {!read.platform && (
                    <>
                      <option value={roles.studentName}>{text("studentName")}</option>
                      <option value={roles.studentId}>{text("studentId")}</option>
                    </>
                  )}
                  <option value={totalSource}>{t("classSheet>total")}</option>
                  {sheet.assignments.map(({ id, title }) => (
                    <option key={id} value={id}>
                      {sheet.assignments.some((other) => other.id !== id && other.title === title)
                        ? `${title} (${id})`
                        : title}
                    </option>
                  ))}
                </select>
              </td>
              <td className="tabular-nums">
                {pointsMax ||
                  (isSource(source) && (
                    <input
                      type="number"
                      min={0}
                      step="any"
                      aria-label={text("pointsMaxOf", { heading })}
                      className={`${control} w-20`}
                      value={maxima[index] ?? ""}
                      onChange={({ currentTarget }) => chooseForColumn(headings, "maxima", index, currentTarget.value)}
                    />
                  ))}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <div className="grid justify-items-start gap-3">
        <output className="font-medium">{status}</output>
        <Button
          icon={Download}
          variant="secondary"
          disabled={!filled}
          onClick={() => filled && downloadText(filledNameOf(name), filled.text, "text/csv")}
        >
          {text("download")}
        </Button>
        {filled && <Unmatched gradebook={gradebook} matches={filled.matches} />}
        <Paired />
        {filled && <Report report={filled.report} />}
      </div>
    </div>
  )
}

/** The students without a row are listed by {@link Unmatched}. */
const Report = ({ report }: Pick<FilledGradebook, "report">): ReactNode =>
  reportParts
    .filter((part) => part !== "onlyInSheet" && part !== "ambiguous")
    .map((part) => (
      <ReportPart key={part} title={text(`report>${part}`)} count={report[part].length}>
        {report[part].map((line, i) => (
          <li key={i} translate={part === "importing" ? undefined : "no"}>
            {line}
          </li>
        ))}
      </ReportPart>
    ))
