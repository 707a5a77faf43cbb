// Serves the browser tests' build with the product's own server.
import type { Server } from "node:http"
import { createSiteServer } from "../../src/cli/site/server.ts"
import { readSite } from "../../src/tooling/site-files.ts"
import { buildTestSite } from "./test-site.ts"

export async function serveTestSite(port: number): Promise<Server> {
  const site = readSite(await buildTestSite())
  return createSiteServer(() => site).listen(port, "127.0.0.1")
}

if (import.meta.main) await serveTestSite(Number(process.env["ORRERY_TEST_PORT"]))
