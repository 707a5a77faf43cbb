import { formatTime, instant } from "../../../core/base/instant.ts"
import type { Pod, Volume } from "../../../core/api/kinds/core/pod/types.ts"
import { allContainers } from "../../../core/api/rules/pod-references.ts"
import { claimNameOf, type Claim, type Volume as PersistentVolume } from "../../../core/api/rules/volume-matching.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { equalJson } from "../../../core/base/json.ts"
import type { Disk, Context } from "../../../core/sim/types.ts"
import type { DownwardApiContext } from "../environment/downward-api.ts"
import { fileSystem, normalizePath, removeBelow } from "../../../machine/containers/files/filesystem.ts"
import { volumeDirectory, volumesOf } from "../../../machine/containers/files/disk-layout.ts"
import { systemFiles } from "../../../machine/containers/files/host-files.ts"
import { isUnsimulatedHostPath } from "../../../machine/containers/files/unsimulated-paths.ts"
import { isTree, type Files, type Tree } from "../../../machine/containers/files/tree.ts"
import type { KubeletState } from "../kubelet-state.ts"
import { contentsOf, type Sources } from "./contents.ts"
import { writingThrough } from "../../../machine/containers/files/remote-volumes.ts"
import { appliesFsGroup, stageCsiVolume, stagingPathOf } from "./csi-volumes.ts"
import type { MountFailure } from "./state.ts"
import { objectOf } from "./objects.ts"
import { tokenOf } from "./tokens.ts"
import { podIn } from "../../../machine/containers/runtime/records.ts"
import { applyFsGroup, storeOwnership } from "../../../machine/containers/files/ownership.ts"
import { tmpfsDirectory } from "../../../machine/containers/resources/storage.ts"

/** The result of mounting a Pod's volumes: those that cannot be mounted yet, and why. */
export interface Mounted {
  readonly failures: readonly (MountFailure & { readonly volume: string })[]
}

const directory = Object.freeze({ type: "directory" })

/** The current inputs for a Pod's volumes and environment variables. */
export function sourcesFor(state: KubeletState, { disk }: Context, pod: Pod): Sources {
  const { namespace = "" } = pod.metadata
  return {
    pod,
    surroundings: downwardApiContextOf(state, disk, pod),
    object: (plural, name) => objectOf(state, namespace, plural, name),
    token: (source) => tokenOf(state, pod, source),
  }
}

function downwardApiContextOf({ config }: KubeletState, disk: Disk, pod: Pod): DownwardApiContext {
  const { cpu, memory, ephemeralStorage } = config.size
  return {
    hostAddress: config.address,
    podAddress: podIn(disk, pod.metadata.uid ?? "").sandboxes[0]?.ip ?? "",
    allocatable: { cpu, memory, "ephemeral-storage": ephemeralStorage },
  }
}

/**
 * Mounts the Pod's unmounted volumes, and updates those whose sources have changed. Upstream: the volume manager's
 * reconciler.
 */
export function mountVolumes(state: KubeletState, context: Context, pod: Pod): Mounted {
  const sources = sourcesFor(state, context, pod)
  const failures = (pod.spec.volumes ?? []).flatMap((volume) => {
    const claim = claimNameOf(pod, volume)
    const result =
      claim === undefined ? mount(context, pod, volume, sources) : mountClaim(state, context, volume, claim, sources)
    const failure = typeof result === "string" ? setUpFailed(volume.name, result) : result
    return failure ? [{ volume: volume.name, ...failure }] : []
  })
  return { failures }
}

const setUpFailed = (volume: string, error: string): MountFailure => ({
  message: `MountVolume.SetUp failed for volume "${volume}" : ${error}`,
})

function mount(context: Context, { metadata, spec }: Pod, volume: Volume, sources: Sources): string | undefined {
  const { uid = "" } = metadata
  if (volume.hostPath) return checkHostPath(context, volume.hostPath)
  if (volume.nfs) return nfsError(uid, volume.name, volume.nfs)
  const contents = contentsOf(volume, sources)
  if (contents?.ok === false) return contents.error
  if (contents) writeTree(context, treeOf(uid, volume), contents.value)
  else makeEmptyDir(context, directoryOf(uid, volume), volume, spec.securityContext?.fsGroup)
  return undefined
}

/** Creates the directory if it is missing. One in memory is empty again after a reboot. */
function makeEmptyDir({ disk, boots }: Context, key: string, { emptyDir }: Volume, fsGroup: number | undefined): void {
  const existing = disk.read(key) as { readonly boots?: number } | undefined
  if (existing && (existing.boots ?? boots) === boots) return
  if (existing) removeBelow(disk, key)
  disk.write(key, emptyDir?.medium === "Memory" ? Object.freeze({ ...tmpfsDirectory, boots }) : directory)
  storeOwnership(disk, key, { uid: 0, gid: 0, mode: 0o777 })
  if (fsGroup !== undefined) applyFsGroup(disk, key, fsGroup)
}

/** A link from a Pod's volume directory to where its claim's volume is on this node. */
export interface Link {
  readonly type: "link"
  readonly path: string
  readonly readOnly?: true
}

export function linkAt(disk: Disk, key: string): Link | undefined {
  const entry = disk.read(key) as Link | undefined
  return entry?.type === "link" ? entry : undefined
}

/**
 * The mount error for an NFS volume, which always fails because NFS servers are not simulated. A server's name does not
 * resolve, since the node does not use the cluster's DNS.
 */
function nfsError(uid: string, name: string, { server, path }: NonNullable<Volume["nfs"]>): string {
  const isAddress = /^[\d.]+$/.test(server)
  const output = isAddress ? "Connection timed out" : `Failed to resolve server ${server}: Name or service not known`
  const target = volumeDirectory(uid, "nfs", name)
  return `mount failed: exit status 32\nMounting command: mount\nMounting arguments: -t nfs ${server}:${path} ${target}\nOutput: mount.nfs: ${output}\n(Orrery: NFS servers are not simulated)`
}

/**
 * Mounts a claim by linking the Pod's volume directory to the bound PersistentVolume. Returns the failure, if any.
 * Network storage of a type that is not simulated becomes a directory on this node.
 */
function mountClaim(
  state: KubeletState,
  context: Context,
  source: Volume,
  name: string,
  { pod, object }: Sources,
): string | MountFailure | undefined {
  const { uid = "", namespace } = pod.metadata
  const key = directoryOf(uid, source)
  const foundClaim = object("persistentvolumeclaims", name)
  if (!foundClaim.ok) return foundClaim.error
  const claim: Claim | undefined = foundClaim.value
  const { volumeName = "" } = claim?.spec ?? {}
  if (!claim)
    return `error processing PVC ${namespace}/${name}: failed to fetch PVC from API server: persistentvolumeclaims "${name}" not found`
  if (volumeName === "") return `error processing PVC ${namespace}/${name}: PVC is not bound`
  const foundVolume = object("persistentvolumes", volumeName)
  if (!foundVolume.ok) return foundVolume.error
  const volume: PersistentVolume | undefined = foundVolume.value
  if (!volume) return `failed to fetch PV ${volumeName} from API server: persistentvolumes "${volumeName}" not found`
  const { csi, nfs, local, hostPath, volumeMode } = volume.spec ?? {}
  const mounts = allContainers(pod.spec).flatMap(({ volumeMounts = [] }) => volumeMounts)
  if (volumeMode === "Block" && mounts.some((each) => each.name === source.name))
    return `volume ${source.name} has volumeMode Block, but is specified in volumeMounts`
  const { securityContext } = pod.spec
  if (nfs) return setUpFailed(volumeName, nfsError(uid, volumeName, nfs))
  if (csi) {
    const driver = object("csidrivers", csi.driver)
    if (!driver.ok) return driver.error
    const mount = {
      pod,
      claim,
      volume,
      csi,
      driver: driver.value,
      isPublished: linkAt(context.disk, key) !== undefined,
    }
    const failure = stageCsiVolume(state, context, mount)
    const link: Link = { type: "link", path: stagingPathOf(csi), ...(csi.readOnly ? { readOnly: true } : {}) }
    const isWritable = !source.persistentVolumeClaim?.readOnly
    return failure ?? publish(context, key, link, isWritable && appliesFsGroup(mount) ? securityContext : undefined)
  }
  if (local && linkAt(context.disk, key) === undefined && !hasLocalPath(context, normalizePath(local.path)))
    return {
      message: `MountVolume.NewMounter initialization failed for volume "${volumeName}" : path "${local.path}" does not exist`,
    }
  const folder = hostPath ?? { path: local?.path ?? `/mnt/${volumeName}` }
  // The kubelet never changes the ownership of a hostPath volume.
  return (
    checkHostPath(context, folder) ??
    publish(context, key, { type: "link", path: folder.path }, hostPath ? undefined : securityContext)
  )
}

/** Every machine has an empty disk at each of these paths. A directory appears when a volume first uses it. */
const localDisks = /^\/mnt\/(disk|hdd|orders|shelf|ssd)$/

const hasLocalPath = (context: Context, path: string): boolean =>
  localDisks.test(path) || nodeFiles(context).isDirectory(path)

function publish(context: Context, key: string, link: Link, security: Pod["spec"]["securityContext"]): undefined {
  const { fsGroup, fsGroupChangePolicy } = security ?? {}
  if (linkAt(context.disk, key)?.path === link.path) return
  context.disk.write(key, Object.freeze(link))
  if (fsGroup !== undefined)
    applyFsGroup(writingThrough(context), normalizePath(link.path), fsGroup, fsGroupChangePolicy)
}

/**
 * Writes the files of a generated volume, such as a configMap volume, replacing them all atomically. Writes nothing if
 * they are unchanged.
 */
function writeTree({ disk, epochMicros, now }: Context, key: string, files: Files): void {
  const before = disk.read(key)
  if (isTree(before) && equalJson(before.files, files)) return
  const second = formatTime(instant(epochMicros + now))
    .replace("Z", "")
    .replaceAll(/\D/g, "_")
  const version = `..${second}.${String(now % 1_000_000).padStart(6, "0")}000`
  disk.write(key, deepFreeze({ type: "tree", version, files } satisfies Tree))
}

/** The type of a volume, which is the name of its source field, such as "emptyDir" or "persistentVolumeClaim". */
export const typeOfVolume = (volume: Volume): string => Object.keys(volume).find((key) => key !== "name") ?? "emptyDir"

const plugins: Readonly<Record<string, string>> = {
  emptyDir: "empty-dir",
  configMap: "configmap",
  secret: "secret",
  projected: "projected",
  downwardAPI: "downward-api",
  persistentVolumeClaim: "persistent-volume",
}

/** The Pod's volumes of types that the kubelet does not mount. Containers see an empty directory instead. */
export function unsimulatedVolumes(pod: Pod): readonly Volume[] {
  const types = ["hostPath", ...Object.keys(plugins), "ephemeral", "nfs"]
  return (pod.spec.volumes ?? []).filter((volume) => !types.includes(typeOfVolume(volume)) && !volume.image)
}

/** Where the volume is on the node's disk. */
export const directoryOf = (uid: string, volume: Volume): string =>
  volumeDirectory(uid, plugins[typeOfVolume(volume)] ?? "empty-dir", volume.name)

/** The path of the files of a volume whose content the kubelet generates. */
export const treeOf = (uid: string, volume: Volume): string => `${directoryOf(uid, volume)}/..data`

/** The node's root file system. */
const nodeFiles = ({ disk, hostName }: Context): ReturnType<typeof fileSystem> =>
  fileSystem({ disk, mounts: [], layer: "", image: systemFiles(hostName) })

/** A file in one of a Pod's volumes, with its path on the node. Undefined if the Pod has no such volume. */
export function fileInVolume(
  context: Context,
  { metadata, spec }: Pod,
  name: string,
  file: string,
): { readonly path: string; readonly text: string | undefined } | undefined {
  const volume = spec.volumes?.find((each) => each.name === name)
  if (!volume) return undefined
  const path = normalizePath(`${directoryOf(metadata.uid ?? "", volume)}/${file}`)
  return { path, text: nodeFiles(context).read(path) }
}

/**
 * Checks that a hostPath has the required type, and creates it if the type allows. Returns an error or undefined.
 * Upstream: pkg/volume/hostpath.
 */
function checkHostPath(context: Context, { path, type = "" }: NonNullable<Volume["hostPath"]>): string | undefined {
  const files = nodeFiles(context)
  const isFile = files.read(path) !== undefined
  const exists = isFile || files.isDirectory(path)
  // A socket or a file that is not simulated has no contents, and reading it says so.
  if (!exists && isUnsimulatedHostPath(normalizePath(path))) {
    if (
      ["Directory", "DirectoryOrCreate"].includes(type) ||
      (type === "" && !/\.(sock|lock)$|^\/dev\/|localtime$/.test(path))
    )
      files.makeDirectory(path)
    return undefined
  }
  const wrong = (what: string): string => `hostPath type check failed: ${path} is not a ${what}`
  switch (type) {
    case "":
      if (!exists) files.makeDirectory(path)
      return undefined
    case "DirectoryOrCreate":
      if (!exists) files.makeDirectory(path)
      return isFile ? wrong("directory") : undefined
    case "Directory":
      return files.isDirectory(path) ? undefined : wrong("directory")
    case "FileOrCreate":
      if (!exists && files.write(path, "") !== undefined) return `open ${path}: no such file or directory`
      return files.isDirectory(path) ? wrong("file") : undefined
    case "File":
      return isFile ? undefined : wrong("file")
    default:
      return wrong(
        { Socket: "socket file", CharDevice: "character device", BlockDevice: "block device" }[type] ?? "file",
      )
  }
}

/** Removes the volumes of a Pod that has stopped. */
export const removeVolumes = ({ disk }: Context, uid: string): void => removeBelow(disk, volumesOf(uid))
