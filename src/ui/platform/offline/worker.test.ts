import { runInNewContext } from "node:vm"
import { expect, test } from "vitest"
import { serviceWorkerScript } from "../../../tooling/site/scripts.ts"

const scope = "https://example.com/orrery/"
type Files = Readonly<Record<string, string>>
/** A request. In this test, a file's integrity hash is its text. */
type FakeRequest = { readonly url: string; readonly integrity?: string; readonly method?: string }

/** A fake browser for one origin. Its caches outlive each service worker. */
class Browser {
  /** The server's files; undefined while offline. */
  server: Files | undefined
  /** If set, the server answers every request with this error. */
  errorStatus: number | undefined
  readonly #stored = new Map<string, Map<string, Response>>()
  #fetched: ((event: object) => void) | undefined

  /** Installs and activates a build's service worker. False if the build cannot be cached completely. */
  async update(version: string, build: Files): Promise<boolean> {
    const listeners = new Map<string, (event: object) => void>()
    const self = {
      registration: { scope },
      addEventListener: (type: string, listener: (event: object) => void) => listeners.set(type, listener),
      skipWaiting: () => undefined,
      clients: { claim: () => undefined },
    }
    class Request {
      readonly url: string
      constructor(url: URL, { integrity }: { readonly integrity: string }) {
        Object.assign(this, { integrity })
        this.url = url.href
      }
    }
    runInNewContext((await serviceWorkerScript())({ version, files: Object.entries(build) }), {
      self,
      caches: this.#caches(),
      fetch: this.#fetch,
      URL,
      Request,
      setTimeout,
    })
    try {
      for (const type of ["install", "activate"])
        await new Promise((done, fail) =>
          listeners.get(type)?.({ waitUntil: (work: Promise<unknown>) => work.then(done, fail) }),
        )
    } catch {
      return false
    }
    this.#fetched = listeners.get("fetch")
    return true
  }

  /** Fetches a file as a page would. */
  get(path: string): Promise<string> {
    return new Promise((answer, fail) =>
      this.#fetched?.({
        request: { method: "GET", url: scope + path },
        respondWith: (work: Promise<Response>) => work.then((response) => response.text()).then(answer, fail),
      }),
    )
  }

  readonly #fetch = async ({ url, integrity }: FakeRequest): Promise<Response> => {
    if (this.errorStatus) return new Response(`error ${this.errorStatus}`, { status: this.errorStatus })
    const text = this.server?.[url.slice(scope.length)]
    if (text === undefined || (integrity !== undefined && integrity !== text)) throw new TypeError("Failed to fetch")
    return new Response(text)
  }

  #caches(): object {
    const stored = this.#stored
    return {
      keys: async () => [...stored.keys()],
      delete: async (name: string) => stored.delete(name),
      match: async ({ url }: FakeRequest) =>
        [...stored.values()]
          .map((files) => files.get(url))
          .find(Boolean)
          ?.clone(),
      open: async (name: string) => {
        const files = stored.get(name) ?? new Map<string, Response>()
        stored.set(name, files)
        return {
          addAll: async (all: readonly FakeRequest[]) => {
            const responses = await Promise.all(all.map(this.#fetch))
            all.forEach(({ url }, i) => files.set(url, responses[i] as Response))
          },
          match: async (url: string) => files.get(url)?.clone(),
        }
      },
    }
  }
}

const build = (number: number): Files => ({
  "index.html": `page ${number}`,
  [`assets/part-${number}.js`]: `part ${number}`,
})

test("a page gets the files of one build across updates, online and offline @medium", async () => {
  const browser = new Browser()
  browser.server = build(1)
  expect(await browser.update("1", build(1))).toBe(true)
  // The new page is served at once, before its service worker is installed.
  browser.server = build(2)
  expect(await browser.get("index.html")).toBe("page 2")
  expect(await browser.get("assets/part-2.js")).toBe("part 2")
  browser.server = undefined
  expect([await browser.get(""), await browser.get("assets/part-1.js")]).toEqual(["page 1", "part 1"])
  // A tab with the old page still gets its chunks, which the server no longer has.
  browser.server = build(2)
  expect(await browser.update("2", build(2))).toBe(true)
  expect(await browser.get("assets/part-1.js")).toBe("part 1")
  browser.server = undefined
  expect([await browser.get("index.html"), await browser.get("assets/part-2.js")]).toEqual(["page 2", "part 2"])
})

test("an incomplete build is not cached", async () => {
  const browser = new Browser()
  browser.server = build(1)
  await browser.update("1", build(1))
  browser.server = { ...build(2), "index.html": "page 3" }
  expect(await browser.update("2", build(2))).toBe(false)
  browser.server = undefined
  expect(await browser.get("index.html")).toBe("page 1")
})

test.each([
  [503, "?lesson=pods", "page 1"],
  [500, "index.html", "page 1"],
  [429, "index", "page 1"],
  [503, "other.html", "error 503"],
  [401, "index.html", "error 401"],
  [404, "index.html", "error 404"],
])("while the host answers %i, %s gives %s", async (status, path, expected) => {
  const browser = new Browser()
  browser.server = build(1)
  await browser.update("1", build(1))
  browser.errorStatus = status
  expect(await browser.get(path)).toBe(expected)
})
