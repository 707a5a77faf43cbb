import { useEffect, useState } from "react"
import type { Page } from "../../../worker/protocol/browser.ts"
import { world } from "../../cluster/engine/world.ts"
import { settings } from "../../view-state/settings.ts"

const isBeingRead = (): boolean =>
  settings.getState().screenReader && document.activeElement?.matches("[data-web-page]") === true

/**
 * The page to render. A new document would send a screen reader back to its top, so an automatic refresh waits until
 * the focus leaves the page's frame.
 */
export function useShownPage(): Page | undefined {
  const [page, setPage] = useState(() => world.getState().browser.page)
  useEffect(() => {
    let shown = world.getState().browser
    const update = (): void => {
      const tab = world.getState().browser
      const isRefresh = tab.autoRefresh && tab.requestedVisit === shown.requestedVisit
      if (isRefresh && isBeingRead()) return
      shown = tab
      setPage(tab.page)
    }
    update()
    const unsubscribe = world.subscribe(update)
    addEventListener("focusin", update)
    return () => {
      unsubscribe()
      removeEventListener("focusin", update)
    }
  }, [])
  return page
}
