import { commonCommands, installedCommands } from "../../shell/commands/index.ts"
import { ownAddress } from "../../net/host-network.ts"
import { done, failed } from "../../shell/commands/contract.ts"
import { hostnameOf, unameOf } from "../../shell/commands/system.ts"
import { processCommandNames } from "../../processes/run.ts"
import { findScript, lookupCommands, unsimulatedBuiltins } from "../../shell/commands/lookup.ts"
import { realPrograms } from "../../shell/commands/system-programs.on-demand.ts"
import { scp } from "../network/scp.ts"
import { sudoWith } from "./sudo.ts"
import { builtinNames } from "../../shell/index.ts"
import type { TerminalCommandContext, Machine, TerminalCommand, TerminalCommandResult } from "../machine.ts"
import { helpWith, history } from "./help.ts"
import { watch } from "./watch.ts"
import { shuf } from "../../shell/commands/text.ts"
import { truncate } from "../../shell/commands/fallocate.ts"
import { envCannotRun, interpreterOf } from "../../shell/commands/shebang.ts"
import { withoutOptions } from "../../shell/commands/options.ts"
import { openssl } from "./openssl.on-demand.ts"
import { isExamHost, shownHostName } from "../logins.ts"

/** Vim's options that take the next argument as their value. */
const editorOptionsWithValue = new Set(["-c", "--cmd", "-S", "-u"])

/** Every editor command opens the built-in editor on its first file, and reports the other arguments as ignored. */
const edit: TerminalCommand = (args) => {
  const at = args.findIndex((arg, i) => !/^[-+]/.test(arg) && !editorOptionsWithValue.has(args[i - 1] ?? ""))
  const path = args[at]
  if (path === undefined)
    return failed("edit", `specify a file to edit${args.length > 0 ? "; options are not simulated" : ""}`)
  return { type: "edit", path, ignored: args.filter((arg, i) => i !== at && arg !== "--") }
}

/**
 * Bash's `complete`. Completion for kubectl and its aliases is always on, so a call that registers `__start_kubectl`
 * succeeds and does nothing. Other completions are not simulated.
 */
const complete: TerminalCommand = (args) =>
  args.includes("__start_kubectl")
    ? done(0)
    : failed("complete", "custom completions are not simulated: Tab completion is built in")

const clear = (name: string): TerminalCommand => withoutOptions(name, () => ({ type: "clear" }))

/** The commands that every machine's terminal has, besides the common shell commands. */
const terminalCommands: Readonly<Record<string, TerminalCommand>> = {
  ...lookupCommands(isProgram),
  ...installedCommands,
  vi: edit,
  vim: edit,
  nano: edit,
  emacs: edit,
  code: edit,
  edit,
  clear: clear("clear"),
  reset: clear("reset"),
  complete,
  openssl,
  scp,
  shuf,
  sudo: sudoWith(isUnknown),
  truncate,
  watch,
  history,
  help: withoutOptions("help", (args, here) => helpWith(programNames)(args, here)),
  hostname: (args, here) => hostnameOf(shownHostName(here.context), ownAddress(here.context))(args, here),
  uname: (args, here) => unameOf(shownHostName(here.context))(args, here),
}

const securityTools =
  `aa-complain aa-disable aa-enforce aa-status apparmor_parser apparmor_status bom cosign falco grype
  kube-bench kube-hunter kube-linter kubescape kubesec runsc strace syft sysdig trivy`.split(/\s+/)

/** Commands of bash or a regular Linux system that are not simulated, with their error messages. */
const unsimulatedCommands: Readonly<Record<string, string>> = {
  "!!": "not simulated: press the Up arrow key",
  ...Object.fromEntries(
    securityTools.map((name) => [
      name,
      "not simulated: Orrery has no security scanners, agents or sandboxed runtimes, and no AppArmor",
    ]),
  ),
  bg: "not simulated: end the command with & to run it in the background",
}

const isOnRealMachine = (name: string): boolean => !name.includes("/") && realPrograms("server").includes(name)

/** The names of a machine's commands, for completion. */
export const programNames = ({ commands, programs }: Machine): readonly string[] =>
  [
    ...new Set([
      ...builtinNames,
      ...processCommandNames,
      ...[commonCommands, terminalCommands, commands, programs].flatMap((all) => Object.keys(all)),
    ]),
  ]
    .filter((name) => /^[a-z]\S*$/.test(name))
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
    ownIn(ctx.machine.commands, name) ??
    ownIn(terminalCommands, name) ??
    ownIn(commonCommands, name) ??
    (name in unsimulatedCommands ? undefined : ownIn(unsimulatedBuiltins, name))
  if (command) return command(args, ctx)
  const installed = name.includes("/") ? undefined : findScript(name, ctx)
  if (installed) return runScript(installed.text, [installed.path, ...args])
  const why = hintOn(name, ctx) ?? (isOnRealMachine(name) ? "not simulated" : undefined)
  if (why !== undefined) return done(127, "", `bash: ${name}: ${why}\n`)
  if (!name.includes("/")) return undefined
  const text = ctx.files.read(name)
  if (text === undefined)
    return done(
      ctx.files.isDirectory(name) ? 126 : 127,
      "",
      `bash: ${name}: ${ctx.files.isDirectory(name) ? "Is a directory" : "No such file or directory"}\n`,
    )
  if (ctx.files.permissions?.allows(name, "execute") === false)
    return done(126, "", `bash: ${name}: Permission denied\n`)
  return runScript(text, [name, ...args])
}

/** Why a command that people expect is missing here, or what to use instead. */
const hintOn = (name: string, { context, machine }: TerminalCommandContext): string | undefined =>
  ownIn((isExamHost(context) && machine.absentInExam) || machine.absent, name) ?? ownIn(unsimulatedCommands, name)

/** Whether a new shell would have nothing to say about a name but "command not found". */
function isUnknown(name: string, ctx: TerminalCommandContext): boolean {
  const isOfShell = builtinNames.includes(name) || processCommandNames.includes(name)
  return !isOfShell && !isProgram(name, ctx) && !findScript(name, ctx) && hintOn(name, ctx) === undefined
}

function runScript(text: string, parameters: readonly string[]): TerminalCommandResult {
  const { name, viaEnv } = interpreterOf(text)
  if (!name.endsWith("\r")) return { type: "script", text, parameters }
  return viaEnv
    ? envCannotRun(name, false)
    : failed(`bash: ${parameters[0]}`, "cannot execute: required file not found", 127)
}

/** Whether a command needs all of its input before it starts. */
export const readsAll = ([name = "", ...args]: readonly string[], { programs }: Machine): boolean =>
  ownIn(programs, name)?.readsAll?.(args) ?? false

/** Whether the machine has a program of that name, even if it is not simulated. */
function isProgram(name: string, { machine, context }: TerminalCommandContext): boolean {
  const all = [commonCommands, terminalCommands, machine.commands, machine.programs]
  return (
    !machine.isUninstalled?.(name, context) &&
    (all.some((commands) => Object.hasOwn(commands, name)) || isOnRealMachine(name))
  )
}
