import { assert } from "../../core/base/assert.ts"
import type { Micros } from "../../core/base/time.ts"
import { runnerStateIn } from "../../world/scenarios/run-state.ts"
import { viewScenarioRun } from "../../world/scenarios/view.ts"
import { Causes } from "../../core/sim/causes.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { Setup } from "../../core/sim/kernel-api.ts"
import type { Input } from "../../core/sim/recording.ts"
import { nothing } from "../../core/sim/types.ts"
import { World } from "../../core/sim/world.ts"
import type { HistoryRequest, HistoryQuery } from "./history-requests.ts"
import type { WorldFacts } from "./chain.ts"
import { clusterSnapshot, type ClusterSnapshot, type MachineState } from "../diagnosis/facts/snapshot.ts"
import { diagnose } from "../diagnosis/diagnose.ts"
import { ChangeRecorder } from "./change-recorder.ts"

/** The number of events between two reads of the API servers' audit logs, which keep only their latest entries. */
const eventsPerPoll = 200

/**
 * A single-threaded simulation that records the cause of every event from its start, so that it can answer "Why?"
 * questions. It also reveals faults that scenarios hide. For the CLI and tests.
 */
export class TracedWorld {
  readonly world: World
  readonly #causes = new Causes()
  readonly #changeRecorder: ChangeRecorder

  readonly #machines: (kernel: Kernel) => readonly MachineState[]

  /**
   * `machines` returns the machines' real state. Without it, explanations omit reasons such as a machine being off or a
   * process being stopped.
   */
  constructor(setup: Setup, machines: (kernel: Kernel) => readonly MachineState[] = () => []) {
    this.#machines = machines
    this.world = new World(setup)
    const kernel = this.#kernel
    this.#changeRecorder = new ChangeRecorder(kernel)
    kernel.observer = {
      sent: (event, now, sender) => this.#causes.sent(event, now, sender?.slot ?? 0, sender?.name ?? ""),
      handled: (event, actor) => {
        if (event.cause === nothing) this.#causes.began(event)
        this.#changeRecorder.handled(actor, event.at)
      },
      explained: (event, evidence, sent) => this.#causes.explained(event, evidence, sent, kernel.now),
    }
  }

  get facts(): WorldFacts {
    const { hosts, epochMicros } = this.#kernel.setup
    return { nameOf: (host) => hosts[host - 1]?.name ?? "", epochMicros }
  }

  get #kernel(): Kernel {
    const [kernel] = this.world.kernels
    assert(kernel, "a world has a kernel")
    return kernel
  }

  give(inputs: readonly Input[]): void {
    this.world.addInputs(inputs)
  }

  /** Runs until `until`, inclusive. */
  run(until: Micros): void {
    while (this.world.run(until, eventsPerPoll) >= eventsPerPoll) this.#changeRecorder.poll()
    this.#changeRecorder.poll()
  }

  get snapshot(): ClusterSnapshot {
    return clusterSnapshot(this.#kernel, this.#machines(this.#kernel))
  }

  runQuery<T>(query: HistoryQuery<T>): T {
    let turn = query.next()
    while (!turn.done) turn = query.next(this.#resolve(turn.value))
    return turn.value
  }

  #resolve(request: HistoryRequest): unknown {
    const { ledger } = this.#changeRecorder
    switch (request.type) {
      case "trace":
        return this.#causes.trace(request.event, request.at)
      case "wrote":
        return request.events.flatMap((event) => ledger.byEvent(event))
      case "revision":
        return ledger.byRevision(request.revision)
      case "changes":
        return ledger.byKey(request.key)
      case "waits":
        return diagnose(request.key, this.snapshot)
      case "inputs":
        return this.world.inputs
      case "play": {
        const state = runnerStateIn(this.#kernel)
        return state && viewScenarioRun(state, this.#kernel.now, "lifted")
      }
      default:
        return request satisfies never
    }
  }
}
