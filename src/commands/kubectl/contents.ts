import { isEnvironmentName } from "../../core/api/names.ts"
import { goQuote } from "../../core/api/go-text.ts"
import {
  readFile,
  readFolder,
  type FileContent,
  type FileProblem,
  type Run,
} from "../../machine/command-kit/effects.ts"
import type { Call } from "./command.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import type { Flag } from "../../machine/command-kit/flags.ts"

/** The flags that supply the data of `kubectl create configmap` and `secret generic`. */
export const contentFlags: readonly Flag[] = [
  { name: "from-file", type: "list" },
  { name: "from-literal", type: "array" },
  { name: "from-env-file", type: "list" },
  { name: "append-hash", type: "bool" },
]

/** Adds an entry. Throws if the key is invalid or already present. */
export type Add = (key: string, value: FileContent) => void

/** Rejects data sources that cannot be combined. */
export function checkContents({ flags }: Call): void {
  if (flags.list("from-env-file").length > 0 && flags.list("from-file").length + flags.list("from-literal").length > 0)
    throw commandError("from-env-file cannot be combined with from-file or from-literal")
}

/** Splits `key=value`. Upstream: util.ParseLiteralSource. */
export function parseLiteral(source: string): readonly [key: string, value: string] {
  const equals = source.indexOf("=")
  if (equals <= 0) throw commandError(`invalid literal source ${source}, expected key=value`)
  return [source.slice(0, equals), source.slice(equals + 1)]
}

export function addLiterals(sources: readonly string[], add: Add): void {
  for (const source of sources) add(...parseLiteral(source))
}

/**
 * Adds the files that `--from-file` names, each as `path` or `key=path`. The key defaults to the file's base name. A
 * directory adds the files directly inside it.
 */
export function* addFiles(sources: readonly string[], add: Add): Run<void> {
  for (const source of sources) {
    const [key, path] = parseFileSource(source)
    const text = yield* readExact(path)
    if (isContent(text)) {
      add(key, text)
      continue
    }
    const names = yield* readFolder(path)
    if (!Array.isArray(names)) throw commandError(`error reading ${path}: ${text.problem}`)
    if (source.includes("=")) throw commandError("cannot give a key name for a directory path")
    for (const name of names as readonly string[]) {
      const own = name.endsWith("/") ? undefined : yield* readExact(`${path.replace(/\/$/, "")}/${name}`)
      if (own !== undefined && isContent(own)) add(name, own)
    }
  }
}

function* readExact(path: string): Run<FileContent | FileProblem> {
  return (yield { type: "file", path, exact: true }) as FileContent | FileProblem
}

const isContent = (read: FileContent | FileProblem): read is FileContent => typeof read === "string" || "base64" in read

function parseFileSource(source: string): readonly [key: string, path: string] {
  const [key = "", path = "", ...more] = source.split("=")
  if (more.length > 0) throw commandError("key names or file paths cannot contain '='")
  if (!source.includes("=")) return [source.replace(/\/+$/, "").split("/").at(-1) ?? "", source]
  if (key === "") throw commandError(`key name for file path ${path} missing`)
  if (path === "") throw commandError(`file path for key name ${key} missing`)
  return [key, path]
}

/**
 * Adds the entries of `--from-env-file` files, which have `KEY=value` lines. A line with only a key takes its value
 * from the shell's environment. `what` ("config" or "secret") is used in error messages.
 */
export function* addEnvironmentFiles(sources: readonly string[], what: string, add: Add): Run<void> {
  for (const path of sources) {
    const text = yield* readFile(path)
    if (typeof text !== "string")
      throw commandError(
        text.problem === "is a directory" || Array.isArray(yield* readFolder(path))
          ? `env ${what} file cannot be a directory`
          : `error reading ${path}: ${text.problem}`,
      )
    for (const raw of text.replace(/^\ufeff/, "").split("\n")) {
      const line = raw.replace(/\r$/, "").trimStart()
      if (line === "" || line.startsWith("#")) continue
      const equals = line.indexOf("=")
      const key = equals < 0 ? line : line.slice(0, equals)
      const reasons = isEnvironmentName(key)
      if (reasons.length > 0) throw commandError(`${goQuote(key)} is not a valid key name: ${reasons.join(";")}`)
      add(key, equals < 0 ? (((yield { type: "variable", name: key }) as string | null) ?? "") : line.slice(equals + 1))
    }
  }
}
