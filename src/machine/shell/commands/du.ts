import { linkStatusOf, whyUnreadable } from "../permissions.ts"
import { absolute, normalizePath } from "../state.ts"
import { done, failed, type Command, type CommandContext } from "./contract.ts"
import { humanSize } from "./ls.ts"
import { withOptions, type OptionSpec } from "./options.ts"
import { isRealDirectory, joinPath } from "./paths.ts"

const spec: OptionSpec = {
  flags: "achkmsx",
  valued: "d",
  long: { all: "a", total: "c", "human-readable": "h", summarize: "s", "one-file-system": "x", "max-depth": "d" },
}

const blockBytes = 4_096
/** Directories whose real size comes mostly from programs and images. */
const systemDirectory = /^\/(s?bin|lib|usr|var|var\/lib|var\/lib\/(containerd|containers|docker|etcd))?$/

/** `du`: the space that files take, in whole blocks. */
export const du: Command = withOptions("du", spec, ({ has, given, rest }, { files, directory }: CommandContext) => {
  const depthText = given.findLast(([letter]) => letter === "d")?.[1]
  if (depthText !== undefined && !/^\d+$/.test(depthText)) return failed("du", `invalid maximum depth '${depthText}'`)
  const depthMax = has("s") ? 0 : Number(depthText ?? Infinity)
  const line = (bytes: number, path: string): string =>
    `${has("h") ? humanSize(bytes) : Math.ceil(bytes / 1_024 / (has("m") ? 1_024 : 1))}\t${path}\n`
  let output = ""
  const measure = (path: string, depth: number): number => {
    const isDirectory = isRealDirectory(files, path)
    let bytes = Math.ceil((linkStatusOf(files, path)?.sizeBytes ?? 0) / blockBytes) * blockBytes
    for (const name of isDirectory ? files.list(path) : []) bytes += measure(joinPath(path, name), depth + 1)
    if (depth <= depthMax && (isDirectory || depth === 0 || has("a"))) output += line(bytes, path)
    return bytes
  }
  const operands = rest.length === 0 ? ["."] : rest
  const present = operands.filter((path) => linkStatusOf(files, path))
  const total = present.reduce((sum, path) => sum + measure(path, 0), 0)
  const errors = operands
    .filter((path) => !present.includes(path))
    .map((path) => `du: cannot access '${path}': ${whyUnreadable(files, path)}\n`)
  const isPartial = present.some((path) => systemDirectory.test(normalizePath(absolute(directory, path))))
  const note = isPartial
    ? "du: the sizes of programs, libraries and images are not simulated; df shows the disk's use\n"
    : ""
  return done(errors.length > 0 ? 1 : 0, output + (has("c") ? line(total, "total") : ""), errors.join("") + note)
})
