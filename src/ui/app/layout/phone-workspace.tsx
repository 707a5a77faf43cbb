import { useEffect, type CSSProperties, type ReactNode } from "react"
import { BrowserPreview, BrowserResponses } from "../../tools/browser/index.tsx"
import { CaptionStrip } from "../../stage/diagram/caption.tsx"
import { Dock } from "../dock/dock.tsx"
import { useWorld } from "../../cluster/engine/world.ts"
import { useIsOnePane } from "../../platform/use-compact.ts"
import { listedTabs, paneOf, sheetOf, type Tab } from "../../view-state/panes.ts"
import { useSettings, showSheet } from "../../view-state/settings.ts"
import { MaximizeButton } from "../../widgets/pane-bar.tsx"
import { NoticesSlot, TrialSlot } from "../../widgets/slot.tsx"
import { DiagramArea } from "./diagram-area.tsx"
import { sharePhone } from "./share-window.ts"
import { usePaneNeeds } from "../../view-state/pane-needs.ts"
import { useSize } from "../../widgets/use-size.ts"
import { TaskPane } from "./task-pane.tsx"
import { TimeBar } from "./time-bar.tsx"
import { SavedClusterNotice } from "../saved-work/notice.tsx"
import { useIsExperimentShown } from "../../view-state/staged-experiment.ts"
import { useDiagramView } from "../../view-state/diagram-view.ts"

/** The task pane leaves the surface below it the room that it needs. */
function taskHeight(shown: Tab | "diagram", showsExperiment: boolean): string {
  // The height is fixed, so that an explanation does not move the slider from under the finger.
  if (shown === "diagram" && showsExperiment) return "h-[max(200px,100%-580px)] wide-low:h-auto"
  if (shown === "diagram")
    return "fits-part max-h-[clamp(40%,100%-var(--stage),54%)] has-data-[testid=guess]:max-h-[clamp(44%,100%-var(--stage),76%)]"
  // Twenty lines of YAML, or ten rows of the terminal.
  if (paneOf(shown) === "editor") return "h-[max(40%,100%-465px)] wide-low:h-auto"
  return "max-h-[50%] has-data-lesson:max-h-[max(50%,100%-338px)]"
}

/**
 * The task, pinned above one surface or, with room for only one pane, as the first tab. An exam offers `only` some
 * tools, and no diagram.
 */
export function PhoneWorkspace({ only }: { readonly only?: readonly Tab[] }): ReactNode {
  const hasDiagram = only === undefined
  const showsExperiment = useIsExperimentShown()
  const showsComparison = useDiagramView(({ historyRange }) => "compares" in historyRange)
  const panes = useSettings((state) => state)
  const { arrangement, maximized } = panes
  // The reason for a failure is shown on the diagram.
  const hasFailed = useWorld(({ failed }) => failed !== undefined)
  const isOnePane = useIsOnePane()
  const hasTask = arrangement !== "sandbox"
  const isTaskTab = hasTask && isOnePane
  useEffect(() => {
    if (isTaskTab) showSheet("lesson")
  }, [isTaskTab, arrangement])
  const surfaces = hasDiagram
    ? (["diagram", ...listedTabs(panes)] as const)
    : listedTabs(panes).filter((tab) => only.includes(tab))
  const tabs = isTaskTab ? (["lesson", ...surfaces] as const) : surfaces
  const shown = tabs.find((tab) => tab === sheetOf(panes) && !hasFailed) ?? surfaces[0] ?? "terminal"
  const [stageHeight, measureStage] = useSize("clientHeight")
  const shares = sharePhone(stageHeight, usePaneNeeds())
  const showsSite = shown === "diagram" && !showsExperiment && !showsComparison
  const diagram = hasDiagram && (
    <div
      ref={measureStage}
      className="flex h-full flex-col [container-type:size] one-pane:h-auto one-pane:[container-type:inline-size]"
      data-region="stage"
    >
      <TrialSlot.Place className="stage-cover" />
      <div className="min-h-0 flex-1 one-pane:h-72 one-pane:flex-none">
        <DiagramArea hasNotice={false} />
      </div>
      {showsSite && shares.hasPreview && <BrowserPreview />}
      {showsSite && <BrowserResponses lanesMax={shares.responseLanes} />}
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
          className={`grid ${taskHeight(shown, showsExperiment)} shrink-0 grid-cols-1 grid-rows-1 border-b border-line wide-low:max-h-none! wide-low:w-[44%] wide-low:border-r`}
          style={{ "--stage": `${shares.stageHeight}px` } as CSSProperties}
          data-region="task"
        >
          <TaskPane />
        </div>
      )}
      <div className="phone-stage relative flex min-h-0 min-w-0 flex-1 flex-col">
        {hasDiagram && <SavedClusterNotice />}
        <div className="relative grid min-h-0 flex-1 grid-cols-1 grid-rows-1">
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
