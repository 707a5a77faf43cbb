import { spawnSync } from "node:child_process"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { readSite, type SiteFiles } from "../../tooling/site/files.ts"
import { CliError } from "../errors.ts"
import { packageRoot } from "../site/built-site.ts"

/**
 * The site that `orrery build` makes of a course, which has no solution files. Another process builds it, so that the
 * server does not keep the simulator's memory.
 */
export function buildCourseSite(directory: string): SiteFiles {
  const out = mkdtempSync(join(tmpdir(), "orrery-class-"))
  try {
    const args = [join(packageRoot, "src/cli/orrery.js"), "build", `--lessons=${directory}`, `--out=${out}`]
    const { status } = spawnSync(process.execPath, args, { stdio: ["ignore", "ignore", "inherit"] })
    if (status !== 0) throw new CliError("the course could not be built, so the class has not started", status ?? 1)
    return readSite(out)
  } finally {
    rmSync(out, { recursive: true, force: true })
  }
}

/** "" for the built-in course, and for one without an id. */
export const courseIdOf = (site: SiteFiles): string =>
  / data-course-id="([^"]*)"/.exec(String(site.get("index.html")))?.[1] ?? ""
