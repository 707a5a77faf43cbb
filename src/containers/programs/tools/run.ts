// Runs an image's tool as a command of a run.
import { deepFreeze } from "../../../base/freeze.ts"
import type { Micros } from "../../../base/time.ts"
import { done, type CommandExit } from "../../../shell/commands/contract.ts"
import type { CommandRequest } from "../../../shell/index.ts"
import type { Context } from "../../../sim/types.ts"
import { withWorkingDirectory } from "../../files/working-directory.ts"
import type { CallResult } from "../calls.ts"
import { filesOf, type ProcessConfig } from "../contract.ts"
import { beginRequest } from "../requests.ts"
import { takeInput } from "../run-input.ts"
import { writeCommandOutput } from "../run-output.ts"
import { change, isLast, wake, type Runs } from "../run-state.ts"
import { tools } from "./index.ts"
import { baseName, notSimulated } from "./listed.ts"
import type { Effect, Process, Tool } from "./tool.ts"

/** Each resumption replays the effects before it, so their number is limited. */
const effectsMax = 3_000

interface Place {
  readonly runs: Runs
  readonly context: Context
  readonly config: ProcessConfig
  readonly number: number
  readonly wants: CommandRequest
}

/** Starts or resumes a listed executable. Undefined while it waits, or if it replaces the container's process. */
export function runTool(place: Place): CommandExit | undefined {
  const { runs, number, wants } = place
  const [file = ""] = wants.argv
  const tool = Object.hasOwn(tools, baseName(file)) ? tools[baseName(file)] : undefined
  const outcome = tool ? advance(place, tool) : "serve"
  if (outcome !== "serve") return outcome
  if (!isLast(runs, number)) return notSimulated(file)
  runs.pendingExec = { run: number, argv: wants.argv, env: wants.variables }
  return undefined
}

/** Resumes a tool with the result of its call. */
export function resumeTool(runs: Runs, context: Context, number: number, result: CallResult): void {
  const waits = runs.active.get(number)?.waits
  if (waits?.type !== "command") return
  const { results, input } = waits.progress ?? { results: [], input: "" }
  change(runs, number, { waits: { ...waits, progress: { results: [...results, result], input } } })
  wake(context, number, 1, waits.argv)
}

function advance(place: Place, tool: Tool): CommandExit | "serve" | undefined {
  const { runs, context, config, number, wants } = place
  const waits = runs.active.get(number)?.waits
  const known = waits?.type === "command" ? waits.progress : undefined
  const progress = { results: [...(known?.results ?? [])], input: known?.input ?? wants.input ?? "" }
  const [file = "", ...args] = wants.argv
  const running = tool({ file, args, env: wants.variables, tty: isTerminal(place), process: config })
  let step = running.next()
  for (const result of progress.results) step = running.next(result)
  while (!step.done) {
    if (progress.results.length >= effectsMax) return done(1, "", `${file}: a session this long is not simulated\n`)
    const effect = step.value
    const result = perform(place, effect, progress)
    if (result) progress.results.push(deepFreeze(result.value))
    if (effect.type === "sleep") wake(context, number, effect.micros, wants.argv)
    // Printing to a closed pipe ends the run.
    if (!result || effect.type === "sleep" || !runs.active.has(number)) {
      change(runs, number, { waits: { ...wants, progress } })
      return undefined
    }
    step = running.next(result.value)
  }
  return step.value === "serve" ? "serve" : done(step.value)
}

/** Undefined if the result comes later. */
function perform(place: Place, effect: Effect, progress: { input: string }): { readonly value: unknown } | undefined {
  const { runs, context, config, number } = place
  switch (effect.type) {
    case "print":
      writeCommandOutput(runs, context, config, number, { fd: effect.fd, text: effect.text })
      return { value: null }
    case "files": {
      const directory = runs.active.get(number)?.shell.directory ?? "/"
      return { value: effect.use(withWorkingDirectory(filesOf(context, config), directory)) }
    }
    case "sleep":
      return { value: null }
    case "signal":
      context.send(context.self, 0, (context.now + 1) as Micros, { type: `signal/${effect.signal}` })
      return { value: null }
    case "line":
      return nextLine(place, progress)
    case "processes":
      return { value: processesOf(runs, config) }
    case "resolve":
    case "call": {
      const next = beginRequest(context, config, number, effect)
      if ("code" in next) return { value: next.called }
      runs.requests.set(number, next)
      return undefined
    }
  }
}

/** Each command that a run waits for is a process with the run's number. A server is process 1 and has no run. */
function processesOf({ active, next }: Runs, config: ProcessConfig): readonly Process[] {
  const first = active.get(1)
  const isServer = first === undefined || first.caller !== undefined
  const commands = [...active.entries()].flatMap(([number, { waits, session }]) => {
    const pid = number === 1 && isServer ? next : number
    const command = waits?.type === "command" ? [waits.argv] : []
    return (session ? [session.argv, ...command] : command).map((argv, index) => ({
      pid: index === 0 ? pid : next + number,
      argv,
    }))
  })
  return [...(isServer ? [{ pid: 1, argv: config.argv }] : []), ...commands]
}

function nextLine(
  { runs, number, wants }: Place,
  progress: { input: string },
): { readonly value: unknown } | undefined {
  while (!progress.input.includes("\n")) {
    const more = wants.input === undefined ? takeInput(runs, number) : null
    if (more === null) break
    if (more === undefined) {
      change(runs, number, { needsInput: true })
      return undefined
    }
    progress.input += more
  }
  const [line = "", ...rest] = progress.input.split("\n")
  const value = progress.input === "" ? null : line
  progress.input = rest.join("\n")
  return { value }
}

/** Whether the command's output reaches a terminal without a pipe or a redirection. */
export function isTerminal({ runs, config, number }: Pick<Place, "runs" | "config" | "number">): boolean {
  let run = runs.active.get(number)
  for (; run; run = runs.active.get(run.parent)) {
    if (run.feeds > 0 || (run.waits && run.waits.sinks.output.type !== "own")) return false
    if (run.parent === 0) return (run.caller ? run.caller.session : config.reads)?.tty === true
  }
  return false
}
