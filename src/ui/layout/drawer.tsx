import { useLayoutEffect, useRef, useState, type ReactNode } from "react"
import { cardElement } from "../state/diagram-focus.ts"
import { settings } from "../state/settings.ts"
import { useText } from "../text.ts"
import { TabbedPane } from "./pane.tsx"
import { Split } from "./split.tsx"

/** The share of the stage's width from which a drawer on the right would cover a card. */
const coveredFrom = 0.6

/** The inspector lies over the stage, so that no card moves. It opens on the side that leaves the selection in view. */
export function Drawer(): ReactNode {
  const t = useText()
  const overlay = useRef<HTMLDivElement>(null)
  const [side, setSide] = useState<"left" | "right">()
  useLayoutEffect(() => {
    const stage = overlay.current?.getBoundingClientRect()
    const card = cardElement(settings.getState().selection ?? "")?.getBoundingClientRect()
    const position = stage && card ? (card.x + card.width / 2 - stage.x) / stage.width : 0
    setSide(position > coveredFrom ? "left" : "right")
  }, [])
  const drawer = (
    <aside aria-label={t("panel>title")} className="pointer-events-auto h-full">
      <TabbedPane name="drawer" />
    </aside>
  )
  return (
    <div ref={overlay} className="drawer pointer-events-none absolute inset-0 z-20">
      {side && <Split size="panel" at={side} side={drawer} />}
    </div>
  )
}
