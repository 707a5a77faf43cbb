import { prefixEnd } from "../../../core/base/table.ts"
import type { Ownership } from "../../shell/permissions.ts"
import type { Disk } from "../../../core/sim/types.ts"
import { layerOf } from "../files/disk-layout.ts"
import { ownershipRoot, usualDirectory, usualFile } from "../files/ownership.ts"
import { removed as whiteout } from "../files/tree.ts"
import type { FileChanges } from "../images/content-types.ts"

/** The runtime provides these to each container, so they are no part of an image. */
const provided = /^\/(proc|sys|dev)(\/|$)|^\/etc\/(hosts|hostname|resolv\.conf)$/

const entriesBelow = (disk: Disk, root: string): readonly (readonly [path: string, entry: unknown])[] =>
  Array.from(
    disk.entries(`${root}/`, prefixEnd(`${root}/`)),
    ([key, entry]) => [key.slice(root.length), entry] as const,
  ).filter(([path]) => !provided.test(path))

/** The contents of a container's writable layer. */
export function changesOf(disk: Disk, container: string): FileChanges {
  const files: Record<string, string> = {}
  const owners: Record<string, Ownership> = {}
  const removed: string[] = []
  for (const [path, entry] of entriesBelow(disk, layerOf(container))) {
    // A new directory can take the place of one of the image's files.
    if (entry === whiteout || typeof entry !== "string") removed.push(path)
    if (entry !== whiteout) owners[path] = typeof entry === "string" ? usualFile : usualDirectory
    if (entry !== whiteout && typeof entry === "string") files[path] = entry
  }
  for (const [path, entry] of entriesBelow(disk, ownershipRoot + layerOf(container))) {
    const { uid, gid, mode } = entry as Ownership
    owners[path] = { uid, gid, mode }
  }
  return { files, owners, removed }
}
