import { lstatSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import {
  integrityOf,
  isCachedOffline,
  notFoundPath,
  type OfflineManifest,
  type SiteFiles,
} from "../../tooling/site/files.ts"
import { CliError } from "../errors.ts"

/** Lists the files that a build wrote, with their hashes. */
const manifestName = ".orrery-build.json"

type Hashes = ReadonlyMap<string, string>

/**
 * Writes a site into a directory. Only unmodified files of an earlier build are replaced or removed. If any other file
 * is in the way, this throws before writing anything. The user's own 404 page stays in place of the site's.
 */
export function writeSite(built: SiteFiles, directory: string): void {
  const previous = readHashes(join(directory, manifestName), /^(.*)$/s)
  const notFoundHash = hashOfFile(join(directory, notFoundPath))
  const isNotFoundOurs = notFoundHash !== undefined && notFoundHash === previous?.get(notFoundPath)
  const site = new Map(built)
  if (exists(join(directory, notFoundPath)) && !isNotFoundOurs) site.delete(notFoundPath)
  const hashes = new Map([...site].map(([path, content]) => [path, integrityOf(content)]))
  const conflicts = findConflicts(directory, hashes, previous)
  if (conflicts.length > 0)
    throw new CliError(
      [
        `refusing to overwrite files in ${directory} that Orrery did not write, or that were edited since:`,
        ...conflicts.map((path) => `  ${path}`),
        "Nothing was written. Move them, or choose another directory with --out.",
      ].join("\n"),
    )
  for (const [path, content] of site) {
    mkdirSync(dirname(join(directory, path)), { recursive: true })
    writeFileSync(join(directory, path), content)
  }
  for (const [path, hash] of previous ?? []) {
    const isObsolete = !site.has(path) && !path.includes("..")
    if (isObsolete && hashOfFile(join(directory, path)) === hash) rmSync(join(directory, path))
  }
  writeFileSync(join(directory, manifestName), JSON.stringify({ files: [...hashes] }))
}

function findConflicts(directory: string, next: Hashes, previous: Hashes | undefined): readonly string[] {
  // Builds made by Vite or by an older release have no manifest, but their service worker lists most of their files.
  const offline = previous ? undefined : readHashes(join(directory, "sw.js"), /^const site = (.*);/)
  const paths = previous ? [...next.keys()] : [...next.keys(), manifestName]
  return paths.filter((path) => {
    if (!exists(join(directory, path))) return false
    const hash = hashOfFile(join(directory, path))
    if (hash === undefined) return true
    if (offline && !isCachedOffline(path)) return false
    return hash !== next.get(path) && hash !== (previous ?? offline)?.get(path)
  })
}

/** True also for a dangling link. Throws if a parent is not a directory or cannot be read. */
function exists(path: string): boolean {
  try {
    lstatSync(path)
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return false
    throw error
  }
}

const hashOfFile = (path: string): string | undefined =>
  exists(path) && lstatSync(path).isFile() ? integrityOf(readFileSync(path)) : undefined

/** Reads a file list from the JSON that `pattern` captures. Undefined if the file is missing or has no such list. */
function readHashes(file: string, pattern: RegExp): Hashes | undefined {
  try {
    const { files } = JSON.parse(pattern.exec(readFileSync(file, "utf8"))?.[1] ?? "") as Partial<OfflineManifest>
    return files && new Map(files)
  } catch {
    return undefined
  }
}
