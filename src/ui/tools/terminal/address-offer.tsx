import { Globe } from "lucide-react"
import type { ReactNode } from "react"
import { useStore } from "zustand"
import { openUrl } from "../actions/open-page.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { isGuided } from "../../view-state/panes.ts"
import { useSettings } from "../../view-state/settings.ts"
import { latestCommand } from "../../view-state/terminal-activity.ts"
import { useText } from "../../widgets/text.ts"
import { Press, Strip } from "../../widgets/strip.tsx"
import { announcedAddress } from "./links.ts"

/** Offers to open the address that the last command has announced. The user's real browser cannot reach it. */
export function AddressOffer({ tabId }: { readonly tabId: string }): ReactNode {
  const t = useText()
  const url = useStore(latestCommand, ({ tab, output }) => (tab === tabId ? announcedAddress(output) : undefined))
  const isExam = useWorld(({ exam }) => exam !== undefined)
  const isOpen = useWorld(
    ({ browser }) => browser.page?.visit.url === url && typeof browser.page?.visit.result !== "string",
  )
  // A lesson opens the Browser pane itself.
  if (useSettings(isGuided) || isExam || isOpen || url === undefined) return null
  return (
    <Strip sign={<Globe size={13} aria-hidden="true" />} text={url} data-testid="address-offer">
      <Press text={t("terminal>openAddress")} press={() => openUrl(url)} />
    </Strip>
  )
}
