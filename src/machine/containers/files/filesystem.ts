import { normalizePath } from "../../shell/state.ts"
import { prefixEnd } from "../../../core/base/table.ts"
import type { Disk } from "../../../core/sim/types.ts"
import { isDataFile, textOfDataFile } from "../../../kubernetes/etcd/data-files.ts"
import { locationInTree, locationOf, type Mount, type FileLocation } from "./mounts.ts"
import { dataLink, isDirectoryEntry, isTree, removed } from "./tree.ts"
import { isRuntimeSocket, isUnsimulatedHostPath } from "./unsimulated-paths.ts"
import { ownershipRoot } from "./ownership.ts"
import type { Permissions } from "../../shell/permissions.ts"
import { sizeOfText } from "../../shell/large-files.ts"

/** A container's view of its files: its image, its writable layer and its mounts. */
export interface FileSystem {
  /** A file's contents, or undefined if it does not exist. */
  read(path: string): string | undefined
  isDirectory(path: string): boolean
  /** The names in a directory, sorted. */
  list(path: string): readonly string[]
  /** Writes a file. On failure, returns the C library's error message. */
  write(path: string, text: string): string | undefined
  makeDirectory(path: string): string | undefined
  /** Removes a file, or a directory recursively. */
  remove(path: string): string | undefined
  /** The target of a symbolic link. Until `withLinks` (machine/shell/links.ts) wraps it, only those of the kubelet's volumes. */
  readonly readLink?: (path: string) => string | undefined
  /** A file's size in bytes, regardless of read permission. Undefined if it does not exist. */
  size(path: string): number | undefined
  /** File modes and owners. Absent until `guarded` wraps it. */
  readonly permissions?: Permissions
  /** The space on the file system that holds a path, if it is simulated. */
  readonly usage?: (path: string) => Usage | undefined
  /** The C library's message if the device fails to read this path. */
  readonly readError?: (path: string) => string | undefined
  /** Whether a missing path would exist on a real node. */
  readonly isUnsimulated?: (path: string) => boolean
  readonly isSocket?: (path: string) => boolean
}

export interface Usage {
  /** The mount point. */
  readonly path: string
  readonly sizeBytes: number
  readonly usedBytes: number
}

export interface View {
  readonly disk: Disk
  readonly mounts: readonly Mount[]
  /** The path of the container's writable layer. */
  readonly layer: string
  /** The files that come with the image. */
  readonly image: Readonly<Record<string, string>>
  /** Directories that come with the image, even if they are empty. */
  readonly directories?: readonly string[]
  /** The files that come with the node's system, as hostPath volumes see them. */
  readonly hostFiles?: Readonly<Record<string, string>>
  /**
   * For modification times: the current time (`now`) and when the cluster started (`start`), in microseconds since
   * 1970.
   */
  readonly clock?: { readonly now: number; readonly start: number }
  /** Generates the files under /proc and /sys, or at least those that a lookup of `path` needs. */
  readonly kernelFiles?: (path: string) => Readonly<Record<string, string>>
}

/** Directories that every image has. */
const commonDirectories: readonly string[] = [
  "/",
  "/bin",
  "/dev",
  "/dev/shm",
  "/etc",
  "/home",
  "/mnt",
  "/opt",
  "/proc",
  "/root",
  "/run",
  "/sbin",
  "/srv",
  "/sys",
  "/tmp",
  "/usr",
  "/usr/bin",
  "/usr/local",
  "/usr/local/bin",
  "/usr/share",
  "/var",
  "/var/lib",
  "/var/log",
  "/var/run",
  "/var/tmp",
]

const readOnly = "Read-only file system"
const notDirectory = "Not a directory"
/** The maximum file size, in characters. */
const charactersMax = 1_000_000

export function fileSystem(view: View): FileSystem {
  const self: FileSystem = {
    read: (path) => readFile(view, path),
    readLink: (path) => treeLinkAt(view, normalizePath(path)),
    size: (path) => {
      const text = readFile(view, path)
      return text === undefined ? undefined : sizeOfText(text)
    },
    isDirectory: (path) => directoryAt(viewAt(view, normalizePath(path)), normalizePath(path)),
    list: (path) => namesAt(viewAt(view, normalizePath(path)), normalizePath(path)),
    write: (path, text) => {
      const file = normalizePath(path)
      if (directoryAt(view, file)) return "Is a directory"
      if (text.length > charactersMax) return `File too large (more than ${charactersMax} characters)`
      if (directoryAt(view, parentOf(file))) return put(view, file, text)
      return isBelowFile(view, file) ? notDirectory : "nonexistent directory"
    },
    makeDirectory: (path) => {
      const directory = normalizePath(path)
      if (directoryAt(view, directory)) return "File exists"
      return isBelowFile(view, directory) ? notDirectory : put(view, directory, { type: "directory" })
    },
    remove: (path) => removeAt(view, normalizePath(path)),
    isSocket: (path) => {
      const location = locate(view, normalizePath(path))
      return location.type === "disk" && isRuntimeSocket(location.key)
    },
    isUnsimulated: (path) => {
      const location = locate(view, normalizePath(path))
      const isOnNode = location.type === "disk" || (location.type === "layer" && view.layer === "")
      return isOnNode && isUnsimulatedHostPath(keyOf(view, location, normalizePath(path)))
    },
  }
  return self
}

/** Whether one of the path's ancestors is a regular file instead of a directory. */
function isBelowFile(view: View, path: string): boolean {
  const parent = parentOf(path)
  return !directoryAt(view, parent) && (readAt(view, parent) !== undefined || isBelowFile(view, parent))
}

/** Reads one file without building a FileSystem. */
export const readFile = (view: View, path: string): string | undefined => {
  const file = normalizePath(path)
  return readAt(viewAt(view, file), file)
}

const kernelPath = /^\/(?:proc|sys)(?:\/|$)/

const viewAt = (view: View, path: string): View =>
  view.kernelFiles && kernelPath.test(path) ? { ...view, image: { ...view.image, ...view.kernelFiles(path) } } : view

/** Removes everything below a directory of the node's disk, including the stored owners and modes. */
export function removeBelow(disk: Disk, directory: string): void {
  for (const prefix of [`${directory}/`, `${ownershipRoot}${directory}/`])
    for (const key of Array.from(disk.entries(prefix, prefixEnd(prefix)), ([each]) => each)) disk.remove(key)
}

export { normalizePath }

export const parentOf = (path: string): string => path.slice(0, Math.max(1, path.lastIndexOf("/")))

/** Matches a node path inside a Pod's volume. The groups are the volume's directory and the path within it. */
const inPodVolume = /^(\/var\/lib\/kubelet\/pods\/[^/]+\/volumes\/[^/]+\/[^/]+)\/?(.*)$/

export function locate({ disk, mounts }: View, path: string): FileLocation {
  const location = locationOf(mounts, path, (from) => {
    const tree = disk.read(from)
    return isTree(tree) ? tree : undefined
  })
  const [, volume, inside = ""] = (location.type === "disk" && inPodVolume.exec(location.key)) || []
  const tree = volume === undefined ? undefined : disk.read(`${volume}/${dataLink}`)
  return isTree(tree) ? locationInTree(tree, inside, undefined) : location
}

/** The node's own view of its files. It has no mounts and no container layer, so a path is also its disk key. */
const hostView = ({ disk, hostFiles = {} }: View): View => ({ disk, mounts: [], layer: "", image: hostFiles })

/** The disk key of a path that is stored in the container's writable layer or on the node's disk. */
export const keyOf = ({ layer }: View, location: Exclude<FileLocation, { type: "files" }>, path: string): string =>
  location.type === "layer" ? layer + path : location.key

/** The target of one of the links at the top of a volume that a kubelet writes. */
function treeLinkAt(view: View, path: string): string | undefined {
  const location = locate(view, path)
  if (location.type !== "files" || location.version === undefined) return undefined
  const { inside, files, version } = location
  if (inside === dataLink) return version
  return Object.keys(files).some((file) => file.split("/", 1)[0] === inside) ? `${dataLink}/${inside}` : undefined
}

function readAt(view: View, path: string): string | undefined {
  const location = locate(view, path)
  if (location.type === "files") return location.files[location.inside]?.text
  if (location.type === "disk") return readAt(hostView(view), location.key || "/")
  const entry = view.disk.read(keyOf(view, location, path))
  if (isRemoved(entry) || isDirectoryEntry(entry)) return undefined
  if (isDataFile(entry)) return textOfDataFile(entry)
  if (entry !== undefined) return typeof entry === "string" ? entry : JSON.stringify(entry)
  return view.image[path]
}

function directoryAt(view: View, path: string): boolean {
  if (commonDirectories.includes(path) || view.mounts.some((mount) => mount.path.startsWith(slashed(path)))) return true
  const location = locate(view, path)
  if (location.type === "files")
    return (
      (location.inside === "" && location.files[""] === undefined) ||
      Object.keys(location.files).some((file) => file.startsWith(`${location.inside}/`))
    )
  if (location.type === "disk") return directoryAt(hostView(view), location.key || "/")
  if (imageDirectoriesAt(view, path).length > 0) return true
  const key = keyOf(view, location, path)
  if (isDirectoryEntry(view.disk.read(key))) return true
  for (const [, entry] of view.disk.entries(slashed(key), prefixEnd(slashed(key)))) if (!isRemoved(entry)) return true
  return Object.keys(view.image).some((file) => file.startsWith(slashed(path)) && readAt(view, file) !== undefined)
}

const isWithin = (path: string, directory: string): boolean => slashed(path).startsWith(slashed(directory))

/** The image's directories at or below a path that the container has not removed, or replaced with a file. */
const imageDirectoriesAt = ({ directories = [], disk, layer }: View, path: string): readonly string[] =>
  directories.filter((each) => isWithin(each, path) && typeof disk.read(layer + each) !== "string")

/** Whether the entry marks an image file that the container has removed. */
const isRemoved = (entry: unknown): boolean => entry === removed

function namesAt(view: View, path: string): readonly string[] {
  const mounted = below(
    view.mounts.map((mount) => mount.path),
    slashed(path),
  )
  const location = locate(view, path)
  if (location.type === "files") {
    const hidden = location.inside === "" && location.version !== undefined ? [location.version, dataLink] : []
    return unique([...mounted, ...hidden, ...below(Object.keys(location.files), slashed(location.inside))])
  }
  if (location.type === "disk") {
    const sockets = ["containerd.sock"].filter((name) => isRuntimeSocket(`${location.key}/${name}`))
    return unique([...mounted, ...sockets, ...namesAt(hostView(view), location.key || "/")])
  }
  const prefix = slashed(keyOf(view, location, path))
  const stored = [...view.disk.entries(prefix, prefixEnd(prefix))]
  const own = below(
    stored.filter(([, entry]) => !isRemoved(entry)).map(([key]) => key),
    prefix,
  )
  const ofImage = Object.keys(view.image).filter((file) => readAt(view, file) !== undefined)
  const lower = below([...ofImage, ...commonDirectories, ...imageDirectoriesAt(view, path)], slashed(path))
  return unique([...mounted, ...own, ...lower])
}

/** The first path component under `prefix` of each path that starts with it. */
const below = (paths: readonly string[], prefix: string): string[] =>
  paths.flatMap((each) =>
    each.startsWith(prefix) && each.length > prefix.length ? [each.slice(prefix.length).replace(/\/.*$/, "")] : [],
  )

const slashed = (path: string): string => (path === "" || path.endsWith("/") ? path : `${path}/`)

const unique = (names: readonly string[]): readonly string[] => [...new Set(names)].toSorted((a, b) => (a < b ? -1 : 1))

function put(view: View, path: string, entry: unknown): string | undefined {
  const location = locate(view, path)
  if (location.type === "files" || location.readOnly) return readOnly
  view.disk.write(keyOf(view, location, path), entry)
  return undefined
}

function removeAt(view: View, path: string): string | undefined {
  const location = locate(view, path)
  if (readAt(view, path) === undefined && !directoryAt(view, path)) return "No such file or directory"
  if (location.type === "files" || location.readOnly) return readOnly
  if (view.mounts.some(({ path: at }) => at === path || at.startsWith(slashed(path)))) return "Device or resource busy"
  if (location.type === "disk") return removeAt(hostView(view), location.key)
  const key = keyOf(view, location, path)
  removeBelow(view.disk, key)
  view.disk.remove(ownershipRoot + key)
  const hidden = [...Object.keys(view.image), ...(view.directories ?? [])].filter((each) => isWithin(each, path))
  if (!hidden.includes(path)) view.disk.remove(key)
  for (const file of hidden) view.disk.write(view.layer + file, removed)
  // A directory may have no entry of its own, and must not vanish with its last file.
  if (!directoryAt(view, parentOf(path))) return put(view, parentOf(path), { type: "directory" })
  return undefined
}
