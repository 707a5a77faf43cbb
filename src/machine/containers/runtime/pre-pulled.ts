import { findImage } from "../images/index.ts"
import { digestOf, parseReference } from "../../../core/api/images/reference.ts"
import { imageKey, type StoredImage } from "./records.ts"

/** The disk entries for images that are pre-pulled on a node, so that it needs no registry for them. */
export function prePulled(references: readonly string[]): Readonly<Record<string, StoredImage>> {
  const stored = references.flatMap((text) => {
    const reference = parseReference(text)
    if ("error" in reference) return []
    const found = findImage(reference)
    return found.type === "image"
      ? [
          [
            imageKey(reference.full, "containerd"),
            { sizeBytes: found.image.sizeBytes, digest: digestOf(reference.full) },
          ] as const,
        ]
      : []
  })
  return Object.fromEntries(stored)
}
