/** A file of a volume that a kubelet writes. */
export interface VolumeFile {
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
  readonly files: Files
}

/** A whiteout: marks an image file as removed in a container's layer. */
export const removed = "\u0000removed"

const typeOf = (entry: unknown): unknown =>
  typeof entry === "object" && entry !== null ? (entry as { readonly type?: unknown }).type : undefined

export const isTree = (entry: unknown): entry is Tree => typeOf(entry) === "tree"

export const isDirectoryEntry = (entry: unknown): boolean => typeOf(entry) === "directory"
