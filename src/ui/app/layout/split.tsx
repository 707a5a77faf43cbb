import { useLayoutEffect, useRef, type ReactNode } from "react"
import { Group, Panel, Separator, usePanelRef } from "react-resizable-panels"
import { resizePane, settings, useSettings, type SizedPane } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { isGuided, shownTab, type Arrangement } from "../../view-state/panes.ts"

const clamp = (min: number, value: number, max: number): number => Math.round(Math.min(max, Math.max(min, value)))

const isArrangedFor = (arrangement: Arrangement): boolean => settings.getState().arrangement === arrangement

const hasEditorAndDrawer = (): boolean =>
  (["editor", "drawer"] as const).every((pane) => shownTab(settings.getState(), pane) !== undefined)

/** The share of the window's height that a tool below a task gets. */
const sharedHeight = (): number => (hasEditorAndDrawer() && !isArrangedFor("project") ? 0.35 : 0.52)

const drawerHeight = (): number => innerHeight * (isArrangedFor("sandbox") ? 0.58 : sharedHeight())

/** What is left of the drawer while the editor has its room, as a share of the window's height. */
const smallDrawerShare = 0.2

/** The pixels that an enlarged editor takes from the drawer. It takes none in a lesson, whose step may need both. */
function takenByEditor(): number {
  const panes = settings.getState()
  const wasDragged = panes.sizes.panel !== undefined || (panes.sizes.editor !== undefined && !isArrangedFor("sandbox"))
  const takesRoom = panes.isEditorEnlarged && !wasDragged && hasEditorAndDrawer() && !isGuided(panes)
  return takesRoom ? drawerHeight() - innerHeight * smallDrawerShare : 0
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
  panel: () => drawerHeight() - takenByEditor(),
  // On a laptop, ten rows of the terminal, and more for troubleshooting.
  dock: () => clamp(160, innerHeight * (isArrangedFor("scenario") ? 0.4 : 0.32), 400),
  // The editor below a task.
  editor: () => innerHeight * sharedHeight() + takenByEditor(),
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
      id={`${size}-side`}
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
      <Panel id={`${size}-rest`} minSize={children ? minSize : 0} style={clipped}>
        {children}
      </Panel>
      {at !== "left" && border}
      {at !== "left" && sidePanel}
    </Group>
  )
}
