import {
  use,
  useEffect,
  useRef,
  type ClipboardEvent,
  type KeyboardEvent,
  type SyntheticEvent,
  type ReactNode,
} from "react"
import { useText } from "../../widgets/text.ts"
import { CodeField, showLine } from "./code-field.tsx"
import { DraftContext, useDraft, setDraftText } from "./draft.ts"
import { excerptPixels, useFieldLines } from "./field-lines.ts"
import { indentAfter, indentPaste, indentsPastes } from "./indent-paste.ts"
import { onReveal } from "./reveal.ts"

/** Stands in for the full editor (Monaco). It is available immediately, and is the only editor on small screens and in screen reader mode. */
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
  const editedName = useDraft(({ task }) => task?.name)
  const field = useRef<HTMLTextAreaElement>(null)
  useEffect(() => onReveal((line, column) => showLine(field.current, line, column), store), [store])
  const at = useDraft((state) => state.at)
  const lines = useFieldLines(text, at)
  const paste = (event: ClipboardEvent<HTMLTextAreaElement>): void => {
    if (!indentsPastes(store.getState())) return
    const { value, selectionStart } = event.currentTarget
    const [, after] = aroundSelection(event.currentTarget)
    insertInstead(event, indentPaste(event.clipboardData.getData("text/plain"), value.slice(0, selectionStart), after))
  }
  return (
    <CodeField
      ref={field}
      text={text}
      marks={marks}
      label={editedName === undefined ? t("editor>label") : t("terminal>task>title", { name: editedName })}
      keys={t(editedName === undefined ? "editor>spokenKeys" : "terminal>task>saveHint")}
      placeholder={t("editor>empty")}
      describedBy={problemsId}
      fits={fits}
      lines={lines}
      maxHeight={fits && at ? excerptPixels : undefined}
      onPaste={paste}
      onKeyDown={at && indentNewLine}
      onChange={(next) => setDraftText(next, store)}
    />
  )
}

/** The rest of the line on each side of the selection. */
const aroundSelection = ({
  value,
  selectionStart,
  selectionEnd,
}: HTMLTextAreaElement): [before: string, after: string] => [
  value.slice(0, selectionStart).split("\n").at(-1) ?? "",
  value.slice(selectionEnd).split("\n")[0] ?? "",
]

function indentNewLine(event: KeyboardEvent<HTMLTextAreaElement>): void {
  if (event.key === "Enter" && !event.nativeEvent.isComposing)
    insertInstead(event, `\n${indentAfter(aroundSelection(event.currentTarget)[0])}`)
}

function insertInstead(event: SyntheticEvent, text: string | undefined): void {
  // No newer API keeps a textarea's undo history.
  if (text !== undefined && document.execCommand("insertText", false, text)) event.preventDefault()
}
