import { StrictMode } from "react"
import { createRoot } from "react-dom/client"
import { AccessibilityBar } from "../accessibility/accessibility-bar.tsx"
import { showView } from "../../view-state/diagram-view.ts"
import { connect } from "../../cluster/engine/connection.ts"
import { prefetchComponents } from "../../widgets/lazy.tsx"
import { App } from "../layout/app.tsx"
import { listenForShortcuts } from "../../tools/actions/shortcuts.ts"
import { syncTheme } from "../../view-state/theme.ts"
import { tolerateTranslator } from "../../platform/translator.ts"
import { startMessages } from "../../widgets/text.ts"
import { Disconnected } from "./disconnected.tsx"
import { openSocketEngine } from "../../cluster/engine/socket-engine.ts"
import { keepDraft } from "../../tools/editor/keep-draft.ts"
import { translateMessage } from "../../../messages/format.ts"
import { refuse } from "../../cluster/engine/world.ts"
import { navigate, setRouter, type Router } from "../../navigation/navigate.ts"
import { showOnlyTabs } from "../../view-state/settings.ts"
import type { SettledScreen } from "../../navigation/screen.ts"

const served: SettledScreen = { type: "sandbox", status: "open", cluster: "" }

/** The server has one cluster, which the page cannot replace. */
const liveRoutes: Router = {
  async open({ type }) {
    if (type !== "sandbox") refuse({ message: translateMessage("refused>why>live/off") })
    return served
  },
  recover: async () => served,
}

/** Starts the page of `orrery serve --ui`. It saves no cluster and is not cached for offline use. */
export function startLivePage(): void {
  const root = document.getElementById("root")
  if (!root) throw new Error("index.html has no element with the id root")
  startMessages()
  keepDraft()
  syncTheme()
  tolerateTranslator()
  // The user has a terminal and an editor of their own.
  showOnlyTabs(["terminal", "events"])
  showView(new URLSearchParams(location.search).get("view"))
  listenForShortcuts()
  setRouter(liveRoutes)
  void navigate({ type: "sandbox" })
  connect(openSocketEngine())
  // The address of a restarted server may differ only in its token, and then the browser does not load it.
  addEventListener("hashchange", () => location.reload())
  prefetchComponents()
  createRoot(root).render(
    <StrictMode>
      <AccessibilityBar />
      <App />
      <Disconnected />
    </StrictMode>,
  )
}
