import { useState, type ReactNode } from "react"
import { useStore } from "zustand"
import { codeText } from "../../../worker/protocol/live-class.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { Window } from "../../widgets/window.tsx"
import { setStudent } from "../course/student.ts"
import { Field } from "./field.tsx"
import { joinClass, leaveClass, stopSharing, useHasOtherName, type Membership } from "./membership.ts"
import { SharedNotice } from "./shared-notice.tsx"
import { moveTo, sharingState } from "./sharing.ts"
import { refusalText, t } from "./text.ts"
import { parseUrl } from "../../platform/parse-url.ts"

interface Props {
  readonly member: Membership
  readonly close: () => void
}

/** The student's personal code, and whether their work has arrived. */
export function ClassWindow({ member, close }: Props): ReactNode {
  const { name, code, isSharing } = member
  const { status, refusal, lacksWork, movingTo } = useStore(sharingState)
  const hasOtherName = useHasOtherName(member)
  const [problem, setProblem] = useState<Awaited<ReturnType<typeof joinClass>>>()
  const [isLeaving, setLeaving] = useState(false)
  const isRemoved = refusal === "unknownCode"
  const refused = problem ?? refusal
  const isConnected = status === "sent" || status === "sending"
  const about = isConnected && lacksWork ? "incomplete" : status
  const toggle = (): void => (isSharing ? stopSharing() : void joinClass({ code }).then(setProblem))
  return (
    <Window
      title={t("title")}
      about={isRemoved ? t("removed") : t(hasOtherName ? "otherName" : "known", { name })}
      className="w-[min(520px,calc(100vw-24px))] overflow-y-auto wrap-anywhere"
      testId="class-window"
      close={close}
    >
      <div className="mt-3 grid gap-3">
        {!hasOtherName && !isRemoved && (
          <>
            <p>{t("code")}</p>
            <p translate="no" className="font-mono text-[22px] font-semibold select-all" data-testid="personal-code">
              {codeText(code)}
            </p>
            <p className={refused ? "text-failed" : ""} data-testid="class-status">
              {refused ? <output>{refusalText(refused)}</output> : t(`about>${isSharing ? about : "stopped"}`)}
            </p>
            {isSharing && (movingTo !== undefined || (status === "offline" && !refusal)) && <MoveForm />}
            <SharedNotice />
          </>
        )}
        <output className="font-medium empty:hidden">{isLeaving && t("leaveHint")}</output>
        <ButtonRow>
          <Button variant="primary" onClick={close}>
            {t("close")}
          </Button>
          {hasOtherName ? (
            <Button variant="secondary" disappears onClick={() => setStudent(name)}>
              {t("useName", { name })}
            </Button>
          ) : (
            <Button variant={isSharing ? "quiet" : "secondary"} onClick={toggle}>
              {t(isSharing ? "stop" : "resume")}
            </Button>
          )}
          <Button
            className="ml-auto"
            onClick={() => {
              if (!isLeaving && !isRemoved) return setLeaving(true)
              close()
              leaveClass()
            }}
          >
            {t(isLeaving ? "leaveNow" : "leave")}
          </Button>
        </ButtonRow>
      </div>
    </Window>
  )
}

/** The site's address in a link to any of its pages. */
function siteIn(typed: string): URL | undefined {
  const link = /^\w+:\/\//.test(typed.trim()) ? typed.trim() : `${location.protocol}//${typed.trim()}`
  if (!/^https?:/.test(link) || !parseUrl(link)) return undefined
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
