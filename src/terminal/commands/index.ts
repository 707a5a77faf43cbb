import { commonCommands, filters, installedCommands } from "../../shell/commands/index.ts"
import { ownAddress } from "../../net/host-network.ts"
import { done, failed } from "../../shell/commands/contract.ts"
import { hostnameOf, unameOf } from "../../shell/commands/system.ts"
import { parseTee } from "../../shell/commands/tee.ts"
import { jobCommands } from "../job-control.ts"
import { scp } from "../network/ssh.ts"
import { sudo } from "./sudo.ts"
import { builtinNames } from "../../shell/index.ts"
import type { TerminalCommandContext, Machine, TerminalCommand, TerminalCommandResult } from "../machine.ts"
import { helpWith, history } from "./help.ts"
import { lookups } from "./lookup.ts"
import { openssl, opensslReadsInput } from "./openssl.ts"
import { watch } from "./watch.ts"

/** Every editor command opens the built-in editor. */
const edit: TerminalCommand = (args) => {
  const [path] = args.filter((arg) => !/^[-+]/.test(arg))
  return path === undefined ? failed("edit", "specify a file to edit") : { type: "edit", path }
}

/**
 * Bash's `complete`. Completion for kubectl and its aliases is always on, so a call that registers `__start_kubectl`
 * succeeds and does nothing. Other completions are not simulated.
 */
const complete: TerminalCommand = (args) =>
  args.includes("__start_kubectl")
    ? done(0)
    : failed("complete", "custom completions are not simulated: Tab completion is built in")

/** The commands that every machine's terminal has, besides the common shell commands. */
const terminalCommands: Readonly<Record<string, TerminalCommand>> = {
  ...lookups,
  ...installedCommands,
  vi: edit,
  vim: edit,
  nano: edit,
  emacs: edit,
  code: edit,
  edit,
  clear: () => ({ type: "clear" }),
  reset: () => ({ type: "clear" }),
  tee: (args) => {
    const parsed = parseTee(args)
    return "type" in parsed ? parsed : { type: "tee", ...parsed }
  },
  complete,
  openssl,
  scp,
  sudo,
  watch,
  history,
  help: (args, here) => helpWith(programNames)(args, here),
  hostname: (args, here) => hostnameOf(here.context.hostName, ownAddress(here.context))(args, here),
  uname: (args, here) => unameOf(here.context.hostName)(args, here),
}

/** Commands of bash or a regular Linux system that are not simulated, with their error messages. */
const unsimulatedCommands: Readonly<Record<string, string>> = {
  "!!": "not simulated: press the Up arrow key",
  bg: "not simulated: end the command with & to run it in the background",
  ...Object.fromEntries(
    "cmp comm dd df disown du file getopts gunzip gzip let mapfile od popd pushd readlink shopt shuf tree typeset ulimit umask unzip xxd zip"
      .split(" ")
      .map((name) => [name, "not simulated"]),
  ),
}

/** The names of a machine's commands, for completion. */
export const programNames = ({ commands, programs }: Machine): readonly string[] =>
  [
    ...new Set([
      ...builtinNames,
      ...jobCommands,
      ...[commonCommands, terminalCommands, commands, programs].flatMap((all) => Object.keys(all)),
    ]),
  ]
    .filter((name) => /^[a-z]/.test(name))
    .toSorted()

const ownIn = <T>(all: Readonly<Record<string, T>>, name: string): T | undefined =>
  Object.hasOwn(all, name) ? all[name] : undefined

/** Strips a system bin directory from the command name. */
export const withoutSystemPath = ([name = "", ...args]: readonly string[]): readonly string[] => [
  name.replace(/^\/(?:usr\/)?s?bin\/(?=[^/]+$)/, ""),
  ...args,
]

/** Runs a command. Returns undefined if there is no such command. */
export function runCommand(
  [name = "", ...args]: readonly string[],
  ctx: TerminalCommandContext,
): TerminalCommandResult | undefined {
  const command: TerminalCommand | undefined =
    ownIn(ctx.machine.commands, name) ?? ownIn(terminalCommands, name) ?? ownIn(commonCommands, name)
  if (command) return command(args, ctx)
  const why = ownIn(ctx.machine.absent, name) ?? ownIn(unsimulatedCommands, name)
  if (why !== undefined) return done(127, "", `bash: ${name}: ${why}\n`)
  const installed = ctx.files.read(`/usr/local/bin/${name}`)
  if (!name.includes("/"))
    return installed === undefined ? undefined : { type: "script", text: installed, parameters: [name, ...args] }
  const text = ctx.files.read(name)
  if (text === undefined)
    return done(
      ctx.files.isDirectory(name) ? 126 : 127,
      "",
      `bash: ${name}: ${ctx.files.isDirectory(name) ? "Is a directory" : "No such file or directory"}\n`,
    )
  return { type: "script", text, parameters: [name, ...args] }
}

/** Whether a command filters its standard input line by line. */
export function readsByLine([name = "", ...args]: readonly string[]): boolean {
  const reading = ownIn(filters, name)?.(args, { dialect: "bash" })
  return (
    reading !== undefined &&
    !("type" in reading) &&
    reading.files.every((file) => file === "-") &&
    reading.files.length < 2
  )
}

/** Whether a command needs all of its input before it starts. */
export const readsAll = ([name = "", ...args]: readonly string[], { programs }: Machine): boolean =>
  (name === "openssl" && opensslReadsInput(args)) || (ownIn(programs, name)?.readsAll?.(args) ?? false)
