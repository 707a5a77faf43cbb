import { useState, type ReactNode } from "react"
import { useStore } from "zustand"
import { normalizeStudent } from "../../../core/base/student-name.ts"
import { codeText } from "../../../worker/protocol/live-class.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { Window } from "../../widgets/window.tsx"
import { useStudent } from "../course/student.ts"
import { Field } from "./field.tsx"
import { setSharing, type Membership } from "./membership.ts"
import { SharedNotice } from "./shared-notice.tsx"
import { moveTo, sharingState } from "./sharing.ts"
import { refusalText, t } from "./text.ts"

interface Props {
  readonly member: Membership
  readonly close: () => void
  readonly onJoinAgain: () => void
}

/** The student's personal code, and whether their work has arrived. */
export function ClassWindow({ member: { code, isSharing }, close, onJoinAgain }: Props): ReactNode {
  const student = useStudent()
  const { status, refusal, name = student } = useStore(sharingState)
  const isOwnName = normalizeStudent(name) === normalizeStudent(student)
  return (
    <Window
      title={t("title")}
      about={t(isOwnName ? "known" : "otherName", { name })}
      className="w-[min(520px,calc(100vw-24px))] overflow-y-auto wrap-anywhere"
      testId="class-window"
      close={close}
    >
      <div className="mt-3 grid gap-3">
        <p>{t("code")}</p>
        <p translate="no" className="font-mono text-[22px] font-semibold select-all" data-testid="personal-code">
          {codeText(code)}
        </p>
        <output className={refusal ? "text-failed" : ""} data-testid="class-status">
          {refusal ? refusalText(refusal) : t(`about>${isSharing ? status : "stopped"}`)}
        </output>
        {isSharing && status === "offline" && !refusal && <MoveForm />}
        <SharedNotice />
        <ButtonRow>
          <Button variant="primary" onClick={close}>
            {t("close")}
          </Button>
          {refusal === "unknownCode" && (
            <Button variant="secondary" onClick={onJoinAgain}>
              {t("joinAgain")}
            </Button>
          )}
          <Button variant={isSharing ? "quiet" : "secondary"} onClick={() => setSharing(!isSharing)}>
            {t(isSharing ? "stop" : "resume")}
          </Button>
        </ButtonRow>
      </div>
    </Window>
  )
}

/** The site's address in a link to any of its pages. */
function siteIn(typed: string): URL | undefined {
  const link = /^\w+:\/\//.test(typed.trim()) ? typed.trim() : `${location.protocol}//${typed.trim()}`
  if (!/^https?:/.test(link) || !URL.canParse(link)) return undefined
  const site = new URL(".", link)
  // A page that was loaded over HTTPS cannot connect over plain HTTP.
  return location.protocol === "https:" && site.protocol === "http:" ? undefined : site
}

/** A browser keeps the work of each address apart, so what was not sent yet can reach a new one only from this page. */
function MoveForm(): ReactNode {
  const [link, setLink] = useState("")
  const [isInvalid, setInvalid] = useState(false)
  const movingTo = useStore(sharingState, (state) => state.movingTo)
  return (
    <form
      className="grid gap-1.5"
      onSubmit={(event) => {
        event.preventDefault()
        const site = siteIn(link)
        setInvalid(!site)
        if (site) moveTo(site)
      }}
    >
      <Field label={t("move>label")} value={link} onChange={setLink} inputMode="url" maxLength={300} />
      <Button variant="secondary" type="submit" className="justify-self-start">
        {t("move>submit")}
      </Button>
      <output className="empty:hidden">
        {isInvalid
          ? t("move>invalid", { example: location.origin })
          : movingTo && t("move>waiting", { host: movingTo.host })}
      </output>
    </form>
  )
}
