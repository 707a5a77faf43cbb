import { Check, Copy, Info } from "lucide-react"
import { useState, type ReactNode } from "react"
import type { Text } from "../../../../messages/format.ts"
import type { CallNote } from "../../../../worker/protocol/call-note.ts"
import { latestProfile } from "../../../../worker/protocol/time.ts"
import { tryCopy } from "../../../cluster/engine/try-copy.ts"
import { navigate, useScreen } from "../../../navigation/navigate.ts"
import { isEmbedded } from "../../../platform/is-embedded.ts"
import { isLive } from "../../../platform/is-live.ts"
import { IconButton } from "../../../widgets/icon-button.tsx"
import { ManualLink } from "../../../widgets/manual-link.tsx"
import { useText } from "../../../widgets/text.ts"

const offerStyle = "rounded font-medium whitespace-nowrap text-accent hover:underline"

function callNoteText(t: Text, note: CallNote): string {
  if (note.type === "earlier-profile") return t("traffic>note>earlierProfile")
  const { services, more } = note
  const items = more > 0 ? [...services, t("traffic>note>more", { count: more })] : services
  const list = new Intl.ListFormat(document.documentElement.lang || "en").format(items)
  return t("traffic>note>uncalled", { services: list, count: services.length + more })
}

interface Props {
  readonly note: CallNote
  readonly withOffer: boolean
}

/** Only the sandbox has offers. Elsewhere the cluster is an author's, and a new call would complete no task. */
export function CallNoteBar({ note, withOffer }: Props): ReactNode {
  const t = useText()
  const hasOffer = useScreen(({ type }) => type === "sandbox") && !isEmbedded && withOffer
  const [isAdding, setIsAdding] = useState(false)
  const command = hasOffer && note.type === "uncalled" ? note.command : undefined
  return (
    <div
      role="note"
      className="flex max-h-[60%] shrink-0 justify-center gap-1.5 overflow-y-auto border-b border-line bg-surface px-3 py-1 text-small"
      data-testid="call-note"
    >
      <Info size={14} aria-hidden="true" className="mt-0.5 shrink-0 text-muted" />
      <div className="min-w-0">
        <p className="wrap-anywhere">
          <span className="mr-1">{callNoteText(t, note)} </span>
          {hasOffer && !isLive && note.type === "earlier-profile" && (
            <button
              type="button"
              className={offerStyle}
              title={t("traffic>note>copyHint", { profile: latestProfile })}
              onClick={() => void navigate({ type: "copy-on-latest-profile" })}
            >
              {t("traffic>note>copy")}
            </button>
          )}
          {command && (
            <button
              type="button"
              className={offerStyle}
              aria-expanded={isAdding}
              onClick={() => setIsAdding(!isAdding)}
            >
              {t("traffic>note>add")}
            </button>
          )}
        </p>
        {command && isAdding && <HowToAdd key={command} command={command} />}
      </div>
    </div>
  )
}

function HowToAdd({ command }: { readonly command: string }): ReactNode {
  const t = useText()
  const [isCopied, setIsCopied] = useState(false)
  return (
    <>
      <p className="mt-0.5 text-muted">
        {t("traffic>note>addHow")}{" "}
        <ManualLink topic="own-system#change-or-add-a-call">{t("traffic>note>manual")}</ManualLink>
      </p>
      <div className="flex items-center gap-1">
        <code translate="no" className="min-w-0 rounded bg-hover px-1 wrap-anywhere">
          {command}
        </code>
        <IconButton
          icon={isCopied ? Check : Copy}
          label={t(isCopied ? "panel>copied" : "panel>copy")}
          onClick={() => void tryCopy(command).then(setIsCopied)}
        />
      </div>
    </>
  )
}
