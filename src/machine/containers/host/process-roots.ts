import { normalizePath, type FileSystem } from "../files/filesystem.ts"

/** A process's root directory, or "denied" if the reader may not trace it. Undefined if it has none that is simulated. */
export type RootOf = (pid: number) => { readonly files: FileSystem; readonly prefix: string } | "denied" | undefined

const tracedPath = /^\/proc\/(\d+)\/(root|environ|ns)(\/.*)?$/
const denied = "Permission denied"

const forbidden = (user: NonNullable<FileSystem["permissions"]>["user"]): FileSystem => ({
  read: () => undefined,
  size: () => 0,
  list: () => [],
  isDirectory: () => false,
  write: () => denied,
  makeDirectory: () => denied,
  remove: () => denied,
  permissions: {
    user,
    stat: () => ({ uid: 0, gid: 0, mode: 0, isDirectory: false, sizeBytes: 0 }),
    allows: () => false,
    setMode: () => denied,
    setOwner: () => denied,
  },
})

/** Adds /proc/PID/root, and guards the files of a process that only its tracers may read. */
export function withProcessRoots(files: FileSystem, rootOf: RootOf): FileSystem {
  const { permissions } = files
  if (!permissions) return files
  const at = <T>(path: string, operate: (files: FileSystem, path: string) => T): T => {
    // The path as written comes first, because ".." does not leave /proc/PID/root.
    const [, pid, entry, inside = "/"] = tracedPath.exec(path) ?? tracedPath.exec(normalizePath(path)) ?? []
    const root = pid === undefined ? undefined : rootOf(Number(pid))
    if (root === "denied") return operate(forbidden(permissions.user), path)
    return root && entry === "root" ? operate(root.files, root.prefix + inside) : operate(files, path)
  }
  return {
    ...files,
    read: (path) => at(path, (each, inside) => each.read(inside)),
    readLink: (path) => at(path, (each, inside) => each.readLink?.(inside)),
    size: (path) => at(path, (each, inside) => each.size(inside)),
    list: (path) => at(path, (each, inside) => each.list(inside)),
    isDirectory: (path) => at(path, (each, inside) => each.isDirectory(inside)),
    write: (path, text) => at(path, (each, inside) => each.write(inside, text)),
    makeDirectory: (path) => at(path, (each, inside) => each.makeDirectory(inside)),
    remove: (path) => at(path, (each, inside) => each.remove(inside)),
    permissions: {
      user: permissions.user,
      stat: (path) => at(path, (each, inside) => each.permissions?.stat(inside)),
      allows: (path, access) => at(path, (each, inside) => each.permissions?.allows(inside, access) ?? true),
      setMode: (path, mode) => at(path, (each, inside) => each.permissions?.setMode(inside, mode)),
      setOwner: (path, uid, gid) => at(path, (each, inside) => each.permissions?.setOwner(inside, uid, gid)),
    },
  }
}
