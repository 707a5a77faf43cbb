import type { FileSystem } from "../../files/filesystem.ts"

/** mkdir -p. Returns the C library's message if it fails. */
export function makeDirectories(files: FileSystem, path: string): string | undefined {
  if (path === "" || files.isDirectory(path)) return undefined
  return makeDirectories(files, path.slice(0, Math.max(0, path.lastIndexOf("/")))) ?? files.makeDirectory(path)
}

const errnos: Readonly<Record<string, number>> = {
  "Operation not permitted": 1,
  "Input/output error": 5,
  "Permission denied": 13,
  "Is a directory": 21,
  "File too large": 27,
  "No space left on device": 28,
  "Read-only file system": 30,
}

/** A failed file operation as servers report it: "13: Permission denied". */
export const withErrno = (problem: string): string =>
  problem in errnos ? `${errnos[problem]}: ${problem}` : "2: No such file or directory"

/** Reads a data file that a simulated server wrote as JSON; undefined if something else has changed it. */
export function parseData<T>(text: string, isValid: (value: T) => boolean): T | undefined {
  try {
    const value = JSON.parse(text) as T
    return isValid(value) ? value : undefined
  } catch {
    return undefined
  }
}
