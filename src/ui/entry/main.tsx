import { openEngine } from "../../worker/session/handle.ts"
import { startWorker } from "../../worker/session/start-worker.ts"
import { reportVisibility } from "../../worker/session/visibility.ts"
import { claimCluster } from "../saved-clusters/claim.ts"
import { isSandboxCluster } from "../saved-clusters/label.ts"
import { isLive } from "../state/is-live.ts"
import "../style.css"

if (isLive) void import("../live/start.tsx").then(({ startLivePage }) => startLivePage())
else {
  // Start the worker and look up the saved cluster while the browser is still loading the page's code.
  const engine = openEngine(() => reportVisibility(startWorker()))
  const claimed = claimCluster(new URLSearchParams(location.search).has("sandbox") ? isSandboxCluster : undefined)
  void import("./start.tsx").then(({ startPage }) => startPage(engine, claimed))
}
