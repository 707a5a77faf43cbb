import { useState, type ReactNode } from "react"
import { linkParameters } from "../../../worker/protocol/class-links.ts"
import { studentMax } from "../../../worker/protocol/grading.ts"
import { codeText } from "../../../worker/protocol/live-class.ts"
import { linkedPersonalCode } from "../../platform/class-site.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { Window } from "../../widgets/window.tsx"
import { NameWarning } from "../course/name-warning.tsx"
import { useStudent } from "../course/student.ts"
import { Field } from "./field.tsx"
import { joinClass } from "./membership.ts"
import { SharedNotice } from "./shared-notice.tsx"
import { refusalText, t } from "./text.ts"

interface Props {
  readonly close: () => void
  readonly onJoined: (isNew: boolean) => void
}

const linkedClassCode = (): string => new URLSearchParams(location.search).get(linkParameters.join) ?? ""

/** Says what is shared, and asks for the student's name or their personal code. Nothing is sent before that. */
export function JoinWindow({ close, onJoined }: Props): ReactNode {
  const known = useStudent()
  const [isReturning, setReturning] = useState(linkedPersonalCode !== undefined)
  const [name, setName] = useState(known)
  const [classCode, setClassCode] = useState(linkedClassCode)
  const [asksClassCode, setAsksClassCode] = useState(classCode === "")
  const [code, setCode] = useState(codeText(linkedPersonalCode ?? ""))
  const [isWaiting, setWaiting] = useState(false)
  const [problem, setProblem] = useState("")
  async function submit(): Promise<void> {
    setWaiting(true)
    setProblem("")
    const refusal = await joinClass(isReturning ? { code } : { classCode, name })
    setWaiting(false)
    if (refusal === "unknownClass") setAsksClassCode(true)
    if (refusal) setProblem(refusalText(refusal))
    else onJoined(!isReturning)
  }
  return (
    <Window
      title={t("join>title")}
      about={t("join>about")}
      className="w-[min(520px,calc(100vw-24px))] overflow-y-auto"
      testId="join-class"
      close={close}
    >
      <form
        className="mt-3 grid gap-3"
        onSubmit={(event) => {
          event.preventDefault()
          if (!isWaiting) void submit()
        }}
      >
        <SharedNotice />
        {isReturning ? (
          <Field label={t("join>code")} hint={t("join>codeHint")} value={code} onChange={setCode} maxLength={40} />
        ) : (
          <>
            <Field
              label={t("join>name")}
              hint={known === "" ? undefined : t("join>nameHint", { name: known })}
              value={name}
              onChange={setName}
              maxLength={studentMax}
              autoComplete="name"
            />
            <NameWarning typed={name} />
            {asksClassCode && (
              <Field
                label={t("join>classCode")}
                hint={t("join>classCodeHint")}
                value={classCode}
                onChange={setClassCode}
                maxLength={40}
              />
            )}
          </>
        )}
        {problem !== "" && (
          <p role="alert" className="text-failed">
            {problem}
          </p>
        )}
        <ButtonRow>
          <Button variant="primary" type="submit" aria-busy={isWaiting}>
            {t(isReturning ? "join>submitCode" : "join>submit")}
          </Button>
          <Button onClick={close}>{t("join>decline")}</Button>
          <Button
            className="ml-auto"
            onClick={() => {
              setReturning(!isReturning)
              setProblem("")
            }}
          >
            {t(isReturning ? "join>toName" : "join>toCode")}
          </Button>
        </ButtonRow>
      </form>
    </Window>
  )
}
