// Serves the browser tests' build with the product's own server.
import { createSiteServer } from "../../src/cli/site/server.ts"
import { readSite } from "../../src/tooling/site-files.ts"
import { buildTestSite } from "./test-site.ts"

const site = readSite(await buildTestSite())
createSiteServer(() => site).listen(Number(process.env["ORRERY_TEST_PORT"]), "127.0.0.1")
