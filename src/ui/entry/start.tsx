import { StrictMode } from "react"
import { createRoot } from "react-dom/client"
import type { EngineHandle } from "../../worker/protocol/protocol.ts"
import { App } from "../layout/app.tsx"
import { showView } from "../state/diagram-view.ts"
import { connect } from "../engine/connection.ts"
import { ScenarioGate } from "../layout/scenario-gate.tsx"
import { Grading } from "../grading/index.tsx"
import { setLanguage } from "../../messages/format.ts"
import { startMessages } from "../text.ts"
import { startHistory } from "../site/history.ts"
import { PageGate } from "../site/page-gate.tsx"
import { claimCluster } from "../saved-clusters/claim.ts"
import { startAutosave } from "../saved-clusters/autosave.ts"
import type { SavedCluster } from "../saved-clusters/cluster-store.ts"
import { withSnapshots } from "../saved-clusters/with-snapshots.ts"
import { enableOffline } from "../offline/register.ts"
import { Quiz } from "../quiz/index.tsx"
import { listenForShortcuts } from "../controls/shortcuts.ts"
import { prefetchComponents } from "../lazy.tsx"
import { takeScenarioLink } from "../state/scenario-link.ts"
import { arrangePanesByActivity } from "../layout/arrange.ts"
import { syncTheme } from "../state/theme.ts"
import { tolerateTranslator } from "../platform/translator.ts"
import { confirmLeavingExam } from "../site/confirm-leaving.ts"
import { keepDraft } from "../editor/keep-draft.ts"

const defaultSeed = 1

/** Renders the page at once, while the engine boots the simulated cluster. */
export function startPage(handle: EngineHandle, claimed: Promise<SavedCluster | undefined> = claimCluster()): void {
  const root = document.getElementById("root")
  if (!root) throw new Error("index.html has no element with the id root")
  const engine = withSnapshots(handle)
  startMessages()
  document.documentElement.lang = setLanguage(navigator.language)
  syncTheme()
  tolerateTranslator()
  arrangePanesByActivity()
  showView(new URLSearchParams(location.search).get("view"))
  takeScenarioLink()
  listenForShortcuts()
  confirmLeavingExam()
  keepDraft()
  connect(engine)
  // Prefetch the lazily loaded components only after the initial lesson or scenario has opened, because they would
  // compete with it for the CPU.
  void startHistory(startAutosave(engine, defaultSeed, claimed)).finally(prefetchComponents)
  enableOffline()
  createRoot(root).render(
    <StrictMode>
      <PageGate>
        <ScenarioGate>
          <App />
        </ScenarioGate>
      </PageGate>
      <Grading />
      <Quiz />
    </StrictMode>,
  )
}
