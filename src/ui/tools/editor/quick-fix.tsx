import { Wrench } from "lucide-react"
import type { ReactNode } from "react"
import type { QuickFix } from "../../../worker/protocol/coach.ts"
import { Button } from "../../widgets/button.tsx"
import { useText } from "../../widgets/text.ts"
import { editDraft, type DraftStore } from "./draft.ts"
import { reveal } from "./reveal.ts"

/** Changes the text, and leaves the cursor after the change, where the user can go on typing. */
function applyQuickFix({ text }: QuickFix, store: DraftStore): void {
  const { text: current, checked } = store.getState()
  // The fix was made for an earlier text, and would undo what has been typed since.
  if (!checked) return
  editDraft(text, store)
  const [before, after] = [current.split("\n"), text.split("\n")]
  const row = after.findLastIndex((line, i) => line !== before.at(i - after.length))
  requestAnimationFrame(() => reveal(row + 1, (after[row]?.length ?? 0) + 1, store))
}

export function QuickFixButton({ fix, store }: { readonly fix: QuickFix; readonly store: DraftStore }): ReactNode {
  const t = useText()
  return (
    <Button
      variant="secondary"
      icon={Wrench}
      className="shrink-0"
      onClick={() => applyQuickFix(fix, store)}
      data-testid="quick-fix"
    >
      {t("editor>quickFix")}
    </Button>
  )
}
