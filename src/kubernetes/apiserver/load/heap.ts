// The API server's memory, as Go's collector manages it. The heap grows to twice what is in use before garbage is
// collected, and freed memory returns to the kernel only slowly. Go knows nothing of the container's limit.
import { seconds } from "../../../core/base/time.ts"
import { mebibyte } from "../../../machine/containers/resources/resting.ts"

/** The part of an idle server's memory that is live heap. */
const restingHeapBytes = 45 * mebibyte
/** The objects and watches of a new cluster, which the image's resting usage includes. */
const includedBytes = 12 * mebibyte
/** Unused memory halves in about a minute. */
const releaseMicros = seconds(90)

export interface HeapUse {
  /** Objects and watches. */
  readonly lastingBytes: number
  /** Responses in progress. */
  readonly activeBytes: number
}

/** The memory for responses and garbage after `bytes` more were allocated. */
export function grown(extraBytes: number, bytes: number, { lastingBytes, activeBytes }: HeapUse): number {
  const collectsAt = restingHeapBytes + lastingBytes / 2 + 2 * activeBytes
  return Math.max(extraBytes, Math.min(collectsAt, extraBytes + bytes))
}

/** The same after some time has passed. */
export const released = (extraBytes: number, micros: number, { activeBytes }: HeapUse): number =>
  Math.max(activeBytes, Math.floor(extraBytes * (1 - micros / releaseMicros)))

/** What the container holds beyond its resting usage. It is in whole MiB, so that it seldom changes. */
export const heldBytesOf = (totalBytes: number): number =>
  Math.max(0, Math.floor((totalBytes - includedBytes) / mebibyte)) * mebibyte
