// Keeps the snapshots of the built-in course between builds, so that a change to the page boots no cluster.
import { createHash } from "node:crypto"
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { bootSnapshot } from "../worker/session/boot-snapshot.ts"
import { engineId } from "../world/cluster/engine-id.ts"
import { bootFiles } from "./site-boot.ts"
import { libraryIn } from "./site-course.ts"
import { readSite, type SiteFiles } from "./site-files.ts"

const root = fileURLToPath(new URL("../..", import.meta.url))
const cache = join(root, "lib/boot-cache")

const digestOf = (parts: Iterable<string | Buffer>): string =>
  [...parts]
    .reduce((hash, part) => hash.update(part), createHash("sha256"))
    .digest("hex")
    .slice(0, 16)

export function builtinBootFiles(): Promise<SiteFiles> {
  // A snapshot includes the event log, whose lines come from a module that the engine id leaves out.
  const version = digestOf([engineId, ...readSite(join(root, "src/teaching/why")).values()])
  mkdirSync(cache, { recursive: true })
  for (const name of readdirSync(cache)) if (!name.startsWith(version)) rmSync(join(cache, name), { force: true })
  return bootFiles(libraryIn(join(root, "lessons")), async (topology) => {
    const path = join(cache, `${version}-${digestOf([JSON.stringify(topology)])}`)
    if (!existsSync(path)) {
      // Two builds may run at once, and neither must read half a file.
      writeFileSync(`${path}.${process.pid}`, await bootSnapshot(topology))
      renameSync(`${path}.${process.pid}`, path)
    }
    return readFileSync(path)
  })
}
