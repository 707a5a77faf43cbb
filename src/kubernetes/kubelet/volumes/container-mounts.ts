import type { Container, Pod, Volume } from "../../../core/api/kinds/core/pod/types.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import type { Context, Disk } from "../../../core/sim/types.ts"
import type { Environment } from "../environment/environment.ts"
import { expand } from "../../../core/api/expansion.ts"
import { fileSystem, normalizePath } from "../../../machine/containers/files/filesystem.ts"
import type { Mount } from "../../../machine/containers/files/mounts.ts"
import { isTree, type Files } from "../../../machine/containers/files/tree.ts"
import { imageVolumeFiles } from "./image-volumes.ts"
import { directoryOf, linkAt, treeOf } from "./pod-volumes.ts"
import { storedOwnership, storeOwnership } from "../../../machine/containers/files/ownership.ts"
import { writingThrough } from "../../../machine/containers/files/remote-volumes.ts"
import { wholeValue } from "../../../core/base/quantity.ts"

type VolumeMount = NonNullable<Container["volumeMounts"]>[number]

/** Builds a container's volume mounts, or returns an error. Upstream: makeMounts of the kubelet. */
export function containerMounts(
  pod: Pod,
  container: Container,
  env: Environment,
  context: Context,
): Result<readonly Mount[]> {
  const { metadata, spec } = pod
  const { disk } = context
  const mounts: Mount[] = []
  for (const volumeMount of container.volumeMounts ?? []) {
    const volume = spec.volumes?.find(({ name }) => name === volumeMount.name)
    const subPath = subPathOf(volumeMount, env)
    if (!subPath.ok) return subPath
    if (!volume) continue
    if (volume.image) {
      const all = imageVolumeFiles(context, volume)
      const files = subPath.value === "" ? all : partOf(all, subPath.value)
      mounts.push({ type: "files", path: normalizePath(volumeMount.mountPath), readOnly: true, onDisk: true, files })
      continue
    }
    const mount = mountOf(metadata.uid ?? "", volume, volumeMount, subPath.value, disk)
    const fsGroup = spec.securityContext?.fsGroup
    if (mount.type === "disk" && subPath.value !== "") makeSubPath(writingThrough(context), mount.from, subPath.value)
    mounts.push(mount.type === "disk" || fsGroup === undefined ? mount : { ...mount, fsGroup })
  }
  return success(mounts)
}

/** Resolves subPath or subPathExpr. Every variable in an expression must have a non-empty value. */
function subPathOf({ subPath = "", subPathExpr }: VolumeMount, env: Environment): Result<string> {
  if (!subPathExpr) return success(subPath)
  const missing = new Set<string>()
  const expanded = expand(subPathExpr, (name) => {
    if (!Object.hasOwn(env, name) || env[name] === "") missing.add(name)
    return env[name]
  })
  if (missing.size > 0) return refusal(`missing value for ${[...missing].toSorted().join(", ")}`)
  if (expanded.startsWith("/")) return refusal(`error SubPath \`${expanded}\` must not be an absolute path`)
  if (expanded.split("/").includes(".."))
    return refusal(`unable to provision SubPath \`${expanded}\`: must not contain '..'`)
  return success(expanded)
}

/** Creates a missing `subPath` as a directory, with the owner and mode of the volume's root. */
function makeSubPath(disk: Disk, path: string, subPath: string): void {
  const files = fileSystem({ disk, mounts: [], layer: "", image: {} })
  if (files.read(path) !== undefined || files.makeDirectory(path) !== undefined) return
  const ownership = storedOwnership(disk, path.slice(0, -normalizePath(subPath).length))
  if (ownership) storeOwnership(disk, path, ownership)
}

function mountOf(
  uid: string,
  volume: Volume,
  { mountPath, readOnly = false }: VolumeMount,
  subPath: string,
  disk: Disk,
): Mount {
  const path = normalizePath(mountPath)
  if (volume.hostPath)
    return { type: "disk", path, readOnly, from: below(normalizePath(volume.hostPath.path), subPath) }
  const link = linkAt(disk, directoryOf(uid, volume))
  if (link)
    return {
      type: "disk",
      path,
      readOnly: readOnly || link.readOnly === true || volume.persistentVolumeClaim?.readOnly === true,
      from: below(normalizePath(link.path), subPath),
    }
  const from = treeOf(uid, volume)
  const tree = disk.read(from)
  if (!isTree(tree)) {
    const { medium, sizeLimit = 0 } = volume.emptyDir ?? {}
    const tmpfs = medium === "Memory" ? { tmpfsBytes: wholeValue(sizeLimit) || Number.MAX_SAFE_INTEGER } : {}
    return { type: "disk", path, readOnly, from: below(directoryOf(uid, volume), subPath), ...tmpfs }
  }
  const medium = volume.configMap ? ({ onDisk: true } as const) : {}
  // A `subPath` of a configMap, secret, downwardAPI or projected volume is a snapshot: it is not updated when the
  // volume's files change.
  return subPath === ""
    ? { type: "tree", path, readOnly: true, from, ...medium }
    : { type: "files", path, readOnly: true, files: partOf(tree.files, subPath), ...medium }
}

const below = (directory: string, subPath: string): string =>
  subPath === "" ? (directory === "/" ? "" : directory) : normalizePath(`${directory}/${subPath}`)

function partOf(files: Files, subPath: string): Files {
  const part = normalizePath(subPath).slice(1)
  const file = files[part]
  if (file) return { "": file }
  return Object.fromEntries(
    Object.entries(files).flatMap(([name, each]) =>
      name.startsWith(`${part}/`) ? [[name.slice(part.length + 1), each]] : [],
    ),
  )
}
