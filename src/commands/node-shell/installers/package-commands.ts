// The commands with which labs install a tool from a package repository. apt-get itself is in ../packages.
import { done, failed } from "../../../machine/shell/commands/contract.ts"
import { withOptions } from "../../../machine/shell/commands/options.ts"
import { errnoText, readOperand } from "../../../machine/shell/commands/paths.ts"
import type { Machine, TerminalCommand, TerminalCommandContext } from "../../../machine/terminal/machine.ts"
import { isToolPackage } from "./tools.ts"

const snap: TerminalCommand = withOptions(
  "snap",
  { noEffect: { long: { classic: "", stable: "", edge: "", channel: "=" } } },
  ({ rest: [verb, ...names] }) =>
    verb === "install" && names.length > 0 && names.every(isToolPackage)
      ? done(0, "", names.map((name) => `snap "${name}" is already installed, see 'snap help refresh'\n`).join(""))
      : failed("snap", "not simulated, except to install a tool that this machine already has", 127),
)

/** Nothing reads a keyring, so converting a key only copies it. */
const gpg: TerminalCommand = withOptions(
  "gpg",
  { valued: "o", long: { dearmor: "", output: "o" }, noEffect: { long: { yes: "", batch: "", "no-tty": "" } } },
  ({ has, value, rest: [file = "-"] }, ctx: TerminalCommandContext) => {
    if (!has("dearmor")) return failed("gpg", "only --dearmor is simulated", 127)
    const key = readOperand(file, ctx)
    if (key === undefined) return failed("gpg", `can't open '${file}': No such file or directory`, 2)
    const target = value("o")
    if (target === undefined) return done(0, key)
    const problem = ctx.files.write(target, key)
    return problem ? failed("gpg", `can't create '${target}': ${errnoText(problem)}`, 2) : done(0)
  },
)

const aptKey: TerminalCommand = ([verb, file, extra], ctx) => {
  if (verb !== "add" || file === undefined || extra !== undefined)
    return failed("apt-key", "only add FILE is simulated", 127)
  return readOperand(file, ctx) ? done(0, "OK\n") : failed("gpg", "no valid OpenPGP data found.", 2)
}

export const packageCommands: Machine["commands"] = { snap, gpg, "apt-key": aptKey }
