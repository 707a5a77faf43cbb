import { sessionOf } from "./sessions.ts"
import { openTerminal, places } from "./tabs.ts"

/**
 * Replaces the line of the last used shell with a text, ready for Enter. Lines before the last one run at once, unless
 * the text is a script.
 */
export function typeInTerminal(text: string, isScript = false): void {
  openTerminal()
  const { places: all, shown } = places.getState()
  const place = all.find(({ id }) => id === shown)
  if (!place) return
  if (isScript) return sessionOf(place).write(text, text.length)
  sessionOf(place).write("", 0)
  sessionOf(place).press(`\u001b[200~${text.trimEnd()}\u001b[201~`)
}
