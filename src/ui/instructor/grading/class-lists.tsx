import type { ReactNode } from "react"
import { useStore } from "zustand"
import { labelOf } from "../../../worker/grading/sheets/class-sheet.ts"
import type { ClassSheet } from "../../../worker/protocol/class-sheet.ts"
import { useText } from "../../widgets/text.ts"
import { acceptVersion, grading } from "./actions.ts"

interface Props {
  readonly sheet: ClassSheet
}

const titleOf = ({ assignments }: ClassSheet, assignment: string): string =>
  assignments.find(({ id }) => id === assignment)?.title ?? assignment

/** Everything that the instructor should look into. */
export function FlagList({ sheet }: Props): ReactNode {
  const t = useText()
  const ofStudents = sheet.students.flatMap((row) => [
    ...row.flags.map((flag) => [labelOf(row), "", flag]),
    ...row.work.flatMap(({ assignment, flags }) =>
      flags.map((flag) => [labelOf(row), titleOf(sheet, assignment), flag]),
    ),
  ])
  return (
    <List
      about={t("classSheet>flags>about")}
      empty={t("classSheet>flags>none")}
      header={[t("classSheet>flags>who"), t("classSheet>assignment"), t("classSheet>flags>what")]}
      rows={[...ofStudents, ...sheet.unreadable.map(({ file, error }) => [file, "", error])]}
    />
  )
}

/** The versions that students worked on before an edit, each of which the instructor can accept. */
export function EarlierVersions({ sheet }: Props): ReactNode {
  const t = useText()
  const acceptedHere = useStore(grading, ({ accepted }) => accepted)
  return (
    <List
      about={t("classSheet>versions>about")}
      empty=""
      header={[
        t("classSheet>assignment"),
        t("classSheet>versions>id"),
        t("classSheet>versions>sawMore"),
        t("classSheet>versions>decision"),
      ]}
      rows={sheet.versions.map(({ assignment, id, students, sawMore, isAccepted }) => [
        titleOf(sheet, assignment),
        <code key="id" className="select-all">
          {id}
        </code>,
        <Share key="share" part={sawMore} total={students} />,
        sawMore === 0 ? (
          t("classSheet>versions>harmless")
        ) : (
          <label key="accept" className="flex items-center gap-2">
            <input
              type="checkbox"
              className="accent-accent"
              checked={isAccepted || acceptedHere.includes(id)}
              disabled={isAccepted && !acceptedHere.includes(id)}
              onChange={({ currentTarget }) => acceptVersion(id, currentTarget.checked)}
            />
            {t("classSheet>versions>accept")}
          </label>
        ),
      ])}
    />
  )
}

export function StuckSteps({ sheet }: Props): ReactNode {
  const t = useText()
  return (
    <List
      about={t("classSheet>stuck>about")}
      empty={t("classSheet>stuck>none")}
      header={[
        t("classSheet>stuck>count"),
        t("classSheet>stuck>hints"),
        t("classSheet>assignment"),
        t("classSheet>stuck>step"),
      ]}
      rows={sheet.stuck.map(({ stuck, reached, tookHint, assignment, title }) => [
        <Share key="share" part={stuck} total={reached} />,
        tookHint,
        titleOf(sheet, assignment),
        title,
      ])}
    />
  )
}

export function WrongPredictions({ sheet }: Props): ReactNode {
  const t = useText()
  return (
    <List
      about={t("classSheet>predictions>about")}
      empty={t("classSheet>predictions>none")}
      header={[
        t("classSheet>predictions>count"),
        t("classSheet>predictions>lesson"),
        t("classSheet>predictions>question"),
        t("classSheet>predictions>answer"),
      ]}
      rows={sheet.wrongPredictions.map(({ students, answered, assignment, question, answer }) => [
        <Share key="share" part={students} total={answered} />,
        titleOf(sheet, assignment),
        question,
        answer,
      ])}
    />
  )
}

export function Share({ part, total }: { readonly part: number; readonly total: number }): ReactNode {
  const t = useText()
  return (
    <span className="flex items-center gap-2 whitespace-nowrap">
      <span aria-hidden="true" className="h-1.5 w-16 overflow-hidden rounded-full bg-track">
        <span className="block h-full bg-accent" style={{ width: `${(100 * part) / total}%` }} />
      </span>
      {t("classSheet>share", { part, total })}
    </span>
  )
}

interface ListProps {
  readonly about: string
  readonly empty: string
  readonly header: readonly string[]
  readonly rows: readonly (readonly ReactNode[])[]
}

function List({ about, empty, header, rows }: ListProps): ReactNode {
  if (rows.length === 0) return <p className="flex-1 text-muted">{empty}</p>
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
    <section tabIndex={0} aria-label={about} className="min-h-24 flex-1 overflow-auto">
      <p className="px-2 pb-1.5 text-small text-muted">{about}</p>
      <table className="w-full text-left text-small tabular-nums [&_:is(td,th)]:px-2 [&_:is(td,th)]:py-1.5">
        <thead className="sticky top-0 bg-surface text-muted">
          <tr>
            {header.map((title) => (
              <th key={title} scope="col" className="font-medium whitespace-nowrap">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((cells, row) => (
            <tr key={row} className="border-t border-line align-top">
              {cells.map((cell, column) => (
                <td key={column} className="wrap-break-word">
                  {cell}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}
