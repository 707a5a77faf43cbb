import type { DownloadParts } from "../../../worker/protocol/downloads.ts"

/** The delay before registering the service worker, so that its downloads do not slow the cluster's start. */
const quietMillis = 5_000

let reportRefusal: () => void
const refusal = new Promise<void>((resolve) => (reportRefusal = resolve))

/** Registers the service worker that makes the site work offline. It does nothing in development. */
export function enableOffline(): void {
  if (import.meta.env.PROD) setTimeout(() => void register().catch(reportRefusal), quietMillis)
}

/** Rejects over plain HTTP, and in some private windows. */
async function register(): Promise<void> {
  await navigator.serviceWorker.register(new URL(`${import.meta.env.BASE_URL}sw.js`, document.baseURI))
}

/** If the browser keeps no offline copy, has an engine worker download its parts, so that it survives a lost connection. */
export function prepareForOffline(worker: Worker): Worker {
  void refusal.then(() => worker.postMessage({ type: "download-parts" } satisfies DownloadParts))
  return worker
}
