import { useEffect, useState, type ReactNode } from "react"
import { askObjectEdit } from "../../../cluster/engine/connection.ts"
import { useWorld } from "../../../cluster/engine/world.ts"
import { Button } from "../../../widgets/button.tsx"
import { useText } from "../../../widgets/text.ts"
import { setDraftText, useDraft } from "../draft.ts"
import { focusEditor } from "../reveal.ts"
import { isUnaided } from "../validate-draft.ts"
import { discardedEdit } from "./kubectl-edits.ts"

/** Offers the changes to this object that a rewind discarded, until the user types. */
export function RestoreEdit({ opened }: { readonly opened: string }): ReactNode {
  const t = useText()
  const branch = useWorld((state) => state.branch)
  const isExam = useWorld(isUnaided)
  const isUntouched = useDraft(({ text }) => text === opened)
  const [restored, setRestored] = useState<string>()
  useEffect(() => {
    const edit = isExam ? undefined : discardedEdit(opened, branch)
    if (edit) void askObjectEdit({ wants: "restored", opened, edit }).then((answer) => setRestored(answer?.text))
  }, [opened, branch, isExam])
  if (restored === undefined || !isUntouched) return null
  const restore = (): void => {
    setDraftText(restored)
    focusEditor()
  }
  return (
    <output className="flex w-full flex-wrap items-center gap-2">
      {t("terminal>task>discarded")}
      <Button variant="secondary" onClick={restore} data-testid="restore-edit">
        {t("terminal>task>restore")}
      </Button>
    </output>
  )
}
