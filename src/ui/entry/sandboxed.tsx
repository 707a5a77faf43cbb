import { openEngine } from "../../bridge/worker/handle.ts"
import { startSandboxedWorker } from "../../bridge/worker/sandboxed-worker.ts"
import { startEmbed } from "../embedded/start.tsx"

// Like frame.tsx, but as a single script for sandboxed frames. The build adds their styles.
void startEmbed(openEngine(startSandboxedWorker))
