import { showTab } from "../state/settings.ts"
import { openTerminal } from "../terminal/tabs.ts"
import { bufferText, draft, noFeedback } from "./draft.ts"
import { focusEditor } from "./reveal.ts"

/**
 * Opens `text` in the editor for a command such as `kubectl edit`. The promise resolves to the saved text, or to null
 * if the user cancels, `close` is called or another edit starts. The editor's previous contents are then restored.
 */
export function editText(
  name: string,
  text: string,
): { readonly text: Promise<string | null>; readonly close: () => void } {
  let end: (result: string | null) => void = () => {}
  const result = new Promise<string | null>((resolve) => (end = resolve))
  draft.getState().task?.done(null)
  const done = (edited: string | null): void => {
    if (draft.getState().task?.done !== done) return
    draft.setState({ ...noFeedback, task: undefined, text: bufferText(draft.getState()) })
    end(edited)
  }
  draft.setState({ ...noFeedback, task: { name, done }, text })
  showTab("editor")
  focusEditor()
  return { text: result, close: () => done(null) }
}

/** Finishes the edit: passes the editor's text to the waiting command and opens the terminal. */
export const saveTask = (): void => finish(draft.getState().text)

export const cancelTask = (): void => finish(null)

function finish(text: string | null): void {
  draft.getState().task?.done(text)
  openTerminal()
}
