import { use, useEffect, useRef, type ReactNode } from "react"
import { useText } from "../../widgets/text.ts"
import { CodeField, showLine } from "./code-field.tsx"
import { DraftContext, useDraft, setDraftText } from "./draft.ts"
import { onReveal } from "./reveal.ts"

/** Stands in for the full editor (Monaco). It is available immediately, and is the only editor on small screens. */
export function PlainEditor({
  problemsId,
  fits = false,
}: {
  readonly problemsId: string
  readonly fits?: boolean
}): ReactNode {
  const t = useText()
  const store = use(DraftContext)
  const text = useDraft((state) => state.text)
  const marks = useDraft((state) => state.marks)
  const field = useRef<HTMLTextAreaElement>(null)
  useEffect(() => onReveal((line, column) => showLine(field.current, line, column), store), [store])
  return (
    <CodeField
      ref={field}
      text={text}
      marks={marks}
      label={t("editor>label")}
      placeholder={t("editor>empty")}
      describedBy={problemsId}
      fits={fits}
      onChange={(next) => setDraftText(next, store)}
    />
  )
}
