import type { JsonObject } from "../base/json.ts"
import type { Problem } from "../base/shape/shape.ts"
import { nextOnGrid, seconds, type Micros } from "../base/time.ts"
import { ask, type Asked } from "../scenarios/ask.ts"
import type { Sight } from "../scenarios/conditions/sight.ts"
import type { DirectorState } from "../scenarios/performance.ts"
import type { PlayInput } from "../scenarios/inputs.ts"
import { viewPlay, type PlayView } from "../scenarios/view.ts"
import { warningsOf } from "../scenarios/warnings.ts"
import type { TerminalOutput } from "../shell/terminal.ts"
import type { Kernel } from "../sim/kernel.ts"
import type { Recording } from "../sim/recording.ts"
import { actorId, type Body } from "../sim/types.ts"
import { World, type Moment } from "../sim/world.ts"
import type { TrafficInput } from "../traffic/flows.ts"
import type { TrafficState } from "../traffic/memory.ts"
import { epochMicros, headStart } from "./epoch.ts"
import { engineId, openCluster } from "./cluster.ts"
import { directorOf, terminalAt } from "./hosts.ts"
import { sightOfKernel } from "./sight.ts"
import type { Topology } from "./topology.ts"

/** The scenario runner's evaluation interval. */
const period = 100_000 as Micros
/** The timeout of a terminal command. */
const lineMax = seconds(120)

export interface CommandOptions {
  readonly stdin?: string | undefined
  readonly host?: string | undefined
  /** Lines with the same shell share variables and the working directory. */
  readonly shell?: string
}

export interface CommandResult {
  /** Standard output and standard error, interleaved. */
  readonly output: string
  /** Why the command failed; "" if it exited with 0. */
  readonly problem: string
}

/** Boots a cluster to the state in which the page would open it. */
export function boot(topology: Topology): Stage {
  const stage = new Stage(topology)
  stage.run(headStart)
  return stage
}

/** A single-threaded cluster without a UI, for running scenarios, lessons and scripted users. */
export class Stage {
  readonly #topology: Topology
  readonly #world: World
  #lines = 0

  /** Creates a new cluster, or resumes one from a checkpoint. */
  constructor(topology: Topology, from?: { readonly moment: Moment; readonly lines: number }) {
    this.#topology = topology
    this.#world = new World(
      { ...openCluster(topology, { epochMicros, shards: 1 }).setup, unhashed: true },
      from ? { from: from.moment } : {},
    )
    this.#lines = from?.lines ?? 0
  }

  /** An independent copy of the cluster in its current state. */
  fork(): Stage {
    return new Stage(this.#topology, { moment: this.#world.moment(), lines: this.#lines })
  }

  get now(): Micros {
    return this.#world.now
  }

  /** The current scenario run, with all hidden steps revealed. */
  get play(): PlayView | undefined {
    const state = this.#director
    return state && viewPlay(state, this.now, "lifted")
  }

  /** Failed steps and likely mistakes of the author, with paths into the script. */
  get warnings(): readonly Problem[] {
    const performance = this.#director?.performance
    return performance ? warningsOf(performance) : []
  }

  /** Whether the scenario run has ended. */
  get isOver(): boolean {
    return this.#director?.performance?.endedAt !== undefined
  }

  /** A recording that can replay the cluster to any time so far, also in the page. */
  get recording(): Recording {
    return {
      version: 1,
      engine: engineId,
      seed: this.#topology.seed,
      epochMicros,
      topology: this.#topology as unknown as JsonObject,
      inputs: this.#world.inputs,
    }
  }

  /** Evaluates a CEL expression against the current state. */
  ask(expression: string): Asked {
    return ask(expression, this.#director, this.sight)
  }

  run(time: Micros): void {
    this.#world.run((this.now + time) as Micros)
  }

  /** Runs until `holds` returns true, checking at intervals of `every`. Returns false if `within` passes first. */
  runUntil(holds: () => boolean, within: Micros, every = period): boolean {
    const end = this.now + within
    while (!holds()) {
      if (this.now >= end) return false
      this.#world.run(nextOnGrid(0 as Micros, every, this.now))
    }
    return true
  }

  tell(input: PlayInput): void {
    this.#give(directorOf(this.#topology), input)
  }

  /** Runs a line on the laptop to its end; returns why it failed, or "". */
  enter(line: string, stdin?: string): string {
    return this.command(line, { stdin }).problem
  }

  /** Runs a line to its end, on the laptop or at the console of `host`. */
  command(line: string, options: CommandOptions = {}): CommandResult {
    const progress = this.start(line, options)
    this.runUntil(() => progress().isOver, lineMax)
    const { output, problem, isOver } = progress()
    return { output, problem: isOver ? problem : `the command did not finish within ${lineMax / 1e6} s` }
  }

  /** Starts a command without waiting for it. The returned function gives its result so far. */
  start(line: string, { stdin, host, shell }: CommandOptions = {}): () => CommandResult & { readonly isOver: boolean } {
    const terminal = terminalAt(host, this.#kernel.hosts, this.#topology)
    if (terminal === undefined)
      return () => ({ output: "", problem: `no machine named ${host} has a shell`, isOver: true })
    const run = `learner-${++this.#lines}`
    this.#world.takeOutputs()
    this.#give(terminal, {
      type: "terminal/line",
      run,
      line,
      ...(stdin === undefined ? {} : { stdin }),
      ...(shell === undefined ? {} : { shell }),
    } as Body)
    let output = ""
    let stderr = ""
    let exit: number | undefined
    return () => {
      for (const event of this.#world.takeOutputs() as unknown as readonly TerminalOutput[]) {
        if (event.run !== run) continue
        if (event.type === "terminal/end") exit = event.exit
        if (event.type !== "terminal/out") continue
        output += event.text
        if (event.stream === "stderr") stderr += event.text
      }
      return { output, problem: exit ? `exit ${exit}: ${stderr.trim()}` : "", isOver: exit !== undefined }
    }
  }

  /** Starts, changes or stops a flow of requests. */
  sendTraffic(input: TrafficInput): void {
    const users = this.#kernel.hosts.find(({ actors }) => actors.some((actor) => actor?.program === "traffic"))
    const client = users?.actors.find((actor) => actor?.program === "traffic")
    if (client) this.#give(client.id, input)
  }

  /** The flows of requests, by id. */
  get flows(): Readonly<TrafficState["flows"]> {
    return (this.#kernel.overlook("traffic")[0] as TrafficState | undefined)?.flows ?? {}
  }

  /** The cluster's objects, read from etcd. */
  get sight(): Sight {
    return sightOfKernel(this.#kernel)
  }

  /** Whether there is such a machine and, if one is named, such a process on it. */
  has(name: string, process?: string): boolean {
    const host = this.#kernel.hosts.find(({ spec, removed }) => spec.name === name && !removed)
    if (!host || process === undefined) return host !== undefined
    return [...host.spec.units, ...(host.spec.kept ?? []), ...host.actors].some((each) => each?.name === process)
  }

  /** Sends an input to a machine, or to a process on it. Returns an error message, or "". */
  handle(name: string, body: Body & { readonly process?: string }): string {
    const host = this.#kernel.hosts.find(({ spec, removed }) => spec.name === name && !removed)
    if (!host) return `machine "${name}" not found`
    if (!this.has(name, body.process)) return `process "${body.process}" not found on ${name}`
    this.#give(actorId(host.id, 0), body)
    return ""
  }

  /** Applies an input immediately, as the page does while it is paused. */
  #give(...[to, body]: Parameters<World["input"]>): void {
    this.#world.run(this.#world.input(to, body).at)
  }

  get #kernel(): Kernel {
    return this.#world.kernels[0] as Kernel
  }

  get #director(): DirectorState | undefined {
    return this.#kernel.overlook("director")[0] as DirectorState | undefined
  }
}
