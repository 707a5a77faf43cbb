import { useEffect, type FocusEvent, type ReactNode } from "react"
import { BrowserPreview, BrowserResponses } from "../../tools/browser/index.tsx"
import { CaptionStrip } from "../../stage/diagram/caption.tsx"
import { Dock } from "../dock/dock.tsx"
import { useWorld } from "../../cluster/engine/world.ts"
import { isStartInView, keepInView } from "../../platform/scroll.ts"
import { useIsOnePane } from "../../platform/use-compact.ts"
import { listedTabs, paneOf, type Tab } from "../../view-state/panes.ts"
import { settings, useSettings, setSheetInUse, showSheet, type Settings } from "../../view-state/settings.ts"
import { MaximizeButton } from "../../widgets/pane-bar.tsx"
import { NoticesSlot } from "../../widgets/slot.tsx"
import { DiagramArea } from "./diagram-area.tsx"
import { TaskPane } from "./task-pane.tsx"
import { TimeBar } from "./time-bar.tsx"
import { SavedClusterNotice } from "../saved-work/notice.tsx"
import { useIsExperimentShown } from "../../view-state/staged-experiment.ts"

/** The maximum height of the task pane. A lesson gets more of the screen until the learner uses the tool below it. */
function taskHeight(shown: Tab | "diagram", isSheetInUse: boolean, showsExperiment: boolean): string {
  // The height is fixed, so that an explanation does not move the slider from under the finger.
  if (shown === "diagram" && showsExperiment) return "h-[max(200px,100%-580px)] wide-low:h-auto"
  if (shown === "diagram")
    return "max-h-[54%] has-data-[testid=manifest]:max-h-[68%] has-data-[testid=object-editor]:max-h-[68%] has-data-[testid=guess]:max-h-[76%]"
  return isSheetInUse ? "max-h-[50%]" : "max-h-[50%] has-data-lesson:max-h-[76%]"
}

function markSheetInUse(): void {
  if (settings.getState().isSheetInUse) return
  keepInView(document.querySelector("[data-lesson] [data-task]"))
  setSheetInUse(true)
}

/** A tool that opens takes room from the task pane, which must not hide the result that the learner is reading. */
function keepResultInView({ sheet, isSheetInUse }: Settings, before: Settings): void {
  if (sheet === before.sheet && isSheetInUse === before.isSheetInUse) return
  const result = document.querySelector<HTMLElement>("[data-task-result]")
  if (result && isStartInView(result)) keepInView(result)
}

/** Resizing when a button gets the focus would move it before its click event, so only text fields count here. */
function onSheetFocus({ target }: FocusEvent): void {
  if (target.matches("input, textarea")) markSheetInUse()
}

/**
 * The task, pinned above one surface or, with room for only one pane, as the first tab. An exam offers `only` some
 * tools, and no diagram.
 */
export function PhoneWorkspace({ only }: { readonly only?: readonly Tab[] }): ReactNode {
  const hasDiagram = only === undefined
  const showsExperiment = useIsExperimentShown()
  const panes = useSettings((state) => state)
  const { arrangement, maximized, sheet, isSheetInUse } = panes
  // The reason for a failure is shown on the diagram.
  const hasFailed = useWorld(({ failed }) => failed !== undefined)
  const isOnePane = useIsOnePane()
  const hasTask = arrangement !== "sandbox"
  const isTaskTab = hasTask && isOnePane
  useEffect(() => {
    if (isTaskTab) showSheet("lesson")
  }, [isTaskTab, arrangement])
  useEffect(() => settings.subscribe(keepResultInView), [])
  const surfaces = hasDiagram
    ? (["diagram", ...listedTabs(panes)] as const)
    : listedTabs(panes).filter((tab) => only.includes(tab))
  const tabs = isTaskTab ? (["lesson", ...surfaces] as const) : surfaces
  const shown = tabs.find((tab) => tab === sheet && !hasFailed) ?? surfaces[0] ?? "terminal"
  const diagram = hasDiagram && (
    <div
      className="flex h-full flex-col [container-type:size] one-pane:h-auto one-pane:[container-type:inline-size]"
      data-region="stage"
    >
      <div className="min-h-0 flex-1 one-pane:h-72 one-pane:flex-none">
        <DiagramArea hasNotice={false} />
      </div>
      {shown === "diagram" && !showsExperiment && <BrowserPreview />}
      {shown === "diagram" && !showsExperiment && <BrowserResponses />}
      {arrangement === "sandbox" && !showsExperiment && <CaptionStrip />}
      {isOnePane && <TimeBar />}
    </div>
  )
  const task = (
    // A lesson's buttons start below the fold, so that its text has the whole pane.
    <div className="h-full has-data-lesson:h-[calc(100%+64px)]" data-region="task">
      <TaskPane />
    </div>
  )
  return (
    <main className="flex min-h-0 flex-1 flex-col wide-low:flex-row">
      {hasTask && !isTaskTab && (
        <div
          hidden={maximized !== undefined && maximized !== "task"}
          className={`grid ${taskHeight(shown, isSheetInUse, showsExperiment)} shrink-0 grid-cols-1 grid-rows-1 border-b border-line wide-low:max-h-none! wide-low:w-[44%] wide-low:border-r`}
          data-region="task"
        >
          <TaskPane />
        </div>
      )}
      <div className="relative flex min-h-0 min-w-0 flex-1 flex-col">
        {hasDiagram && <SavedClusterNotice />}
        <div
          className="relative grid min-h-0 flex-1 grid-cols-1 grid-rows-1"
          onClickCapture={markSheetInUse}
          onInputCapture={markSheetInUse}
          onFocusCapture={onSheetFocus}
        >
          <Dock tabs={tabs} shown={shown} diagram={diagram} task={isTaskTab && task}>
            {hasTask && !isTaskTab && <MaximizeButton pane={paneOf(shown)} />}
          </Dock>
          <NoticesSlot.Place className="notices notice-row" />
        </div>
        {hasDiagram && shown === "diagram" && !isOnePane && <TimeBar />}
      </div>
    </main>
  )
}
