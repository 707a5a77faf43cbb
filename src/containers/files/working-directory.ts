import { absolute } from "../../shell/index.ts"
import type { FileSystem } from "./filesystem.ts"
import type { Permissions } from "../../shell/permissions.ts"

/** Wraps a file system to resolve relative paths against `directory`. */
export const withWorkingDirectory = (files: FileSystem, directory: string): FileSystem => ({
  read: (path) => files.read(absolute(directory, path)),
  isDirectory: (path) => files.isDirectory(absolute(directory, path)),
  list: (path) => files.list(absolute(directory, path)),
  write: (path, text) => files.write(absolute(directory, path), text),
  makeDirectory: (path) => files.makeDirectory(absolute(directory, path)),
  remove: (path) => files.remove(absolute(directory, path)),
  size: (path) => files.size(absolute(directory, path)),
  ...(files.usage ? { usage: (path: string) => files.usage?.(absolute(directory, path)) } : {}),
  ...(files.permissions ? { permissions: permissionsFrom(files.permissions, directory) } : {}),
})

const permissionsFrom = (permissions: Permissions, directory: string): Permissions => ({
  user: permissions.user,
  stat: (path) => permissions.stat(absolute(directory, path)),
  allows: (path, access) => permissions.allows(absolute(directory, path), access),
  setMode: (path, mode) => permissions.setMode(absolute(directory, path), mode),
  setOwner: (path, uid, gid) => permissions.setOwner(absolute(directory, path), uid, gid),
})
