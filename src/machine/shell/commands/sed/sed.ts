// `sed`: its options and files.
import { whyUnreadable } from "../../permissions.ts"
import { done, failed, type Command, type CommandExit, type FileSystem } from "../contract.ts"
import { commandOfFilter, withNullTerminatedLines, type FilterCommand, type FilterSetup } from "../filter.ts"
import { parseOptions, type OptionSpec } from "../options.ts"
import { readOperand } from "../paths.ts"
import { filterOf } from "./execute.ts"
import { parseScript, type FileReader } from "./script.ts"

const spec: OptionSpec = {
  flags: "nErz",
  valued: "ef",
  long: { quiet: "n", silent: "n", "regexp-extended": "E", "null-data": "z", expression: "e", file: "f" },
}

/** `sed` on a stream. `sedCommand` adds -i, and the files of -f and of the command `r`. */
export const sed: FilterCommand = (args) => setupOf(args)

function setupOf(args: readonly string[], readFile?: FileReader): FilterSetup | CommandExit {
  const options = parseOptions("sed", args, spec)
  if ("type" in options) return { ...options, code: 1 }
  const { given, has, rest } = options
  const scripts: string[] = []
  for (const [option, value = ""] of given.filter(([name]) => name === "e" || name === "f")) {
    const text = option === "e" ? value : readFile?.(value)
    if (text === undefined) return failed("sed", `couldn't open file ${value}: No such file or directory`, 4)
    scripts.push(text)
  }
  const [script, files] = scripts.length > 0 ? [scripts.join("\n"), rest] : [rest[0], rest.slice(1)]
  if (script === undefined)
    return done(1, "", "Usage: sed [OPTION]... {script-only-if-no-other-script} [input-file]...\n")
  const edits = parseScript(script, has("E") || has("r"), readFile)
  if (typeof edits === "string") return failed("sed", `-e expression #1: ${edits}`)
  const own = filterOf({ edits, quiet: has("n"), terminator: has("z") ? "\0" : "\n" })
  return { filter: has("z") ? withNullTerminatedLines(own) : own, files }
}

/** `sed` as a command on files. With -i, each file is rewritten in place, and -iSUFFIX keeps a copy of the original. */
export const sedCommand: Command = (args, ctx) => {
  const inPlace = args.some((arg) => /^-[nErz]*i/.test(arg) || arg === "--in-place")
  const suffix = args.map((arg) => /^-[nErz]*i(.+)/.exec(arg)?.[1]).find((each) => each !== undefined)
  const plain = args.flatMap((arg) =>
    arg === "--in-place" || arg.startsWith("-i") ? [] : [arg.replace(/^(-[nErz]*)i.*/, "$1")],
  )
  const setup = setupOf(plain, (path) => readOperand(path, ctx))
  if ("type" in setup) return setup
  const run = (files: readonly string[]): CommandExit =>
    commandOfFilter("sed", () => ({ ...setup, files }))([], ctx) as CommandExit
  if (!inPlace) return run(setup.files)
  if (setup.files.length === 0) return failed("sed", "no input files")
  for (const file of setup.files) {
    if (ctx.files.read(file) === undefined)
      return failed("sed", `can't read ${file}: ${whyUnreadable(ctx.files, file)}`, 2)
    const { code, output, errors } = run([file])
    if (errors !== "") return done(code, "", errors)
    const backupProblem = suffix === undefined ? undefined : copyFile(ctx.files, file, file + suffix)
    const problem = backupProblem ?? replaceFile(ctx.files, file, output)
    if (problem !== undefined) return failed("sed", `couldn't open file ${file}: ${problem}`, 4)
    if (code !== 0) return done(code)
  }
  return done(0)
}

function copyFile(files: FileSystem, from: string, to: string): string | undefined {
  const mode = files.permissions?.stat(from)?.mode
  return (
    files.write(to, files.read(from) ?? "") ?? (mode === undefined ? undefined : files.permissions?.setMode(to, mode))
  )
}

/** sed renames a new file over the old one, so a link is replaced and its target stays as it is. */
function replaceFile(files: FileSystem, path: string, text: string): string | undefined {
  if (files.readLink?.(path) === undefined) return files.write(path, text)
  const mode = files.permissions?.stat(path)?.mode
  const problem = files.remove(path) ?? files.write(path, text)
  return problem ?? (mode === undefined ? undefined : files.permissions?.setMode(path, mode))
}
