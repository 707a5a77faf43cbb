import { useEffect, type ReactNode } from "react"
import { announce, prepareAnnouncements } from "../../platform/announce.ts"
import { useDelayedFlag } from "../../platform/use-delayed-flag.ts"
import { setPreference, useSettings } from "../../view-state/settings.ts"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { useText } from "../../widgets/text.ts"

const ModeControls = lazyComponent(async () => (await import("./mode-controls.tsx")).ModeControls, {
  heavy: true,
  silent: true,
})
const Narration = lazyComponent(async () => (await import("./narration.ts")).Narration, { silent: true })

/** Outside screen reader mode, the narrator's download must not compete with the engine's. */
const narrationDelayMillis = 5_000

/** It listens in the capture phase, to get the key before the terminal and the editor do. */
function listenForPaneKey(): () => void {
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== "F6" || event.altKey || document.activeElement?.closest("[role=dialog], [role=menu]")) return
    event.preventDefault()
    event.stopPropagation()
    void import("./panes.ts").then(({ moveToPane }) => moveToPane(event.shiftKey ? -1 : 1))
  }
  addEventListener("keydown", onKeyDown, true)
  return () => removeEventListener("keydown", onKeyDown, true)
}

/** The page's first tab stop, which offers screen reader mode. It is visible only while it has the focus. */
export function AccessibilityBar(): ReactNode {
  const t = useText()
  const isOn = useSettings((state) => state.screenReader)
  const hasWaited = useDelayedFlag(true, narrationDelayMillis)
  useEffect(listenForPaneKey, [])
  useEffect(() => void prepareAnnouncements(), [])
  return (
    <section
      aria-label={t("help>accessibility")}
      className="floating fixed top-1 left-1 z-50 flex max-w-[min(44rem,calc(100vw-8px))] flex-wrap items-center gap-2 p-2 not-focus-within:pointer-events-none not-focus-within:-translate-y-[120%] not-focus-within:opacity-0"
      data-testid="accessibility-bar"
    >
      <label className="flex items-center gap-1.5 font-medium">
        <input
          type="checkbox"
          className="size-4 accent-accent"
          checked={isOn}
          onChange={({ currentTarget: { checked } }) => {
            setPreference("screenReader", checked)
            if (checked) announce(t("help>screenReaderKeys"))
          }}
        />
        {t("terminal>screenReader")}
      </label>
      {isOn && <ModeControls />}
      {hasWaited && !isOn && <Narration />}
    </section>
  )
}
