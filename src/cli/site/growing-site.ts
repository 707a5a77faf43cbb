// Serves a site while it is being built. A request for a missing file waits for it, and a browser shows the progress.
import type { IncomingMessage, RequestListener, ServerResponse } from "node:http"
import type { SiteFiles } from "../../tooling/site/files.ts"
import { pathOf, siteHandler } from "./server.ts"
import { waitingPage } from "./waiting-page.ts"

export class GrowingSite {
  #files: SiteFiles = new Map()
  #state: "building" | "built" | "failed" = "building"
  /** The current step. There is none until the build has found something to do. */
  #progress: string | undefined
  /** For each unanswered request, a function that answers as much of it as possible. */
  readonly #waiting = new Set<() => void>()
  readonly #serve = siteHandler(() => this.#files)

  add(files: SiteFiles): void {
    this.#files = new Map([...this.#files, ...files])
    this.#wake()
  }

  showProgress(text: string): void {
    this.#progress = text
    this.#wake()
  }

  end(state: "built" | "failed"): void {
    this.#state = state
    this.#wake()
  }

  readonly handle: RequestListener = (request, response) => {
    const retry = (): void => {
      if (this.#mayArrive(pathOf(request))) return this.#wait(request, response)
      this.#waiting.delete(retry)
      this.#answer(request, response)
    }
    this.#waiting.add(retry)
    response.on("close", () => this.#waiting.delete(retry))
    retry()
  }

  #mayArrive(path: string): boolean {
    // A page asks for these only once they exist, so a missing one belongs to an earlier build.
    const isOutdated = this.#files.size > 0 && /^(assets|course|boot|openings)\//.test(path)
    return this.#state === "building" && !this.#files.has(path) && !isOutdated
  }

  #wake(): void {
    for (const retry of this.#waiting) retry()
  }

  #wait({ method, headers }: IncomingMessage, response: ServerResponse): void {
    if (this.#progress === undefined || method !== "GET" || !headers.accept?.includes("text/html")) return
    // With an error status, the service worker would show the previous build instead.
    if (!response.headersSent)
      response.writeHead(202, waitingPage.headers).write(waitingPage.start(this.#files.size > 0))
    response.write(waitingPage.status(this.#progress))
  }

  #answer(request: IncomingMessage, response: ServerResponse): void {
    const isLost = this.#state === "failed" && !this.#files.has(pathOf(request))
    if (response.headersSent) response.end(isLost ? waitingPage.failure : waitingPage.reload)
    else if (isLost) response.writeHead(500, waitingPage.headers).end(waitingPage.start(false) + waitingPage.failure)
    else this.#serve(request, response)
  }
}
