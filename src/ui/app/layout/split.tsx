import { useId, useLayoutEffect, useRef, type ReactNode } from "react"
import { Group, Panel, Separator, usePanelRef } from "react-resizable-panels"
import { resizePane, settings, useSettings, type SizedPane } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import type { Arrangement } from "../../view-state/panes.ts"

const clamp = (min: number, value: number, max: number): number => Math.round(Math.min(max, Math.max(min, value)))

const isArrangedFor = (arrangement: Arrangement): boolean => settings.getState().arrangement === arrangement

/** As a share of the window's height. In the sandbox, the drawer shares its column with the editor. */
function drawerShare(): number {
  if (!isArrangedFor("sandbox")) return 0.52
  return settings.getState().isEditorEnlarged ? 0.2 : 0.58
}

/** On a laptop, ten rows of the terminal. Troubleshooting gets more, and the sandbox gives one row to its timeline. */
function dockShare(): number {
  if (isArrangedFor("scenario")) return 0.4
  return isArrangedFor("sandbox") ? 0.29 : 0.32
}

/** In pixels. */
const usualSizes: Readonly<Record<SizedPane, () => number>> = {
  // The left column, and its narrower form beside an editor of full height (`files`), in a project or an exam.
  reader: () => clamp(320, innerWidth * 0.32, 580),
  sandbox: () => clamp(380, innerWidth * 0.32, 580),
  brief: () => clamp(300, innerWidth * 0.25, 480),
  files: () => clamp(300, innerWidth * 0.3, 600),
  browser: () => clamp(240, innerWidth * (isArrangedFor("project") ? 0.18 : 0.25), 500),
  // The inspector's drawer, below a task or the editor.
  panel: () => innerHeight * drawerShare(),
  dock: () => clamp(160, innerHeight * dockShare(), 400),
  // An exam's Browser pane, below its editor.
  editor: () => innerHeight * 0.52,
  // The editor beside the diagram, and the Browser pane below that diagram.
  manifest: () => clamp(400, innerWidth * 0.31, 640),
  site: () => innerHeight * 0.36,
}

const pixelsOf = (size: SizedPane): number => settings.getState().sizes[size] ?? usualSizes[size]()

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
  const pixels = useSettings(() => pixelsOf(size))
  const hasSide = Boolean(side)
  // The library works in shares of the group, whose own size changes with the window and with the panes around it.
  useLayoutEffect(() => {
    if (!hasSide || !group.current) return undefined
    let frame = 0
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(frame)
      frame = requestAnimationFrame(() => panel.current?.resize(pixelsOf(size)))
    })
    observer.observe(group.current)
    return () => {
      cancelAnimationFrame(frame)
      observer.disconnect()
    }
  }, [hasSide, size, panel, pixels])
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
