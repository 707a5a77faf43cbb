import { viewHosts } from "../observers/host-view.ts"
import { logPrefix } from "../observers/log-watch.ts"
import type { Frame } from "../protocol/protocol.ts"
import type { SessionState } from "./session-state.ts"

/** Tells the page when an idle cluster changes, so that the page can poll it slowly. Heartbeats are not changes. */
export class ChangeAnnouncer {
  readonly #state: SessionState
  /** The cluster's summary at the last frame, if it was idle then and no change has been announced since. */
  #shown: string | undefined

  constructor(state: SessionState) {
    this.#state = state
  }

  /** Starts watching if the cluster is idle in this frame, and returns whether it is. `watch` is the page's request. */
  watchAfter(frame: Frame, watch: readonly string[]): boolean {
    const { env, topology, timing, observed } = this.#state
    // The summary does not cover goals, logs, the users' traffic or the machines of a second worker.
    const isCovered =
      !observed.scenarioRuns.view &&
      !watch.some((key) => key.startsWith(logPrefix)) &&
      !frame.traffic &&
      env.workers(topology) === 1
    const isIdle = timing.isInRealTime && isCovered && frame.hosts.length === 0 && !observed.view.objects.hasUnsent
    this.#shown = isIdle ? this.#summary() : undefined
    return isIdle
  }

  /** Called when the cluster has caught up with the wall clock. Announces at most one change between two frames. */
  check(): void {
    const { env, observed, outbox } = this.#state
    if (this.#shown === undefined) return
    if (!outbox.hasUnsent && !observed.eventFeed.hasUnsent && this.#shown === this.#summary()) return
    this.#shown = undefined
    env.respond({ type: "changed" })
  }

  #summary(): string {
    const { observed, history } = this.#state
    return JSON.stringify([observed.view.objects.version, viewHosts(history.local.kernel)])
  }
}
