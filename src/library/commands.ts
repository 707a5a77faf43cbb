import { yamlCharactersMax } from "../core/api/yaml-limits.ts"
import { formatDuration } from "../core/base/duration.ts"
import type { Json } from "../core/base/json.ts"
import { plus, seconds, type Micros } from "../core/base/time.ts"
import { terminalAt } from "../world/cluster/hosts.ts"
import { lineMax } from "../world/cluster/recording/limits.ts"
import type { TerminalInput, TerminalOutput } from "../machine/shell/terminal.ts"
import type { ActorId } from "../core/sim/types.ts"
import type { ClusterOptions, CommandResult } from "./contract.ts"
import { invalid, OrreryError } from "./errors.ts"
import type { Simulation } from "./simulation.ts"

export interface Command {
  readonly line: string
  readonly timeout: Micros
  readonly stdin?: string | undefined
  readonly node?: string | undefined
  readonly download?: ClusterOptions["download"]
}

/** All commands on a machine share one shell, with its variables and working directory. */
const shell = "library"
/** Ends a command such as `yes` long before its output would fill the memory. */
const outputMax = 10_000_000
/** How long an interrupted command gets to end. */
const interruptTimeout = seconds(5)

/** Enters a command line in a terminal, and runs the simulation until the line ends. */
export async function runCommand(simulation: Simulation, command: Command): Promise<CommandResult> {
  const { line, timeout, download } = command
  // Only a line whose input is open may download, as when it is typed. Its input is then ended with Ctrl-D.
  const stdin = command.stdin ?? (download ? undefined : "")
  if (line.length > lineMax) throw invalid(`a command can have at most ${lineMax} characters; pass data as stdin`)
  checkSize("the input", stdin)
  const run = new CommandRun(simulation, terminalOf(simulation, command.node))
  run.send({ type: "terminal/line", run: run.id, line, shell, ...(stdin === undefined ? {} : { stdin }) })
  if (stdin === undefined) run.send({ type: "terminal/eof", run: run.id })
  const end = plus(simulation.now, timeout)
  const name = JSON.stringify(line.length > 80 ? `${line.slice(0, 80)}…` : line)
  try {
    for (let next = await run.next(end); next; next = await run.next(end)) {
      if (next.type === "terminal/end") return run.result
      if (next.type === "overflow")
        throw new OrreryError("failed", `${name} printed more than ${outputMax} characters`, { result: run.result })
      if (next.type === "terminal/edit")
        throw invalid(`${name} opens an editor. Use kubectl patch, or write the file with "cat > FILE" and stdin`)
      const text = await download?.(next.url)
      if (text !== undefined && typeof text !== "string") throw invalid("download must return a string or undefined")
      checkSize(next.url, text)
      run.send({ type: "terminal/downloaded", run: run.id, text: text ?? null })
    }
  } catch (error) {
    await run.interrupt()
    throw error
  }
  await run.interrupt()
  const message = `${name} did not finish within ${formatDuration(timeout)} of simulated time, and was interrupted`
  throw new OrreryError("timeout", message, { result: run.result })
}

function checkSize(name: string, text = ""): void {
  if (text.length > yamlCharactersMax) throw invalid(`${name} has more than ${yamlCharactersMax} characters`)
}

function terminalOf({ kernel: { hosts }, topology }: Simulation, node = "laptop"): ActorId {
  const shellOn = (name: string): ActorId | undefined =>
    terminalAt(name === "laptop" ? undefined : name, hosts, topology)
  const machines = hosts.filter(({ removed }) => !removed)
  const terminal = shellOn(node)
  if (terminal === undefined) {
    const names = machines.slice(0, 20).flatMap(({ spec: { name } }) => (shellOn(name) === undefined ? [] : [name]))
    throw invalid(`node: no machine named "${node}" has a shell. Machines that have one: ${names.join(", ")}`)
  }
  if (machines.find(({ spec }) => spec.name === node)?.condition !== "up")
    throw new OrreryError("failed", `${node} is powered off, starting or frozen`)
  return terminal
}

/** An output that the caller must act on. */
type Turn =
  | { readonly type: "overflow" }
  | Extract<TerminalOutput, { readonly type: "terminal/end" | "terminal/edit" | "terminal/download" }>

/** One entered line, and what it has printed. */
class CommandRun {
  readonly id: string
  readonly #simulation: Simulation
  readonly #terminal: ActorId
  readonly #printed = { stdout: "", stderr: "" }
  readonly #turns: Turn[] = []
  #exitCode: number | undefined

  constructor(simulation: Simulation, terminal: ActorId) {
    this.id = `library-${simulation.inputs.length + 1}`
    this.#simulation = simulation
    this.#terminal = terminal
  }

  /** A line that has not ended has the exit code of an interrupted one. */
  get result(): CommandResult {
    return { ...this.#printed, exitCode: this.#exitCode ?? 130 }
  }

  send(input: TerminalInput): void {
    this.#simulation.send(this.#terminal, input)
  }

  /** Undefined if `end` comes first. */
  async next(end: Micros): Promise<Turn | undefined> {
    if (this.#turns.length === 0) await this.#simulation.runUntil(end, (outputs) => this.#collect(outputs))
    return this.#turns.shift()
  }

  async interrupt(): Promise<void> {
    this.send({ type: "terminal/interrupt", run: this.id })
    const end = plus(this.#simulation.now, interruptTimeout)
    while (this.#exitCode === undefined && this.#simulation.now < end) await this.next(end)
  }

  #print(stream: "stdout" | "stderr", text: string): void {
    if (this.#printed[stream].length > outputMax) return
    this.#printed[stream] += text
    if (this.#printed[stream].length > outputMax) this.#turns.push({ type: "overflow" })
  }

  #collect(outputs: readonly Json[]): boolean {
    for (const output of outputs as readonly TerminalOutput[]) {
      if (output.run !== this.id) continue
      if (output.type === "terminal/end") this.#exitCode = output.exit
      if (output.type === "terminal/out") this.#print(output.stream, output.text)
      else if (output.type !== "terminal/document" && output.type !== "terminal/clear") this.#turns.push(output)
    }
    return this.#turns.length > 0
  }
}
