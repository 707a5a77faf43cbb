import { Download } from "lucide-react"
import { useMemo, useRef, useState, type ReactNode } from "react"
import { useStore } from "zustand"
import { addMessages } from "../../../messages/format.ts"
import { gradebook as messages } from "../../../messages/gradebook.ts"
import {
  filledNameOf,
  fillGradebook,
  reportParts,
  sourceByName,
  totalSource,
  type FilledGradebook,
} from "../../../worker/grading/sheets/gradebook/fill.ts"
import { readGradebook, type Gradebook } from "../../../worker/grading/sheets/gradebook/formats.ts"
import type { ClassSheet } from "../../../worker/protocol/class-sheet.ts"
import { downloadText } from "../../platform/download.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { FileInput } from "../../widgets/file-input.tsx"
import { useText } from "../../widgets/text.ts"
import { chooseGradebook, gradebookFile } from "./gradebook-file.ts"

const text = addMessages("gradebook", messages)

/** Fills in the gradebook of Canvas or Moodle from the class sheet. */
export function GradebookView({ sheet }: { readonly sheet: ClassSheet }): ReactNode {
  const field = useRef<HTMLInputElement>(null)
  const file = useStore(gradebookFile)
  const read = useMemo(() => file && readGradebook(file.bytes), [file])
  return (
    <div className="grid min-h-24 flex-1 content-start gap-3 overflow-auto p-0.5 text-small" data-testid="gradebook">
      <p className="text-muted">{text("about")}</p>
      <ButtonRow>
        <Button variant="secondary" onClick={() => field.current?.click()}>
          {text("choose")}
        </Button>
        {read?.ok && <span>{text("file", { file: file?.name, platform: read.value.platform })}</span>}
      </ButtonRow>
      <FileInput ref={field} accept=".csv,.tsv,.txt" onFiles={([chosen]) => chooseGradebook(chosen, chosen.name)} />
      {read?.ok === false && (
        <p role="alert" className="text-failed">
          {text("unreadable", { file: file?.name, error: read.error })}
        </p>
      )}
      {file && read?.ok && (
        <Filling key={JSON.stringify(read.value.columns)} name={file.name} gradebook={read.value} sheet={sheet} />
      )}
    </div>
  )
}

interface FillingProps {
  readonly name: string
  readonly gradebook: Gradebook
  readonly sheet: ClassSheet
}

const control = "h-7 rounded-card border border-line-strong bg-canvas px-1"

function Filling({ name, gradebook, sheet }: FillingProps): ReactNode {
  const t = useText()
  const [sources, setSources] = useState<Readonly<Record<number, string>>>({})
  const [maxima, setMaxima] = useState<Readonly<Record<number, string>>>({})
  const choices = gradebook.columns.map((column) => ({
    column,
    source: sources[column.index] ?? sourceByName(column, sheet.assignments) ?? "",
    pointsMax: column.pointsMax || Number(maxima[column.index]),
  }))
  const targets = choices.filter(({ source }) => source !== "")
  const incomplete = targets.find(({ pointsMax }) => !(pointsMax > 0))
  const filled = targets.length > 0 && !incomplete ? fillGradebook(gradebook, sheet, targets) : undefined
  const status = filled
    ? text("summary", { grades: filled.grades, students: filled.students, all: gradebook.students.length })
    : text(incomplete ? "needsPointsMax" : "needsColumn", {
        heading: incomplete?.column.heading,
        platform: gradebook.platform,
      })
  return (
    <div className="grid items-start gap-x-8 gap-y-3 md:grid-cols-2">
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
                  className={`${control} w-full max-w-56`}
                  value={source}
                  onChange={({ currentTarget }) => setSources({ ...sources, [index]: currentTarget.value })}
                >
                  <option value="">{text("unchanged")}</option>
                  <option value={totalSource}>{t("classSheet>total")}</option>
                  {sheet.assignments.map(({ id, title }) => (
                    <option key={id} value={id}>
                      {title}
                    </option>
                  ))}
                </select>
              </td>
              <td className="tabular-nums">
                {pointsMax ||
                  (source !== "" && (
                    <input
                      type="number"
                      min={0}
                      step="any"
                      aria-label={text("pointsMaxOf", { heading })}
                      className={`${control} w-20`}
                      value={maxima[index] ?? ""}
                      onChange={({ currentTarget }) => setMaxima({ ...maxima, [index]: currentTarget.value })}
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
        {filled && <Report report={filled.report} />}
      </div>
    </div>
  )
}

const Report = ({ report }: Pick<FilledGradebook, "report">): ReactNode =>
  reportParts
    .filter((part) => report[part].length > 0)
    .map((part) => (
      <div key={part}>
        <h3 className="font-semibold">{`${text(`report>${part}`)} (${report[part].length})`}</h3>
        <ul translate="no" className="ml-4.5 list-disc wrap-anywhere">
          {report[part].map((line, i) => (
            <li key={i}>{line}</li>
          ))}
        </ul>
      </div>
    ))
