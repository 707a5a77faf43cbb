import type { FocusEvent, ReactNode } from "react"
import { BrowserTab } from "../../tools/browser/index.tsx"
import { Editor } from "../dock/editor-pane.tsx"
import { setEditorEnlarged, useSettings } from "../../view-state/settings.ts"
import { useIsPhone, useIsWide } from "../../platform/use-compact.ts"
import { SideSlot, SummarySlot, TrialSlot } from "../../widgets/slot.tsx"
import { DiagramArea } from "./diagram-area.tsx"
import { useText } from "../../widgets/text.ts"
import { Pane, TabbedPane, useIsOpen } from "./pane.tsx"
import { PhoneWorkspace } from "./phone-workspace.tsx"
import { Split } from "./split.tsx"
import { TaskPane } from "./task-pane.tsx"
import { TimeBar } from "./time-bar.tsx"
import { TaskEditorPane } from "../dock/task-editor-pane.tsx"
import { isTabShown } from "../../view-state/panes.ts"

/** Everything below the header. */
export const Workspace = (): ReactNode => (useIsPhone() ? <PhoneWorkspace /> : <ThreeRegions />)

/** The task or the sandbox's editor on the left, above the inspector; on the right, the stage above the terminal. */
function ThreeRegions(): ReactNode {
  const t = useText()
  const arrangement = useSettings((state) => state.arrangement)
  const hasTaskEditor = useSettings((state) => isTabShown(state, "task-editor"))
  const editor = useIsOpen("editor") && <Pane name="editor">{hasTaskEditor ? <TaskEditorPane /> : <Editor />}</Pane>
  const task = arrangement !== "sandbox" && <TaskPane />
  // A project needs the full height both for its requirements and for its files.
  const isEditorBeside = useIsWide() && arrangement === "project"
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
    <div className="h-full" data-region="task">
      {above ? (
        <Split size="panel" at="bottom" side={drawer}>
          {above}
        </Split>
      ) : (
        drawer
      )}
    </div>
  )
  return (
    <main className="flex min-h-0 flex-1 *:last:min-w-0 *:last:flex-1">
      <SideSlot.Place className="w-[min(26rem,32vw)] shrink-0 border-r border-line empty:hidden" />
      <Split size={isEditorBeside ? "brief" : task ? "reader" : "sandbox"} at="left" side={column}>
        <Split size="files" at="left" side={isEditorBeside && editor}>
          <div className="flex h-full flex-col">
            <div className="relative min-h-0 flex-1">
              <Stage editor={task && !isEditorBeside && editor} />
            </div>
            <SummarySlot.Place
              className="grid max-h-[46%] shrink-0 grid-cols-1 grid-rows-1 border-t border-line empty:hidden"
              data-region="summary"
            />
            <TimeBar />
          </div>
        </Split>
      </Split>
    </main>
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

/** The editor beside the diagram, above the terminal. In a narrow window, the editor covers the diagram. */
function Stage({ editor }: { readonly editor: ReactNode }): ReactNode {
  const isWide = useIsWide()
  const hasDock = useIsOpen("dock")
  const hasBrowser = useIsOpen("browser")
  const browserPlace = !editor || !isWide ? "beside-diagram" : hasDock ? "beside-dock" : "below-diagram"
  const browserAt = (place: typeof browserPlace): ReactNode =>
    hasBrowser &&
    place === browserPlace && (
      <Pane name="browser">
        <BrowserTab />
      </Pane>
    )
  const dock = hasDock && (
    <Split size="browser" at="right" side={browserAt("beside-dock")}>
      <div className="h-full" data-region="terminal">
        <TabbedPane name="dock" />
      </div>
    </Split>
  )
  return (
    <Split size="dock" at="bottom" side={dock}>
      <div className="relative h-full" data-region="stage">
        <TrialSlot.Place className="stage-cover" />
        <Split size="manifest" at="left" side={isWide && editor}>
          <Covered by={!isWide && editor}>
            <Split size="site" at="bottom" side={browserAt("below-diagram")}>
              <Split size="browser" at="right" side={browserAt("beside-diagram")}>
                <Pane name="diagram">
                  <DiagramArea />
                </Pane>
              </Split>
            </Split>
          </Covered>
        </Split>
      </div>
    </Split>
  )
}
