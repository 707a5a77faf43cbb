import { use } from "react"
import { useText } from "../../widgets/text.ts"
import { DraftContext, useDraft, setLimitExceeded } from "./draft.ts"
import { bytesMax, documentsMax, megabytes } from "./limits.ts"
import { Button } from "../../widgets/button.tsx"

/** Reports that a text was rejected for its size, and that the current text is unchanged. */
export function LimitNotice() {
  const t = useText()
  const store = use(DraftContext)
  const refused = useDraft((state) => state.refused)
  if (!refused) return null
  const text =
    refused.type === "bytes"
      ? t("editor>tooMuch>bytes", { size: megabytes(refused.bytes), most: megabytes(bytesMax) })
      : t("editor>tooMuch>documents", { count: refused.documents, most: documentsMax })
  return (
    <div
      role="alert"
      className="flex items-start gap-3 border-b border-line bg-raised px-3 py-2"
      data-testid="too-much"
    >
      <p className="min-w-0 flex-1">
        <strong className="font-semibold">{t("editor>tooMuch>title")}.</strong> {text}
      </p>
      <Button variant="secondary" className="shrink-0" onClick={() => setLimitExceeded(undefined, store)}>
        {t("editor>tooMuch>dismiss")}
      </Button>
    </div>
  )
}
