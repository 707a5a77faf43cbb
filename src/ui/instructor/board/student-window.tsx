import { useState, type ReactNode } from "react"
import { codeText, type BoardStudent } from "../../../worker/protocol/live-class.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { Window } from "../../widgets/window.tsx"
import { removeStudent, useNames } from "./board-store.ts"
import { t } from "./text.ts"

interface Props {
  readonly student: BoardStudent
  readonly close: () => void
}

/** Looks up a student's personal code, or removes them. */
export function StudentWindow({ student, close }: Props): ReactNode {
  const nameOf = useNames()
  const [shown, show] = useState<"code" | "removal">()
  return (
    <Window
      title={nameOf(student)}
      about={t("student>code")}
      className="w-[min(480px,calc(100vw-24px))] wrap-anywhere"
      testId="board-student-window"
      close={close}
    >
      <output className="my-3 block">
        {shown === "code" && (
          <span translate="no" className="font-mono text-[22px] font-semibold select-all">
            {codeText(student.code)}
          </span>
        )}
        {shown === "removal" && <TextWithCode text={t("student>confirm")} />}
      </output>
      <ButtonRow>
        <Button variant="secondary" onClick={() => show("code")}>
          {t("student>showCode")}
        </Button>
        <Button
          variant={shown === "removal" ? "primary" : "quiet"}
          onClick={() => (shown === "removal" ? removeStudent(student.id) : show("removal"))}
        >
          {t(shown === "removal" ? "student>confirmRemove" : "student>remove")}
        </Button>
        <Button className="ml-auto" onClick={close}>
          {t("student>close")}
        </Button>
      </ButtonRow>
    </Window>
  )
}
