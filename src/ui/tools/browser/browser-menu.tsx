import { X } from "lucide-react"
import type { ReactNode } from "react"
import { useStore } from "zustand"
import { act } from "../../cluster/engine/connection.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { closePane } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import type { MenuProps } from "../../widgets/menu-button.tsx"
import { MenuItems } from "../../widgets/menu-items.tsx"
import { Choice, Menu, MenuSeparator } from "../../widgets/menu.tsx"
import { maximizeAction } from "../../widgets/pane-bar.tsx"
import { responseDetails, showResponseDetails } from "./response-bar.tsx"

export function BrowserMenu(props: MenuProps): ReactNode {
  const t = useText()
  const { page, autoRefresh } = useWorld(({ browser }) => browser)
  const showsDetails = useStore(responseDetails)
  const close = { id: "close-browser", icon: X, name: t("dock>close"), run: () => closePane("browser") }
  return (
    <Menu {...props} className="w-64">
      {page && (
        <>
          <Choice on={autoRefresh} change={(on) => act({ type: "browser/auto-refresh", on })}>
            <span title={t("browser>autoRefreshHint")}>{t("browser>autoRefresh")}</span>
          </Choice>
          <Choice on={showsDetails} change={(on) => showResponseDetails(on)}>
            {t("browser>details")}
          </Choice>
        </>
      )}
      <MenuSeparator />
      <MenuItems actions={[maximizeAction(t, "browser"), close]} />
    </Menu>
  )
}
