import { unreachable } from "../../core/base/assert.ts"
import { plus, seconds, type Micros } from "../../core/base/time.ts"
import { openCluster } from "../cluster/cluster.ts"
import { epochMicros } from "../cluster/epoch.ts"
import { scenarioRunnerOf } from "../cluster/hosts.ts"
import { changesAfter, type ObjectChange } from "../cluster/observe.ts"
import type { Topology } from "../cluster/topology.ts"
import { runnerStateIn } from "../scenarios/run-state.ts"
import { viewScenarioRun } from "../scenarios/view.ts"
import type { TerminalOutput } from "../../machine/shell/terminal.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { Observer } from "../../core/sim/kernel-api.ts"
import { actorId, outside, type Body, type HostId } from "../../core/sim/types.ts"
import { World } from "../../core/sim/world.ts"
import type { Action, Command } from "./plan-step.ts"
import { StorageInvariants } from "./storage-invariants.ts"

export interface CommandResult {
  readonly succeeded: boolean
  readonly stderr: string
}

const commandTimeout = seconds(180)

/** A strict cluster that takes a plan's actions, and checks the invariants of etcd and of disks as it runs. */
export class SwarmCluster {
  readonly storage = new StorageInvariants()
  eventsHandled = 0
  readonly #revisionProblems: string[] = []
  readonly #topology: Topology
  readonly #world: World
  /** The standard error so far of each running command, by its number. */
  readonly #running = new Map<string, string>()
  #lastResult: CommandResult = { succeeded: true, stderr: "" }
  #commandCount = 0
  #revision = 0

  constructor(topology: Topology, observer?: Observer) {
    const { setup } = openCluster(topology, { epochMicros, shards: 1, strict: true })
    this.#topology = topology
    this.#world = new World({ ...setup, unhashed: true }, observer ? { observer } : {})
  }

  get now(): Micros {
    return this.#world.now
  }

  get kernel(): Kernel {
    return this.#world.kernels[0] as Kernel
  }

  get violations(): readonly string[] {
    return [...this.#revisionProblems, ...this.storage.problems]
  }

  /** The kinds of the registry's faults that found a target, in order. */
  get injectedFaults(): readonly string[] {
    const state = runnerStateIn(this.kernel)
    const steps = (state && viewScenarioRun(state, this.now, "lifted")?.steps) ?? []
    return steps.filter(({ machines }) => machines.length > 0).map(({ act }) => act)
  }

  /** Returns what was written to etcd meanwhile. */
  runUntil(time: Micros): readonly ObjectChange[] {
    if (time <= this.now) return []
    this.eventsHandled += this.#world.run(time)
    this.#readTerminal()
    const { revision, changes } = changesAfter(this.kernel, this.#revision)
    for (const change of changes) this.#checkRevision(change)
    this.#revision = revision
    this.storage.check(this.kernel, changes)
    return changes
  }

  run(duration: Micros): readonly ObjectChange[] {
    return this.runUntil(plus(this.now, duration))
  }

  /** Starts an action without waiting for it. */
  start(action: Action): void {
    switch (action.type) {
      case "command": {
        const run = String(++this.#commandCount)
        this.#running.set(run, "")
        const line = { ...action, type: "terminal/line", run }
        return void this.#world.input(actorId(this.#hostId("laptop"), 1), line as Body)
      }
      case "host":
        return void this.#world.input(actorId(this.#hostId(action.host), 0), action.input)
      case "topology":
        return void this.#world.input(actorId(outside, 0), action.input)
      case "scenario":
        return void this.#world.input(scenarioRunnerOf(this.#topology), action.input)
      default:
        return unreachable(action)
    }
  }

  /** Runs until every command has ended. Returns false, and stops waiting for the rest, after a timeout. */
  awaitCommands(): boolean {
    const deadline = plus(this.now, commandTimeout)
    while (this.#running.size > 0 && this.now < deadline) this.run(seconds(1))
    const haveEnded = this.#running.size === 0
    this.#running.clear()
    return haveEnded
  }

  /** Runs a command to its end. No other command may be running. */
  execute(command: Command): CommandResult {
    this.start(command)
    return this.awaitCommands() ? this.#lastResult : { succeeded: false, stderr: "the command did not finish" }
  }

  #readTerminal(): void {
    for (const output of this.#world.takeOutputs() as readonly TerminalOutput[]) {
      const stderr = this.#running.get(output.run)
      if (stderr === undefined) continue
      if (output.type === "terminal/out" && output.stream === "stderr")
        this.#running.set(output.run, stderr + output.text)
      if (output.type !== "terminal/end") continue
      this.#running.delete(output.run)
      this.#lastResult = { succeeded: output.exit === 0, stderr: stderr.trim() }
    }
  }

  #checkRevision({ key, revision }: ObjectChange): void {
    if (revision < this.#revision)
      this.#revisionProblems.push(`${key} was written at revision ${revision}, after revision ${this.#revision}`)
    this.#revision = revision
  }

  #hostId(name: string): HostId {
    return (this.kernel.hosts.findIndex(({ spec }) => spec.name === name) + 1) as HostId
  }
}
