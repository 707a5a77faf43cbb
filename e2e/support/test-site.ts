// Builds the site for the browser tests. It rebuilds only when a source file has changed.
import { existsSync } from "node:fs"
import { buildSite } from "../../src/tooling/build-site.ts"

const directory = "e2e/output/site"

/** Returns the directory of the build. */
export async function buildTestSite(): Promise<string> {
  const reuse = Boolean(process.env["ORRERY_TEST_REUSE_BUILD"]) && existsSync(directory)
  if (!reuse) await buildSite(directory, "e2e/site.config.ts")
  return directory
}

if (import.meta.main) await buildTestSite()
