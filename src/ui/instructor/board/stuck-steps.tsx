import { Hand } from "lucide-react"
import { useId, type ReactNode } from "react"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { useNames } from "./board-store.ts"
import type { ClassProps } from "./class-props.ts"
import { stuckGroups, type StuckGroup } from "./need.ts"
import { openStudent } from "./opened-student.ts"
import { t } from "./text.ts"
import { usePlaceText } from "./use-course.ts"

/** The steps on which students need help, with their mistakes. */
export function StuckSteps({ students, assignments, now }: ClassProps & { readonly now: number }): ReactNode {
  const heading = useId()
  const groups = stuckGroups(students, now)
  return (
    <section aria-labelledby={heading} className="grid gap-2">
      <h3 id={heading} className="text-[15px] font-semibold">
        {t("stuck>title")}
      </h3>
      {groups.length === 0 && <p className="text-muted">{t("stuck>none")}</p>}
      <ul className="grid grid-cols-[repeat(auto-fill,minmax(min(100%,30rem),1fr))] items-start gap-3 empty:hidden">
        {groups.map((group) => (
          <Step key={`${group.place?.assignment} ${group.place?.step}`} group={group} assignments={assignments} />
        ))}
      </ul>
    </section>
  )
}

function Step({ group, assignments }: Pick<ClassProps, "assignments"> & { readonly group: StuckGroup }): ReactNode {
  const { name, task } = usePlaceText(group.place, assignments)
  const nameOf = useNames()
  return (
    <li
      className="grid grid-cols-1 gap-2 rounded-lg border border-l-3 border-line border-l-not-ready bg-surface p-3 wrap-anywhere"
      data-testid="stuck-step"
    >
      <div>
        <h4 className="text-[15px]">
          <span className="font-semibold">{t("stuck>count", { count: group.count })}</span> · {name}
        </h4>
        <p className="text-muted empty:hidden">{task}</p>
      </div>
      {group.mistakes.map(({ text, students }) => (
        <div key={students[0]?.id} className="grid grid-cols-1 gap-1.5 border-t border-line pt-2" data-testid="mistake">
          <p className="line-clamp-3">
            <span className="font-semibold">{t("stuck>same", { count: students.length })}</span>{" "}
            {text === undefined ? t("stuck>noFailure") : <TextWithCode text={text} />}
          </p>
          <ButtonRow>
            {students.map((student) =>
              !group.place ? (
                <bdi key={student.id} translate="no" className="mr-3 font-medium">
                  {nameOf(student)}
                </bdi>
              ) : (
                <Button
                  key={student.id}
                  variant="secondary"
                  {...(student.report.handRaisedAt !== undefined && { icon: Hand })}
                  aria-label={t("students>openOf", { name: nameOf(student) })}
                  title={t("students>open")}
                  onClick={() => void openStudent(student.id)}
                >
                  <bdi translate="no">{nameOf(student)}</bdi>
                </Button>
              ),
            )}
          </ButtonRow>
        </div>
      ))}
    </li>
  )
}
