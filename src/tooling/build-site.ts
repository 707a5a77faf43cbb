// Builds the site when its sources have changed. Run directly, it updates lib/site, which the CLI serves and copies.
import { createHash } from "node:crypto"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { isBuilt, replaceBuild } from "./cached-build.ts"
import { generate } from "./generate/generate.ts"
import { root } from "./repository.ts"
import type { SiteOptions } from "./site/plugin.ts"
import { listFiles } from "./site/files.ts"

const sourceFiles = [
  "package-lock.json",
  "LICENSE",
  "ARCHITECTURE.md",
  "CHANGELOG.md",
  "vite.config.ts",
  "e2e/site.config.ts",
  "index.html",
  "frame.html",
]
const sourceDirectories = ["src", "docs", "lessons", "archive", "public", "e2e/pages"]
const notInSite = /^src\/(cli|dev)\/|\.test\.tsx?$/

/** Brings the build in `directory` up to date. Both paths are relative to the repository. */
export async function buildSite(
  directory = "lib/site",
  config = "vite.config.ts",
  site: SiteOptions = {},
): Promise<void> {
  generate()
  const hash = [sourceHash(), ...(site.omit ?? [])].join(" without ")
  if (isBuilt(join(root, directory), hash)) return
  // With any other inherited value, Vite would bundle React's development build.
  process.env["NODE_ENV"] = "production"
  const { build } = await import("vite")
  await replaceBuild(join(root, directory), hash, (outDir) =>
    build({ root, configFile: join(root, config), configLoader: "native", logLevel: "warn", build: { outDir }, site }),
  )
}

function sourceHash(): string {
  const paths = sourceDirectories
    .flatMap((directory) => listFiles(join(root, directory)).map((path) => `${directory}/${path}`))
    .filter((path) => !notInSite.test(path))
  const hash = createHash("sha256")
  for (const path of [...sourceFiles, ...paths]) hash.update(`\0${path}\0`).update(readFileSync(join(root, path)))
  return hash.digest("hex")
}

if (import.meta.main) await buildSite()
