import { Diagram } from "../stage/diagram/diagram.tsx"
import { Failure, Refusal } from "../app/layout/failure.tsx"
import { SavedClusterNotice } from "../app/saved-work/notice.tsx"
import { Tips } from "../widgets/tips.tsx"
import { useDiagramView } from "../view-state/diagram-view.ts"
import { HistoryBanner } from "../stage/timeline/history.tsx"
import { ScenarioFailureBanner } from "./scenario-failure-banner.tsx"

/** A bare figure: only the diagram. The host page supplies its buttons. */
export function FigureApp() {
  // A click on a graph rewinds, which the host page does not expect.
  const hasGraphs = useDiagramView(({ view }) => view === "metrics" || view === "history")
  return (
    <main data-layout="compact" className="flex h-full flex-col">
      {hasGraphs && <HistoryBanner />}
      <SavedClusterNotice />
      <ScenarioFailureBanner />
      <div className="relative min-h-0 flex-1">
        <Diagram hasToolbar={false} />
        <Failure />
      </div>
      <Refusal />
      <Tips />
    </main>
  )
}
