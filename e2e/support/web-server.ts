// Serves the browser tests' build with the product's own server.
import type { Server } from "node:http"
import { createSiteServer } from "../../src/cli/site/server.ts"
import { readSite } from "../../src/tooling/site/files.ts"
import { buildTestSite } from "./test-site.ts"

export async function serveTestSite(port: number): Promise<Server> {
  const site = readSite(await buildTestSite())
  const server = createSiteServer(() => site)
  // Playwright's own requests fail if they reuse an idle connection just as the server closes it.
  server.keepAliveTimeout = 0
  return server.listen(port, "127.0.0.1")
}

if (import.meta.main) await serveTestSite(Number(process.env["ORRERY_TEST_PORT"]))
