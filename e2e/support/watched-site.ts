// Serves the test build with a script that reports to the test from every page and frame, in any browser. WebDriver has
// no way to run a script before the page's own, or to read a frame's errors.
import { once } from "node:events"
import { createServer, type RequestListener, type Server } from "node:http"
import type { AddressInfo } from "node:net"
import { siteHandler } from "../../src/cli/site/server.ts"
import { readSite, withFiles, type SiteFiles } from "../../src/tooling/site/files.ts"
import { testSiteDirectory } from "./test-site.ts"

export interface WatchedSite {
  readonly url: string
  /** A page on another origin, with two embeds. */
  readonly hostPageUrl: string
  /** Exceptions, warnings, missing files and fallbacks. */
  readonly problems: string[]
  /** For each engine worker that was started: "shared" if the hidden frame of a host page did, or else "own". */
  readonly engines: string[]
  close(): void
}

/** Runs in the browser. It reports by requesting a script, which is all that a frame's content security policy allows. */
function watch(): void {
  const home = (document.currentScript as HTMLScriptElement).src
  const report = (kind: "problem" | "engine", text: unknown): void => {
    const query = new URLSearchParams({ [kind]: String(text), unique: String(Math.random()) })
    document.head.append(Object.assign(document.createElement("script"), { src: new URL(`report.js?${query}`, home) }))
  }
  addEventListener("error", ({ error, message }) => {
    if (!message.startsWith("ResizeObserver loop")) report("problem", `${message} ${error?.stack}`)
  })
  addEventListener("unhandledrejection", ({ reason }) => report("problem", `${reason} ${reason?.stack}`))
  for (const level of ["warn", "error"] as const) console[level] = (...values) => report("problem", values.join(" "))

  // A pane that failed, a stopped engine, or a notice such as the one about keeping work in memory.
  const failures = ["missing", "region-error", "failure", "keep-notice"].map((id) => `[data-testid=${id}]`).join()
  let lastFailure: Element | null = null
  new MutationObserver(() => {
    const failure = document.querySelector(failures)
    if (failure && failure !== lastFailure) report("problem", failure.textContent)
    lastFailure = failure
  }).observe(document.documentElement, { childList: true, subtree: true })

  type Message = {
    readonly type?: string
    readonly id?: number
    readonly snapshot?: unknown
    readonly restoredAt?: number
  }
  window.Worker = class extends Worker {
    readonly #bootsWithSnapshot = new Set<unknown>()

    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options)
      if (String(url).includes("engine.worker"))
        report("engine", location.hash.includes("own-engine") ? "shared" : "own")
      this.addEventListener("message", ({ data }: MessageEvent<Message>) => {
        if (data.type === "booted" && this.#bootsWithSnapshot.has(data.id) && data.restoredAt === undefined)
          report("problem", "the engine could not use its snapshot, and simulated the cluster's start")
      })
    }

    override postMessage(message: Message, transfer?: Transferable[] | StructuredSerializeOptions): void {
      if (message.type === "boot" && message.snapshot) this.#bootsWithSnapshot.add(message.id)
      super.postMessage(message, transfer as Transferable[])
    }
  }
}

export async function listen(handler: RequestListener): Promise<{ readonly server: Server; readonly url: string }> {
  const server = createServer(handler).listen(0, "127.0.0.1")
  await once(server, "listening")
  return { server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/` }
}

/** `changedFiles` returns the files to replace in the build. */
export async function serveWatchedSite(
  changedFiles: (site: SiteFiles) => SiteFiles = () => new Map(),
): Promise<WatchedSite> {
  const built = readSite(testSiteDirectory)
  const changed = withFiles(built, changedFiles(built))
  // Every page of the site loads one of these first.
  const watchers = ["browser-check.js", "embed.js"].map(
    (path) => [path, Buffer.from(`(${String(watch)})();${String(changed.get(path))}`)] as const,
  )
  const files = withFiles(changed, new Map(watchers))
  const serveFile = siteHandler(() => files)
  const problems: string[] = []
  const engines: string[] = []
  const site = await listen((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? "", "http://site")
    response.on("finish", () => response.statusCode === 404 && problems.push(`${pathname} was not found`))
    if (pathname !== "/report.js") return serveFile(request, response)
    problems.push(...searchParams.getAll("problem").filter((text) => !text.includes("blocked by Playwright")))
    engines.push(...searchParams.getAll("engine"))
    response.setHeader("content-type", "text/javascript").end()
  })
  const embed = '<orrery-cluster nodes="1" panes="terminal"></orrery-cluster>'
  const host = await listen((_request, response) => {
    const html = `<!doctype html><title>Two embeds</title><script src="${site.url}embed.js"></script>${embed}${embed}`
    response.setHeader("content-type", "text/html").end(html)
  })
  return {
    url: site.url,
    hostPageUrl: host.url,
    problems,
    engines,
    close() {
      for (const { server } of [site, host]) server.close().closeAllConnections()
    },
  }
}
