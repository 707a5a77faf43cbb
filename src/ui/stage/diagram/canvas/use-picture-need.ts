import { useEffect, useEffectEvent, type RefObject } from "react"
import { reportPictureNeed } from "../../../view-state/pane-needs.ts"
import { useText } from "../../../widgets/text.ts"
import { useDisplay } from "../direction.ts"
import { level } from "../layout/density.ts"
import { heightNeeded, type Layout, type Subject } from "../layout/layout.ts"

/** Asks the other panes for room while the view leaves something out. */
export function usePictureNeed(canvas: RefObject<HTMLElement | null>, subject: Subject, layout: Layout): void {
  const t = useText()
  const display = useDisplay()
  const report = useEffectEvent((): void => {
    const area = canvas.current?.closest("[data-diagram-area]")
    if (!area || (layout.fits && layout.level <= level.tight)) return
    const shortfall = heightNeeded(subject, { t, display, pane: layout.pane }) - layout.pane.height
    if (shortfall > 0) reportPictureNeed(area.clientHeight + shortfall)
  })
  useEffect(() => report(), [layout.level, layout.fold, layout.fits, layout.key, layout.load])
}
