import { done, type CommandResult } from "../../shell/commands/contract.ts"
import { launch } from "../../shell/commands/launchers.ts"
import { withOptions } from "../../shell/commands/options.ts"
import { quoted } from "../../shell/index.ts"
import { isUnprivileged } from "../../shell/permissions.ts"
import { loginShell } from "../logins.ts"
import type { TerminalCommand, TerminalCommandContext } from "../machine.ts"

/** The commands that people give sudo to get a root shell. */
const rootShells = /^(su( -| root| - root)?|(\/bin\/)?(ba)?sh)$/

/** Only a shell has these, and sudo starts a program. */
const shellBuiltins: ReadonlySet<string> = new Set(["cd", "export", "alias", "source", ".", "unset", "history"])

const adviceOnCd = [
  '"cd" is a shell built-in command, it cannot be run directly.',
  "the -s option may be used to run a privileged shell.",
  "the -D option may be used to run a command in a specific directory.",
]

function notFound(program: string): CommandResult {
  const lines = [`${program}: command not found`, ...(program === "cd" ? adviceOnCd : [])]
  return done(1, "", lines.map((line) => `sudo: ${line}\n`).join(""))
}

/** Runs a command as root. It asks for no password. `isUnknown` says that the machine has no program of a name. */
export const sudoWith = (isUnknown: (name: string, here: TerminalCommandContext) => boolean): TerminalCommand =>
  withOptions(
    "sudo",
    { flags: "isE", noEffect: { flags: "n" }, leading: true },
    ({ has, rest }, here: TerminalCommandContext) => {
      const user = here.env["USER"] ?? ""
      const [isLogin, usesShell, keepsVariables] = [has("i"), has("s"), has("E")]
      const wantsShell = rest.length === 0 ? isLogin || usesShell : rootShells.test(rest.join(" "))
      if (!wantsShell && rest.length === 0) return done(1, "", "usage: sudo COMMAND\n")
      const program = rest.find((word) => !word.includes("=")) ?? ""
      // With -i or -s, a shell looks for the command. The shell also resolves a path, and knows the system's directories.
      const isLookedUp = !isLogin && !usesShell && !wantsShell && /^[^/]+$/.test(program)
      if (isLookedUp && (shellBuiltins.has(program) || isUnknown(program, here))) return notFound(program)
      if (isUnprivileged(here)) return becomeRoot({ command: rest, wantsShell, isLogin, keepsVariables }, here)
      const runsPipedScript = !here.hasTerminal && program.endsWith("sh")
      if (wantsShell && !runsPipedScript)
        return user === "root"
          ? done(0)
          : done(1, "", "sudo: a root shell on the laptop is not simulated: use sudo COMMAND\n")
      // For the machine's own user, the environment is kept.
      return {
        ...launch(`env ${quoted(rest)}`, here),
        variables: { ...here.env, USER: "root", LOGNAME: "root", SUDO_USER: user },
        login: { uid: 0 },
      }
    },
  )

interface Request {
  readonly command: readonly string[]
  readonly wantsShell: boolean
  readonly isLogin: boolean
  readonly keepsVariables: boolean
}

/** As Debian's sudo does, it resets the environment unless -E is given. A login also starts in root's home. */
function becomeRoot(request: Request, here: TerminalCommandContext): CommandResult {
  const { command, wantsShell, keepsVariables } = request
  const root = loginShell(here, "root")
  const isLogin = request.isLogin || (wantsShell && command.includes("-"))
  const directory = isLogin ? root.directory : here.directory
  const kept = keepsVariables ? { ...here.env, USER: "root", LOGNAME: "root" } : root.variables
  const variables = { ...kept, PWD: directory, SUDO_USER: here.env["USER"] ?? "" }
  if (!wantsShell) return { ...launch(`env ${quoted(command)}`, here), variables, login: { uid: 0, directory } }
  return {
    ...launch("", here),
    variables,
    login: { uid: 0, directory, aliases: { ...root.aliases, logout: "exit" } },
    interactive: here.hasTerminal ? "tty" : "pipe",
  }
}
