// A built site held in memory. The installed CLI uses this module too, so it must not import Vite.
import { createHash } from "node:crypto"
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { openingIndexId, type OpeningIndex } from "../../worker/protocol/lesson-opening.ts"

/** File contents by relative path, with forward slashes. */
export type SiteFiles = ReadonlyMap<string, Buffer>

/** Paths and contents to add to a site. */
export type NewFiles = Iterable<readonly [path: string, content: string | Buffer]>

/** The sorted relative paths of all files below a directory, with forward slashes. */
export function listFiles(directory: string): string[] {
  const below = (prefix: string): string[] =>
    readdirSync(join(directory, prefix), { withFileTypes: true }).flatMap((entry) => {
      if (entry.isDirectory()) return below(`${prefix}${entry.name}/`)
      return entry.isFile() ? [prefix + entry.name] : []
    })
  return below("").toSorted()
}

/** Reads a built site, without its top-level dotfiles. */
export function readSite(directory: string): SiteFiles {
  const paths = listFiles(directory).filter((path) => !path.startsWith("."))
  return new Map(paths.map((path) => [path, readFileSync(join(directory, path))]))
}

/** A hash in the Subresource Integrity format. */
export const integrityOf = (content: Buffer): string =>
  `sha256-${createHash("sha256").update(content).digest("base64")}`

export const notFoundPath = "404.html"

const onlineOnly =
  /sandboxed|^library\/|^sw\.js|^scenario-archive\/|^course\/archive\/|^openings\/|^previews\/|^lessons\/|^sitemap|^boot\/(?!index)|\.d\.ts$|\.png$/

/**
 * Whether the service worker caches this file for offline use. It installs only if every file loads, and some hosts
 * answer a request for the "not found" page with an error status.
 */
export const isCachedOffline = (path: string): boolean => path !== notFoundPath && !onlineOnly.test(path)

/** The files that the service worker caches, with their hashes. */
export interface OfflineManifest {
  readonly version: string
  readonly files: readonly (readonly [path: string, integrity: string])[]
}

/** Computes a site's offline manifest. */
export function offlineManifestOf(site: SiteFiles): OfflineManifest {
  const files = [...site]
    .filter(([path]) => isCachedOffline(path))
    .map(([path, content]) => [path, integrityOf(content)] as const)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
  return { version: createHash("sha256").update(JSON.stringify(files)).digest("hex").slice(0, 16), files }
}

/** The first line of `sw.js`. */
export const offlineManifestLine = (manifest: OfflineManifest): string => `const site = ${JSON.stringify(manifest)};`

/** Adds or replaces files and updates the service worker, which rejects a site whose hashes do not match. */
export function withFiles(site: SiteFiles, files: SiteFiles): SiteFiles {
  const changed = new Map([...site, ...files])
  const worker = String(site.get("sw.js")).replace(/^.*/, () => offlineManifestLine(offlineManifestOf(changed)))
  return changed.set("sw.js", Buffer.from(worker))
}

/** Replaces the index of the lessons' openings in index.html. */
export const withOpeningIndex = (html: string, index: OpeningIndex): string =>
  html.replace(new RegExp(`(?<=id="${openingIndexId}">)[^<]*`), () => JSON.stringify(index))

export const entryPages = (site: SiteFiles): readonly string[] =>
  ["index.html", "frame.html", "experiment.html"].filter((path) => site.has(path))

/** Makes the entry pages load their scripts, styles and lessons from `base`, which ends with a slash. */
export function withBase(site: SiteFiles, base: string): SiteFiles {
  const pages = entryPages(site).map((path) => {
    const html = String(site.get(path))
      .replaceAll(/(?<= (?:src|href)=")\.\//g, () => base)
      .replace("<html ", () => `<html data-base="${base}" `)
    return [path, Buffer.from(html)] as const
  })
  return withFiles(site, new Map(pages))
}
