import { StrictMode } from "react"
import { createRoot } from "react-dom/client"
import { AccessibilityBar } from "../accessibility/accessibility-bar.tsx"
import type { EngineHandle } from "../../../worker/protocol/protocol.ts"
import { App } from "../layout/app.tsx"
import { showView } from "../../view-state/diagram-view.ts"
import { connect, onFrame } from "../../cluster/engine/connection.ts"
import { ScenarioGate } from "../layout/scenario-gate.tsx"
import { Grading } from "../../instructor/grading/index.tsx"
import { applyLanguage } from "../../learning/course/language.ts"
import { startMessages } from "../../widgets/text.ts"
import { PageGate } from "../layout/page-gate.tsx"
import { withSnapshots } from "../../cluster/opening/with-snapshots.ts"
import { enableOffline } from "../../platform/offline/register.ts"
import { Quiz } from "../../learning/quiz/index.tsx"
import { listenForShortcuts } from "../../tools/actions/shortcuts.ts"
import { lazyComponent, prefetchComponents } from "../../widgets/lazy.tsx"
import { arrangePanesByActivity } from "../layout/arrange.ts"
import { watchPresence } from "../../view-state/presence.ts"
import { syncTheme } from "../../view-state/theme.ts"
import { tolerateTranslator } from "../../platform/translator.ts"
import { keepDraft } from "../../tools/editor/keep-draft.ts"
import { withPreviews } from "../../cluster/opening/with-previews.ts"
import { classId } from "../../platform/class-site.ts"
import { reportCovered } from "../../../worker/session/visibility.ts"
import { navigation } from "../../navigation/navigate.ts"
import { startSite } from "./start-site.ts"
import { hidesCluster } from "../../navigation/screen.ts"
import { keepViewThroughReloads } from "./keep-view.ts"

export { loadLanguage } from "../../learning/course/language.ts"

const LiveClass = lazyComponent(async () => (await import("../live-class/live-class.tsx")).LiveClass, {
  heavy: true,
  silent: true,
})

/** Delays prefetching, so that the engine can handle an early click. */
const firstActionMillis = 2_000

/** Renders the page at once, while the engine boots the simulated cluster. */
export function startPage(handle: EngineHandle, engineDownload?: Promise<void>): void {
  const root = document.getElementById("root")
  if (!root) throw new Error("index.html has no element with the id root")
  const engine = withPreviews(withSnapshots(handle, engineDownload))
  startMessages()
  applyLanguage()
  syncTheme()
  tolerateTranslator()
  arrangePanesByActivity()
  showView(new URLSearchParams(location.search).get("view"))
  listenForShortcuts()
  keepDraft()
  watchPresence()
  connect(engine)
  navigation.subscribe(({ screen }) => reportCovered(hidesCluster(screen)))
  // Until the engine has answered, other downloads would compete with it for the network and the CPU.
  void startSite()
    .then(keepViewThroughReloads)
    .then(nextFrame)
    .then(() => new Promise((resolve) => setTimeout(resolve, firstActionMillis)))
    .then(() => {
      prefetchComponents()
      enableOffline()
    })
  createRoot(root).render(
    <StrictMode>
      <AccessibilityBar />
      <PageGate>
        <ScenarioGate>
          <App />
        </ScenarioGate>
      </PageGate>
      <Grading />
      <Quiz />
      {classId !== undefined && <LiveClass />}
    </StrictMode>,
  )
}

const nextFrame = (): Promise<void> =>
  new Promise((resolve) => {
    const stop = onFrame(() => {
      stop()
      resolve()
    })
  })
