import { Menu } from "lucide-react"
import type { ReactNode } from "react"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { useText } from "../../widgets/text.ts"
import { PlayButton } from "../../stage/timeline/playback.tsx"
import { IconMenu } from "../../widgets/bar-button.tsx"
import type { ClusterActions } from "./dock-menu.tsx"

const DockMenu = lazyComponent(async () => (await import("./dock-menu.tsx")).DockMenu)

/** The host page draws the button that hides the dock in the padding. */
export function Controls(actions: ClusterActions): ReactNode {
  const t = useText()
  return (
    <div className="ml-1 flex shrink-0 items-center gap-0.5 border-l border-line pr-7 pl-1">
      <PlayButton />
      <IconMenu
        icon={Menu}
        label={t("app>menu")}
        menu={(props) => <DockMenu {...props} {...actions} />}
        data-testid="main-menu"
      />
    </div>
  )
}
