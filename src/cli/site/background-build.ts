import { fork } from "node:child_process"
import { once } from "node:events"
import { join } from "node:path"
import { readSite } from "../../tooling/site/files.ts"
import { progressText, type BuildEvent } from "../../tooling/site/steps.ts"
import { buildFailure, packageRoot } from "./built-site.ts"
import type { GrowingSite } from "./growing-site.ts"

const quietMillis = 2_000

/**
 * Brings a clone's site up to date in another process, and adds each finished part to `site`. Rejects if the build fails
 * before the lessons work.
 */
export async function buildInBackground(site: GrowingSite, url: string, signal: AbortSignal): Promise<void> {
  const worker = fork(join(packageRoot, "src/tooling/site/build-worker.ts"), { serialization: "advanced" })
  signal.addEventListener("abort", () => worker.kill("SIGKILL"))
  let hasLessons = false
  // Without an answer, the service worker would soon open the previous build.
  const slowCheck = setTimeout(() => site.showProgress("Looking for changes in the source code"), quietMillis).unref()
  worker.on("message", (event: BuildEvent) => {
    clearTimeout(slowCheck)
    if (event.type === "progress") {
      console.error(progressText(event))
      return site.showProgress(progressText(event))
    }
    site.add(event.files)
    if (!hasLessons) console.error(`\nThe lessons are ready at ${url}\nYou can start while the rest is built.\n`)
    hasLessons = true
  })
  const [code, endedBy] = (await once(worker, "close")) as [number | null, NodeJS.Signals | null]
  // Ctrl-C reaches both processes, in either order.
  if (signal.aborted || endedBy === "SIGINT") return
  const wasUpToDate = code === 0 && !hasLessons
  if (wasUpToDate) site.add(readSite(join(packageRoot, "lib/site")))
  site.end(code === 0 ? "built" : "failed")
  if (wasUpToDate) return
  if (!hasLessons) throw buildFailure()
  if (code === 0) console.error(`\nThe whole site is ready at ${url}`)
  else console.error(`\nThe rest of the site failed to build; see the errors above. The lessons still work at ${url}`)
}
