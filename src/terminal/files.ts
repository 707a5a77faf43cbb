import type { FileSystem } from "../shell/commands/contract.ts"
import { absolute, normalizePath } from "../shell/index.ts"
import type { Context } from "../sim/types.ts"
import { isUrl, type FileEffect, type FileProblem } from "./effects.ts"
import { accountFiles, modifiedKey, ownershipKey, permissionsOn } from "./permissions.ts"

/**
 * The disk's limits: the number of files and directories (`filesMax`), the characters per file (`charactersMax`), and
 * the characters in all files (`allMax`).
 */
const filesMax = 1_000
const charactersMax = 1_000_000
const allMax = 10_000_000

/** Directories that always exist. */
const systemDirectories: readonly string[] = [
  "/",
  "/bin",
  "/dev",
  "/etc",
  "/home",
  "/home/learner",
  "/tmp",
  "/usr",
  "/usr/bin",
  "/usr/local",
  "/usr/local/bin",
  "/var",
]

/** The part of a disk that listing needs. */
type Listed = Pick<Context["disk"], "entries">

const under = (disk: Listed, path: string): readonly (readonly [string, unknown])[] => [
  ...disk.entries(path === "/" ? "/" : `${path}/`, path === "/" ? "0" : `${path}0`),
]

/** A machine's directories, with paths relative to `directory`. */
export function foldersOn(disk: Listed, directory: string): Pick<FileSystem, "isDirectory" | "list"> {
  const at = (path: string): string => normalizePath(absolute(directory, path))
  return {
    isDirectory: (path) => systemDirectories.includes(at(path)) || under(disk, at(path)).length > 0,
    list: (path) => namesUnder(at(path), under(disk, at(path))),
  }
}

/**
 * The file system of a machine that has only the learner's files, with paths relative to `directory`. A file is stored
 * on the disk as text under its path, and an empty directory under its path plus a slash.
 */
export function filesOn(context: Context, directory: string): FileSystem {
  const { disk } = context
  const at = (path: string): string => normalizePath(absolute(directory, path))
  const { isDirectory, list } = foldersOn(disk, directory)
  const read = (path: string): string | undefined => {
    const text = disk.read(path)
    return typeof text === "string" ? text : accountFiles[path]
  }
  const whyNot = (path: string, text: string): string | undefined => {
    const parent = path.slice(0, path.lastIndexOf("/")) || "/"
    if (path.length > 1_000) return "File name too long"
    if (!isDirectory(parent)) return read(parent) === undefined ? "No such file or directory" : "Not a directory"
    if (text.length > charactersMax) return `File too large (more than ${charactersMax} characters)`
    const all = under(disk, "/")
    const others = all.reduce(
      (sum, [key, value]) => sum + (key === path || typeof value !== "string" ? 0 : value.length),
      0,
    )
    return all.length >= filesMax || others + text.length > allMax
      ? `No space left on device (at most ${filesMax} files and ${allMax} characters)`
      : undefined
  }
  /** Keeps a directory when its last file is removed. */
  const keepFolderOf = (path: string): void => {
    const parent = path.slice(0, path.lastIndexOf("/"))
    if (parent !== "" && !isDirectory(parent)) disk.write(`${parent}/`, "")
  }
  const store = (key: string, text: string): void => {
    disk.write(key, text)
    disk.write(modifiedKey(normalizePath(key)), context.epochMicros + context.now)
  }
  const readFile = (path: string): string | undefined => (path.endsWith("/") ? undefined : read(at(path)))
  return {
    read: readFile,
    permissions: permissionsOn(context, { read: readFile, isDirectory }, at),
    isDirectory,
    list,
    write: (path, text) => {
      const absolutePath = at(path)
      if (isDirectory(absolutePath)) return "Is a directory"
      const problem = whyNot(absolutePath, text)
      if (problem === undefined) store(absolutePath, text)
      return problem
    },
    makeDirectory: (path) => {
      const absolutePath = at(path)
      if (isDirectory(absolutePath) || read(absolutePath) !== undefined) return "File exists"
      const problem = whyNot(absolutePath, "")
      if (problem === undefined) store(`${absolutePath}/`, "")
      return problem
    },
    remove: (path) => {
      const absolutePath = at(path)
      if (systemDirectories.includes(absolutePath)) return "Device or resource busy"
      if (!isDirectory(absolutePath) && read(absolutePath) === undefined) return "No such file or directory"
      const below = under(disk, absolutePath)
      for (const [key] of below) disk.remove(key)
      if (read(absolutePath) !== undefined) disk.remove(absolutePath)
      for (const key of [absolutePath, ...below.map(([path]) => path.replace(/\/$/, ""))].flatMap((each) => [
        ownershipKey(each),
        modifiedKey(each),
      ]))
        if (disk.read(key) !== undefined) disk.remove(key)
      keepFolderOf(absolutePath)
      return undefined
    },
  }
}

function namesUnder(directory: string, entries: readonly (readonly [string, unknown])[]): readonly string[] {
  const lead = directory === "/" ? "/" : `${directory}/`
  const own = systemDirectories.flatMap((path) =>
    path !== "/" && path.startsWith(lead) ? [path.slice(lead.length)] : [],
  )
  const names = [...own, ...entries.map(([key]) => key.slice(lead.length))]
    .map((rest) => rest.replace(/\/.*$/, ""))
    .filter((name) => name !== "")
  return [...new Set(names)].toSorted()
}

/** Performs a program's file operation. Errors use Go's wording. */
export function performFileEffect(
  request: FileEffect,
  files: FileSystem,
): string | readonly string[] | FileProblem | null {
  const absent: FileProblem = { problem: "no such file or directory" }
  switch (request.type) {
    case "file":
      if (isUrl(request.path))
        return {
          problem:
            "the simulated network has no internet access: paste the manifest into the editor, or use -f - <<EOF",
        }
      return files.read(request.path) ?? (files.isDirectory(request.path) ? { problem: "is a directory" } : absent)
    case "folder":
      return files.isDirectory(request.path)
        ? files.list(request.path).map((name) => (files.isDirectory(`${request.path}/${name}`) ? `${name}/` : name))
        : absent
    default: {
      const folders = request.path
        .split("/")
        .map((_, i, parts) => parts.slice(0, i).join("/"))
        .filter((folder) => folder !== "")
      for (const folder of folders.filter((each) => !files.isDirectory(each))) {
        if (files.read(folder) !== undefined) return { problem: "not a directory" }
        files.makeDirectory(folder)
      }
      const problem = files.write(request.path, request.text)
      return problem === undefined ? null : { problem: problem.charAt(0).toLowerCase() + problem.slice(1) }
    }
  }
}
