import { Group, Panel as Space, Separator } from "react-resizable-panels"
import { settings, useSettings, type SizedPane } from "../state/settings.ts"

/**
 * The resize handles between panes, for pointer and keyboard. They lie in an overlay, between empty spacers that have
 * the panes' sizes. The page is therefore usable before this component loads, and nothing shifts when it has loaded.
 */
export function Borders() {
  const panelOpen = useSettings((state) => state.panelOpen)
  const dockOpen = useSettings((state) => state.dockOpen)
  const lessonOpen = useSettings((state) => state.lessonOpen)
  return (
    <div className="pointer-events-none absolute inset-0 z-10">
      <Group id="columns" orientation="horizontal">
        {lessonOpen && <Space {...sized("lesson")} minSize={260} maxSize={520} />}
        {lessonOpen && <Separator className="w-px" />}
        <Space id="middle" minSize={420}>
          <Group id="rows" orientation="vertical">
            <Space id="diagram" minSize={220} />
            {dockOpen && <Separator className="h-px" />}
            {dockOpen && <Space {...sized("dock")} minSize={96} />}
          </Group>
        </Space>
        {panelOpen && <Separator className="w-px" />}
        {panelOpen && <Space {...sized("panel")} minSize={260} maxSize={720} />}
      </Group>
    </div>
  )
}

const sized = (pane: SizedPane) =>
  ({
    id: pane,
    defaultSize: settings.getState().sizes[pane],
    groupResizeBehavior: "preserve-pixel-size",
    onResize: ({ inPixels }: { readonly inPixels: number }) =>
      settings.setState(({ sizes }) => ({ sizes: { ...sizes, [pane]: inPixels } })),
  }) as const
