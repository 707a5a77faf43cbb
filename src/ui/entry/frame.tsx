import { openEngine } from "../../bridge/worker/handle.ts"
import { startWorker } from "../../bridge/worker/start-worker.ts"
import "../style.css"

// The entry point for an embed. It starts up like main.tsx.
const engine = openEngine(startWorker)
void import("../embedded/start.tsx").then(({ startEmbed }) => startEmbed(engine))
