// Finds the bundle of a clone's CLI, which bundle-cli.ts builds. This runs before every command, so it imports little.
import { spawnSync } from "node:child_process"
import { createHash } from "node:crypto"
import { statSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { isBuilt } from "./cached-build.ts"
import { root } from "./repository.ts"
import { listFiles } from "./site/files.ts"

/** Has a directory for each version of the sources. */
export const cliCache: string = join(root, "lib/cache/cli")

/** npm rewrites the last of these when it installs packages. */
const sourceFiles = ["archive/errata.yaml", "package.json", "package-lock.json", "node_modules/.package-lock.json"]
const sourceDirectories = ["src", "lessons/examples", "lessons/practice/incidents/causes"]

/** Changes when a source file does. It goes by sizes and times, because reading every file would take too long. */
export function sourcesVersion(clone: string = root): string {
  const paths = sourceDirectories
    .flatMap((directory) => listFiles(join(clone, directory)).map((path) => `${directory}/${path}`))
    .filter((path) => !/\.test\.ts$|\.(tsx|css|md)$/.test(path))
  const stamps = [...sourceFiles, ...paths].map((path) => {
    const stats = statSync(`${clone}/${path}`, { throwIfNoEntry: false })
    return `${path} ${stats?.size} ${stats?.mtimeMs}`
  })
  return createHash("sha256").update(stamps.join("\n")).digest("hex").slice(0, 16)
}

function currentBundle(): URL | undefined {
  const version = sourcesVersion()
  return isBuilt(join(cliCache, version), version) ? pathToFileURL(join(cliCache, version, "main.js")) : undefined
}

/**
 * The entry point of an up-to-date bundle. There is none in a read-only clone, or if a file has a syntax error. The
 * command then runs from its sources, which report an error only if it matters to that command.
 */
export function bundledCli(): URL | undefined {
  const cached = currentBundle()
  if (cached) return cached
  if (process.stderr.isTTY) console.error("Bundling Orrery's commands. Later commands will start faster.")
  spawnSync(process.execPath, [join(root, "src/tooling/bundle-cli.ts")], { stdio: "ignore" })
  return currentBundle()
}
