import type { Sliced } from "../../../../core/base/slices.ts"
import { micros, type Micros } from "../../../../core/base/time.ts"
import type { Setup } from "../../../../core/sim/kernel-api.ts"
import type { Kernel } from "../../../../core/sim/kernel.ts"
import type { Input } from "../../../../core/sim/recording.ts"
import { hostOf, type HostLost } from "../../../../core/sim/types.ts"
import { World } from "../../../../core/sim/world.ts"
import { isTerminalInput, type TerminalOutput } from "../../../../machine/shell/terminal.ts"
import { runnerStateIn, type RunState } from "../../../scenarios/run-state.ts"

/** A recorded command line that has not ended. */
export interface RunningCommand {
  readonly input: Input
  readonly enteredAt: Micros
  readonly run: string
  readonly shell: string | undefined
  /** Whether it is waiting for the text of an editor or a download. */
  readonly isAsking: boolean
}

const eventsPerSlice = 1_000

/** A replay that takes its inputs one at a time, and knows which of their commands are still running. */
export class CommandReplay {
  readonly #setup: Setup
  readonly #world: World
  readonly #running: Map<string, RunningCommand>

  /** Starts at time 0, or as an independent copy of `from`. */
  constructor(setup: Setup, from?: CommandReplay) {
    this.#setup = setup
    this.#world = new World(setup, from ? { from: from.#world.checkpoint() } : {})
    this.#running = new Map(from ? from.#running : [])
  }

  get now(): Micros {
    return this.#world.now
  }

  get kernel(): Kernel {
    return this.#world.kernels[0] as Kernel
  }

  get running(): readonly RunningCommand[] {
    return [...this.#running.values()]
  }

  /** Undefined once the command has ended. */
  command(run: string): RunningCommand | undefined {
    return this.#running.get(run)
  }

  get runState(): RunState | undefined {
    return runnerStateIn(this.kernel)?.runState
  }

  /** The time for which the latest input is scheduled. */
  get lastSentAt(): Micros {
    return this.#world.inputs.at(-1)?.at ?? micros(0)
  }

  fork(): CommandReplay {
    return new CommandReplay(this.#setup, this)
  }

  /** Schedules a recorded input for the time `at`, which may be later than its own. */
  send(input: Input, at: Micros): void {
    this.#world.addInputs([{ ...input, at }])
    const { body } = input
    if (!isTerminalInput(body)) return
    const { run } = body
    if (body.type === "terminal/line")
      this.#running.set(run, { input, enteredAt: at, run, shell: body.shell, isAsking: false })
    if (body.type === "terminal/downloaded") this.#setAsking(run, false)
    if (body.type === "terminal/edited") this.#setAsking(run, body.staysOpen === true)
  }

  /** Stops listing a command as running. */
  forget({ run }: RunningCommand): void {
    this.#running.delete(run)
  }

  /** Runs until `at`, or stops earlier once `isNeeded` returns false. */
  *runTo(at: Micros, isNeeded = (): boolean => true): Sliced<void> {
    for (let isBehind = true; isBehind && isNeeded(); yield) {
      isBehind = this.#world.run(at, eventsPerSlice) >= eventsPerSlice
      for (const output of this.#world.takeOutputs()) this.#note(output as TerminalOutput | HostLost | null)
    }
  }

  #note(output: TerminalOutput | HostLost | null): void {
    if (output?.type === "terminal/end") this.#running.delete(output.run)
    if (output?.type === "terminal/edit" || output?.type === "terminal/download") this.#setAsking(output.run, true)
    if (output?.type === "host/lost")
      for (const command of this.running)
        if (hostOf(command.input.to) === output.host && command.enteredAt <= output.at) this.forget(command)
  }

  #setAsking(run: string, isAsking: boolean): void {
    const command = this.#running.get(run)
    if (command) this.#running.set(run, { ...command, isAsking })
  }
}
