import { useEffect, type FocusEvent, type ReactNode } from "react"
import { BrowserTab } from "../../tools/browser/index.tsx"
import { Editor } from "../dock/editor-pane.tsx"
import { setEditorEnlarged, useSettings } from "../../view-state/settings.ts"
import { useIsPhone } from "../../platform/use-compact.ts"
import { SideSlot, TrialSlot } from "../../widgets/slot.tsx"
import { DiagramArea } from "./diagram-area.tsx"
import { useText } from "../../widgets/text.ts"
import { NoticeRow, Pane, TabbedPane, useIsOpen } from "./pane.tsx"
import { PhoneWorkspace } from "./phone-workspace.tsx"
import { Split } from "./split.tsx"
import { TaskPane } from "./task-pane.tsx"
import { TimeBar } from "./time-bar.tsx"
import { TaskEditorPane } from "../dock/task-editor-pane.tsx"
import { isTabShown } from "../../view-state/panes.ts"
import { useDiagramView } from "../../view-state/diagram-view.ts"
import { reportNoticeHeight, trackPaneNeeds } from "../../view-state/pane-needs.ts"
import { useSize } from "../../widgets/use-size.ts"
import { SavedClusterNotice } from "../saved-work/notice.tsx"
import { useShares } from "./use-shares.ts"

/** Everything below the header. */
export function Workspace(): ReactNode {
  useEffect(trackPaneNeeds, [])
  return useIsPhone() ? <PhoneWorkspace /> : <ThreeRegions />
}

/** The task or the sandbox's editor on the left, above the inspector; on the right, the stage above the terminal. */
function ThreeRegions(): ReactNode {
  const t = useText()
  const arrangement = useSettings((state) => state.arrangement)
  const hasTaskEditor = useSettings((state) => isTabShown(state, "task-editor"))
  const { editorPlace, browserPlace } = useShares()
  const browser = useIsOpen("browser") && (
    <Pane name="browser">
      <BrowserTab />
    </Pane>
  )
  const editor = useIsOpen("editor") && (
    <Split size="site" at="bottom" side={browserPlace === "below-editor" && browser}>
      <Pane name="editor">{hasTaskEditor ? <TaskEditorPane /> : <Editor />}</Pane>
    </Split>
  )
  const task = arrangement !== "sandbox" && <TaskPane />
  // At the foot of the left column, the inspector neither covers nor moves anything on the stage.
  const drawer = useIsOpen("drawer") && (
    <aside
      aria-label={t("panel>title")}
      className="h-full"
      onClickCapture={() => setEditorEnlarged(false)}
      onFocusCapture={onDrawerFocus}
    >
      <TabbedPane name="drawer" />
    </aside>
  )
  const above = task || editor
  const column = (above || drawer) && (
    <TextColumn>
      {above ? (
        <Split size="panel" at="bottom" side={drawer}>
          {above}
        </Split>
      ) : (
        drawer
      )}
    </TextColumn>
  )
  return (
    <main className="flex min-h-0 flex-1 *:last:min-w-0 *:last:flex-1">
      <SideSlot.Place className="w-[min(26rem,32vw)] shrink-0 border-r border-line empty:hidden" />
      <Split size={editorPlace === "files" ? "brief" : task ? "reader" : "sandbox"} at="left" side={column}>
        <Split size="files" at="left" side={editorPlace === "files" && editor}>
          <div className="flex h-full flex-col">
            <div className="relative min-h-0 flex-1">
              <Stage editor={editor} browser={browser} hasTextColumn={Boolean(column)} />
            </div>
            <TimeBar />
          </div>
        </Split>
      </Split>
    </main>
  )
}

/** Whether a pane or a presentation fills the window, and so hides the text column. */
function useIsFilled(): boolean {
  const isMaximized = useSettings(({ maximized }) => maximized !== undefined)
  return useDiagramView(({ presenting }) => presenting) || isMaximized
}

/** Notices are text, and take their room here. The short ones stand in the terminal's bar while that is open. */
function TextColumn({ children }: { readonly children: ReactNode }): ReactNode {
  const [noticeHeight, measure] = useSize("clientHeight")
  useEffect(() => reportNoticeHeight(noticeHeight), [noticeHeight])
  const [hasDock, isFilled] = [useIsOpen("dock"), useIsFilled()]
  return (
    <div className="flex h-full flex-col" data-region="task">
      <div ref={measure}>{!isFilled && <SavedClusterNotice />}</div>
      <div className="min-h-0 flex-1">{children}</div>
      {!hasDock && !isFilled && <NoticeRow />}
    </div>
  )
}

/** Only keyboard focus counts. Resizing on pointer down would move a button before its click. */
function onDrawerFocus({ target }: FocusEvent): void {
  if (target.matches(":focus-visible")) setEditorEnlarged(false)
}

/** What is covered stays mounted and keeps its size. */
const Covered = ({ by, children }: { readonly by: ReactNode; readonly children: ReactNode }): ReactNode => (
  <div className="relative h-full">
    <div inert={Boolean(by)} className={`h-full ${by ? "opacity-0" : ""}`}>
      {children}
    </div>
    {by && <div className="absolute inset-0">{by}</div>}
  </div>
)

interface StageProps {
  readonly editor: ReactNode
  readonly browser: ReactNode
  readonly hasTextColumn: boolean
}

/** The diagram above the terminal, and those of the tools that have their places here. */
function Stage({ editor, browser, hasTextColumn }: StageProps): ReactNode {
  const { editorPlace, browserPlace } = useShares()
  const isFilled = useIsFilled()
  const dock = useIsOpen("dock") && (
    <Split size="browser" at="right" side={browserPlace === "beside-dock" && browser}>
      <div className="h-full" data-region="terminal">
        <TabbedPane name="dock" />
      </div>
    </Split>
  )
  return (
    <Split size="dock" at="bottom" side={dock}>
      <div className="relative h-full" data-region="stage">
        <TrialSlot.Place className="stage-cover" />
        <Split size="manifest" at="left" side={editorPlace === "beside-diagram" && editor}>
          <Covered by={editorPlace === "covering" && editor}>
            <Split size="browser" at="right" side={browserPlace === "beside-diagram" && browser}>
              <Pane name="diagram">
                <DiagramArea hasNotice={!hasTextColumn || isFilled} />
              </Pane>
            </Split>
          </Covered>
        </Split>
      </div>
    </Split>
  )
}
