// Bundles a clone's CLI into the cache of cli-cache.ts. Run it directly to see why a bundle cannot be built.
import { readdirSync, statSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { bundleScripts, cliEntries } from "./bundle-scripts.ts"
import { removeDirectory, replaceBuild } from "./cached-build.ts"
import { cliCache, sourcesVersion } from "./cli-cache.ts"
import { generate } from "./generate/generate.ts"
import { root } from "./repository.ts"

/** A command that is still running may load more of an older bundle. */
const bundlesKept = 5

generate()
const version = sourcesVersion()
const directory = join(cliCache, version)
await replaceBuild(directory, version, async (output) => {
  for (const { fileName, code } of await bundleScripts(cliEntries, new Set(), directory))
    writeFileSync(join(output, fileName), code)
})

const newestFirst = readdirSync(cliCache)
  .map((name) => join(cliCache, name))
  .toSorted((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs)
for (const path of newestFirst.slice(bundlesKept)) removeDirectory(path)
// Node never deletes the compiled code that orrery.js has it cache.
if (newestFirst.length > bundlesKept) removeDirectory(join(root, "lib/cache/node"))
