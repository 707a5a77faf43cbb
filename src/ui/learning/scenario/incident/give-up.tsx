import { Flag } from "lucide-react"
import { useState, type ReactNode } from "react"
import { sendToAttempt } from "../attempts/send-to-attempt.ts"
import { useText } from "../../../widgets/text.ts"
import { Button, ButtonRow } from "../../../widgets/button.tsx"

/** Ends the run, after asking once. */
export function GiveUp({ question }: { readonly question: string }): ReactNode {
  const t = useText()
  const [isConfirming, setConfirming] = useState(false)
  return (
    <div className="grid gap-1.5 text-small">
      {isConfirming && <p role="alert">{question}</p>}
      <ButtonRow>
        <Button
          icon={Flag}
          variant={isConfirming ? "primary" : "quiet"}
          disappears={isConfirming}
          className={isConfirming ? "" : "-ml-2"}
          onClick={() => (isConfirming ? sendToAttempt({ type: "play/end" }) : setConfirming(true))}
        >
          {t("incident>giveUp")}
        </Button>
        {isConfirming && <Button onClick={() => setConfirming(false)}>{t("course>cancel")}</Button>}
      </ButtonRow>
    </div>
  )
}
