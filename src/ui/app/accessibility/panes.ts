// Moves the focus between the panes, which each layout marks with `data-pane` or as a tab panel.
import { settings } from "../../view-state/settings.ts"
import { isRendered } from "../../platform/is-rendered.ts"

/** In order of preference. */
const entrances = [
  "[data-here]",
  "[data-card][tabindex='0']",
  "[data-command-line]",
  ".xterm textarea",
  "[data-editor] :is(textarea, .native-edit-context)",
  "section[tabindex]",
  "[role=slider], input",
  "[role=tab][aria-selected=true]",
  "button:enabled, a[href], [tabindex='0']",
]

const isUsable = (element: Element): boolean => isRendered(element) && !element.closest("[inert]")

/** Focuses the place where the user works in a pane. False if it has none. */
export function enterPane(pane: Element): boolean {
  for (const selector of entrances) {
    const entrance = [...pane.querySelectorAll<HTMLElement>(selector)].find(isUsable)
    entrance?.focus()
    if (entrance && pane.contains(document.activeElement)) return true
  }
  return false
}

/** The panes in the page's order. Where tools share the screen as tabs, the tabs count as a pane too. */
export function shownPanes(): readonly Element[] {
  const all = [...document.querySelectorAll("[data-pane], [role=tabpanel], [data-tabs]")]
  const panes = all.filter((pane) => isUsable(pane) && !all.some((other) => other !== pane && other.contains(pane)))
  return panes.length > 0 ? panes : [...document.querySelectorAll("header, main")]
}

const stopoverMillis = 250

/**
 * Moves the focus with `move`. Orca says nothing of the first element that gets the focus after the diagram or a frame,
 * so from there the focus goes by way of an empty one.
 */
export function moveAudibly(move: () => void): void {
  if (!settings.getState().screenReader || !document.activeElement?.closest("iframe, [role=application]")) return move()
  const stopover = document.createElement("span")
  stopover.className = "sr-only top-0"
  stopover.tabIndex = -1
  stopover.textContent = "\u00A0"
  document.body.append(stopover)
  stopover.focus()
  setTimeout(() => {
    move()
    stopover.remove()
  }, stopoverMillis)
}

/** Goes to the next pane, or with a `step` of -1 to the previous one. */
export function moveToPane(step: 1 | -1): void {
  const panes = shownPanes()
  // A screen reader's cursor leaves the focus behind, but takes the selection along.
  const place = document.activeElement === document.body ? getSelection()?.anchorNode : document.activeElement
  const current = panes.findIndex((pane) => pane.contains(place ?? null))
  const start = current < 0 && step < 0 ? 0 : current
  moveAudibly(() => {
    for (let moves = 1; moves <= panes.length; moves++) {
      const next = panes.at((start + step * moves) % panes.length)
      if (next && enterPane(next)) return
    }
  })
}
