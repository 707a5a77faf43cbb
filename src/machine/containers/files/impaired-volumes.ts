// A container's file system while a fault makes its volumes fail or respond slowly.
import { hashString } from "../../../core/base/hash.ts"
import type { Context } from "../../../core/sim/types.ts"
import { impairmentsOf, type VolumeImpairment } from "../impairments.ts"
import { ioWaitKey } from "./disk-layout.ts"
import { normalizePath, type FileSystem } from "./filesystem.ts"
import { mountAt, type Mount } from "./mounts.ts"
import { throughRunLink } from "./run-link.ts"

interface Process {
  readonly container: string
  readonly mounts: readonly Mount[]
  readonly files: Readonly<Record<string, string>>
}

/** The time that a container owes for the accesses that it made at one instant. */
interface IoWait {
  readonly at: number
  readonly micros: number
}

type Access = "read" | "write"

/** Returns `files` itself if no fault affects the container's volumes. */
export function withVolumeFaults(files: FileSystem, context: Context, process: Process): FileSystem {
  if (impairmentsOf(context.disk, process.container).length === 0) return files
  const attempt = (path: string, access: Access): string | undefined => accessVolume(context, process, path, access)
  return {
    ...files,
    read: (path) => (attempt(path, "read") === undefined ? files.read(path) : undefined),
    readError: (path) => errorIn(faultsAt(context, process, path, "read")),
    write: (path, text) => attempt(path, "write") ?? files.write(path, text),
    makeDirectory: (path) => attempt(path, "write") ?? files.makeDirectory(path),
    remove: (path) => attempt(path, "write") ?? files.remove(path),
  }
}

/** Charges an access for its latency, and returns its error, if any. */
export function accessVolume(context: Context, process: Process, path: string, access: Access): string | undefined {
  const faults = faultsAt(context, process, path, access)
  const micros = faults.reduce((sum, fault) => sum + (fault.type === "volume latency" ? fault.micros : 0), 0)
  const wait: IoWait = { at: context.now, micros }
  if (micros > 0) context.disk.write(ioWaitKey(process.container), Object.freeze(wait))
  return errorIn(faults)
}

/**
 * How long the command or request that is being handled must wait for a slow volume. File operations are synchronous,
 * so it waits afterwards, and once for all of them.
 */
export function takeIoWait({ disk, now }: Context, container: string): number {
  const wait = disk.read(ioWaitKey(container)) as IoWait | undefined
  if (!wait) return 0
  disk.remove(ioWaitKey(container))
  return wait.at === now ? wait.micros : 0
}

const errorIn = (faults: readonly VolumeImpairment[]): string | undefined =>
  faults.find((fault) => fault.type === "volume error")?.message

function faultsAt(context: Context, process: Process, path: string, access: Access): readonly VolumeImpairment[] {
  const impairments = impairmentsOf(context.disk, process.container)
  if (impairments.length === 0) return []
  const file = throughRunLink(process, normalizePath(path))
  if (mountAt(process.mounts, file)?.type !== "disk") return []
  return impairments.filter(
    (each): each is VolumeImpairment =>
      each.type !== "clock" &&
      (access === "write" || !each.writesOnly) &&
      (each.path === undefined || `${file}/`.startsWith(throughRunLink(process, each.path).replace(/\/?$/, "/"))) &&
      isHit(context, process, each),
  )
}

/** All accesses of one instant have the same outcome. Otherwise an append could fail to read a file and then replace it. */
const isHit = ({ now }: Context, { container }: Process, { type, percent }: VolumeImpairment): boolean =>
  (hashString(`${type} ${container} ${now}`) >>> 0) % 100 < percent
