import { Info } from "lucide-react"
import type { ReactNode } from "react"
import type { Text } from "../../../../messages/format.ts"
import type { CallNote } from "../../../../worker/protocol/call-note.ts"
import { latestProfile } from "../../../../worker/protocol/time.ts"
import { navigate, useScreen } from "../../../navigation/navigate.ts"
import { isEmbedded } from "../../../platform/is-embedded.ts"
import { isLive } from "../../../platform/is-live.ts"
import { showView } from "../../../view-state/diagram-view.ts"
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
          {hasOffer && note.type === "uncalled" && (
            <button type="button" className={offerStyle} onClick={() => showView("application")}>
              {t("traffic>note>add")}
            </button>
          )}
        </p>
      </div>
    </div>
  )
}
