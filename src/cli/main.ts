import { orreryVersion } from "../core/base/orrery-version.ts"
import { provideQuickJs } from "../machine/javascript/binary.ts"
import type { Command } from "./command.ts"
import { reportingErrors } from "./errors.ts"
import { exitOnClosedPipe, stopWithNpm } from "./process-events.ts"
import { readQuickJs } from "./quickjs.ts"

/** The subcommands. Each is loaded on demand, so that kubectl starts without loading the simulator. */
const commands: ReadonlyMap<string, () => Promise<Command>> = new Map([
  ["start", async () => (await import("./commands/start.ts")).startCommand],
  ["build", async () => (await import("./commands/build.ts")).buildCommand],
  ["course", async () => (await import("./commands/course.ts")).courseCommand],
  ["grade", async () => (await import("./commands/grade.ts")).gradeCommand],
  ["incident", async () => (await import("./commands/incident.ts")).incidentCommand],
  ["kubectl", async () => (await import("./commands/kubectl.ts")).kubectlCommand],
  ["lesson", async () => (await import("./commands/lesson.ts")).lessonCommand],
  ["replay", async () => (await import("./commands/replay.ts")).replayCommand],
  ["scenario", async () => (await import("./commands/scenario.ts")).scenarioCommand],
  ["serve", async () => (await import("./commands/serve.ts")).serveCommand],
  ["swarm", async () => (await import("./commands/swarm.ts")).swarmCommand],
  ["tasks", async () => (await import("./commands/tasks.ts")).tasksCommand],
  ["test", async () => (await import("./commands/test.ts")).testCommand],
  ["why", async () => (await import("./commands/why.ts")).whyCommand],
])

provideQuickJs(readQuickJs)
exitOnClosedPipe()
stopWithNpm()
// No top-level await: in the bundle, a command's chunk may import from this module and would wait for it forever.
void main(process.argv.slice(2)).then((code) => (process.exitCode = code))

async function main(args: readonly string[]): Promise<number> {
  const [name = "start", ...rest] = args
  if (name === "--version" || name === "-v") return print(orreryVersion)
  if (name === "help" && rest.length > 0) return main([...rest, "--help"])
  if (name === "help" || isHelpFlag(name)) return print(await usage())
  if (name.startsWith("-")) return main(["start", ...args])
  const command = await commands.get(name)?.()
  if (!command) {
    console.error(`orrery: unknown command ${JSON.stringify(name)}\n\n${await usage()}`)
    return 2
  }
  // kubectl has its own help for each subcommand.
  if (name !== "kubectl" && rest.some(isHelpFlag)) return print(`${command.summary}\n\n${command.help ?? ""}`.trimEnd())
  return reportingErrors(name, () => command.run(rest))
}

function isHelpFlag(arg: string): boolean {
  return arg === "--help" || arg === "-h"
}

async function usage(): Promise<string> {
  const all = await Promise.all([...commands.values()].map((load) => load()))
  return `Orrery is a Kubernetes simulator for learning and teaching.

Usage: orrery [--port PORT] [--host [ADDRESS]]
       orrery COMMAND [FLAGS]

Commands:
${all.map(({ name, summary }) => `  ${name.padEnd(10)} ${summary}`).join("\n")}

Run "orrery COMMAND --help" for a command's flags, or "orrery --version" for the version.`
}

function print(text: string): number {
  console.log(text)
  return 0
}
