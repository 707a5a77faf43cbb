import type { ReactNode } from "react"
import { Dock } from "../dock/dock.tsx"
import { listedTabs, paneOf, shownTab, type PaneName } from "../../view-state/panes.ts"
import { useSettings } from "../../view-state/settings.ts"
import { Boundary } from "../../widgets/boundary.tsx"
import { PaneButtons } from "../../widgets/pane-bar.tsx"

export const useIsOpen = (pane: PaneName): boolean =>
  useSettings((state) => shownTab(state, pane) !== undefined && !state.hiddenPanes.includes(pane))

/** A part of the page that fails by itself, and can fill the window. */
export function Pane({ name, children }: { readonly name: PaneName; readonly children: ReactNode }): ReactNode {
  const maximized = useSettings((state) => state.maximized)
  return (
    <div
      inert={maximized !== undefined && maximized !== name}
      className={`bg-canvas ${maximized === name ? "fixed inset-0 top-(--header) z-30" : "h-full inert:opacity-0"}`}
      data-pane={name}
    >
      <Boundary>{children}</Boundary>
    </div>
  )
}

export function TabbedPane({ name }: { readonly name: "dock" | "drawer" }): ReactNode {
  const panes = useSettings((state) => state)
  const shown = shownTab(panes, name)
  if (shown === undefined) return null
  return (
    <Pane name={name}>
      <Dock tabs={listedTabs(panes).filter((tab) => paneOf(tab) === name)} shown={shown} isWide={name === "dock"}>
        <PaneButtons pane={name} />
      </Dock>
    </Pane>
  )
}
