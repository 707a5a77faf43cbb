import { sessionOf } from "./sessions.ts"
import { openTerminal, terminalTabs } from "../../cluster/engine/terminal-tabs.ts"

/** The line that the last call left at the prompt. The user did not type it, so it need not be kept. */
let placed = ""

/**
 * Opens the terminal and replaces the current shell's line with a text, ready for Enter. Lines before the last one run
 * at once, unless `isScript` is set.
 */
export function typeInTerminal(text: string, isScript = false): void {
  openTerminal()
  const { tabs: all, shown } = terminalTabs.getState()
  const tab = all.find(({ id }) => id === shown)
  if (!tab) return
  const session = sessionOf(tab)
  if (session.status.getState().text !== placed) session.setLineAside()
  if (isScript) session.write(text, text.length)
  else {
    session.write("", 0)
    session.press(`\u001b[200~${text.trimEnd()}\u001b[201~`)
  }
  placed = session.status.getState().text
}

/** Enters a text in the current shell, or types it into the command that runs there unless `interrupts` ends that. */
export function runInTerminal(text: string, interrupts: boolean): void {
  openTerminal()
  const { tabs: all, shown } = terminalTabs.getState()
  const tab = all.find(({ id }) => id === shown)
  if (tab) sessionOf(tab).enterLines(text, interrupts)
}
