import { commonCommands, installedCommands } from "../../shell/commands/index.ts"
import { done, type Done } from "../../shell/commands/contract.ts"
import { builtinNames } from "../../shell/index.ts"
import type { Here, TerminalCommand } from "../machine.ts"
import { quoted } from "../../shell/quote.ts"

/** Shell builtins that are implemented as commands here, and so are not in `builtinNames`. */
const inside: readonly string[] = ["type", "command", "history", "help"]
const builtin: readonly string[] = [...builtinNames, ...inside, "echo", "printf", "test", "[", "true", "false", ":"]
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
const isProgram = (name: string, { machine, context }: Here): boolean =>
  !inside.includes(name) &&
  !machine.isUninstalled?.(name, context) &&
  [commonCommands, installedCommands, machine.commands, machine.programs].some((all) => Object.hasOwn(all, name))

function whatIs(name: string, here: Here): string | undefined {
  const { shell } = here
  if (Object.hasOwn(shell.aliases, name)) return `${name} is aliased to \`${shell.aliases[name]}'`
  if (Object.hasOwn(shell.functions, name)) return `${name} is a function`
  if (keywords.includes(name)) return `${name} is a shell keyword`
  if (builtin.includes(name)) return `${name} is a shell builtin`
  return isProgram(name, here) ? `/usr/bin/${name}` : undefined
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

function named(names: readonly string[], here: Here): Done {
  const found = names.flatMap((name) => {
    const what = whatIs(name, here)
    return what === undefined
      ? []
      : [
          what.startsWith("/")
            ? what
            : Object.hasOwn(here.shell.aliases, name)
              ? `alias ${name}='${here.shell.aliases[name]}'`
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
