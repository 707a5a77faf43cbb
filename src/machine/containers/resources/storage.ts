// Disk usage, computed from the files on demand.
import { runtimeNames } from "../../config/runtimes.ts"
import { prefixEnd } from "../../../core/base/table.ts"
import { sizeOfText } from "../../shell/large-files.ts"
import type { Disk } from "../../../core/sim/types.ts"
import { layerOf, logKey } from "../files/disk-layout.ts"
import type { Log } from "../logs.ts"
import { imagesIn } from "../runtime/records.ts"
import { sumOf, type NodeResources } from "./cgroups.ts"

/** The part of the disk that the operating system takes. */
const systemShare = 0.05

/** The disk entry of a directory whose files are in memory. */
export const tmpfsDirectory = Object.freeze({ type: "directory", tmpfs: true })

interface MountPoint {
  readonly tmpfs?: true
  readonly remote?: true
}

const isMountPoint = ({ tmpfs, remote }: MountPoint): boolean => tmpfs === true || remote === true

/** The size of the files below a directory, without those in a tmpfs or a cloud volume further down. */
export function bytesBelow(disk: Disk, directory: string): number {
  const inMemory: string[] = []
  let bytes = 0
  for (const [key, entry] of disk.entries(`${directory}/`, prefixEnd(`${directory}/`))) {
    if (typeof entry === "string") bytes += inMemory.some((each) => key.startsWith(each)) ? 0 : sizeOfText(entry)
    else if (isMountPoint(entry as MountPoint)) inMemory.push(`${key}/`)
  }
  return bytes
}

/** A container's writable layer and its log. */
export const containerStorageOf = (disk: Disk, container: string): number =>
  bytesBelow(disk, layerOf(container)) + ((disk.read(logKey(container)) as Log | undefined)?.chars ?? 0)

/** The used bytes of the node's only file system, which also holds its images. */
export const nodeStorageOf = (disk: Disk, { diskBytes, fills }: NodeResources): number =>
  Math.floor(diskBytes * systemShare) +
  sumOf(
    runtimeNames.flatMap((runtime) => imagesIn(disk, runtime)),
    ([, { sizeBytes }]) => sizeBytes,
  ) +
  sumOf(Object.values(fills), (bytes) => bytes) +
  bytesBelow(disk, "")
