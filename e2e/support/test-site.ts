// Builds the site for the browser tests. It rebuilds only when a source file has changed.
import { existsSync } from "node:fs"
import { buildSite } from "../../src/tooling/build-site.ts"
import { partNames, type PartName } from "../../src/tooling/site/steps.ts"
import { currentTier } from "../../src/tooling/test-tiers.ts"

export const testSiteDirectory = "e2e/output/site"
/** The quick tests use only the page and the course. */
const omit: readonly PartName[] = currentTier === "quick" ? partNames.filter((name) => name !== "course") : []

/** Returns the directory of the build. */
export async function buildTestSite(): Promise<string> {
  const reuse = Boolean(process.env["ORRERY_TEST_REUSE_BUILD"]) && existsSync(testSiteDirectory)
  if (!reuse) await buildSite(testSiteDirectory, "e2e/site.config.ts", { omit })
  return testSiteDirectory
}

if (import.meta.main) await buildTestSite()
