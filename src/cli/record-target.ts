import { accessSync, constants, existsSync, readFileSync, statSync } from "node:fs"
import { dirname } from "node:path"
import { parseSaved } from "../world/cluster/recording/read.ts"
import { CliError } from "./errors.ts"

/** Throws unless `--record` can write to `path` without replacing anything but an earlier recording. */
export const checkRecordTarget = (path: string): void =>
  checkOutputFile("--record", path, "a recording", isPlainRecording)

/** Throws unless `flag` can write to `path` without replacing anything but its earlier output, which is a `kind`. */
export function checkOutputFile(flag: string, path: string, kind: string, isKind: (text: string) => boolean): void {
  const directory = dirname(path)
  if (!existsSync(directory) || !statSync(directory).isDirectory())
    throw new CliError(`${flag}: the directory ${directory} does not exist; create it first`)
  const existing = statSync(path, { throwIfNoEntry: false })
  if (existing?.isDirectory() || /[/\\]$/.test(path))
    throw new CliError(`${flag}: ${path} is a directory; give a file name`)
  if (existing?.isFile() && existing.size > 0 && !isKind(readFileSync(path, "utf8")))
    throw new CliError(`${flag}: ${path} already exists and is not ${kind}; choose another file name`)
  accessSync(existing ? path : directory, constants.W_OK)
}

/** An exam result also opens as a recording, but it is a student's submission. Only a result has a `kind`. */
function isPlainRecording(text: string): boolean {
  return parseSaved(text).ok && !("kind" in JSON.parse(text.trim()))
}
