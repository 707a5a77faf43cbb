import { offeredActions, pageActions } from "./page-actions.ts"
import { shownPage } from "../state/page.ts"
import { settings } from "../state/settings.ts"
import { isStartPageShown } from "../course/scenario-store.ts"

const actions = offeredActions.map(([, action]) => action)

/**
 * Handles the shortcuts while the cluster is shown, unless a field, menu or dialog needs the key.
 * The command palette's shortcut works even
 * there, except for Ctrl-K in the terminal.
 */
export function listenForShortcuts(): void {
  addEventListener("keydown", openPalette, true)
  addEventListener("keydown", (event) => {
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || (event.repeat && event.key === " "))
      return
    const found = actions.find((action) => action.key === event.key.toLowerCase())
    if (!found || isClusterHidden() || !isFree(event)) return
    event.preventDefault()
    found.run()
  })
}

/**
 * Opens the command palette on Ctrl-K or Cmd-K. It listens in the capture phase, to get the key before the editor does.
 * In the terminal, Ctrl-K is left to the shell.
 */
function openPalette(event: KeyboardEvent): void {
  if (event.key.toLowerCase() !== "k" || event.altKey || event.shiftKey || event.ctrlKey === event.metaKey) return
  if (isClusterHidden()) return
  if (event.ctrlKey && event.target instanceof Element && event.target.closest("[data-testid=terminal]")) return
  event.preventDefault()
  event.stopPropagation()
  pageActions.palette.run()
}

/**
 * Whether a key may trigger a page shortcut: the focused element has no use for it, and it is Escape or single-key
 * shortcuts are enabled. Space toggles playback on an element of the diagram, but is left to any other focused button,
 * link or tab.
 */
function isFree({ key, target }: KeyboardEvent): boolean {
  const element = target instanceof Element ? target : document.body
  if (
    element.closest(
      "[role=dialog], [role=menu], [role=textbox], input:not([type=range]), textarea, select, [contenteditable=true]",
    )
  )
    return false
  if (key === "Escape") return true
  if (!settings.getState().singleKeys) return false
  // Someone who types while reading a task means the terminal, and would set off a shortcut with every letter.
  const isReading =
    element === document.body
      ? settings.getState().arrangement !== "sandbox"
      : element.closest("[data-pane=task]") !== null
  if (isReading) return key === "?"
  return key !== " " || element.matches("[data-card]") || !element.closest("button, a, summary, [role=tab], input")
}

const isClusterHidden = (): boolean => shownPage.getState() !== undefined || isStartPageShown()
