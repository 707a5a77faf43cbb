import { localOf, type History } from "../../history/history.ts"
import { viewHistory, viewHistoryPair } from "./history-facts.on-demand.ts"
import type { ScenarioRunView } from "../../../world/scenarios/view.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import type { DiagramRequest } from "../../protocol/diagram.ts"
import type { HistoryFacts } from "../../protocol/history.ts"
import type { Branch } from "../../history/branches.ts"
import type { BranchSource } from "./history-pair.ts"
import { micros, seconds, type Micros } from "../../../core/base/time.ts"
import { journalOf } from "../../../world/cluster/journal/journal.ts"
import type { TrafficState } from "../../../world/traffic/types.ts"

/** Computes the history of the current branch up to its end, so that a rewind does not shorten it. */
export class HistoryFeed {
  #atEnd: { readonly position: string; readonly kernel: Kernel } | undefined
  #other: { readonly branch: Branch; readonly kernel: Kernel } | undefined
  #last: { readonly key: string; readonly at: Micros; readonly facts: HistoryFacts } | undefined

  /** `viewRun` gives what the user may see of a cluster's scenario. */
  async view(
    history: History | Pick<History, "local">,
    request: DiagramRequest,
    viewRun: (kernel: Kernel) => ScenarioRunView | undefined,
    turn: () => Promise<void>,
  ): Promise<HistoryFacts> {
    const { historyRange = { type: "story" }, hiddenNamespaces, include, only, withoutCauses } = request
    const filter = { hiddenNamespaces, include, only, withoutCauses }
    const branch = "branch" in history ? history.branch : undefined
    const kernel = "branch" in history ? await this.#latestKernel(history, turn) : history.local.kernel
    const run = viewRun(kernel)
    const other = "branch" in history ? await this.#otherBranch(history, request.otherBranch, turn) : undefined
    const key = JSON.stringify([
      branch?.id,
      changeCounts(kernel),
      run?.curtain,
      run?.diagnosed,
      historyRange,
      filter,
      other?.branch,
    ])
    const last = this.#last
    if (
      last?.key === key &&
      (last.at === kernel.now || (!other && isOver(last.facts, micros(Math.min(last.at, kernel.now)))))
    )
      return last.facts
    const source = { branch: branch?.id ?? 0, kernel, inputs: branch?.inputs ?? [], run }
    const facts = other
      ? viewHistoryPair(source, { ...other, run: viewRun(other.kernel) }, historyRange, filter)
      : viewHistory(source, historyRange, filter)
    this.#last = { key, at: kernel.now, facts }
    return facts
  }

  /** Another branch at its end. */
  async #otherBranch(
    history: History,
    id: number | undefined,
    turn: () => Promise<void>,
  ): Promise<Omit<BranchSource, "run"> | undefined> {
    const branch = history.branches.find((each) => each.id === id && each !== history.branch)
    if (!branch || !history.local.kernel.journal) {
      this.#other = undefined
      return undefined
    }
    if (this.#other?.branch !== branch) {
      this.#other = { branch, kernel: localOf(await history.scratch(branch.id, branch.end, turn)).kernel }
      this.#last = undefined
    }
    return { branch: branch.id, inputs: branch.inputs, kernel: this.#other.kernel }
  }

  async #latestKernel(history: History, turn: () => Promise<void>): Promise<Kernel> {
    const { branch, end, now, local } = history
    // A rewind leaves a checkpoint at the end of its branch, so nothing is replayed.
    const at = now < end ? history.lastCheckpointAt(branch, end) : end
    if (at <= now || !local.kernel.journal) {
      this.#atEnd = undefined
      return local.kernel
    }
    const position = `${branch.id} ${at}`
    if (this.#atEnd?.position !== position)
      this.#atEnd = { position, kernel: localOf(await history.scratch(branch.id, at, turn)).kernel }
    return this.#atEnd.kernel
  }
}

const changeCounts = (kernel: Kernel): readonly (number | undefined)[] => [
  journalOf(kernel)?.count,
  ...Object.values((kernel.inspect("traffic")[0] as TrafficState | undefined)?.flows ?? {}).map(({ failed }) => failed),
]

/** Time alone no longer changes a history whose axis has ended. */
const isOver = (facts: HistoryFacts, now: Micros): boolean =>
  facts.type === "kept" && now > seconds(facts.axis.until + 1)
