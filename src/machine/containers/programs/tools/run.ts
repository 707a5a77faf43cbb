// Runs an image's tool as the foreground command of a process.
import { baseName } from "../../../../core/base/base-name.ts"
import { deepFreeze } from "../../../../core/base/freeze.ts"
import type { Micros } from "../../../../core/base/time.ts"
import { wake } from "../../../processes/host.ts"
import { takeInput } from "../../../processes/input.ts"
import { completeCommand, writeCommandOutput, writesSessionOutput } from "../../../processes/lifecycle.ts"
import { commandOf, programStateOf, update } from "../../../processes/table.ts"
import { done, type CommandExit } from "../../../shell/commands/contract.ts"
import type { CommandRequest } from "../../../shell/index.ts"
import { containerClock } from "../../impairments.ts"
import type { CallResult } from "../calls.ts"
import { filesOf } from "../contract.ts"
import { withWorkingDirectory } from "../../../shell/working-directory.ts"
import { withInstalledPrograms } from "../packages/database.ts"
import { beginRequest } from "../requests.ts"
import { hasTty, isLast, type ContainerHost } from "../process-table.ts"
import { isUnattended, note, recordGap, standInHeader } from "../stand-in/gaps.ts"
import { skipBuildTool } from "../stand-in/interpreters.ts"
import { notSimulated } from "./listed.ts"
import type { Effect, Tool } from "./tool.ts"
import { systemViewOf } from "../system-view.ts"
import { loadTool } from "./tools.on-demand.ts"

/** Each resumption replays the effects before it, so their number is limited. */
const effectsMax = 3_000

/** The results of the effects that a tool has requested so far, and input that it has taken but not yet read as a line. */
interface Progress {
  readonly results: readonly unknown[]
  readonly input: string
}

const progressOf = ({ table }: ContainerHost, id: number): Progress | undefined =>
  programStateOf(table, id) as Progress | undefined

const saveProgress = ({ table }: ContainerHost, id: number, state: Progress): void =>
  update(table, id, { activity: { type: "program", state } })

/** Starts or resumes a listed executable. Undefined while it waits, or if it replaces the container's process. */
export function runTool(host: ContainerHost, id: number): CommandExit | undefined {
  const command = commandOf(host.table, id)
  if (!command) return undefined
  const [file = ""] = command.argv
  const tool = loadTool(baseName(file))
  const outcome = tool ? advance(host, id, command, tool) : "serve"
  if (outcome !== "serve") return outcome
  if (host.config.isBuildStep)
    return skipBuildTool(host, command.argv, host.table.active.get(id)?.shell.directory ?? "/")
  if (!isLast(host.table, id)) return notSimulated(file)
  host.table.pendingExec = { process: id, argv: command.argv, env: command.variables }
  return undefined
}

/** Resumes a tool after a sleep, when input has arrived, or with the result of its call. */
export function resumeTool(host: ContainerHost, id: number, result?: CallResult): void {
  const progress = progressOf(host, id)
  if (!progress) return
  if (result?.type === "done" && result.response?.type === "http" && result.response.headers?.[standInHeader])
    return completeCommand(host, id, afterReachingStandIn(host, id, result.response.body))
  if (result) {
    saveProgress(host, id, { ...progress, results: [...progress.results, result] })
    return wake(host, id)
  }
  const outcome = runTool(host, id)
  if (outcome) completeCommand(host, id, outcome)
}

/** A client whose server is a placeholder. A script that waits for that server must be able to go on. */
function afterReachingStandIn(host: ContainerHost, id: number, reply: string): CommandExit {
  const session = host.table.active.get(id)?.session ?? ""
  const text = `${baseName(commandOf(host.table, id)?.argv[0] ?? "")}: ${reply.trimEnd()}`
  if (!isUnattended(host, session)) return done(1, "", `${text}\n`)
  recordGap(host, session, "other")
  note(host, `${text}. The command is assumed to succeed`)
  return done(0)
}

function advance(
  host: ContainerHost,
  id: number,
  { argv, variables }: CommandRequest,
  tool: Tool,
): CommandExit | "serve" | undefined {
  const known = progressOf(host, id)
  const progress = { results: [...(known?.results ?? [])], input: known?.input ?? "" }
  const [file = "", ...args] = argv
  const tty = hasTty(host, id) && writesSessionOutput(host.table, id)
  const running = tool({
    file,
    args,
    env: variables,
    tty,
    process: withInstalledPrograms(host.config, host.context.disk),
  })
  let step = running.next()
  for (const result of progress.results) step = running.next(result)
  while (!step.done) {
    if (progress.results.length >= effectsMax) return done(1, "", `${file}: a session this long is not simulated\n`)
    const effect = step.value
    const result = perform(host, id, effect, progress)
    // A failed write ends the command.
    if (!commandOf(host.table, id)) return undefined
    if (result) progress.results.push(deepFreeze(result.value))
    if (effect.type === "sleep") wake(host, id, effect.micros)
    if (!result || effect.type === "sleep") {
      saveProgress(host, id, progress)
      return undefined
    }
    step = running.next(result.value)
  }
  return step.value === "serve" ? "serve" : done(step.value)
}

/** Undefined if the result comes later. */
function perform(
  host: ContainerHost,
  id: number,
  effect: Effect,
  progress: { input: string },
): { readonly value: unknown } | undefined {
  const { table, context, config } = host
  switch (effect.type) {
    case "print":
      writeCommandOutput(host, id, { fd: effect.fd, text: effect.text })
      return { value: null }
    case "files": {
      const directory = table.active.get(id)?.shell.directory ?? "/"
      return { value: effect.use(withWorkingDirectory(filesOf(context, config), directory)) }
    }
    case "sleep":
      return { value: null }
    case "clock":
      return { value: containerClock(context, config.container) }
    case "signal":
      context.send(context.self, 0, (context.now + 1) as Micros, { type: `signal/${effect.signal}` })
      return { value: null }
    case "line":
      return nextLine(host, id, progress)
    case "processes":
      return {
        value: systemViewOf(host, id)
          .processes()
          .map(({ pid, argv }) => ({ pid, argv })),
      }
    case "resolve":
    case "call": {
      const next = beginRequest(context, config, id, effect)
      if ("code" in next) return { value: next.called }
      table.requests.set(id, next)
      return undefined
    }
  }
}

function nextLine(
  host: ContainerHost,
  id: number,
  progress: { input: string },
): { readonly value: unknown } | undefined {
  while (!progress.input.includes("\n")) {
    const more = takeInput(host, id)
    if (more === null) break
    if (more === undefined) return undefined
    progress.input += more
  }
  const [line = "", ...rest] = progress.input.split("\n")
  const value = progress.input === "" ? null : line
  progress.input = rest.join("\n")
  return { value }
}
