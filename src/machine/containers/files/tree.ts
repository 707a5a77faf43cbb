/** A file of a volume that a kubelet writes. */
export type VolumeFile = {
  readonly text: string
  readonly mode: number
}

/** Files by path relative to the volume. A file that is mounted on its own has the empty path. */
export type Files = Readonly<Record<string, VolumeFile>>

/**
 * A volume that a kubelet writes, stored as one disk entry. All its files change atomically, as they do when the real
 * kubelet swaps a symlink.
 */
export interface Tree {
  readonly type: "tree"
  /** The name of the hidden directory that holds this version of the files. See {@link dataLink}. */
  readonly version: string
  readonly files: Files
}

/**
 * The link to a tree's current version. Each top-level file of the volume appears as a link through it. Upstream:
 * AtomicWriter.
 */
export const dataLink = "..data"

/** A whiteout: marks an image file as removed in a container's layer. */
export const removed = "\u0000removed"

const typeOf = (entry: unknown): unknown =>
  typeof entry === "object" && entry !== null ? (entry as { readonly type?: unknown }).type : undefined

export const isTree = (entry: unknown): entry is Tree => typeOf(entry) === "tree"

export const isDirectoryEntry = (entry: unknown): boolean => typeOf(entry) === "directory"
