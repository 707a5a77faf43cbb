import type { ReactNode } from "react"
import { traffic } from "../../../cluster/engine/connection.ts"
import { packetCategories, type PacketCategory } from "../../../view-state/packet-categories.ts"
import { settings, useSettings, hidePackets } from "../../../view-state/settings.ts"
import { useText } from "../../../widgets/text.ts"
import { Choice } from "../../../widgets/menu.tsx"

export function togglePackets(category: PacketCategory): void {
  const hidden = settings.getState().hiddenPackets
  hidePackets(hidden.includes(category) ? hidden.filter((each) => each !== category) : [...hidden, category])
  // Messages in flight may belong to the category that is now hidden.
  traffic.clear()
}

export function PacketItems(): ReactNode {
  const t = useText()
  const hidden = useSettings((state) => state.hiddenPackets)
  return (
    <>
      {packetCategories.map((category) => (
        <Choice key={category} on={!hidden.includes(category)} change={() => togglePackets(category)}>
          {t(`packets>${category}`)}
        </Choice>
      ))}
      <p className="max-w-52 px-2 py-1 text-tiny text-muted">{t("packets>hint")}</p>
    </>
  )
}
