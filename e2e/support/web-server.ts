// Serves the browser tests' build with the product's own server. It rebuilds only when a source file has changed.
import { existsSync } from "node:fs"
import { createSiteServer } from "../../src/cli/site/server.ts"
import { buildSite } from "../../src/tooling/build-site.ts"
import { readSite } from "../../src/tooling/site-files.ts"

const directory = "e2e/output/site"
const reuse = Boolean(process.env["ORRERY_TEST_REUSE_BUILD"]) && existsSync(directory)
if (!reuse) await buildSite(directory, "e2e/site.config.ts")
const site = readSite(directory)
createSiteServer(() => site).listen(Number(process.env["ORRERY_TEST_PORT"]), "127.0.0.1")
