import { commonCommands, installedCommands } from "../../shell/commands/index.ts"
import { done, type CommandResult } from "../../shell/commands/contract.ts"
import { builtinNames } from "../../shell/index.ts"
import type { TerminalCommandContext, TerminalCommand } from "../machine.ts"
import { quoted } from "../../shell/quote.ts"

/** Shell builtins that are implemented as commands here, and so are not in `builtinNames`. */
const extraBuiltins: readonly string[] = ["type", "command", "history", "help"]
const builtin: readonly string[] = [
  ...builtinNames,
  ...extraBuiltins,
  "echo",
  "printf",
  "test",
  "[",
  "true",
  "false",
  ":",
]
const keywords: readonly string[] = [
  "if",
  "for",
  "while",
  "case",
  "do",
  "done",
  "then",
  "fi",
  "until",
  "in",
  "function",
]

/** Whether an executable of that name exists. */
const isProgram = (name: string, { machine, context }: TerminalCommandContext): boolean =>
  !extraBuiltins.includes(name) &&
  !machine.isUninstalled?.(name, context) &&
  [commonCommands, installedCommands, machine.commands, machine.programs].some((all) => Object.hasOwn(all, name))

function whatIs(name: string, ctx: TerminalCommandContext): string | undefined {
  const { shell } = ctx
  if (Object.hasOwn(shell.aliases, name)) return `${name} is aliased to \`${shell.aliases[name]}'`
  if (Object.hasOwn(shell.functions, name)) return `${name} is a function`
  if (keywords.includes(name)) return `${name} is a shell keyword`
  if (builtin.includes(name)) return `${name} is a shell builtin`
  return isProgram(name, ctx) ? `/usr/bin/${name}` : undefined
}

const type: TerminalCommand = (names, here) => {
  const found = names.map((name) => [name, whatIs(name, here)] as const)
  const missing = found.flatMap(([name, what]) => (what === undefined ? [`bash: type: ${name}: not found\n`] : []))
  return done(
    missing.length > 0 ? 1 : 0,
    found
      .flatMap(([name, what]) =>
        what === undefined ? [] : [`${what.startsWith("/") ? `${name} is ${what}` : what}\n`],
      )
      .join(""),
    missing.join(""),
  )
}

function named(names: readonly string[], ctx: TerminalCommandContext): CommandResult {
  const found = names.flatMap((name) => {
    const what = whatIs(name, ctx)
    return what === undefined
      ? []
      : [
          what.startsWith("/")
            ? what
            : Object.hasOwn(ctx.shell.aliases, name)
              ? `alias ${name}='${ctx.shell.aliases[name]}'`
              : name,
        ]
  })
  return done(found.length === names.length ? 0 : 1, found.map((each) => `${each}\n`).join(""))
}

/** `type`, `which` and `command`, which report what a name refers to. */
export const lookups: Readonly<Record<string, TerminalCommand>> = {
  type,
  which: (names, here) => {
    const found = names.filter((name) => isProgram(name, here))
    return done(found.length === names.length ? 0 : 1, found.map((name) => `/usr/bin/${name}\n`).join(""))
  },
  command: (args, here) =>
    args[0] === "-v" ? named(args.slice(1), here) : { type: "script", text: quoted(args), parameters: ["bash"] },
}
