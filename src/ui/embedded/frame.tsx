import { openEngine } from "../../worker/session/handle.ts"
import { startWorker } from "../../worker/session/start-worker.ts"
import { hostOrigin, postToElement } from "./element.ts"
import { joinSharedEngine, ownSharedEngine } from "./shared-engine.ts"
import { showUncaughtErrors } from "../platform/page-errors.ts"
import "../app/layout/style.css"

// The entry point for an embed, and for the hidden frame that owns the engine worker of a page with several.
const host = hostOrigin()
const parameters = new URLSearchParams(location.hash.slice(1))

/** Starts the engine's worker first, so that the engine boots while the rest of the page's code loads. */
async function start(): Promise<void> {
  const engine =
    host !== undefined && parameters.has("share-engine")
      ? joinSharedEngine(host).then(openEngine)
      : openEngine(startWorker)
  if (parameters.get("experiment"))
    return (await import("./start-experiment.tsx")).startExperimentEmbed(Promise.resolve(engine))
  const { startEmbed } = await import("./start.tsx")
  await startEmbed(await engine)
}

function reportFailure(error: unknown): void {
  const message = String(error)
  document.getElementById("root")?.replaceChildren(message)
  if (host !== undefined) postToElement(host, { type: "failed", message })
}

if (host !== undefined && parameters.has("own-engine")) ownSharedEngine(host)
else {
  showUncaughtErrors()
  if (host !== undefined) postToElement(host, { type: "loaded" })
  start().catch(reportFailure)
}
