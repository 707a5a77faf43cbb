// The command line of `node`.
import { done, type CommandContext, type CommandExit } from "../../../shell/commands/contract.ts"
import type { StartResident } from "../../../terminal/resident.ts"

export interface NodeLaunch {
  readonly program: { readonly file: string } | { readonly text: string; readonly name: string; readonly prints?: true }
  readonly args: readonly string[]
  readonly env: Readonly<Record<string, string>>
  readonly directory: string
  readonly version: string
}

const laptopVersion = "24.15.0"
/** Options that change nothing here. */
const harmless = /^--(no-warnings|no-deprecation|enable-source-maps|trace-warnings|trace-uncaught|input-type=module)$/
const badOption = 9

export const noRepl = done(1, "", "node: the REPL is not simulated: run a file, or use node -e CODE\n")

export function nodeCommand(
  words: readonly string[],
  ctx: CommandContext & { readonly isTyped?: boolean },
): CommandExit | StartResident {
  const { env, directory } = ctx
  const version = env["NODE_VERSION"] ?? laptopVersion
  const start = (program: NodeLaunch["program"], args: readonly string[]): StartResident => ({
    type: "resident",
    launch: { program, args, env, directory, version } satisfies NodeLaunch,
  })
  const [first = "-", ...rest] = words
  if (harmless.test(first)) return nodeCommand(rest, ctx)
  if (first === "-v" || first === "--version") return done(0, `v${version}\n`)
  if (first === "-h" || first === "--help") return done(0, "Usage: node [-e CODE | -p CODE | FILE | -] [ARGUMENT...]\n")
  if (words.length === 0 && ctx.isTyped) return noRepl
  if (first === "-") return ctx.input === "" ? done(0) : start({ text: ctx.input, name: "[stdin]" }, rest)
  if (!first.startsWith("-")) return start({ file: first }, rest)
  if (!/^(-e|-p|-pe|--eval|--print)$/.test(first))
    return done(badOption, "", `node: the option ${first} is not simulated\n`)
  const [text, ...args] = rest
  if (text === undefined) return done(badOption, "", `node: ${first} requires an argument\n`)
  return start({ text, name: "[eval]", ...(/^--?p/.test(first) ? { prints: true } : {}) }, args)
}
