// Chart archives, which are gzipped tar files.
import { commandError } from "../../machine/command-kit/errors.ts"
import { gunzip, gzip } from "../../machine/shell/gzip.ts"
import { linkTarget } from "../../machine/shell/links.ts"
import { readTar, writeTar } from "../../core/base/tar-format.ts"

/** The texts of files by relative path. */
export type FileTree = ReadonlyMap<string, string>

export function decompress(archive: string): string {
  const text = gunzip(archive)
  if (typeof text !== "string") throw commandError(`gzip: ${text.problem}`)
  return text
}

/** A .tgz with the files in one top-level folder. */
export const packArchive = (folder: string, files: FileTree): string =>
  gzip(
    writeTar(
      Array.from(files, ([path, text]) => ({ name: `${folder}/${path}`, mode: 0o644, text })),
      0,
    ),
  )

/** The regular files of a .tgz, without its top-level folder. */
export function unpackArchive(archive: string): FileTree {
  const entries = readTar(decompress(archive))
  if (!entries) throw commandError("archive/tar: invalid tar header")
  const files = new Map<string, string>()
  for (const { name, text } of entries) {
    const path = name.split("/").slice(1)
    if (path.includes("..")) throw commandError("chart illegally references parent directory")
    if (!name.endsWith("/") && linkTarget(text) === undefined) files.set(path.join("/"), text)
  }
  return files
}
