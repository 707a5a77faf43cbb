/** The delay before registering the service worker, so that its downloads do not slow the cluster's start. */
const quietMillis = 5_000

/**
 * Registers the service worker that makes the site work offline. `root` is the site's root, from the page. It does
 * nothing in development.
 */
export function enableOffline(root: string = import.meta.env.BASE_URL): void {
  if (!import.meta.env.PROD || !("serviceWorker" in navigator)) return
  // Registration may be refused, as in a private window. The page works without it.
  setTimeout(
    () => void navigator.serviceWorker.register(new URL(`${root}sw.js`, document.baseURI)).catch(() => {}),
    quietMillis,
  )
}
