import { openEngine } from "../../../worker/session/handle.ts"
import { startWorker } from "../../../worker/session/start-worker.ts"
import { reportVisibility } from "../../../worker/session/visibility.ts"
import { isLive } from "../../platform/is-live.ts"
import { firstLesson } from "../../../teaching/lessons/content.ts"
import { loadOpening } from "../../learning/lesson/runner/openings.ts"
import { loadLatinFont } from "../../platform/fonts.ts"
import { preloadsEnd } from "../../platform/preloads.ts"
import { destinationOf } from "../address/address.ts"
import { isFirstVisit } from "../../platform/first-visit.ts"
import "../layout/style.css"
import type { Destination } from "../../navigation/destination.ts"
import { engineDownloadEnds } from "./engine-download.ts"
import { prepareForOffline } from "../../platform/offline/register.ts"
import { showUncaughtErrors } from "../../platform/page-errors.ts"
import { hasStoredData } from "../../platform/storage.ts"

const migrationMillisMax = 10_000

showUncaughtErrors()
// Features read their stored data when they are imported.
const migrated = hasStoredData ? migrate() : Promise.resolve()
if (isLive) void migrated.then(() => import("../live/start.tsx")).then(({ startLivePage }) => startLivePage())
else void start()

async function migrate(): Promise<void> {
  const { migrateStorage } = await import("../saved-work/migrations/migrate-storage.ts")
  // IndexedDB can hang. The page then starts anyway, and the next visit repeats the migrations.
  const timeout = new Promise((resolve) => setTimeout(resolve, migrationMillisMax))
  await Promise.race([migrateStorage().catch(reportError), timeout])
}

/** Starts the worker while the browser is still loading the page's code. */
async function start(): Promise<void> {
  const destination = destinationOf(location.search)
  const page = migrated.then(() => import("./start.tsx"))
  const opening = await loadOpening(lessonAt(destination) ?? "")
  // An opening is shown without the engine, whose download would take most of the bandwidth from the page's.
  if (opening) await Promise.race([page, preloadsEnd()])
  // The font then arrives while the page's code runs, and not after the first text is drawn.
  void loadLatinFont("Inter Variable")
  let engineDownload = Promise.resolve()
  const engine = openEngine(() => {
    const worker = startWorker()
    engineDownload = engineDownloadEnds(worker)
    return prepareForOffline(reportVisibility(worker))
  })
  const { loadLanguage, startPage } = await page
  await loadLanguage()
  startPage(engine, engineDownload)
}

function lessonAt(destination: Destination): string | undefined {
  // A fragment is a shared cluster.
  if (location.hash.length > 1) return undefined
  if (destination.type === "lesson") return destination.id
  return destination.type === "default" && isFirstVisit() ? firstLesson : undefined
}
