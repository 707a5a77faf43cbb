import type { Micros } from "../../core/base/time.ts"
import { encodeSnapshot, type Origin, type WorldSnapshot } from "../history/world-snapshot.ts"
import type { Input } from "../../core/sim/recording.ts"
import type { WorkerEnvironment } from "./environment.ts"
import type { ObservedHistory } from "./observed-history.ts"

/** Fewer events than this replay in about half a second, which is not worth a snapshot. */
const eventsBetween = 5_000
/** After writing a snapshot, wait this many times as long as that took. This bounds the share of the CPU. */
const restFactor = 30

/** Where in a history a snapshot was taken. */
interface Position {
  readonly now: Micros
  readonly handled: number
  readonly inputCount: number
  readonly lastInput: Input | undefined
}

/** Decides when a saved world needs a new snapshot, and writes it while the world keeps running. */
export class SnapshotWriter {
  readonly #env: Pick<WorkerEnvironment, "respond" | "wallMillis" | "soon">
  readonly #observed: ObservedHistory
  readonly #origin: Omit<Origin, "inputs">
  #last: Position | undefined
  #restsUntilMillis = -Infinity

  /** `isStored` means that the world was just restored from the snapshot that the page keeps for it. */
  constructor(
    env: Pick<WorkerEnvironment, "respond" | "wallMillis" | "soon">,
    observed: ObservedHistory,
    origin: Omit<Origin, "inputs">,
    isStored: boolean,
  ) {
    this.#env = env
    this.#observed = observed
    this.#origin = origin
    this.#last = isStored ? this.#position() : undefined
  }

  /** Starts writing a snapshot of the current state if one is due. The page gets it under `key`. */
  offer(key: string): void {
    if (this.#env.wallMillis() < this.#restsUntilMillis || !this.#isDue()) return
    const snapshot = this.#observed.snapshot(this.#origin)
    if (!snapshot) return
    this.#last = this.#position()
    this.#restsUntilMillis = Infinity
    // Without a snapshot the cluster is replayed, so a failure only ends further attempts.
    this.#write(key, snapshot).catch(() => undefined)
  }

  async #write(key: string, snapshot: WorldSnapshot): Promise<void> {
    const { respond, wallMillis, soon } = this.#env
    const startMillis = wallMillis()
    respond({ type: "snapshot", key, snapshot: await encodeSnapshot(snapshot, () => new Promise(soon)) })
    this.#restsUntilMillis = wallMillis() + restFactor * (wallMillis() - startMillis)
  }

  #isDue(): boolean {
    const { now, eventsHandled, receivedInputs } = this.#observed.history
    const last = this.#last
    const isLastUsable =
      last !== undefined &&
      last.now <= now &&
      receivedInputs[last.inputCount - 1] === last.lastInput &&
      (receivedInputs[last.inputCount]?.at ?? Infinity) > last.now
    return eventsHandled - (isLastUsable ? last.handled : 0) >= eventsBetween
  }

  #position(): Position {
    const { now, eventsHandled, receivedInputs } = this.#observed.history
    return { now, handled: eventsHandled, inputCount: receivedInputs.length, lastInput: receivedInputs.at(-1) }
  }
}
