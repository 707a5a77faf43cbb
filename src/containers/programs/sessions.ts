import { expandAliases, compile, type Script, type ShellState } from "../../shell/index.ts"
import type { Context } from "../../sim/types.ts"
import type { ProcessConfig } from "./contract.ts"
import { inheritLine } from "./run-input.ts"
import { endRun, routeOutput } from "./run-output.ts"
import { change, wake, type Run, type Runs } from "./run-state.ts"

const shells: readonly string[] = ["sh", "ash", "bash"]

const nameOf = (argv: readonly string[]): string => (argv[0] ?? "").replace(/^.*\//, "")

/** Whether argv starts a shell that reads its commands from stdin. */
export const isSession = (argv: readonly string[]): boolean =>
  shells.includes(nameOf(argv)) && argv.slice(1).every((word) => /^-(?!.*c)|^--login$/.test(word))

/**
 * Advances a shell that reads its commands from stdin. It runs the next line, waits for one, or exits at end of input.
 */
export function nextLine(
  runs: Runs,
  context: Context,
  config: ProcessConfig,
  number: number,
  isPrompted = false,
): void {
  inheritLine(runs, number)
  const run = runs.active.get(number)
  if (!run?.session) return
  if (!isPrompted)
    routeOutput(runs, context, config, number, { fd: 1, text: promptOf(run.session, run.shell, config.env) })
  const line = lineOf(run)
  if (line === null) return endRun(runs, context, config, number, run.shell.code)
  if (line === undefined) return change(runs, number, { needsInput: true })
  const script = compile(expandAliases(line, run.shell.aliases), {
    dialect: nameOf(run.session.argv) === "bash" ? "bash" : "sh",
    pipes: "together",
    jobs: true,
  })
  const shell = { ...run.shell, input: run.shell.input.slice(line.length + 1) }
  if ("error" in script) {
    change(runs, number, { shell: { ...shell, code: 2 } })
    routeOutput(runs, context, config, number, { fd: 2, text: `${script.error}\n` })
    return nextLine(runs, context, config, number)
  }
  change(runs, number, { script: finishesLine(script), shell: { ...shell, at: 0, frames: [], loops: {} } })
  wake(context, number)
}

/** The next line to run. Null at end of input, or undefined if it has not arrived yet. */
function lineOf({ shell: { input, open }, session }: Run): string | null | undefined {
  if (input === "") return open ? undefined : null
  // The input is closed and is not a terminal, so it holds a complete piped script. Run all of it at once, because its
  // commands may span lines.
  if (!open && !session?.tty) return input
  const length = input.indexOf("\n")
  return length < 0 ? (open ? undefined : input) : input.slice(0, length)
}

/** The prompt of an interactive shell. */
function promptOf(
  { argv, tty }: NonNullable<Run["session"]>,
  { directory }: ShellState,
  env: Readonly<Record<string, string>>,
): string {
  if (!tty) return ""
  return nameOf(argv) === "bash"
    ? `root@${env["HOSTNAME"] ?? ""}:${directory === "/root" ? "~" : directory}# `
    : `${directory === "/root" ? "~" : directory} # `
}

/**
 * Appends a no-op step to a line's script. If the shell reaches it, the line finished normally. If not, a command such
 * as `exit` ended the shell.
 */
const finishesLine = (script: Script): Script => [...script, { type: "jump", target: script.length + 1 }]
