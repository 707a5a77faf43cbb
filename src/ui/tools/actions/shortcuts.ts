import { offeredActions, pageActions } from "./page-actions.ts"
import { settings } from "../../view-state/settings.ts"
import { currentScreen } from "../../navigation/navigate.ts"
import { hidesCluster } from "../../navigation/screen.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { typedAhead } from "../../platform/typed-ahead.ts"

const keyConsumers =
  "[role=dialog], [role=menu], [role=textbox], input:not([type=range]), textarea, select, [contenteditable=true]"

const actions = offeredActions.map(([, action]) => action)

/**
 * Handles the shortcuts while the cluster is shown, unless a field, menu or dialog needs the key.
 * The command palette's shortcut works even
 * there, except for Ctrl-K in the terminal.
 */
export function listenForShortcuts(): void {
  addEventListener("keydown", openPalette, true)
  addEventListener("pointerdown", ({ target }) => (lastClicked = target), true)
  addEventListener("keydown", (event) => {
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || (event.repeat && event.key === " "))
      return
    if (!isClusterHidden() && beginsCommand(event)) {
      const terminal = terminalInput()
      // The key is then typed where the focus has gone.
      if (terminal) return terminal.focus()
      if (opensTerminal(event)) {
        event.preventDefault()
        typedAhead.begin(event.key)
        return pageActions.terminal.run()
      }
    }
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
  if (element.closest(keyConsumers)) return false
  if (key === "Escape") return true
  if (!settings.getState().singleKeys) return false
  if (isReading(element)) return key === "?"
  return key !== " " || element.matches("[data-card]") || !element.closest("button, a, summary, [role=tab], input")
}

/** Someone who types while reading a task means the terminal, and would set off a shortcut with every letter. */
const isReading = (focused: Element): boolean =>
  focused === document.body
    ? settings.getState().arrangement !== "sandbox"
    : focused.closest("[data-pane=task]") !== null

/** Whether the first letter of a command opens a terminal that is closed. */
function opensTerminal({ key, target }: KeyboardEvent): boolean {
  if (!(target instanceof Element && isReading(target))) return false
  // Other letters may be meant for the screen reader, or for an embed's host page.
  return key === pageActions.terminal.key || !(settings.getState().screenReader || isEmbedded)
}

let lastClicked: EventTarget | null = null

/** A letter that is typed on the task or on nothing at all is meant for the terminal, unless the user is in the diagram. */
function beginsCommand({ key, target }: KeyboardEvent): boolean {
  if (!settings.getState().singleKeys) return false
  if (!/^[a-z]$/i.test(key) || !(target instanceof Element) || target.closest(keyConsumers)) return false
  if (target !== document.body) return target.closest("[data-pane=task]") !== null
  return !(lastClicked instanceof Element && lastClicked.closest("[data-pane=diagram]"))
}

const terminalInput = (): HTMLElement | undefined =>
  [...document.querySelectorAll<HTMLElement>(".xterm textarea")].find(
    (input) => input.offsetParent !== null && !input.closest("[inert]"),
  )

const isClusterHidden = (): boolean => hidesCluster(currentScreen())
