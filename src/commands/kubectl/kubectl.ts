import { simulatedRelease, type Release } from "../../core/base/release.ts"
import { goQuote } from "../../core/api/go-text.ts"
import { printError, print, type Run } from "../../machine/command-kit/effects.ts"
import { warnOfRecord } from "./change-cause.ts"
import { RequestLog } from "./request-log.ts"
import { Client } from "./client.ts"
import { commonFlags, type Call, type Command } from "./command.ts"
import { commands } from "./commands/index.ts"
import { Discovery } from "./discovery.ts"
import { CommandError, formatFailures, commandError } from "../../machine/command-kit/errors.ts"
import { parseFlags } from "../../machine/command-kit/flags.ts"
import { kustomizationAsFilename } from "./kustomize/command.ts"
import { withOnePrinter, warnOfDeprecatedDryRun } from "./output.ts"
import { connect, unconnected } from "./kubeconfig.ts"
import { printsObjects, type Signature, acceptedFlagsOf, commonFlagsNotSimulated } from "./accepted-flags.ts"
import type { Flags } from "../../machine/options/flags.ts"
import { commandHelp, groupHelp, optionsHelp } from "./help/usage.on-demand.ts"

/** The input of a kubectl invocation: its arguments and standard input. */
export interface KubectlArgs {
  readonly argv: readonly string[]
  readonly stdin?: string
  /** The version that this kubectl reports. Defaults to the Kubernetes release that Orrery simulates. */
  readonly release?: Release
}

/**
 * Runs one command and returns its exit code. It does no I/O itself: it is a generator that yields requests (effects),
 * such as sending an HTTP request or printing, for its caller to perform.
 */
export function* kubectl(args: KubectlArgs): Run<number> {
  try {
    const help = helpFor(args.argv)
    if (help !== undefined) {
      yield* print(help)
      return 0
    }
    const { command, rest } = commandOf(args.argv)
    const call = yield* callOf(args, command, rest)
    yield* command.run(yield* withOnePrinter(call))
    return 0
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    yield* printError(formatFailures(error.failures))
    return error.exit
  }
}

function* callOf(
  { stdin, release = simulatedRelease }: KubectlArgs,
  command: Command,
  rest: readonly string[],
): Run<Call> {
  const { flags, args, dash } = readFlags(command, rest)
  yield* warnOfDeprecatedDryRun(flags)
  yield* warnOfRecord(flags)
  const given = flags.text("namespace")
  // A command's own flags shadow connection flags of the same name, such as `create rolebinding --user`.
  const connection = command.local
    ? unconnected
    : yield* connect(flags.without(...command.flags.map(({ name }) => name)))
  const client = new Client(connection, new RequestLog(flags.int("v", 0), release))
  return {
    command: command.name,
    flags: withFormatInLowerCase(command, kustomizationAsFilename(flags)),
    args,
    dash,
    stdin,
    release,
    discovery: new Discovery(client),
    client,
    namespace: given || connection.namespace,
    enforceNamespace: given !== "",
  }
}

function withFormatInLowerCase(command: Command, flags: Flags): Flags {
  const format = flags.text("output").toLowerCase()
  return printsObjects(command) && ["json", "kyaml", "name", "yaml"].includes(format)
    ? flags.with("output", format)
    : flags
}

function readFlags(command: Signature, rest: readonly string[]): ReturnType<typeof parseFlags> {
  try {
    return parseFlags(rest, acceptedFlagsOf(command))
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    const message = formatFailures(error.failures).trimEnd()
    if (message.endsWith("not simulated")) throw error
    throw commandError(`${message}\nSee '${`kubectl ${command.name}`.trim()} --help' for usage.`)
  }
}

/**
 * Finds the command that the first words name, and returns the remaining arguments. Flags may come before or between
 * those words.
 */
function commandOf(argv: readonly string[]): { readonly command: Command; readonly rest: readonly string[] } {
  const [first = ""] = argv
  // Reject an unknown leading flag, as the real kubectl does, because kubectl cannot tell whether the next word is that
  // flag's value or the name of a plugin.
  if (
    /^--[^=]+$/.test(first) &&
    ![...commonFlags, ...commonFlagsNotSimulated].some(({ name }) => first === `--${name}`)
  )
    throw new CommandError([
      { type: "text", message: `Error: flags cannot be placed before plugin name: ${first}`, bare: true },
    ])
  const places = commandWordPositions(argv)
  const words = places.map((place) => argv[place] as string)
  for (let count = places.length; count > 0; count--) {
    const name = words.slice(0, count).join(" ")
    const command = commands.find((each) => each.name === name || each.aliases?.includes(name))
    if (command) return { command, rest: argv.filter((_, i) => !places.slice(0, count).includes(i)) }
    if (membersOf(name).length === 0) continue
    const other = readFlags({ name, flags: [] }, argv).args.slice(count).join(" ")
    if (other !== "")
      throw commandError(`unknown command ${goQuote(other)}\nSee 'kubectl ${name} -h' for help and examples`)
    throw new CommandError([{ type: "text", message: groupHelp(name, commands), bare: true }])
  }
  if (words.length === 0) readFlags({ name: "", flags: [] }, argv)
  const plugin = words[0] ?? ""
  if (publishedPlugins.includes(plugin))
    throw commandError(
      `${unknownCommand(plugin)}\n${plugin} is a plugin. Published plugins are not simulated, but a script named kubectl-NAME in PATH runs as one.`,
    )
  throw commandError(unknownCommand(words[0] ?? ""))
}

const publishedPlugins: readonly string[] = ["convert", "ctx", "krew", "neat", "ns", "tree"]

/** The help text, if the arguments request help. */
function helpFor(argv: readonly string[]): string | undefined {
  const dash = argv.indexOf("--")
  const given = dash < 0 ? argv : argv.slice(0, dash)
  const hasHelpFlag = given.some((word) => word === "--help" || word === "-h")
  const plain = given.filter((word) => word !== "--help" && word !== "-h")
  const words = commandWordPositions(plain).map((place) => plain[place] as string)
  if (words.length === 0 && plain.length === 0) return groupHelp("", commands)
  if (words[0] === "options" && words.length === 1) return optionsHelp()
  if (!hasHelpFlag && words[0] !== "help") return undefined
  const about = words[0] === "help" ? words.slice(1) : words
  for (let count = about.length; count > 0; count--) {
    const name = about.slice(0, count).join(" ")
    const command = commands.find((each) => each.name === name || each.aliases?.includes(name))
    if (command) return commandHelp(command, commands)
    if (membersOf(name).length > 0) return groupHelp(name, commands)
  }
  return groupHelp("", commands)
}

/** The subcommands of a group. */
const membersOf = (prefix: string): string[] =>
  commands.flatMap(({ name }) => (name.startsWith(`${prefix} `) ? [name.slice(prefix.length + 1)] : []))

/** The global flags that take the next argument as their value. They may appear anywhere. */
const beforeCommand = commonFlags.flatMap(({ name, short, type }) =>
  type === "bool" ? [] : [`--${name}`, ...(short ? [`-${short}`] : [])],
)

/** The positions of the first three arguments that are neither flags nor the values of global flags. */
function commandWordPositions(argv: readonly string[]): number[] {
  const places: number[] = []
  for (let i = 0; i < argv.length && places.length < 3; i++) {
    const word = argv[i] as string
    if (beforeCommand.includes(word)) i++
    else if (!word.startsWith("-")) places.push(i)
  }
  return places
}

function unknownCommand(word: string): string {
  const names = [...new Set(commands.map(({ name }) => name.split(" ")[0] as string))]
  const near = names.filter((name) => distance(word.toLowerCase(), name) <= 2 || name.startsWith(word.toLowerCase()))
  const hint = near.length > 0 ? `\n\nDid you mean this?\n${near.map((name) => `\t${name}\n`).join("")}` : ""
  return `unknown command ${goQuote(word)} for "kubectl"${hint}`
}

/** The Levenshtein distance between two strings. */
function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, i) => i)
  for (let i = 1; i <= a.length; i++) {
    const next = [i]
    for (let j = 1; j <= b.length; j++)
      next.push(
        Math.min(
          (next[j - 1] as number) + 1,
          (row[j] as number) + 1,
          (row[j - 1] as number) + (a[i - 1] === b[j - 1] ? 0 : 1),
        ),
      )
    row = next
  }
  return row[b.length] as number
}

/** Whether the arguments read a manifest from standard input, in any spelling of `-f -`. */
export function readsManifest(args: readonly string[]): boolean {
  return args.some(
    (arg, i) =>
      /^(-f|--filename=?)-$/.test(arg) ||
      /^-f=-$/.test(arg) ||
      (arg === "-" && ["-f", "--filename"].includes(args[i - 1] ?? "")),
  )
}
