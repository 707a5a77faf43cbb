// Runs commands in a copy of a cluster, so that they leave no trace in it or in its recording.
import { millis, plus, seconds, type Micros } from "../../core/base/time.ts"
import { Kernel } from "../../core/sim/kernel.ts"
import { outside } from "../../core/sim/types.ts"
import type { TerminalOutput } from "../../machine/shell/terminal.ts"
import { scenarioRunnerOf, terminalAt } from "./hosts.ts"
import type { Topology } from "./topology.ts"

export interface TriedCommand {
  readonly line: string
  /** The machine that it runs on, if not the laptop. */
  readonly host?: string | undefined
}

export interface TriedResult {
  /** Standard output and standard error, interleaved. */
  output: string
  /** Absent if the command did not end in time, as on a machine that is off. */
  exit?: number
}

const timeout = seconds(3)
const eventsMax = 20_000
const outputMax = 20_000
const stride = millis(20)

/** Starts all commands at once. Returns undefined for a cluster that runs in two workers, which cannot be copied. */
export function tryCommands(
  kernel: Kernel,
  topology: Topology,
  commands: readonly TriedCommand[],
): readonly TriedResult[] | undefined {
  if (kernel.setup.owns) return undefined
  const copy = copyWithoutScenario(kernel, topology)
  const results = new Map<string, TriedResult>()
  for (const [index, { line, host }] of commands.entries()) {
    const run = `tried-${index}`
    const terminal = terminalAt(host, copy.hosts, topology)
    results.set(run, terminal ? { output: "" } : { output: `no machine named ${host} has a shell`, exit: 255 })
    if (terminal) copy.input((copy.now + 1) as Micros, index + 1, terminal, { type: "terminal/line", run, line })
  }

  const deadline = plus(copy.now, timeout)
  const isWaiting = (): boolean => [...results.values()].some(({ exit }) => exit === undefined)
  for (let events = 0; isWaiting() && copy.now < deadline && events < eventsMax;) {
    events += copy.run(plus(copy.now, stride), eventsMax - events)
    for (const event of copy.takeOutputs() as readonly TerminalOutput[]) {
      const result = results.get(event.run)
      if (result && event.type === "terminal/end") result.exit = event.exit
      if (result && event.type === "terminal/out") result.output = (result.output + event.text).slice(0, outputMax)
    }
  }
  return [...results.values()]
}

/** The scenario's next steps, its tests and the inputs of a replay would all show something other than the present. */
function copyWithoutScenario(kernel: Kernel, topology: Topology): Kernel {
  const checkpoint = kernel.checkpoint()
  const runner = scenarioRunnerOf(topology)
  const events = checkpoint.events.filter(({ from, to }) => from !== outside && to !== runner)
  return new Kernel({ ...kernel.setup, unhashed: true, isCopy: true }, { ...checkpoint, events })
}
