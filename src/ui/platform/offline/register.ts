/** The delay before registering the service worker, so that its downloads do not slow the cluster's start. */
const quietMillis = 5_000

/** Registers the service worker that makes the site work offline. It does nothing in development. */
export function enableOffline(): void {
  if (!import.meta.env.PROD || !("serviceWorker" in navigator)) return
  // Registration may be refused, as in a private window. The page works without it.
  setTimeout(
    () =>
      void navigator.serviceWorker
        .register(new URL(`${import.meta.env.BASE_URL}sw.js`, document.baseURI))
        .catch(() => {}),
    quietMillis,
  )
}
