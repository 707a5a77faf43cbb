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
/**
 * The prefix of this site's cache names. It includes the scope, because other copies of Orrery may be served from other
 * folders of this origin.
 */
const cachePrefix = `orrery ${scope} `
const cacheName = cachePrefix + site.version
/** After this long without a response, the network counts as unavailable. */
const timeoutMillis = 4_000

self.addEventListener("install", (event) => event.waitUntil(cacheAll()))
self.addEventListener("activate", (event) => event.waitUntil(deleteOldCaches()))
self.addEventListener("fetch", (event) => {
  const { method, url } = event.request
  if (method === "GET" && url.startsWith(scope))
    event.respondWith(url.startsWith(`${scope}assets/`) ? cacheFirst(event.request) : networkFirst(event.request))
})

/**
 * Caches all files or none. If the server returns a file from another build, as during a deployment, its integrity
 * check fails the attempt.
 */
async function cacheAll(): Promise<void> {
  const cache = await caches.open(cacheName)
  try {
    await cache.addAll(
      site.files.map(([path, integrity]) => new Request(new URL(path, scope), { integrity, cache: "no-cache" })),
    )
  } catch (error) {
    await caches.delete(cacheName)
    throw error
  }
  await self.skipWaiting()
}

/** Deletes old caches except the previous build's, whose chunks an open tab may still need. */
async function deleteOldCaches(): Promise<void> {
  const others = (await caches.keys()).filter((name) => name.startsWith(cachePrefix) && name !== cacheName)
  await Promise.all(others.slice(0, -1).map((name) => caches.delete(name)))
  await self.clients.claim()
}

/**
 * Serves a hashed asset from the cache. `Vary` is ignored: many servers send it, but the file is the same for every
 * request.
 */
const cacheFirst = async (request: Request): Promise<Response> =>
  (await caches.match(request, { ignoreVary: true })) ?? fetch(request)

async function networkFirst(request: Request): Promise<Response> {
  const fresh = fetch(request)
  const late = new Promise<undefined>((resolve) => setTimeout(resolve, timeoutMillis))
  const response = await Promise.race([fresh, late]).catch(() => undefined)
  if (response && !isOutage(response)) return response
  return (await savedCopy(new URL(request.url))) ?? fresh
}

/** Other errors, such as 401 and 404, are the host's decision about the file, which the cache must not override. */
const isOutage = ({ status }: Response): boolean => status >= 500 || status === 408 || status === 429

/** Finds a file of this build, also at the addresses that hosts redirect to: `/` for `/index.html`, `/a` for `/a.html`. */
async function savedCopy({ origin, pathname }: URL): Promise<Response | undefined> {
  const cache = await caches.open(cacheName)
  for (const suffix of pathname.endsWith("/") ? ["index.html"] : ["", ".html"]) {
    const saved = await cache.match(origin + pathname + suffix, { ignoreVary: true })
    // A browser refuses to open a page from a response that was redirected. A copy does not have that mark.
    if (saved) return saved.redirected ? new Response(saved.body, saved) : saved
  }
  return undefined
}
