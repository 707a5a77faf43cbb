import { because } from "../../core/base/reason.ts"
import type { Saved } from "../../core/sim/recording.ts"
import { engineId } from "../../world/cluster/engine-id.ts"
import { outcomesOf } from "../../world/cluster/outcomes.ts"
import { earlierEnginesField } from "../../world/cluster/recording/earlier-engines.ts"
import { readMoments } from "../../world/cluster/recording/moments.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import { writeResult } from "../grading/result.ts"
import type { RequestOf } from "./request-categories.ts"
import type { RunLoop } from "./run-loop.ts"
import type { SessionState } from "./session-state.ts"
import { SnapshotWriter } from "./snapshot-writer.ts"

/** Writes a session as a saved cluster, a recording or an exam's result. */
export class Saving {
  readonly #state: SessionState
  readonly #loop: RunLoop
  readonly #snapshots: SnapshotWriter

  constructor(state: SessionState, loop: RunLoop) {
    const { env, observed, topology, epochMicros } = state
    const isStored = state.isOpening && state.history.now > 0
    this.#state = state
    this.#loop = loop
    this.#snapshots = new SnapshotWriter(env, observed, { topology, epochMicros }, isStored)
  }

  async record(): Promise<void> {
    const hash = await this.#hash()
    this.#state.env.respond({
      type: "recorded",
      recording: this.#state.recording(),
      now: this.#state.history.now,
      hash,
    })
  }

  async save({ id, snapshotKey }: RequestOf<"save">): Promise<void> {
    const { env, history, timing } = this.#state
    // Include the hash only if all events of the current microsecond have been handled. Some may be left after a single
    // step. Running them would advance the world, which saving must not do.
    const { now, nextAt } = history
    env.respond({
      type: "saved",
      id,
      openingId: this.#state.openingId,
      saved: writeSaved(this.#saved(nextAt > now ? await history.hash() : undefined)),
    })
    if (snapshotKey !== undefined && !this.#state.isStopped && !timing.isSkipping) this.#snapshots.offer(snapshotKey)
  }

  async result(id: number): Promise<void> {
    const { env, observed } = this.#state
    const saved = await this.complete()
    const result =
      this.#state.exam && writeResult(saved, this.#state.exam.start, observed.scenarioRuns.view?.points ?? 0)
    env.respond({ type: "result", id, result })
  }

  /** The session as it is now, with its hash and its outcomes. */
  async complete(): Promise<Saved> {
    return this.#saved(await this.#hash())
  }

  /** The session as it is now, without advancing the world. */
  get unhashed(): Saved {
    return this.#saved(undefined)
  }

  setMoments(request: RequestOf<"moments">): void {
    const moments = readMoments(request.moments, this.#state.history.branches)
    if (moments.ok) this.#state.moments = moments.value
    else this.#state.refuse({ why: because("problem", { problem: moments.error }) }, request)
  }

  #saved(hash: string | undefined): Saved {
    const { topology, history } = this.#state
    // While a saved world is still being replayed, return what is being replayed.
    if (this.#state.opening) return this.#state.opening.saved
    const { branch, now, local, receivedInputs } = history
    this.#loop.keepExamTime()
    return {
      version: 2,
      engine: engineId,
      ...earlierEnginesField(this.#state.savedBy, history.saved()),
      seed: topology.seed,
      epochMicros: this.#state.epochMicros,
      topology,
      branches: history.saved(),
      branch: branch.id,
      now,
      ...(hash === undefined ? {} : { hash, outcomes: outcomesOf(local.kernel, receivedInputs) }),
      ...(this.#state.examClock && { sitting: this.#state.examClock.sitting }),
      ...(this.#state.moments.length > 0 && { moments: this.#state.moments }),
    }
  }

  /**
   * The hash of the history. It is defined only once all events of the current microsecond are handled. A step or
   * a slice may stop between those events, or leave one worker behind the other, so this first handles the remaining
   * ones.
   */
  async #hash(): Promise<string> {
    const { history } = this.#state
    if (!this.#state.isStopped) await this.#state.advanceTo(history.now)
    return history.hash()
  }
}
