import { useSyncExternalStore } from "react"
import { useShallow } from "zustand/react/shallow"
import { usePaneNeeds } from "../../view-state/pane-needs.ts"
import { useSettings } from "../../view-state/settings.ts"
import { shareWindow, type Shares } from "./share-window.ts"

function onResize(listener: () => void): () => void {
  addEventListener("resize", listener)
  return () => removeEventListener("resize", listener)
}

/** The places and sizes of the panes. A size that the user has set takes the place of its share. */
export function useShares(): Shares {
  const width = useSyncExternalStore(onResize, () => innerWidth)
  const height = useSyncExternalStore(onResize, () => innerHeight)
  const panes = useSettings(
    useShallow(({ arrangement, layout, choices, closedTabs, isEditorEnlarged, maximized, hiddenPanes, sizes }) => ({
      arrangement,
      layout,
      choices,
      closedTabs,
      isEditorEnlarged,
      maximized,
      hiddenPanes,
      sizes,
    })),
  )
  const shares = shareWindow({ width, height }, panes, usePaneNeeds())
  return { ...shares, sizes: { ...shares.sizes, ...panes.sizes } }
}
