import { Ellipsis, Hand } from "lucide-react"
import { memo, useId, useState, type ReactNode } from "react"
import type { BoardStudent, Place, Refusal } from "../../../worker/protocol/live-class.ts"
import { Button } from "../../widgets/button.tsx"
import { IconButton } from "../../widgets/icon-button.tsx"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { lowerHand, useNames } from "./board-store.ts"
import type { ClassProps } from "./class-props.ts"
import { byNeed, needOf, needsHelp } from "./need.ts"
import { openStudent } from "./opened-student.ts"
import { StudentWindow } from "./student-window.tsx"
import { t } from "./text.ts"
import { usePlaceText } from "./use-course.ts"

const columns = ["name", "place", "time", "failure"] as const

/** Every student, with those who need help first. */
export function StudentTable({ students, assignments, now }: ClassProps & { readonly now: number }): ReactNode {
  const heading = useId()
  const nameOf = useNames()
  const [selected, select] = useState<string>()
  const shown = students.find(({ id }) => id === selected)
  return (
    <section aria-labelledby={heading} className="grid grid-cols-1 gap-1">
      <h3 id={heading} className="text-[15px] font-semibold">
        {t("students>title")}
      </h3>
      <div className="relative overflow-x-auto">
        <table className="w-full min-w-2xl text-left tabular-nums [&_:is(td,th)]:px-2 [&_:is(td,th)]:py-1.5">
          <thead className="text-small text-muted">
            <tr>
              {columns.map((column) => (
                <th key={column} scope="col" className="font-medium whitespace-nowrap">
                  {t(`students>${column}`)}
                </th>
              ))}
              <th scope="col">
                <span className="sr-only">{t("students>actions")}</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {byNeed(students, now).map((student) => (
              <Row
                key={student.id}
                student={student}
                name={nameOf(student)}
                assignments={assignments}
                now={now}
                onMore={select}
              />
            ))}
          </tbody>
        </table>
      </div>
      {shown && <StudentWindow student={shown} close={() => select(undefined)} />}
    </section>
  )
}

interface RowProps extends Pick<ClassProps, "assignments"> {
  readonly student: BoardStudent
  readonly name: string
  readonly now: number
  readonly onMore: (id: string) => void
}

const Row = memo(function Row({ student, name, assignments, now, onMore }: RowProps): ReactNode {
  const { id, isOnline, refusal, lacksWork, report } = student
  const { place } = report
  const need = needOf(student, now)
  return (
    <tr
      className={`border-t border-line align-baseline ${isOnline ? "" : "text-muted"}`}
      data-testid="board-student"
      data-need={need}
    >
      <th scope="row" className="max-w-56 font-medium wrap-anywhere">
        <bdi translate="no">{name}</bdi>
        {need === "hand" && (
          <span className="ml-2 inline-flex items-center gap-1 rounded-full bg-accent px-2 text-small whitespace-nowrap text-on-accent">
            <Hand size={12} aria-hidden="true" />
            {t("students>hand")}
          </span>
        )}
        {!isOnline && <span className="ml-2 text-small font-normal">{t("students>offline")}</span>}
      </th>
      <td>
        {place ? (
          <PlaceName place={place} assignments={assignments} />
        ) : (
          <span className="text-muted">{t("students>nowhere")}</span>
        )}
      </td>
      <td className={`whitespace-nowrap ${needsHelp(need) ? "font-semibold" : ""}`}>
        {place && isOnline && (place.isDone ? t("students>done") : durationText(now - place.since))}
      </td>
      <td className="w-2/5 wrap-anywhere">
        <span className="line-clamp-2" title={place?.failure}>
          <TextWithCode text={place?.failure ?? ""} />
        </span>
        {lacksWork && <p className="text-failed">{t("students>lacksWork")}</p>}
        {refusal && <p className="text-failed">{t("students>notStored", { reason: reasonText(refusal) })}</p>}
      </td>
      <td>
        <div className="flex items-center justify-end gap-1 whitespace-nowrap">
          {need === "hand" && (
            <Button disappears onClick={() => lowerHand(id)}>
              {t("students>lower")}
            </Button>
          )}
          {place && (
            <Button
              variant="secondary"
              aria-label={t("students>openOf", { name })}
              onClick={() => void openStudent(id)}
            >
              {t("students>open")}
            </Button>
          )}
          <IconButton icon={Ellipsis} label={t("students>more", { name })} onClick={() => onMore(id)} />
        </div>
      </td>
    </tr>
  )
})

function PlaceName({ place, assignments }: Pick<ClassProps, "assignments"> & { readonly place: Place }): ReactNode {
  const { name, task } = usePlaceText(place, assignments)
  return <span title={task}>{name}</span>
}

function durationText(millis: number): string {
  const minutes = Math.floor(millis / 60_000)
  if (minutes < 1) return t("students>justNow")
  return minutes < 120 ? t("students>minutes", { minutes }) : t("students>hours", { hours: Math.floor(minutes / 60) })
}

const explainedRefusals = ["messageTooLarge", "workTooLarge", "diskFull", "invalid"] as const

const reasonText = (refusal: Refusal): string =>
  t(`students>reason>${explainedRefusals.find((each) => each === refusal) ?? "other"}`)
