import { useEffect, useId, useRef, useState, type ReactNode } from "react"
import type { WhatIfListed } from "../../../../worker/protocol/what-if.ts"
import { listWhatIfSetups, requestWhatIf } from "../../../cluster/engine/connection.ts"
import { whyRefused } from "../../../cluster/engine/refusal.ts"
import { timeText } from "../../../cluster/engine/time-text.ts"
import { CodeField } from "../../../tools/editor/code-field.tsx"
import { closeDialog } from "../../../view-state/settings.ts"
import { Button, ButtonRow } from "../../../widgets/button.tsx"
import { useText } from "../../../widgets/text.ts"
import { Window } from "../../../widgets/window.tsx"
import { editSetup, showReplay, useEditedText } from "./what-if.ts"

export function WhatIfDialog(): ReactNode {
  const t = useText()
  const [listed, setListed] = useState<WhatIfListed>()
  useEffect(() => void listWhatIfSetups().then((answer) => (answer ? setListed(answer) : closeDialog())), [])
  return (
    <Window
      title={t("whatIf>title")}
      about={t("whatIf>about")}
      className="flex w-[min(720px,calc(100vw-24px))] flex-col gap-2"
      testId="what-if-dialog"
      close={closeDialog}
    >
      {listed ? <SetupForm listed={listed} /> : <output>{t("views>loading")}</output>}
    </Window>
  )
}

function SetupForm({ listed: { setups, suggested } }: { readonly listed: WhatIfListed }): ReactNode {
  const t = useText()
  const errorId = useId()
  const [key, setKey] = useState(suggested)
  const [error, setError] = useState("")
  const [isBusy, setIsBusy] = useState(false)
  const preparation = useRef<AbortController>(undefined)
  useEffect(() => () => preparation.current?.abort(), [])
  const setup = setups.find((each) => each.key === key)
  const text = useEditedText(setup)
  const cancel = <Button onClick={closeDialog}>{t("whatIf>cancel")}</Button>
  if (!setup)
    return (
      <>
        <p>{t("whatIf>none")}</p>
        <ButtonRow>{cancel}</ButtonRow>
      </>
    )
  const replay = async (): Promise<void> => {
    if (isBusy) return
    setIsBusy(true)
    setError("")
    preparation.current = new AbortController()
    const { signal } = preparation.current
    const result = (await requestWhatIf(setup.key, text, signal))?.result
    preparation.current = undefined
    setIsBusy(false)
    if (result && "refused" in result) return setError(t("whatIf>refused", { reason: whyRefused(result.refused) }))
    // After a cancellation, another dialog may be open. A branch that was already added is still shown.
    if (!signal.aborted) closeDialog()
    if (result) showReplay(result, setup, text)
  }
  return (
    <>
      <label className="flex items-center gap-2">
        {t("whatIf>choose")}
        <select
          value={key}
          translate="no"
          className="min-w-0 flex-1 rounded-card border border-line bg-canvas px-1.5 py-1"
          onChange={(event) => setKey(event.currentTarget.value)}
        >
          {setups.map((each) => (
            <option key={each.key} value={each.key}>{`${timeText(each.at)} · ${each.title}`}</option>
          ))}
        </select>
      </label>
      <div className="min-h-9 overflow-y-auto rounded-card border border-line focus-within:border-accent">
        <CodeField
          ref={null}
          text={text}
          marks={[]}
          fits
          label={t(`whatIf>${setup.type}`)}
          placeholder=""
          describedBy={errorId}
          onChange={(edited) => editSetup(setup, edited)}
        />
      </div>
      <p id={errorId} role="alert" className="whitespace-pre-wrap text-failed wrap-anywhere empty:hidden">
        {error}
      </p>
      <ButtonRow>
        <Button variant="primary" aria-disabled={isBusy} data-testid="what-if-run" onClick={() => void replay()}>
          {t(isBusy ? "whatIf>preparing" : "whatIf>run")}
        </Button>
        {cancel}
      </ButtonRow>
    </>
  )
}
