// The system calls behind the `fs` module.
import type { Json, JsonObject } from "../../../../core/base/json.ts"
import type { FileSystem } from "../../../shell/commands/contract.ts"
import { hasLargeFile, unknownContents } from "../../../shell/large-files.ts"
import { linkStatusOf, statusOf, whyUnreadable, type Access } from "../../../shell/permissions.ts"
import { integerIn, textIn } from "./messages.ts"

/** `problem` is the C library's message or the name of an error number. */
export interface SystemResult {
  readonly value?: Json
  readonly problem?: string | undefined
}

const missing: SystemResult = { problem: "No such file or directory" }
const accessBits: readonly (readonly [Access, number])[] = [
  ["read", 4],
  ["write", 2],
  ["execute", 1],
]
const umask = 0o022
const fileTypes = { directory: 0o040000, file: 0o100000, link: 0o120000 }

export function callFiles(files: FileSystem, request: JsonObject): SystemResult {
  const path = textIn(request["path"])
  const hasParent = (): boolean => files.isDirectory(path.slice(0, path.lastIndexOf("/")) || "/")
  if (request["type"] === "read") {
    const value = files.read(path)
    if (value !== undefined && hasLargeFile(value)) return { problem: unknownContents }
    return value === undefined ? { problem: whyUnreadable(files, path) } : { value }
  }
  const status = (request["type"] === "lstat" || request["type"] === "remove" ? linkStatusOf : statusOf)(files, path)
  if (request["type"] === "write") {
    if (status?.isDirectory) return { problem: "Is a directory" }
    const before = request["append"] === true ? (files.read(path) ?? "") : ""
    if (!hasParent()) return missing
    const problem = files.write(path, before + textIn(request["text"]))
    if (problem === undefined && !status && request["mode"] !== undefined)
      files.permissions?.setMode(path, integerIn(request["mode"]) & ~umask)
    return { problem }
  }
  if (request["type"] === "mkdir")
    return status ? { problem: "File exists" } : hasParent() ? { problem: files.makeDirectory(path) } : missing
  if (!status) return missing
  const { isDirectory, sizeBytes, uid, gid, mode, target, modifiedAt = 0 } = status
  const type = target !== undefined ? "link" : isDirectory ? "directory" : "file"
  switch (request["type"]) {
    case "list":
      return isDirectory ? { value: files.list(path) } : { problem: "Not a directory" }
    case "remove":
      return { problem: files.remove(path) }
    case "access": {
      const requested = accessBits.filter(([, bit]) => integerIn(request["mode"]) & bit)
      return requested.some(([access]) => files.permissions?.allows(path, access) === false)
        ? { problem: "Permission denied" }
        : {}
    }
    default:
      return {
        value: { type, size: sizeBytes, uid, gid, mode: mode | fileTypes[type], mtimeMs: modifiedAt / 1_000 },
      }
  }
}
