import { bootedWorld } from "../../world/cluster/boot-cache.ts"
import { openCluster } from "../../world/cluster/cluster.ts"
import { laptopOf, terminalAt } from "../../world/cluster/hosts.ts"
import { defaultTopology, type Topology } from "../../world/cluster/topology.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import type { TerminalOutput } from "../../machine/shell/terminal.ts"
import { actorId, type Body, type HostId } from "../../core/sim/types.ts"
import type { World } from "../../core/sim/world.ts"

/** A cluster, with a driver for the laptop's terminal and the machines' consoles. */
export class Laptop {
  readonly world: World
  readonly #topology: Topology
  #entered = 0
  readonly #outputs: TerminalOutput[] = []

  constructor(topology: Partial<Topology> = {}) {
    this.#topology = { ...defaultTopology, nodes: 1, ...topology }
    const { setup } = openCluster(this.#topology, { epochMicros: 1_767_268_800_000_000, shards: 1, strict: true })
    this.world = bootedWorld(this.#topology, setup, seconds(20))
  }

  run(forSeconds: number): void {
    this.world.run((this.world.now + seconds(forSeconds)) as Micros)
    this.#outputs.push(...(this.world.takeOutputs() as TerminalOutput[]))
  }

  /** Sends an input to a machine, or to one of its processes. */
  machine(name: string, body: Body): void {
    const index = this.world.kernels[0]?.hosts.findIndex(({ spec }) => spec.name === name) ?? -1
    this.world.input(actorId((index + 1) as HostId, 0), body)
  }

  /** Enters a command and returns its run ID. */
  enter(line: string, more: { readonly stdin?: string; readonly shell?: string } = {}, host?: string): string {
    const run = `run-${++this.#entered}`
    this.send({ type: "terminal/line", run, line, ...more }, host)
    return run
  }

  /** Sends an input to the console of `host`, or to the laptop's terminal if `host` is undefined. */
  send(body: Body, host?: string): void {
    const members = (this.world.kernels[0]?.hosts ?? []).map(({ spec, removed }) => ({ spec, removed }))
    this.world.input(terminalAt(host, members, this.#topology) ?? actorId(laptopOf(this.#topology), 1), body)
  }

  output(run: string): string {
    return this.#outputs
      .map((output) =>
        output.run !== run
          ? ""
          : output.type === "terminal/out"
            ? output.text
            : output.type === "terminal/end"
              ? `[${output.exit}]`
              : "",
      )
      .join("")
  }

  exec(line: string, within = 5, stdin?: string, host?: string): string {
    const run = this.enter(line, stdin === undefined ? {} : { stdin }, host)
    this.run(within)
    return this.output(run)
  }

  /** Runs each line and returns a transcript of the commands and their output. */
  transcript(lines: string, within = 5): string {
    return lines
      .trim()
      .split("\n")
      .map((line) => `$ ${line.trim()}\n${this.exec(line.trim(), within)}`)
      .join("\n")
  }
}
