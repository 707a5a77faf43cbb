import { seconds, type Micros } from "../../core/base/time.ts"
import { bootedWorld } from "../../world/cluster/boot-cache.ts"
import { openCluster } from "../../world/cluster/cluster.ts"
import { laptopOf } from "../../world/cluster/hosts.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import type { TerminalInput, TerminalOutput } from "../../machine/shell/terminal.ts"
import { actorId } from "../../core/sim/types.ts"
import { World, type WorldCheckpoint } from "../../core/sim/world.ts"

const topology = { ...defaultTopology, nodes: 1 }

/** A cluster with one worker node, and a driver for the terminal on the learner's simulated laptop. */
export class LaptopScript {
  readonly world: World
  #entered: number
  readonly #outputs: TerminalOutput[] = []

  /** Optionally resumes from a checkpoint, at which `entered` commands had been entered. */
  constructor(from?: WorldCheckpoint, entered = 0) {
    const { setup } = openCluster(topology, { epochMicros: 1_767_268_800_000_000, shards: 1, strict: true })
    this.world = from ? new World(setup, { from }) : bootedWorld(topology, setup, seconds(15))
    this.#entered = entered
  }

  /** The number of commands entered so far. */
  get entered(): number {
    return this.#entered
  }

  run(forSeconds: number): void {
    this.world.run((this.world.now + seconds(forSeconds)) as Micros)
    this.#outputs.push(...(this.world.takeOutputs() as TerminalOutput[]))
  }

  send(input: TerminalInput): void {
    this.world.input(actorId(laptopOf(topology), 1), input)
  }

  /** Enters a command and returns its run ID. */
  enter(line: string, { stdin, shell }: { readonly stdin?: string; readonly shell?: string } = {}): string {
    const run = `run-${++this.#entered}`
    this.send({
      type: "terminal/line",
      run,
      line,
      ...(stdin === undefined ? {} : { stdin }),
      ...(shell === undefined ? {} : { shell }),
    })
    return run
  }

  /** Types text into a running command. null sends EOF. */
  type(run: string, text: string | null): void {
    this.send(text === null ? { type: "terminal/eof", run } : { type: "terminal/type", run, text })
  }

  interrupt(run: string): void {
    this.send({ type: "terminal/interrupt", run })
  }

  edited(run: string, text: string | null): void {
    this.send({ type: "terminal/edited", run, text })
  }

  output(run: string): string {
    return this.#outputs
      .filter((output) => output.run === run)
      .map(formatOutput)
      .join("")
  }

  /** The input that a finished command did not read, which goes to the shell. */
  unread(run: string): string | undefined {
    const end = this.#outputs.findLast((output) => output.run === run)
    return end?.type === "terminal/end" ? end.unread : undefined
  }

  exec(line: string, options: { readonly stdin?: string; readonly shell?: string } = {}, within = 2): string {
    const run = this.enter(line, options)
    this.run(within)
    return this.output(run)
  }
}

function formatOutput(output: TerminalOutput): string {
  switch (output.type) {
    case "terminal/out":
      return output.text
    case "terminal/document":
      return `#${output.index} ${output.status === null ? "good" : "bad"}\n`
    case "terminal/download":
      return `download ${output.url}\n`
    case "terminal/edit":
      return `[edit ${output.name}: ${output.text}]`
    case "terminal/clear":
      return "[clear]"
    default:
      return `exit ${output.exit}${output.directory === undefined ? "" : ` ${output.directory}`}`
  }
}
