import { ExternalLink, RotateCcw } from "lucide-react"
import type { ReactNode } from "react"
import { menuAction, pageActions, tabIcons } from "../../tools/actions/page-actions.ts"
import { showTab } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import type { MenuProps } from "../../widgets/menu-button.tsx"
import { MenuItems } from "../../widgets/menu-items.tsx"
import { Menu, MenuSeparator } from "../../widgets/menu.tsx"

export interface ClusterActions {
  readonly reset: () => void
  /** Undefined if the frame is not allowed to open a tab. */
  readonly openInNewTab: (() => void) | undefined
}

const tools = ["browser", "editor", "events"] as const

export function DockMenu({ reset, openInNewTab, ...props }: MenuProps & ClusterActions): ReactNode {
  const t = useText()
  return (
    <Menu {...props} className="w-64">
      <MenuItems actions={[{ id: "reset", icon: RotateCcw, name: t("embedded>reset"), run: reset }]} />
      {openInNewTab && (
        <MenuItems actions={[{ id: "leave", icon: ExternalLink, name: t("embedded>away"), run: openInNewTab }]} />
      )}
      <MenuSeparator />
      <MenuItems
        actions={tools.map((tab) => ({
          id: `menu-${tab}`,
          icon: tabIcons[tab],
          name: t(`dock>${tab}`),
          run: () => showTab(tab),
        }))}
      />
      <MenuItems
        actions={[menuAction(t, "menu-timeline", pageActions.timeline), menuAction(t, "help", pageActions.help)]}
      />
    </Menu>
  )
}
