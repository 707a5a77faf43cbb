import type { ReactNode } from "react"
import { useStore } from "zustand"
import { CaptionStrip } from "../../stage/diagram/caption.tsx"
import { Dock } from "../../app/dock/dock.tsx"
import { useWorld } from "../../cluster/engine/world.ts"
import { DiagramArea } from "../../app/layout/diagram-area.tsx"
import { Dialogs } from "../../app/layout/dialogs.tsx"
import { TimeBar } from "../../app/layout/time-bar.tsx"
import { isTabShown, sheetOf, type Tab } from "../../view-state/panes.ts"
import { useSettings } from "../../view-state/settings.ts"
import { mediaHook } from "../../platform/use-compact.ts"
import { useText } from "../../widgets/text.ts"
import { PaneBar } from "../../widgets/pane-bar.tsx"
import { Tips } from "../../widgets/tips.tsx"
import { Controls } from "./controls.tsx"
import type { ClusterActions } from "./dock-menu.tsx"
import { ScenarioFailureBanner } from "../scenario-failure-banner.tsx"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { repairGoal } from "../repair/repair-goal.ts"

const RepairFeedback = lazyComponent(async () => (await import("../repair/repair-feedback.tsx")).RepairFeedback, {
  heavy: true,
  silent: true,
})

interface Props extends ClusterActions {
  readonly panes: readonly Tab[]
}

const useIsWide = mediaHook("(width >= 1000px)")
const useIsTall = mediaHook("(height >= 520px)")
const useIsNarrow = mediaHook("(width < 500px)")

/** A cluster at the edge of a documentation page: the diagram beside or above the terminal, or one of them at a time. */
export function DockedApp({ panes, ...actions }: Props): ReactNode {
  const t = useText()
  const [isWide, isTall, isNarrow] = [useIsWide(), useIsTall(), useIsNarrow()]
  const sheet = useSettings(sheetOf)
  const maximized = useSettings((state) => state.maximized)
  const hasBrowser = useSettings((state) => isTabShown(state, "browser"))
  // The reason for a failure is shown on the diagram.
  const hasFailed = useWorld(({ failed }) => failed !== undefined)
  const goal = useStore(repairGoal)
  const tool = sheet === "diagram" ? (panes[0] ?? "terminal") : sheet
  const tabs = [...new Set([...panes, ...(hasBrowser ? ["browser" as const] : []), tool])]
  const hasTools = panes.length > 0 && maximized !== "diagram"
  const isEditing = hasTools && tool === "editor"
  const controls = <Controls {...actions} />
  const diagram = (
    <div className="flex h-full min-h-0 min-w-0 flex-col" data-region="stage">
      <div className="min-h-0 flex-1">
        <DiagramArea />
      </div>
      {isTall && !isEditing && <CaptionStrip hasHint={false} />}
    </div>
  )
  return (
    <div data-layout="compact" className="flex h-full flex-col">
      <ScenarioFailureBanner hasPane={hasTools && sheet === "lesson"} />
      {goal && <RepairFeedback otherwise={goal.title ?? ""} />}
      {hasTools && isWide ? (
        <main className="grid min-h-0 flex-1 grid-cols-[minmax(0,6fr)_minmax(0,5fr)] grid-rows-1 divide-x divide-line">
          {diagram}
          <Dock tabs={tabs} shown={tool} isWide>
            {controls}
          </Dock>
        </main>
      ) : hasTools && !isTall ? (
        <main className="min-h-0 flex-1">
          <Dock tabs={["diagram", ...tabs]} shown={hasFailed ? "diagram" : sheet} diagram={diagram} isWide={!isNarrow}>
            {controls}
          </Dock>
        </main>
      ) : (
        <>
          <header>
            <PaneBar>
              <h1 className="flex-1 px-2.5 font-semibold">{t("embedded>title")}</h1>
              {controls}
            </PaneBar>
          </header>
          <main
            className={`grid min-h-0 flex-1 auto-rows-fr grid-cols-1 divide-y divide-line ${isEditing ? "grid-rows-[1fr_2fr]" : ""}`}
          >
            {diagram}
            {hasTools && <Dock tabs={tabs} shown={tool} isWide={!isNarrow} />}
          </main>
        </>
      )}
      <TimeBar />
      <Dialogs />
      <Tips />
    </div>
  )
}
