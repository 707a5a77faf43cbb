// No event causes a heartbeat to be absent, so the chain of causes does not lead from a crash to its effects.
import type { Kernel } from "../../core/sim/kernel.ts"
import type { Input } from "../../core/sim/recording.ts"
import { hostOf, type Event, type Evidence } from "../../core/sim/types.ts"
import { missedHeartbeatsOf, restores, stops } from "../../teaching/why/missed-heartbeats.ts"

/** The nodes whose heartbeats one action has stopped. */
export class SilencedNodes {
  readonly #kernel: Kernel
  readonly #laterInputs: readonly Input[]
  readonly #names: Set<string>
  /** The machines whose kubelet service is stopped, for whatever reason. */
  readonly #stopped: Set<string>
  readonly #nameOf = (host: number): string => this.#kernel.hosts[host - 1]?.spec.name ?? ""

  /** `kernel` is just before the action. */
  constructor(kernel: Kernel, action: Input, inputs: readonly Input[]) {
    this.#kernel = kernel
    this.#laterInputs = inputs.filter(({ at }) => at > action.at)
    const names = kernel.hosts.map(({ spec }) => spec.name)
    this.#names = new Set(names.filter((name) => stops(action, name, "kubelet", this.#nameOf)))
    this.#stopped = new Set(names.filter((_, i) => kernel.hosts[i]?.stopped.includes("kubelet")))
  }

  get isEmpty(): boolean {
    return this.#names.size === 0
  }

  /** Notices when an event has stopped or started a kubelet service, as `systemctl` does. */
  noteHandled({ to }: Event, isEffect: boolean): void {
    const name = this.#nameOf(hostOf(to))
    if (this.#kernel.hosts[hostOf(to) - 1]?.stopped.includes("kubelet")) {
      if (isEffect && !this.#stopped.has(name)) this.#names.add(name)
      this.#stopped.add(name)
    } else if (this.#stopped.delete(name)) this.#names.delete(name)
  }

  /** Whether a decision rests on heartbeats that the action stopped, and no later input. */
  explains(evidence: Evidence): boolean {
    const since = (): readonly Input[] => this.#laterInputs.filter(({ at }) => at <= this.#kernel.now)
    return missedHeartbeatsOf(evidence).some(
      ({ host, process }) =>
        process === "kubelet" &&
        this.#names.has(host) &&
        !since().some((input) => [stops, restores].some((does) => does(input, host, process, this.#nameOf))),
    )
  }
}
