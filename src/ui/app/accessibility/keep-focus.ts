import { enterPane, shownPanes } from "./panes.ts"

/** A component that replaces the focused element gets this long to move the focus itself. */
const graceMillis = 200

/**
 * When the focused element is removed, disabled or covered, a screen reader starts again from the top of the page. This
 * moves the focus to the nearest place that is left. Returns a function that stops it.
 */
export function keepFocus(): () => void {
  /** The focused element, and then its ancestors. */
  let path: readonly Element[] = []
  let lostAt: number | undefined
  const onFocus = (event: FocusEvent): void => {
    path = event.composedPath().filter((each) => each instanceof Element)
  }
  const check = (): void => {
    const [focused] = path
    const isGone = focused && (!focused.isConnected || focused.matches(":disabled, [inert] *"))
    // An embed must not take the focus from its host page.
    const isLost =
      isGone && document.hasFocus() && (document.activeElement === document.body || document.activeElement === focused)
    lostAt = isLost ? (lostAt ?? performance.now()) : undefined
    if (lostAt === undefined || performance.now() - lostAt < graceMillis) return
    const containers = path.filter(
      (each) => each.isConnected && each.matches("[role=dialog], [data-pane], [role=tabpanel]"),
    )
    const [first] = shownPanes()
    for (const place of [...containers, first, document.querySelector("main")])
      if (place && (enterHeading(place) || enterPane(place))) return
  }
  addEventListener("focusin", onFocus)
  const timer = setInterval(check, graceMillis / 2)
  return () => {
    removeEventListener("focusin", onFocus)
    clearInterval(timer)
  }
}

/** A page without panes is entered at its first heading. */
function enterHeading(place: Element): boolean {
  const heading = place.matches("header, main") ? document.querySelector<HTMLElement>("main :is(h1, h2)") : null
  if (!heading) return false
  heading.tabIndex = -1
  heading.focus()
  return true
}
