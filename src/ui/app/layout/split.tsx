import { useId, useLayoutEffect, useRef, type ReactNode } from "react"
import { Group, Panel, Separator, usePanelRef } from "react-resizable-panels"
import { resizePane, type SizedPane } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { useShares } from "./use-shares.ts"

interface Props {
  readonly size: SizedPane
  readonly at: "left" | "right" | "bottom"
  /** What takes that size. Without it, the children have all the room. */
  readonly side: ReactNode
  readonly children?: ReactNode
}

const clipped = { overflow: "clip" } as const

/** Two areas with a border that the user can drag. */
export function Split({ size, at, side, children }: Props): ReactNode {
  const t = useText()
  const id = useId()
  const panel = usePanelRef()
  const group = useRef<HTMLDivElement>(null)
  const pixels = useShares().sizes[size]
  const hasSide = Boolean(side)
  // The library works in shares of the group, whose own size changes with the window and with the panes around it.
  useLayoutEffect(() => {
    if (!hasSide || !group.current) return undefined
    let frame = 0
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(frame)
      frame = requestAnimationFrame(() => panel.current?.resize(pixels))
    })
    observer.observe(group.current)
    return () => {
      cancelAnimationFrame(frame)
      observer.disconnect()
    }
  }, [hasSide, panel, pixels])
  const isVertical = at === "bottom"
  const minSize = isVertical ? 96 : 200
  const sidePanel = side && (
    <Panel
      id={`${id}-${size}-side`}
      panelRef={panel}
      groupResizeBehavior="preserve-pixel-size"
      defaultSize={pixels}
      minSize={minSize}
      style={clipped}
    >
      {side}
    </Panel>
  )
  const border = side && <Separator aria-label={t("dock>resize")} className={isVertical ? "h-px" : "w-px"} />
  return (
    <Group
      elementRef={group}
      orientation={isVertical ? "vertical" : "horizontal"}
      style={clipped}
      // The panel has its new size only after the next render.
      onLayoutChanged={(_, { isUserInteraction }) =>
        isUserInteraction &&
        requestAnimationFrame(() => panel.current && resizePane(size, panel.current.getSize().inPixels))
      }
    >
      {at === "left" && sidePanel}
      {at === "left" && border}
      <Panel id={`${id}-${size}-rest`} minSize={children ? minSize : 0} style={clipped}>
        {children}
      </Panel>
      {at !== "left" && border}
      {at !== "left" && sidePanel}
    </Group>
  )
}
