import { baseName } from "../../core/base/base-name.ts"
import { readVariable, type Run } from "./effects.ts"

/** Joins slash-separated paths and resolves `.` and `..`, as Go's `path.Join` does. */
export function joinPath(...parts: readonly string[]): string {
  const joined = parts.filter((part) => part !== "").join("/")
  const rooted = joined.startsWith("/")
  const names: string[] = []
  for (const name of joined.split("/")) {
    if (name === "" || name === ".") continue
    if (name !== "..") names.push(name)
    else if (names.length > 0 && names.at(-1) !== "..") names.pop()
    else if (!rooted) names.push(name)
  }
  return (rooted ? "/" : "") + names.join("/") || "."
}

/** `path` as seen from `directory`. */
export const pathFrom = (directory: string, path: string): string =>
  path.startsWith("/") ? joinPath(path) : joinPath(directory, path)

/** As Go's `path.Base` of the cleaned path. */
export const cleanBaseName = (path: string): string => baseName(joinPath(path)) || "/"

export const directoryName = (path: string): string => joinPath(path.slice(0, path.lastIndexOf("/") + 1))

export function* absolutePath(path: string): Run<string> {
  return pathFrom((yield* readVariable("PWD")) ?? "/", path)
}
