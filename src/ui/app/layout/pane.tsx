import type { ReactNode } from "react"
import { Dock } from "../dock/dock.tsx"
import { listedTabs, paneOf, shownTab, type PaneName } from "../../view-state/panes.ts"
import { useSettings } from "../../view-state/settings.ts"
import { Boundary } from "../../widgets/boundary.tsx"
import { PaneButtons } from "../../widgets/pane-bar.tsx"
import { NoticesSlot } from "../../widgets/slot.tsx"
import { useIsPhone } from "../../platform/use-compact.ts"
import { useDiagramView } from "../../view-state/diagram-view.ts"

export const useIsOpen = (pane: PaneName): boolean =>
  useSettings((state) => shownTab(state, pane) !== undefined && !state.hiddenPanes.includes(pane))

/** The notices, in a row that takes its room from the pane, and so covers no control. A phone's layout has its own. */
export function NoticeRow({ className = "" }: { readonly className?: string }): ReactNode {
  const isPresenting = useDiagramView(({ presenting }) => presenting)
  if (useIsPhone() || isPresenting) return null
  return (
    <div className="@container relative z-35">
      <NoticesSlot.Place className={`notices notice-row ${className}`} />
    </div>
  )
}

/** A part of the page that fails by itself, and can fill the window. */
export function Pane({ name, children }: { readonly name: PaneName; readonly children: ReactNode }): ReactNode {
  const maximized = useSettings((state) => state.maximized)
  const isMaximized = maximized === name
  return (
    <div
      inert={maximized !== undefined && !isMaximized}
      className={`bg-canvas ${isMaximized ? "fixed inset-0 top-(--header) z-30 grid grid-cols-1 grid-rows-1" : "h-full inert:opacity-0"}`}
      data-pane={name}
    >
      <Boundary>{children}</Boundary>
      {isMaximized && name !== "dock" && <NoticeRow />}
    </div>
  )
}

export function TabbedPane({ name }: { readonly name: "dock" | "drawer" }): ReactNode {
  const panes = useSettings((state) => state)
  const shown = shownTab(panes, name)
  if (shown === undefined) return null
  const hasNotices = name === "dock" && (panes.maximized ?? name) === name
  return (
    <Pane name={name}>
      <Dock
        tabs={listedTabs(panes).filter((tab) => paneOf(tab) === name)}
        shown={shown}
        isWide={name === "dock"}
        belowBar={hasNotices && <NoticeRow className="dock-notices" />}
      >
        <PaneButtons pane={name} />
      </Dock>
    </Pane>
  )
}
