import { openEngine } from "../../bridge/worker/handle.ts"
import { startSandboxedWorker } from "../../bridge/worker/sandboxed-worker.ts"
import { startEmbed } from "../embedded/start.tsx"

// The entry point for an embed in a sandboxed iframe. Unlike the ordinary embed (frame.tsx), it is built as a single
// script, to which the build adds the styles.
void startEmbed(openEngine(startSandboxedWorker))
