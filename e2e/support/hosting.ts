// Hosts a built site or a SCORM package on its own origin.
import { readFileSync } from "node:fs"
import type { FrameLocator, Page } from "@playwright/test"
import { createServer, type Server } from "node:http"
import { listen } from "../../src/cli/site/listen.ts"
import { scormPackage } from "../../src/cli/site/scorm.ts"
import { siteHandler } from "../../src/cli/site/server.ts"
import type { Library } from "../../src/teaching/lessons/contract.ts"
import { readSite, type SiteFiles } from "../../src/tooling/site/files.ts"

const servers: Server[] = []

/** How a static host differs from Orrery's own server. */
export interface Host {
  readonly cors?: boolean
  /** The Content-Security-Policy header of every response. */
  readonly policy?: string
  /** Redirects /index.html to /, and /page.html to /page. */
  readonly cleanUrls?: boolean
  /** While this returns true, the host answers 503. */
  readonly isUnavailable?: () => boolean
}

export async function serve(files: () => SiteFiles, host: Host = {}): Promise<string> {
  const sendFile = siteHandler(files)
  const server = createServer((request, response) => {
    if (host.cors) response.setHeader("access-control-allow-origin", "*")
    if (host.policy) response.setHeader("content-security-policy", host.policy)
    if (host.isUnavailable?.()) return void response.writeHead(503).end("Service Unavailable")
    if (host.cleanUrls) {
      const { pathname, search } = new URL(request.url ?? "/", "http://localhost")
      const clean = pathname.replace(/((?<=\/)index)?\.html$/, "")
      if (clean !== pathname) return void response.writeHead(308, { location: clean + search }).end()
      if (files().has(`${pathname.slice(1)}.html`)) request.url = `${pathname}.html`
    }
    sendFile(request, response)
  })
  servers.push(server)
  const [url = ""] = await listen(server, { host: "127.0.0.1", port: 0, strictPort: true })
  return url
}

/** The files of a site, moved into a folder. */
export const under = (folder: string, files: SiteFiles): SiteFiles =>
  new Map([...files].map(([path, content]) => [`${folder}/${path}`, content]))

/** Serves a package in an LMS that keeps its data across reloads, and opens the first item. */
export async function openPackage(page: Page, library: Library, names: string, timeFactor = 1): Promise<FrameLocator> {
  const files = new Map(await scormPackage(readSite("e2e/output/site"), library, [names], timeFactor))
  const launchPage = await page.evaluate(
    (xml) => new DOMParser().parseFromString(xml, "text/xml").querySelector("resource")?.getAttribute("href"),
    String(files.get("imsmanifest.xml")),
  )
  const lms = `<script src="lms.js"></script><script>
      var API = new Scorm12API({})
      const { suspend_data = "", core = { lesson_status: "not attempted", score: {} } } = JSON.parse(sessionStorage.cmi ?? "{}")
      const { lesson_status, score } = core
      API.loadFromJSON({ cmi: { suspend_data, core: { lesson_status, score, student_name: "Student 1" } } })
      API.on("LMSCommit", () => (sessionStorage.cmi = JSON.stringify(API.cmi)))
    </script><iframe src="${launchPage}" width="800" height="500"></iframe>`
  files.set("lms.html", Buffer.from(lms)).set("lms.js", readFileSync("node_modules/scorm-again/dist/scorm12.js"))
  await page.goto(`${await serve(() => files)}lms.html`)
  return page.frameLocator("iframe").frameLocator("iframe")
}

export function closeServers(): void {
  for (const server of servers.splice(0)) server.close().closeAllConnections()
}
