import { translateMessage } from "../../../messages/format.ts"
import { announce } from "../../platform/announce.ts"

/**
 * In YAML, indentation is structure, and screen readers leave it out by default. This speaks it when the cursor in an
 * editor comes to a line that is indented differently. Returns a function that stops it.
 */
export function speakIndentation(): () => void {
  let last = { line: 0, indent: 0 }
  const onKeyUp = ({ target }: KeyboardEvent): void => {
    if (!(target instanceof HTMLTextAreaElement) || !target.matches("[data-code-field]")) return
    const line = target.value.slice(0, target.selectionStart).split("\n").length - 1
    const text = target.value.split("\n")[line] ?? ""
    const indent = text.length - text.trimStart().length
    if (line !== last.line && indent !== last.indent) announce(translateMessage("editor>indent", { count: indent }))
    last = { line, indent }
  }
  addEventListener("keyup", onKeyUp)
  return () => removeEventListener("keyup", onKeyUp)
}
