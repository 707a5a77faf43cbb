import { parseInstant } from "../../core/base/instant.ts"
import { unreachable } from "../../core/base/assert.ts"
import { textAt } from "../../core/base/json-path.ts"
import type { Micros } from "../../core/base/time.ts"
import { servedAt } from "../../world/cluster/observe.ts"
import { storedKey } from "../../world/cluster/etcd-keys.ts"
import type { HistoryRequest } from "../../teaching/why/history-requests.ts"
import type { Question, Explanation } from "../../teaching/why/contract.ts"
import type { Change } from "../../teaching/why/ledger.ts"
import { clusterSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import { diagnose } from "../../teaching/diagnosis/diagnose.ts"
import { explain } from "../../teaching/why/explain.on-demand.ts"
import type { History } from "./history.ts"
import { KeptSpans } from "./kept-spans.ts"
import { keepRecords, RecordedPast } from "./recorded-past.ts"
import type { ScenarioRuns } from "./scenario-runs.ts"
import type { ScenarioRunView } from "../protocol/scenario.ts"

/**
 * Answers "why?" questions about the current time. The records of causes and writes are kept when the user moves to
 * another time (a seek), and so are those of any past that a question had to replay.
 */
export class CausalQuery {
  readonly #history: History
  readonly #scenarioRuns: ScenarioRuns
  readonly #yieldToTasks: () => Promise<void>
  readonly #kept = new KeptSpans()

  constructor(history: History, scenarioRuns: ScenarioRuns, yieldToTasks: () => Promise<void>) {
    this.#history = history
    this.#scenarioRuns = scenarioRuns
    this.#yieldToTasks = yieldToTasks
    history.onLeave = (world) => keepRecords(world, this.#kept)
  }

  /**
   * Explains a question. Returns undefined if nothing is known about it, or if a seek happens before the explanation is
   * complete. The machines' real state is used only if the user `seesFaults`.
   */
  async explain(question: Question, seesFaults = true): Promise<Explanation | undefined> {
    const { kernel } = this.#history.local
    const isInterrupted = (): boolean => this.#history.local.kernel !== kernel
    const scenarioRun = this.#scenarioRuns.view
    const past = new RecordedPast(this.#history, this.#kept, async () => {
      await this.#yieldToTasks()
      if (isInterrupted()) throw new Error("a seek interrupted the replay")
    })
    try {
      const explaining = explain(question, {
        nameOf: (host) => kernel.hosts[host - 1]?.spec.name ?? "",
        epochMicros: kernel.setup.epochMicros,
      })
      let turn = explaining.next()
      while (!turn.done) {
        const result = await this.#resolve(turn.value, past, scenarioRun, seesFaults)
        if (isInterrupted()) return undefined
        turn = explaining.next(result)
      }
      return turn.value
    } catch (error) {
      // If a seek has replaced the world, ignore the error, because the branch being replayed may have been deleted.
      if (isInterrupted()) return undefined
      throw error
    } finally {
      past.close()
    }
  }

  async #resolve(
    request: HistoryRequest,
    past: RecordedPast,
    scenarioRun: ScenarioRunView | undefined,
    seesFaults: boolean,
  ): Promise<unknown> {
    switch (request.type) {
      case "trace":
        return past.trace(request.event, request.at)
      case "wrote":
        return past.ledger.byEvents(request.events)
      case "revision":
        return past.ledger.byRevision(request.revision)
      case "changes":
        return this.#changes(request.key, past)
      case "waits":
        return diagnose(
          request.key,
          clusterSnapshot(this.#history.local.kernel, seesFaults ? await this.#history.machines() : []),
        )
      case "play":
        return scenarioRun
      case "inputs":
        return this.#history.branch.inputs.filter(({ at }) => at <= this.#history.now)
      default:
        return unreachable(request)
    }
  }

  /** The changes of an object, back to its creation. For one that no longer exists, that time has to be searched for. */
  async #changes(key: string, past: RecordedPast): Promise<readonly Change[]> {
    const { kernel } = this.#history.local
    const object = servedAt(kernel, storedKey(key))
    const created = object && parseInstant(textAt(object, "metadata", "creationTimestamp"))
    const createdAt = created === undefined ? undefined : ((created - kernel.setup.epochMicros) as Micros)
    for (;;) {
      const changes = past.ledger.byKey(key)
      const isComplete = past.start === 0 || past.start < (createdAt ?? 0)
      if (isComplete || changes.some(({ what }) => what === "made")) return changes
      await past.extend(createdAt ?? past.start)
    }
  }
}
