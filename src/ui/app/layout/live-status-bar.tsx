import { useStore } from "zustand"
import { useText } from "../../widgets/text.ts"
import { disconnection } from "../../cluster/engine/socket-engine.ts"

/** Replaces the timeline, and explains why there is none. */
export function LiveStatusBar() {
  const t = useText()
  const isConnected = useStore(disconnection, ({ reason }) => reason === undefined)
  return (
    <footer
      className="flex shrink-0 items-baseline gap-3 border-t border-line bg-surface px-3 py-1.5 text-small"
      data-testid="live-status"
    >
      <strong className={`shrink-0 font-semibold ${isConnected ? "text-accent" : "text-muted"}`}>
        {t(isConnected ? "live>connected" : "live>notConnected")}
      </strong>
      <span className="text-muted compact:truncate">{t("live>about")}</span>
    </footer>
  )
}
