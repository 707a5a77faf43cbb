import { showTab } from "../state/settings.ts"
import { openTerminal } from "../terminal/tabs.ts"
import { bufferText, draft, noFeedback } from "./draft.ts"
import { focusEditor } from "./reveal.ts"

/**
 * Opens a text in the editor for a terminal command, such as `kubectl edit`. The returned `text` resolves to the saved
 * text, or to null if the user cancels or `close` is called. The editor's previous text returns afterwards.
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

/** Returns the current text to the waiting command. */
export const saveTask = (): void => finish(draft.getState().text)

export const cancelTask = (): void => finish(null)

function finish(text: string | null): void {
  draft.getState().task?.done(text)
  openTerminal()
}
