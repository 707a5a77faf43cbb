// Hosts a built site or a SCORM package on its own origin.
import { readFileSync } from "node:fs"
import type { FrameLocator, Page } from "@playwright/test"
import type { Server } from "node:http"
import { listen } from "../../src/cli/site/listen.ts"
import { scormPackage } from "../../src/cli/site/scorm.ts"
import { createSiteServer } from "../../src/cli/site/server.ts"
import type { Library } from "../../src/teaching/lessons/contract.ts"
import { readSite, type SiteFiles } from "../../src/tooling/site-files.ts"

const servers: Server[] = []

export async function serve(files: () => SiteFiles, { cors = false } = {}): Promise<string> {
  const server = createSiteServer(files)
  if (cors) server.prependListener("request", (_, response) => response.setHeader("access-control-allow-origin", "*"))
  servers.push(server)
  const [url = ""] = await listen(server, { host: "127.0.0.1", port: 0, strictPort: true })
  return url
}

/** Serves a package in an LMS that keeps its data across reloads, and opens the first item. */
export async function openPackage(page: Page, library: Library, names: string): Promise<FrameLocator> {
  const files = new Map(await scormPackage(readSite("e2e/output/site"), library, names))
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
