import { Server } from "lucide-react"
import { lazyComponent } from "../lazy.tsx"
import { useText } from "../text.ts"
import { MenuButton } from "../widgets/menu-button.tsx"

const MachinesMenu = lazyComponent(async () => (await import("./machines-menu.tsx")).MachinesMenu)

/** Opens the menu for adding nodes and zones, and removing zones. */
export function MachinesButton() {
  const t = useText()
  return (
    <MenuButton
      menu={MachinesMenu}
      className="inline-flex size-8 items-center justify-center rounded-card text-muted hover:bg-hover hover:text-text"
      aria-label={t("topology>open")}
      title={t("topology>open")}
      data-testid="machines"
    >
      <Server size={16} strokeWidth={1.75} aria-hidden="true" />
    </MenuButton>
  )
}
