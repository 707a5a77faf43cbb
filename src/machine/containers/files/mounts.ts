import { dataLink, type Files, type Tree } from "./tree.ts"

/**
 * A mount that covers a container's own files at `path`. "disk" is a directory of the node, at `from`. "tree" is a
 * volume whose files the kubelet writes and updates, such as a configMap volume. "files" is a fixed set of files, taken
 * when the container was created.
 */
export type Mount = {
  readonly path: string
  readonly readOnly: boolean
  /** The group that owns the files of a "tree" or "files" volume, from the Pod's `fsGroup`. */
  readonly fsGroup?: number
  /**
   * Set if a "tree" or "files" volume is reported as being on the node's disk. Otherwise it is reported as being in
   * memory (tmpfs).
   */
  readonly onDisk?: true
} &
  /** `tmpfsBytes` is the size limit of a memory-backed `emptyDir` volume. */
  (
    | { readonly type: "disk"; readonly from: string; readonly tmpfsBytes?: number }
    | { readonly type: "tree"; readonly from: string }
    | { readonly type: "files"; readonly files: Files }
  )

/**
 * Where a path is stored: in the container's writable layer ("layer"), on the node's disk at `key` ("disk"), or in a
 * read-only volume's `files` at the relative path `inside` ("files").
 */
export type FileLocation =
  | { readonly type: "layer"; readonly readOnly: false }
  | { readonly type: "disk"; readonly key: string; readonly readOnly: boolean }
  | {
      readonly type: "files"
      readonly files: Files
      readonly inside: string
      readonly readOnly: true
      readonly fsGroup: number | undefined
      /** Set for the top of a tree and for paths that reach its files through their links. */
      readonly version?: string
    }

const ownLayer: FileLocation = Object.freeze({ type: "layer", readOnly: false })

/** The mount that contains a path. If several do, the one with the longest mount path wins. */
export function mountAt(mounts: readonly Mount[], path: string): Mount | undefined {
  let best: Mount | undefined
  for (const mount of mounts)
    if (
      (path === mount.path || path.startsWith(mount.path === "/" ? "/" : `${mount.path}/`)) &&
      mount.path.length >= (best?.path.length ?? 0)
    )
      best = mount
  return best
}

/** Resolves a path through the mounts. `treeAt` returns the current state of a kubelet-written volume. */
export function locationOf(
  mounts: readonly Mount[],
  path: string,
  treeAt: (from: string) => Tree | undefined,
): FileLocation {
  const best = mountAt(mounts, path)
  if (!best) return ownLayer
  const rest = path.slice(best.path.length)
  switch (best.type) {
    case "disk":
      return { type: "disk", key: (best.from === "/" ? "" : best.from) + rest, readOnly: best.readOnly }
    case "tree":
      return locationInTree(treeAt(best.from), rest.slice(1), best.fsGroup)
    default:
      return { type: "files", files: best.files, inside: rest.slice(1), readOnly: true, fsGroup: best.fsGroup }
  }
}

/** A tree's files are found directly, in `..data` and in the directory of its current version. */
export function locationInTree(tree: Tree | undefined, inside: string, fsGroup: number | undefined): FileLocation {
  const { files = {}, version = dataLink } = tree ?? {}
  const [top = ""] = inside.split("/", 1)
  const isInData = top === version || (top === dataLink && inside !== dataLink)
  const place = isInData ? { inside: inside.slice(top.length + 1) } : { inside, ...(tree ? { version } : {}) }
  return { type: "files", files, readOnly: true, fsGroup, ...place }
}
