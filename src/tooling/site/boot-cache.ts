// Keeps the snapshots and prepared starts of the built-in course between builds, so that a change to the page boots no cluster.
import { createHash } from "node:crypto"
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { bootSnapshot } from "../../worker/session/boot-snapshot.ts"
import { engineId } from "../../world/cluster/engine-id.ts"
import { bootFiles } from "./boot.ts"
import { libraryIn } from "./course.ts"
import { root } from "../repository.ts"
import { readSite, type SiteFiles } from "./files.ts"
import { openingFiles, type Openings, type Prepared } from "./openings.ts"
import { firstLesson } from "../../teaching/lessons/content.ts"
import type { Lesson } from "../../teaching/lessons/contract.ts"
import type { SnapshotBytes } from "../../worker/protocol/snapshot.ts"
import { prepareLesson } from "../../worker/session/prepare-lesson.ts"
import { readTopology, type Topology } from "../../world/cluster/topology.ts"
import { provideQuickJs } from "../../machine/javascript/binary.ts"

const cache = join(root, "lib/cache/boot")

const digestOf = (parts: Iterable<string | Buffer>): string =>
  [...parts]
    .reduce((hash, part) => hash.update(part), createHash("sha256"))
    .digest("hex")
    .slice(0, 16)

const sourcesIn = (...folders: readonly string[]): Buffer[] =>
  folders.flatMap((folder) => [...readSite(join(root, "src", folder)).values()])

// A snapshot includes the event log, whose lines come from a module that the engine id leaves out.
const version = digestOf([engineId, ...sourcesIn("teaching/why")])
const viewsVersion = digestOf(sourcesIn("worker", "teaching/lessons"))
mkdirSync(cache, { recursive: true })
for (const name of readdirSync(cache)) if (!name.startsWith(version)) rmSync(join(cache, name), { force: true })

async function cached(key: unknown, compute: () => Promise<Uint8Array | string>): Promise<Buffer<ArrayBuffer>> {
  const path = join(cache, `${version}-${digestOf([JSON.stringify(key)])}`)
  if (existsSync(path)) return readFileSync(path)
  const content = Buffer.from(await compute())
  try {
    // Two builds may run at once, and neither must read half a file.
    writeFileSync(`${path}.${process.pid}`, content)
    renameSync(`${path}.${process.pid}`, path)
  } catch {
    // A build of other sources has emptied the cache.
  }
  return content
}
const snapshotOf = (topology: Topology): Promise<SnapshotBytes> => cached(topology, () => bootSnapshot(topology))

async function prepare(lesson: Lesson): Promise<Prepared> {
  const topology = readTopology({ ...lesson.cluster, seed: 1 })
  const { start, takeSnapshot } = await prepareLesson(
    lesson,
    "error" in topology ? undefined : await snapshotOf(topology),
  )
  return lesson.id === firstLesson ? { start, base64: Buffer.from(await takeSnapshot()).toString("base64") } : { start }
}

provideQuickJs(() => readFileSync(new URL(import.meta.resolve("quickjs-wasi/quickjs.wasm"))))
const library = libraryIn(join(root, "lessons"))

export const builtinBootFiles = (): Promise<SiteFiles> => bootFiles(library, snapshotOf)

/** `advance` is told the fraction of the lessons that are done. */
export function builtinOpenings(advance: (fraction: number) => void): Promise<Openings> {
  const total = library.courses.flatMap(({ lessons }) => lessons).length
  let done = 0
  return openingFiles(library, async (lesson) => {
    advance(done++ / total)
    const json = await cached([viewsVersion, lesson], async () => JSON.stringify(await prepare(lesson)))
    return JSON.parse(String(json)) as Prepared
  })
}
