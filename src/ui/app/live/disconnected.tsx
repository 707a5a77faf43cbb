import { useStore } from "zustand"
import { useText } from "../../widgets/text.ts"
import { Window } from "../../widgets/window.tsx"
import { disconnection } from "../../cluster/engine/socket-engine.ts"
import { Button } from "../../widgets/button.tsx"

/** Covers the page when its connection has ended, so that an outdated diagram cannot be taken for the cluster. */
export function Disconnected() {
  const t = useText()
  const reason = useStore(disconnection, (state) => state.reason)
  if (!reason) return null
  const needsNewAddress = reason === "stopped" || reason === "unauthorized"
  return (
    <Window
      title={t(`live>closed>${reason}>title`)}
      about={t(`live>closed>${reason}>body`)}
      className="w-[min(460px,calc(100vw-24px))] outline-none"
      testId="disconnected"
      close={() => {}}
    >
      {!needsNewAddress && (
        <Button variant="primary" className="mt-4" onClick={() => location.reload()}>
          {t("live>reconnect")}
        </Button>
      )}
    </Window>
  )
}
