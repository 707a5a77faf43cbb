import { useEffect } from "react"
import { CaptionStrip } from "../stage/diagram/caption.tsx"
import { Dock } from "../app/dock/dock.tsx"
import { useIsOnePane } from "../platform/use-compact.ts"
import { useWorld } from "../cluster/engine/world.ts"
import { settings, showSheet, useSettings } from "../view-state/settings.ts"
import { DiagramArea } from "../app/layout/diagram-area.tsx"
import { paneOf, sheetOf, type Tab } from "../view-state/panes.ts"
import { MaximizeButton } from "../widgets/pane-bar.tsx"
import { BrowserResponses } from "../tools/browser/index.tsx"
import { ScenarioFailureBanner } from "./scenario-failure-banner.tsx"
import { useIsExperimentShown } from "../view-state/staged-experiment.ts"

/**
 * The height classes of the tabbed pane below the diagram (the sheet). `writing` is for the editor, charts and
 * explanations, which need more height than lists do.
 */
const sheetHeights = {
  usual: "h-32 [@media(min-height:560px)]:h-[32%]",
  terminal: "h-[60%] [@media(min-height:560px)]:h-[48%]",
  writing: "h-[62%] [@media(min-height:560px)]:h-[52%]",
} as const
/**
 * Classes that place the lesson, the editor or the browser beside the diagram in a short, wide window, because they are used
 * together with the diagram.
 */
const beside = {
  main: "wide-low:flex-row",
  sheet: "wide-low:h-auto wide-low:w-[46%] wide-low:border-t-0 wide-low:border-l",
} as const
/** The terminal needs 80 columns, so it goes beside the diagram only in a wider window, or in one too low for both. */
const terminalBeside = {
  main: "terminal-beside:flex-row",
  sheet: "terminal-beside:h-auto terminal-beside:w-[55%] terminal-beside:border-t-0 terminal-beside:border-l",
} as const

/** The diagram, and one of the panes that the embed's author chose. */
export function EmbeddedMain({ panes, hasHint }: { readonly panes: readonly Tab[]; readonly hasHint: boolean }) {
  const chosen = useSettings(sheetOf)
  const sheet = chosen === "diagram" ? (panes[0] ?? "events") : chosen
  // Also show a pane that the user opens, even if the author left it out, unless the author chose no panes at all.
  const tabs = panes.length === 0 || panes.includes(sheet) ? panes : [...panes, sheet]
  const showsExperiment = useIsExperimentShown()
  const isAsked = useSettings(({ whyQuestion }) => whyQuestion !== undefined)
  const writing =
    (sheet === "details" && isAsked) ||
    sheet === "lesson" ||
    sheet === "editor" ||
    sheet === "browser" ||
    sheet === "traffic" ||
    sheet === "compare"
  const isBeside = sheet === "lesson" || sheet === "editor" || sheet === "browser"
  const maximized = useSettings((state) => state.maximized === paneOf(sheet))
  const isDiagramMaximized = useSettings((state) => state.maximized === "diagram")
  const isOnePane = useIsOnePane()
  // The event log is the default beside the diagram, but should not take its place.
  useEffect(() => {
    if (isOnePane && sheetOf(settings.getState()) === "events") showSheet("diagram")
  }, [isOnePane])
  // The reason for a failure is shown on the diagram.
  const hasFailed = useWorld(({ failed }) => failed !== undefined)
  const showsDiagram = chosen === "diagram" || hasFailed
  const isTerminal = sheet === "terminal"
  const height = sheetHeights[isTerminal ? "terminal" : writing ? "writing" : "usual"]
  const row = isTerminal ? terminalBeside : isBeside ? beside : undefined
  const sheetStyle = `shrink-0 border-line ${row?.sheet ?? ""} border-t ${height}`
  if (isOnePane && tabs.length > 0) {
    const diagram = (
      <>
        <div className="h-72">
          <DiagramArea />
        </div>
        {!showsExperiment && <BrowserResponses />}
        {!showsExperiment && <CaptionStrip hasHint={hasHint} />}
      </>
    )
    return (
      <main className="flex min-h-0 flex-1 flex-col">
        <ScenarioFailureBanner hasPane={sheet === "lesson" && !showsDiagram} />
        <div className="min-h-0 flex-1">
          <Dock tabs={["diagram", ...tabs]} shown={showsDiagram ? "diagram" : sheet} diagram={diagram} />
        </div>
      </main>
    )
  }
  return (
    <main className={`flex min-h-0 flex-1 flex-col ${row?.main ?? ""}`}>
      <div hidden={maximized} className="flex min-h-0 min-w-0 flex-1 flex-col">
        <ScenarioFailureBanner hasPane={sheet === "lesson" && tabs.length > 0 && !isDiagramMaximized} />
        <div className="min-h-0 flex-1">
          <DiagramArea />
        </div>
        {sheet === "lesson" && !showsExperiment && <BrowserResponses />}
        {/* Above a terminal in a low frame, the diagram needs the room. */}
        <div hidden={showsExperiment} className={isTerminal ? "[@media(max-height:559px)]:hidden" : ""}>
          <CaptionStrip hasHint={hasHint} />
        </div>
      </div>
      {tabs.length > 0 && (
        <div hidden={isDiagramMaximized} className={maximized ? "size-full" : sheetStyle}>
          <Dock tabs={tabs} shown={sheet} isWide={tabs.length === 1}>
            <MaximizeButton pane={paneOf(sheet)} />
          </Dock>
        </div>
      )}
    </main>
  )
}
