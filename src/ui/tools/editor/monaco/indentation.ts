// Indents what is typed or pasted into a manifest.
import * as monaco from "monaco-editor/editor"
import type { ClipboardEvent } from "react"
import type { DraftStore } from "../draft.ts"
import { lineBreakBetween } from "../indent-enter.ts"
import { indentPaste, isIndentedByEditor } from "../indent-paste.ts"

type Editor = monaco.editor.IStandaloneCodeEditor

const acceptsSuggestion =
  "suggestWidgetVisible && suggestWidgetHasFocusedSuggestion && suggestionMakesTextEdit && !lineHasValue"

/** Returns the cleanup. */
export function indentOnEnter(editor: Editor, store: DraftStore): () => void {
  const run = (): void => {
    const [model, selection] = [editor.getModel(), editor.getSelection()]
    editor.trigger("keyboard", "hideSuggestWidget", {})
    if (!model || !selection || !isIndentedByEditor(store.getState()))
      return editor.trigger("keyboard", "type", { text: "\n" })
    const before = model.getValue().slice(0, model.getOffsetAt(selection.getStartPosition()))
    const after = model.getValue().slice(model.getOffsetAt(selection.getEndPosition()))
    editor.trigger("keyboard", "paste", { text: lineBreakBetween(before, after) })
  }
  // Monaco's own test lags behind the typing, and would swallow the Enter after `apiVersion: apps/v1`. Tab still accepts.
  const lineHasValue = editor.createContextKey<boolean>("lineHasValue", false)
  const listener = editor.onDidChangeCursorPosition(({ position }) =>
    lineHasValue.set(/: +\S/.test(editor.getModel()?.getLineContent(position.lineNumber) ?? "")),
  )
  const action = editor.addAction({
    id: "new-line",
    label: "New line",
    keybindings: [monaco.KeyCode.Enter],
    keybindingContext: `editorTextFocus && !editorHasMultipleSelections && !(${acceptsSuggestion})`,
    run,
  })
  return () => {
    action.dispose()
    listener.dispose()
  }
}

export function pasteIndented(editor: Editor, event: ClipboardEvent): void {
  const [model, selection] = [editor.getModel(), editor.getSelection()]
  if (!model || !selection) return
  const text = indentPaste(
    event.clipboardData.getData("text/plain"),
    model.getValue().slice(0, model.getOffsetAt(selection.getStartPosition())),
    model.getLineContent(selection.endLineNumber).slice(selection.endColumn - 1),
  )
  if (text === undefined) return
  event.preventDefault()
  event.stopPropagation()
  editor.trigger("keyboard", "paste", { text })
}
