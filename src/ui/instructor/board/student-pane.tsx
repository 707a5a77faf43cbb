import { ArrowLeft, RefreshCw } from "lucide-react"
import { useEffect, useRef, type ReactNode } from "react"
import { openSitePage } from "../../navigation/links.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { useBoard, useNames } from "./board-store.ts"
import { CommandList } from "./command-list.tsx"
import { openStudent, type OpenedStudent } from "./opened-student.ts"
import { Statement } from "./statement.tsx"
import { t } from "./text.ts"
import { useAssignments, usePlaceText } from "./use-course.ts"

/** Beside a student's cluster: their task, what failed, and the commands that led there. */
export function StudentPane({ opened }: { readonly opened: OpenedStudent }): ReactNode {
  const { student, place } = opened
  const { name, task } = usePlaceText(place, useAssignments())
  const nameOf = useNames()
  const problem = useBoard((state) => state.problem)
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus(), [])
  return (
    <aside
      aria-label={t("replay>label")}
      className="relative flex h-full flex-col gap-3 overflow-y-auto bg-canvas p-3 wrap-anywhere"
      data-testid="opened-student"
    >
      <ButtonRow>
        <Button variant="secondary" icon={ArrowLeft} onClick={() => openSitePage("class")}>
          {t("replay>back")}
        </Button>
        <Button icon={RefreshCw} onClick={() => void openStudent(student.id)}>
          {t("replay>refresh")}
        </Button>
      </ButtonRow>
      {problem !== undefined && (
        <p role="alert" className="text-failed">
          {problem}
        </p>
      )}
      <div className="grid gap-0.5">
        <h2 ref={heading} tabIndex={-1} className="text-[17px] font-semibold outline-none">
          <bdi translate="no">{nameOf(student)}</bdi>
        </h2>
        <p className="font-medium">{name}</p>
        <p className="empty:hidden">{task}</p>
        <p className="text-small text-muted">{t("replay>copy")}</p>
      </div>
      <Statement />
      {place.failure !== undefined && (
        <p className="rounded-lg border border-l-3 border-line border-l-not-ready px-3 py-2">
          <span className="font-semibold">{t("replay>failure")}</span> <TextWithCode text={place.failure} />
        </p>
      )}
      <CommandList opened={opened} />
    </aside>
  )
}
