import type { Files } from "./tree.ts"

/**
 * A mount that replaces a container's layer at a path. It is a node directory (`from` on its disk), a volume that the
 * kubelet writes, or a fixed set of files from when the container was created.
 */
export type Mount = {
  readonly path: string
  readonly readOnly: boolean
  /** The group that owns a volume that the kubelet writes. */
  readonly fsGroup?: number
  /** Set if such a volume is on the node's disk. Most are in memory. */
  readonly onDisk?: true
} &
  /** `tmpfsBytes`: the size of a volume that is in memory. */
  (
    | { readonly type: "disk"; readonly from: string; readonly tmpfsBytes?: number }
    | { readonly type: "tree"; readonly from: string }
    | { readonly type: "files"; readonly files: Files }
  )

/** The storage location that a path resolves to. */
export type FileLocation =
  | { readonly type: "layer"; readonly readOnly: false }
  | { readonly type: "disk"; readonly key: string; readonly readOnly: boolean }
  | {
      readonly type: "files"
      readonly files: Files
      readonly inside: string
      readonly readOnly: true
      readonly fsGroup: number | undefined
    }

const ownLayer: FileLocation = Object.freeze({ type: "layer", readOnly: false })

/** The mount with the longest path wins. */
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

/** Resolves a path through the mounts. `treeAt` returns the current files of a kubelet-written volume. */
export function locationOf(mounts: readonly Mount[], path: string, treeAt: (from: string) => Files): FileLocation {
  const best = mountAt(mounts, path)
  if (!best) return ownLayer
  const rest = path.slice(best.path.length)
  switch (best.type) {
    case "disk":
      return { type: "disk", key: (best.from === "/" ? "" : best.from) + rest, readOnly: best.readOnly }
    case "tree":
      return { type: "files", files: treeAt(best.from), inside: rest.slice(1), readOnly: true, fsGroup: best.fsGroup }
    default:
      return { type: "files", files: best.files, inside: rest.slice(1), readOnly: true, fsGroup: best.fsGroup }
  }
}
