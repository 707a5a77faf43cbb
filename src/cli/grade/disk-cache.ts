// The results of earlier replays. They are in the instructor's own cache folder, never beside the students' files.
import { createHash } from "node:crypto"
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from "node:fs"
import { homedir } from "node:os"
import { join } from "node:path"
import { gunzipSync, gzipSync } from "node:zlib"
import { orreryVersion } from "../../core/base/orrery-version.ts"
import type { GradeCache } from "../../worker/grading/sheets/cached-grader.ts"
import { gradingId } from "../../world/cluster/engine-id.ts"

const unusedMillisMax = 90 * 24 * 3_600_000
const entryName = /^[0-9a-f]{64}(\.\d+)?$/

export function gradeCacheFolder(): string {
  const { ORRERY_CACHE_DIR: own, XDG_CACHE_HOME: shared, LOCALAPPDATA: ofWindows } = process.env
  return join(own || join(shared || ofWindows || join(homedir(), ".cache"), "orrery"), "grades")
}

/** Grading works without the cache, so an entry that cannot be read or written is only a miss. */
export class DiskCache<Request, Response> implements GradeCache<Request, Response> {
  readonly #folder: string
  readonly #version: string
  /** The number of results that it has supplied. */
  hits = 0

  constructor(folder: string, version = `${orreryVersion}/${gradingId}`) {
    this.#folder = folder
    this.#version = version
  }

  keyOf(request: Request): string {
    return createHash("sha256").update(`${this.#version}\n`).update(JSON.stringify(request)).digest("hex")
  }

  get(key: string): Response | undefined {
    const path = join(this.#folder, key)
    try {
      // The checksum of gzip reveals a damaged entry.
      const response = JSON.parse(gunzipSync(readFileSync(path)).toString()) as Response
      utimesSync(path, new Date(), new Date())
      this.hits++
      return response
    } catch {
      return undefined
    }
  }

  set(key: string, response: Response): void {
    const path = join(this.#folder, key)
    try {
      // Entries hold students' work.
      mkdirSync(this.#folder, { recursive: true, mode: 0o700 })
      writeFileSync(`${path}.${process.pid}`, gzipSync(JSON.stringify(response)))
      renameSync(`${path}.${process.pid}`, path)
    } catch {
      // The next run replays it again.
    }
  }

  removeUnused(): void {
    try {
      const paths = readdirSync(this.#folder).flatMap((name) =>
        entryName.test(name) ? [join(this.#folder, name)] : [],
      )
      for (const path of paths) if (Date.now() - statSync(path).mtimeMs > unusedMillisMax) rmSync(path)
    } catch {
      // The next run tries again.
    }
  }
}
