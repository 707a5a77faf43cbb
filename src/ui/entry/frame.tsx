import { openEngine } from "../../bridge/worker/handle.ts"
import { startWorker } from "../../bridge/worker/start-worker.ts"
import "../style.css"

// The entry point for an embed. It starts the engine's worker first, so that the engine boots while the rest of the
// page's code loads.
const engine = openEngine(startWorker)
void import("../embedded/start.tsx").then(({ startEmbed }) => startEmbed(engine))
