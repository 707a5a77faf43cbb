// The files that a Pod's running containers have in their volumes, and in their writable layers.
import type { Pod, Volume } from "../../../core/api/kinds/core/pod/types.ts"
import { claimNameOf } from "../../../core/api/rules/volume-matching.ts"
import { prefixEnd } from "../../../core/base/table.ts"
import type { Host } from "../../../core/sim/host.ts"
import { layerOf } from "../../../machine/containers/files/disk-layout.ts"
import { normalizePath } from "../../../machine/containers/files/filesystem.ts"
import { isDirectoryEntry, removed } from "../../../machine/containers/files/tree.ts"
import type { Listed, StorageMark } from "../../protocol/marks.ts"
import { abbreviated, type RunningContainer } from "./containers.ts"

const volumesMax = 2
const filesMax = 3
/** Sockets and PID files are not data. */
const runtimeFile = /^(\/var)?\/run\//

export function podStorage(
  pod: Pod,
  containers: readonly RunningContainer[],
  host: Host,
): Listed<StorageMark> | undefined {
  const volumes = (pod.spec.volumes ?? []).flatMap((volume) => volumeMark(pod, volume, containers, host) ?? [])
  const written = containers
    .flatMap(({ id }) => filesBelow(host, layerOf(id)).map((path) => `/${path}`))
    .filter((path) => !runtimeFile.test(path))
  if (volumes.length === 0 && written.length === 0) return undefined
  const layer: StorageMark = { type: "layer", name: "", files: listOf(written) }
  return { shown: [...volumes.slice(0, volumesMax), layer], omitted: Math.max(0, volumes.length - volumesMax) }
}

/** Undefined for a volume that no running container mounts, or that does not hold data. */
function volumeMark(
  pod: Pod,
  volume: Volume,
  containers: readonly RunningContainer[],
  host: Host,
): StorageMark | undefined {
  const claim = claimNameOf(pod, volume)
  const type = claim === undefined ? (["emptyDir", "hostPath"] as const).find((each) => volume[each]) : "claim"
  if (!type) return undefined
  const directories = containers.flatMap(({ spec, mounts }) =>
    (spec.volumeMounts ?? []).flatMap(({ name, mountPath }) => {
      const mount = name === volume.name ? mounts.find(({ path }) => path === normalizePath(mountPath)) : undefined
      return mount?.type === "disk" ? [mount.from] : []
    }),
  )
  if (directories.length === 0) return undefined
  const mark: StorageMark = { type, name: abbreviated(claim ?? volume.name) }
  // A directory of the node can hold the whole machine.
  if (type === "hostPath") return mark
  return { ...mark, files: listOf([...new Set(directories)].flatMap((directory) => filesBelow(host, directory))) }
}

/** The paths of the files in a directory of the machine's disk, relative to it. */
function filesBelow({ disk }: Host, directory: string): readonly string[] {
  const prefix = `${directory}/`
  const paths: string[] = []
  for (const [key, entry] of disk.view.entries(prefix, prefixEnd(prefix)))
    if (entry !== removed && !isDirectoryEntry(entry)) paths.push(key.slice(prefix.length))
  return paths
}

function listOf(paths: readonly string[]): Listed<string> {
  const distinct = [...new Set(paths)]
  return { shown: distinct.slice(0, filesMax).map(abbreviated), omitted: Math.max(0, distinct.length - filesMax) }
}
