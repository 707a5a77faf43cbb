import { useEffect, useState } from "react"
import { lazyComponent } from "./lazy.tsx"

const Tip = lazyComponent(async () => (await import("./tip.tsx")).Tip, { silent: true })

/**
 * Shows tooltips for icon buttons. One instance serves the whole page, so that no button has to render its own tooltip
 * components.
 */
export function Tips() {
  const [button, setButton] = useState<HTMLElement>()
  useEffect(() => {
    const seek = ({ target }: Event): void => {
      const sought = target instanceof Element ? target.closest<HTMLElement>("[data-tip]") : null
      // Keep the last button, since the pointer may move into its tooltip, unless the button has been removed.
      setButton((before) => sought ?? (before?.isConnected ? before : undefined))
    }
    const ended = new AbortController()
    const { signal } = ended
    document.addEventListener("pointerover", (event) => event.pointerType !== "touch" && seek(event), { signal })
    document.addEventListener(
      "focusin",
      (event) => event.target instanceof Element && event.target.matches(":focus-visible") && seek(event),
      { signal },
    )
    // Hide the tooltip when a button is pressed.
    document.addEventListener("pointerdown", () => setButton(undefined), { signal, capture: true })
    return () => ended.abort()
  }, [])
  return button && <Tip button={button} />
}
