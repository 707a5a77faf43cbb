/**
 * The service worker. It caches the whole build, so that the page opens offline. It is built as `sw.js` next to the
 * page, prefixed with the list of files.
 * A page never mixes files of two builds. Documents come from the network if possible, so that updates apply at once,
 * and otherwise from the newest fully cached build. Everything they refer to has a content hash in its name, so it is
 * the same in every build's cache.
 */
declare const site: {
  readonly version: string
  readonly files: readonly (readonly [path: string, integrity: string])[]
}
declare const self: ServiceWorkerGlobalScope

const { scope } = self.registration
/** Other builds may be served from other folders of this origin. */
const ours = `orrery ${scope} `
const here = ours + site.version
/** After this long without a response, the network counts as unavailable. */
const patienceMillis = 4_000

self.addEventListener("install", (event) => event.waitUntil(keepAll()))
self.addEventListener("activate", (event) => event.waitUntil(forgetOld()))
self.addEventListener("fetch", (event) => {
  const { method, url } = event.request
  if (method === "GET" && url.startsWith(scope))
    event.respondWith(url.startsWith(`${scope}assets/`) ? named(event.request) : newest(event.request))
})

/** Caches all files or none. A file from another build, as during a deployment, fails the attempt. */
async function keepAll(): Promise<void> {
  const cache = await caches.open(here)
  try {
    await cache.addAll(
      site.files.map(([path, integrity]) => new Request(new URL(path, scope), { integrity, cache: "no-cache" })),
    )
  } catch (error) {
    await caches.delete(here)
    throw error
  }
  await self.skipWaiting()
}

/** Deletes old caches except the previous build's, whose chunks an open tab may still need. */
async function forgetOld(): Promise<void> {
  const others = (await caches.keys()).filter((name) => name.startsWith(ours) && name !== here)
  await Promise.all(others.slice(0, -1).map((name) => caches.delete(name)))
  await self.clients.claim()
}

/**
 * Serves a hashed asset from the cache. `Vary` is ignored: many servers send it, but the file is the same for every
 * request.
 */
const named = async (request: Request): Promise<Response> =>
  (await caches.match(request, { ignoreVary: true })) ?? fetch(request)

async function newest(request: Request): Promise<Response> {
  const fresh = fetch(request)
  const late = new Promise<undefined>((resolve) => setTimeout(resolve, patienceMillis))
  const answer = await Promise.race([fresh, late]).catch(() => undefined)
  if (answer) return answer
  const url = new URL(request.url)
  const path = url.pathname.endsWith("/") ? new URL("index.html", url) : url
  return (await (await caches.open(here)).match(path, { ignoreSearch: true, ignoreVary: true })) ?? fresh
}
