import { done, type Command, type CommandExit, type FileSystem } from "./contract.ts"
import { parseOptions } from "./options.ts"
import { errnoText } from "./paths.ts"

export interface Tee {
  readonly files: readonly string[]
  readonly append: boolean
}

export function parseTee(args: readonly string[]): Tee | CommandExit {
  const options = parseOptions("tee", args, { flags: "a", long: { append: "a" } })
  return "type" in options
    ? options
    : { files: options.rest.filter((path) => path !== "/dev/null"), append: options.has("a") }
}

/** Writes text to the files of a `tee`. Returns the messages for standard error. */
export function writeCopies(
  { files: paths, append }: Tee,
  text: string,
  files: FileSystem,
): { readonly errors: string; readonly failed: boolean } {
  let [errors, failed] = ["", false]
  for (const path of paths) {
    const problem =
      path === "/dev/stderr" ? undefined : files.write(path, (append ? (files.read(path) ?? "") : "") + text)
    errors += path === "/dev/stderr" ? text : problem === undefined ? "" : `tee: ${path}: ${errnoText(problem)}\n`
    failed ||= problem !== undefined
  }
  return { errors, failed }
}

/** `tee` for input that is already complete. */
export const tee: Command = (args, ctx) => {
  const parsed = parseTee(args)
  if ("type" in parsed) return parsed
  const { input } = ctx
  const { errors, failed } = writeCopies(parsed, input, ctx.files)
  return done(failed ? 1 : 0, input, errors)
}
