// The laptop's images and build cache, on its disk.
import type { ImageContent, Layer } from "../../machine/containers/images/content-types.ts"
import { imageIdOf } from "../../machine/containers/images/content.ts"
import type { Disk, ReadableDisk } from "../../core/sim/types.ts"

export interface LocalImage {
  readonly id: string
  readonly content: ImageContent
  /** Its full names. An image whose last tag has moved to another image stays, without a name. */
  readonly tags: readonly string[]
  /** Its names by digest, in the repositories that it was pulled from or pushed to. */
  readonly digests: readonly string[]
}

export interface CacheEntry {
  readonly key: string
  readonly createdAt: number
  /** Absent for an instruction that changes no files, and for a base image that has been downloaded. */
  readonly layer?: Layer
}

export const imagesMax = 100
const cacheEntriesMax = 300

const imagesKey = "docker/images"
const cacheKey = "docker/build-cache"

/** The most recently added first. */
export const localImages = (disk: ReadableDisk): readonly LocalImage[] =>
  (disk.read(imagesKey) as readonly LocalImage[] | undefined) ?? []

/** Adds an image, or names to an image that is there. Returns false if the store is full. */
export function addImage(disk: Disk, content: ImageContent, names: readonly string[]): boolean {
  const id = imageIdOf(content)
  const known = localImages(disk)
  const isNew = !known.some((each) => each.id === id)
  if (isNew && known.length >= imagesMax) return false
  const images = isNew ? [{ id, content, tags: [], digests: [] }, ...known] : known
  const [digests, tags] = [names.filter((name) => name.includes("@")), names.filter((name) => !name.includes("@"))]
  const named = images.map((each) =>
    each.id === id
      ? { ...each, tags: [...new Set([...each.tags, ...tags])], digests: [...new Set([...each.digests, ...digests])] }
      : { ...each, tags: each.tags.filter((name) => !tags.includes(name)) },
  )
  disk.write(imagesKey, named)
  return true
}

export function removeTag(disk: Disk, tag: string): void {
  const images = localImages(disk).map((each) => ({ ...each, tags: each.tags.filter((name) => name !== tag) }))
  disk.write(imagesKey, images)
}

export function removeImage(disk: Disk, id: string): void {
  const others = localImages(disk).filter((each) => each.id !== id)
  disk.write(imagesKey, others)
}

const cacheOf = (disk: Disk): readonly CacheEntry[] => (disk.read(cacheKey) as readonly CacheEntry[] | undefined) ?? []

export const cached = (disk: Disk, key: string): CacheEntry | null =>
  cacheOf(disk).find((each) => each.key === key) ?? null

/** The oldest entries make room for new ones. */
export const cache = (disk: Disk, entry: CacheEntry): void =>
  disk.write(cacheKey, [entry, ...cacheOf(disk).filter(({ key }) => key !== entry.key)].slice(0, cacheEntriesMax))
