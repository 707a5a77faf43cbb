// Enters commands in a copy of a cluster. They leave no trace in the original or in its recording.
import { isObject, type Json } from "../../core/base/json.ts"
import { micros } from "../../core/base/time.ts"
import { Copy, type CopyLimits, type Simulation } from "../../core/sim/copy.ts"
import { Kernel } from "../../core/sim/kernel.ts"
import { eventId, hostOf, outside } from "../../core/sim/types.ts"
import type { ActorId, Body, Event, EventId, HostLost } from "../../core/sim/types.ts"
import type { TerminalOutput } from "../../machine/shell/terminal.ts"
import { inputsMax } from "./recording/limits.ts"

export interface CopiedCluster<Pending = never> extends Simulation<Pending> {
  /** The kernel that runs the control plane and the laptop. */
  readonly kernel: Kernel
  /** Schedules an input just after now, and returns its number. */
  input(to: ActorId, body: Body): number
}

interface CopyOptions extends CopyLimits {
  /** Which pending events the copy has. By default all but the inputs, which a replay has queued in advance. */
  readonly keeps?: (event: Event) => boolean
  /** Whether the goals' tests do not get copies of their own. */
  readonly skipsTests?: boolean
}

interface EnteredCommand {
  readonly terminal: ActorId
  readonly outputs: TerminalOutput[]
  /** Absent until it has ended. */
  exit?: number
  /** Set if its machine is off, so that it will never end. */
  isLost?: true
}

export class ClusterCopy<Pending = never> extends Copy<Pending> {
  readonly kernel: Kernel
  readonly #cluster: CopiedCluster<Pending>
  readonly #commands = new Map<string, EnteredCommand>()

  /** Copies a cluster that runs in one kernel. */
  static of(original: Kernel, { keeps = isNoInput, skipsTests, ...limits }: CopyOptions): ClusterCopy {
    const checkpoint = original.checkpoint()
    // `Kernel.followedAt` is then about the copy's own inputs.
    const events = checkpoint.events.filter(keeps).map((event) => (event.followed ? unfollowed(event) : event))
    const setup = { ...original.setup, unhashed: true, ...(skipsTests && { isCopy: true as const }) } as const
    return new ClusterCopy(inOneKernel(new Kernel(setup, { ...checkpoint, events })), limits)
  }

  constructor(cluster: CopiedCluster<Pending>, limits: CopyLimits) {
    super(cluster, limits)
    this.#cluster = cluster
    this.kernel = cluster.kernel
  }

  /** Whether every command that was entered has ended. */
  get isIdle(): boolean {
    return [...this.#commands.values()].every(({ exit }) => exit !== undefined)
  }

  /** Enters a command line or any other input. The next wait handles it. */
  enter(to: ActorId, body: Body): EventId {
    if (body.type === "terminal/line") this.#commands.set(body.run, { terminal: to, outputs: [] })
    return eventId(outside, this.#cluster.input(to, body))
  }

  command(run: string): Readonly<EnteredCommand> | undefined {
    return this.#commands.get(run)
  }

  /** What a command has printed on one stream, or on both, interleaved. */
  printedBy(run: string, stream?: "stdout" | "stderr"): string {
    return (this.command(run)?.outputs ?? [])
      .map((output) => (output.type === "terminal/out" && (!stream || output.stream === stream) ? output.text : ""))
      .join("")
  }

  protected override onOutput(value: Json): void {
    if (!isObject(value)) return
    const output = value as TerminalOutput | HostLost
    if (output.type === "host/lost") return this.#onHostLost(output)
    const command = this.#commands.get(output.run)
    command?.outputs.push(output)
    if (command && output.type === "terminal/end") command.exit = output.exit
  }

  #onHostLost({ host }: HostLost): void {
    for (const command of this.#commands.values())
      if (command.exit === undefined && hostOf(command.terminal) === host) command.isLost = true
  }
}

const isNoInput = ({ from }: Event): boolean => from !== outside

const unfollowed = (event: Event): Event => ({ ...event, followed: false })

function inOneKernel(kernel: Kernel): CopiedCluster {
  // No recorded input has one of these numbers.
  let number = inputsMax
  return {
    kernel,
    get now() {
      return kernel.now
    },
    get nextAt() {
      return kernel.nextAt
    },
    run: (end, eventsMax) => kernel.run(end, eventsMax),
    takeOutputs: () => kernel.takeOutputs(),
    input(to, body) {
      kernel.input(micros(kernel.now + 1), ++number, to, body)
      return number
    },
  }
}
