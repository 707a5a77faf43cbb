// The audit log's file in the API server's container. Without a volume at its path, the node does not see it.
import { formatTime, instant } from "../../../core/base/instant.ts"
import { fail } from "../../../machine/config/startup.ts"
import { normalizePath, parentOf } from "../../../machine/containers/files/filesystem.ts"
import { diskKeyOf, filesOf, writeOutput, type ProcessConfig } from "../../../machine/containers/programs/contract.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { AuditConfig } from "./configuration.ts"

/** Creates the file and its directory, or throws the error with which the server exits. */
export function ensureLogFile(context: Context, process: ProcessConfig, { path }: AuditConfig): void {
  if (path === "-") return
  const files = filesOf(context, process)
  const check = (call: string, name: string, error: string | undefined): void => {
    if (error) fail(`${call} ${name}: ${error.toLowerCase()}`, "ensureLogFile")
  }
  const makeDirectories = (directory: string): void => {
    if (files.isDirectory(directory)) return
    makeDirectories(parentOf(directory))
    check("mkdir", directory, files.makeDirectory(directory))
  }
  makeDirectories(parentOf(normalizePath(path)))
  // A log may be larger than `write` accepts, so it is emptied to test the write, and then put back.
  const kept = files.read(path)
  check("open", path, files.write(path, ""))
  if (kept) context.disk.write(diskKeyOf(process, path), kept)
}

export function appendLine(context: Context, process: ProcessConfig, config: AuditConfig, line: string): void {
  if (config.path === "-") return writeOutput(context, process, line)
  const key = diskKeyOf(process, config.path)
  const entry = context.disk.read(key)
  const text = typeof entry === "string" ? entry : ""
  const isFull = text.length + line.length > config.bytesMax
  if (isFull) rotate(context, process, config, text)
  context.disk.write(key, isFull ? line : text + line)
}

const dayMicros = 24 * 3_600 * 1_000_000

/** Moves the text to a file such as audit-2026-01-01T12-00-00.000.log, and deletes the oldest of those. */
function rotate(
  context: Context,
  process: ProcessConfig,
  { path, backupsMax, daysMax }: AuditConfig,
  text: string,
): void {
  const [, stem = "", extension = ""] = /^(.*?)(\.[^./]*)?$/.exec(normalizePath(path)) ?? []
  const backupAt = (micros: number): string => {
    const millis = String(Math.floor(micros / 1_000) % 1_000).padStart(3, "0")
    return `${stem}-${formatTime(instant(micros)).slice(0, -1).replaceAll(":", "-")}.${millis}${extension}`
  }
  const now = context.epochMicros + context.now
  context.disk.write(diskKeyOf(process, backupAt(now)), text)
  const files = filesOf(context, process)
  const directory = parentOf(stem)
  const backups = files
    .list(directory)
    .map((name) => normalizePath(`${directory}/${name}`))
    .filter((file) => file.startsWith(stem) && /^-\d{4}-\d\d-\d\dT/.test(file.slice(stem.length)))
  const oldest = daysMax > 0 ? backupAt(Math.max(0, now - daysMax * dayMicros)) : ""
  for (const [i, file] of backups.entries()) if (i < backups.length - backupsMax || file < oldest) files.remove(file)
}
