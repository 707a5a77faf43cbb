import { isUrl, readFile, type Run } from "../../command-kit/effects.ts"
import { commandError } from "../../command-kit/errors.ts"
import { absolutePath, pathFrom } from "../../command-kit/paths.ts"

/** The directory of a kustomization, from which its files are read. */
export interface Root {
  /** The path that is used to open it. */
  readonly path: string
  readonly absolute: string
  /** Whether files outside it are refused, which is the default of `--load-restrictor`. */
  readonly restricted: boolean
}

export const missingPath = (absolute: string): string =>
  `evalsymlink failure on '${absolute}' : lstat ${absolute}: no such file or directory`

export function refuseRemote(path: string): void {
  if (isUrl(path) || /^(git@|ssh:\/\/|git::|github\.com[/:])/.test(path))
    throw commandError(`remote resources are not simulated, because the laptop has no internet access: ${path}`)
}

export function* loadFile(root: Root, name: string): Run<string> {
  refuseRemote(name)
  const path = pathFrom(root.path, name)
  const absolute = yield* absolutePath(path)
  const text = yield* readFile(path)
  if (typeof text !== "string")
    throw commandError(
      text.problem === "is a directory" ? `'${absolute}' must resolve to a file` : missingPath(absolute),
    )
  if (root.restricted && !absolute.startsWith(root.absolute.replace(/\/?$/, "/")))
    throw commandError(`security; file '${absolute}' is not in or below '${root.absolute}'`)
  return text
}
