import { localOf, type History } from "../../history/history.ts"
import { viewHistory } from "./history-facts.on-demand.ts"
import type { ScenarioRunView } from "../../../world/scenarios/view.ts"
import { minutes } from "../../../core/base/time.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import type { DiagramRequest } from "../../protocol/diagram.ts"
import type { HistoryFacts } from "../../protocol/history.ts"

/** A rewind leaves a checkpoint at the end of its branch. Without one, at most this much is replayed. */
const replayMax = minutes(2)

/** Computes the history of the current branch up to its end, so that a rewind does not shorten it. */
export class HistoryFeed {
  #atEnd: { readonly position: string; readonly kernel: Kernel } | undefined
  #last: { readonly key: string; readonly facts: HistoryFacts } | undefined

  /** `viewRun` gives what the user may see of a cluster's scenario. */
  async view(
    history: History | Pick<History, "local">,
    request: DiagramRequest,
    viewRun: (kernel: Kernel) => ScenarioRunView | undefined,
    turn: () => Promise<void>,
  ): Promise<HistoryFacts> {
    const { historyRange = { type: "story" }, hiddenNamespaces, include, withoutCauses } = request
    const filter = { hiddenNamespaces, include, withoutCauses }
    const branch = "branch" in history ? history.branch : undefined
    const kernel = "branch" in history ? await this.#latestKernel(history, turn) : history.local.kernel
    const run = viewRun(kernel)
    const key = JSON.stringify([branch?.id, kernel.now, run?.curtain, historyRange, filter])
    if (this.#last?.key !== key)
      this.#last = { key, facts: viewHistory({ kernel, inputs: branch?.inputs ?? [], run }, historyRange, filter) }
    return this.#last.facts
  }

  async #latestKernel(history: History, turn: () => Promise<void>): Promise<Kernel> {
    const { branch, end, now, local } = history
    const checkpointAt = now < end ? history.lastCheckpointAt(branch, end) : end
    const at = end - checkpointAt > replayMax ? checkpointAt : end
    if (at <= now || !local.kernel.journal) {
      this.#atEnd = undefined
      return local.kernel
    }
    const position = `${branch.id} ${end}`
    if (this.#atEnd?.position !== position || this.#atEnd.kernel.now < at)
      this.#atEnd = { position, kernel: localOf(await history.scratch(branch.id, at, turn)).kernel }
    return this.#atEnd.kernel
  }
}
