// Runs `.case` files: terminal sessions with expectations. e2e/cases/README.md describes the format.
import { parseDuration } from "../../core/base/duration.ts"
import { millis, seconds, type Micros } from "../../core/base/time.ts"
import { bootedWorld } from "../../world/cluster/boot-cache.ts"
import { openCluster } from "../../world/cluster/cluster.ts"
import { terminalAt } from "../../world/cluster/hosts.ts"
import { defaultTopology, type Topology } from "../../world/cluster/topology.ts"
import type { TerminalInput, TerminalOutput } from "../../machine/shell/terminal.ts"
import type { World } from "../../core/sim/world.ts"

interface Command {
  /** Undefined for the laptop. */
  readonly machine: string | undefined
  readonly text: string
  readonly typed: string[]
  readonly edits: { readonly pattern: RegExp; readonly replacement: string }[]
  readonly checks: Check[]
}

interface Check {
  readonly line: number
  readonly keyword: "expect" | "reject"
  /** A regular expression, as the case writes it. */
  readonly pattern: string
}

/** A command, or simulated time to let pass. */
type Step = Command | Micros

const clusterAge = seconds(30)
const typingPause = seconds(15)
const commandTimeout = seconds(180)
const pollInterval = millis(100)

/** Runs a case on a fresh cluster and returns one message per failed check. Throws if the case is malformed. */
export function runCase(text: string, topology = defaultTopology): readonly string[] {
  const steps = parseCase(text)
  const session = new Session(topology)
  const failures: string[] = []
  for (const step of steps) {
    if (typeof step === "number") {
      session.advance(step)
      continue
    }
    const output = session.execute(step)
    for (const { line, keyword, pattern } of step.checks)
      if (new RegExp(pattern, "m").test(output) !== (keyword === "expect"))
        failures.push(`line ${line}: ${keyword} ${pattern}\n$ ${step.text}\n${output}`)
  }
  return failures
}

function parseCase(text: string): readonly Step[] {
  const steps: Step[] = []
  const lines = text.split(/\r?\n/)
  for (let index = 0; index < lines.length; index++) {
    const line = lines[index] ?? ""
    if (line.trim() === "" || line.startsWith("#")) continue
    const [, keyword = "", argument = ""] = /^(\S+) ?(.*)$/.exec(line) ?? []
    const command = steps.findLast((step) => typeof step !== "number")
    const duration = keyword === "run" ? parseDuration(argument) : undefined
    const edit = keyword === "edit" ? /^(.+?) => ?(.*)$/.exec(argument) : null
    if (keyword.endsWith("$")) {
      const heredoc = heredocAfter(lines, index)
      const machine = keyword.slice(0, -1) || undefined
      steps.push({ machine, text: [argument, ...heredoc].join("\n"), typed: [], edits: [], checks: [] })
      index += heredoc.length
    } else if (duration !== undefined) steps.push(duration)
    else if (keyword === "run") throw new Error(`line ${index + 1}: run needs a duration, such as 30s`)
    else if (command && keyword === "type") command.typed.push(argument)
    else if (command && edit)
      command.edits.push({ pattern: new RegExp(edit[1] ?? "", "m"), replacement: edit[2] ?? "" })
    else if (command && argument !== "" && (keyword === "expect" || keyword === "reject"))
      command.checks.push({ line: index + 1, keyword, pattern: argument })
    else throw new Error(`line ${index + 1}: invalid directive: ${line}`)
  }
  return steps
}

/** The lines of the here-document that a command opens, including the delimiter. */
function heredocAfter(lines: readonly string[], index: number): readonly string[] {
  const delimiter = /(?<!<)<<-? *['"]?(\w+)/.exec(lines[index] ?? "")?.[1]
  if (delimiter === undefined) return []
  const end = lines.indexOf(delimiter, index + 1)
  if (end < 0) throw new Error(`line ${index + 1}: the here-document has no closing ${delimiter}`)
  return lines.slice(index + 1, end + 1)
}

/** A fresh cluster, with one shell on each machine. */
export class Session {
  readonly #topology: Topology
  readonly #setup: ReturnType<typeof openCluster>["setup"]
  readonly #world: World
  #commandCount = 0

  constructor(topology: Topology) {
    this.#topology = topology
    this.#setup = openCluster(topology, { epochMicros: Date.UTC(2026, 0, 1, 12) * 1_000, shards: 1 }).setup
    this.#world = bootedWorld(topology, this.#setup, clusterAge)
  }

  advance(duration: Micros): void {
    this.#world.run((this.#world.now + duration) as Micros)
  }

  /** Runs a command to its end. Returns stdout and stderr together, followed by `[exit N]`. */
  execute({ machine, text, typed, edits }: Omit<Command, "checks">): string {
    const members = this.#setup.hosts.map((spec) => ({ spec, removed: false }))
    const terminal = terminalAt(machine, members, this.#topology)
    if (terminal === undefined) throw new Error(`no machine named ${machine} has a console`)
    const run = `case-${++this.#commandCount}`
    const send = (input: TerminalInput): void => void this.#world.input(terminal, input)
    const result: { output: string; exit?: number } = { output: "" }

    const receive = (event: TerminalOutput): void => {
      if (event.type === "terminal/out") result.output += event.text
      if (event.type === "terminal/end") result.exit = event.exit
      if (event.type === "terminal/download") send({ type: "terminal/downloaded", run, text: null })
      if (event.type !== "terminal/edit") return
      const saved = edits.reduce((draft, { pattern, replacement }) => draft.replace(pattern, replacement), event.text)
      send({ type: "terminal/edited", run, text: saved })
    }
    const waitForExit = (timeout: Micros): boolean => {
      for (let waited = 0; waited < timeout && result.exit === undefined; waited += pollInterval) {
        this.advance(pollInterval)
        for (const event of this.#world.takeOutputs() as TerminalOutput[]) if (event.run === run) receive(event)
      }
      return result.exit !== undefined
    }

    send({ type: "terminal/line", run, line: text, shell: "case" })
    for (const line of typed) {
      if (waitForExit(typingPause)) break
      send(line === "^C" ? { type: "terminal/interrupt", run } : { type: "terminal/type", run, text: `${line}\n` })
    }
    if (!waitForExit(commandTimeout)) send({ type: "terminal/interrupt", run })
    const status = waitForExit(typingPause) ? `[exit ${result.exit}]` : "[still running]"
    return result.output.replace(/[^\n]$/, "$&\n") + status
  }
}
