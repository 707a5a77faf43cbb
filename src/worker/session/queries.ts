import { because } from "../../core/base/reason.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { terminalAt } from "../../world/cluster/hosts.ts"
import { objectFinder, resourcesIn } from "../../world/cluster/served.ts"
import type { Path } from "../../teaching/path/contract.ts"
import type { ClusterSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import type { SentRequest } from "../paths/learners-requests.ts"
import { objectPath, pathOfRequest } from "../paths/paths.on-demand.ts"
import { replayBranch } from "../history/branch-replay.ts"
import { explainFromApi } from "../knowledge/explain-from-api.ts"
import type { RequestsQuery } from "../protocol/request-path.ts"
import type { ChangesRequest } from "../protocol/changes.ts"
import { answerChanges } from "./changes/changes.on-demand.ts"
import { checkText } from "./check-manifest.on-demand.ts"
import { coach } from "./coaching.ts"
import { completeAt } from "./completion.ts"
import { GoalFeedback } from "./goal-feedback/goal-feedback.ts"
import { answerObjectEdit } from "./object-edit/object-edit.on-demand.ts"
import { peekAt } from "./read-only-command.ts"
import type { RequestOf } from "./request-categories.ts"
import type { SessionState } from "./session-state.ts"
import { readPanel } from "./panels/read-panel.ts"
import { downloadErrors, failedDownloadIn } from "../protocol/downloads.ts"
import { listSetups } from "./what-if/what-if.on-demand.ts"
import { visibleCluster } from "./visible-cluster.ts"
import { changes } from "../../teaching/coach/intention.ts"

type Query = RequestOf<
  | "evaluate"
  | "diagnose"
  | "panels"
  | "complete"
  | "check"
  | "coach"
  | "peek"
  | "object-edit"
  | "compare"
  | "requests"
  | "replay"
  | "why"
  | "path"
  | "what-if/list"
  | ChangesRequest["type"]
>

/** Answers questions about a session's world without changing it. */
export class Queries {
  readonly #state: SessionState
  readonly #goalFeedback: GoalFeedback
  #queue: Promise<unknown> = Promise.resolve()

  constructor(state: SessionState) {
    this.#state = state
    this.#goalFeedback = new GoalFeedback(state)
  }

  answer(request: Query): void | Promise<void> {
    try {
      return this.#answer(request)?.catch((error: unknown) => this.#refuseIfPartIsMissing(request, error))
    } catch (error) {
      this.#refuseIfPartIsMissing(request, error)
    }
  }

  #refuseIfPartIsMissing(request: Query, error: unknown): void {
    if (failedDownloadIn(String(error)) !== "part") throw error
    // A query changes nothing, so the world can go on. The user did not ask for the coach's advice.
    if (request.type === "coach") this.#state.env.respond({ type: "coached", id: request.id, advice: undefined })
    else this.#state.refuse({ why: because("problem", { problem: downloadErrors.part }) }, request)
  }

  #answer(request: Query): void | Promise<void> {
    const { env, topology, history, observed, timing, policy, soon } = this.#state
    const { kernel } = history.local
    const { id } = request
    switch (request.type) {
      case "evaluate":
        return env.respond(observed.scenarioRuns.evaluate(request))
      case "panels": {
        const snapshotOf = (each: Kernel): ClusterSnapshot => this.#snapshot(each)
        const source = { kernel, topology, can: policy.can, requestLog: observed.requestLog, snapshotOf }
        const contents = request.panels.map((panel) => readPanel(panel, source))
        return env.respond({ type: "panels", id, contents })
      }
      case "complete": {
        const terminal = terminalAt(request.host, kernel.hosts, topology)
        return env.respond({ type: "completed", id, ...completeAt(kernel, terminal, request) })
      }
      case "check": {
        const options = {
          hasHints: policy.can.getAdvice,
          images: topology.images ?? [],
          findLive: objectFinder(kernel),
        }
        const checked = checkText(request.text, request.files, resourcesIn(kernel).registry, options)
        return env.respond({ type: "checked", id, ...checked })
      }
      case "coach": {
        const advice = coach(request, { observed, can: policy.can, isPaused: !timing.isRunning })
        return env.respond({ type: "coached", id, advice, isAttempt: changes(request.command?.line ?? "") })
      }
      case "peek":
        return env.respond({ type: "peeked", id, ...peekAt(kernel, request.line) })
      case "object-edit":
        return env.respond({ type: "object-edit", id, ...answerObjectEdit(kernel, request.query) })
      case "compare":
        return observed.compare(request.branch).then((compared) => env.respond({ type: "compared", id, ...compared }))
      case "what-if/list":
        return env.respond({ type: "what-if/listed", id, ...listSetups(history) })
      case "requests":
        return this.#listRequests(request)
      case "replay":
        return this.#inBackground(request, async () =>
          env.respond({ type: "replayed", id, ...(await replayBranch(history, request.branch, request.until, soon)) }),
        )
      case "changes/list":
      case "changes/suspects":
      case "changes/story":
        return this.#inBackground(request, () => answerChanges(this.#state, request))
      case "diagnose":
        return this.#inBackground(request, async () =>
          env.respond({ type: "diagnosed", id, ...(await this.#goalFeedback.report(request)) }),
        )
      case "path":
        return env.respond({
          type: "path",
          id,
          path: policy.can.seeGates ? objectPath(request.key, this.#snapshot()) : undefined,
        })
      case "why":
        return this.#inBackground(request, () => this.#explain(request))
      default:
        return request satisfies never
    }
  }

  /** Runs slow queries one at a time. They work on temporary copies of the world, so the world itself keeps running. */
  #inBackground(request: Query, query: () => Promise<void>): void {
    this.#queue = this.#queue
      .then(() => (this.#state.isStopped ? undefined : query()))
      .catch((error: unknown) => this.#refuseIfPartIsMissing(request, error))
      .catch(this.#state.fail)
  }

  async #explain({ id, question }: RequestOf<"why">): Promise<void> {
    const { env, history, observed, policy } = this.#state
    const { kernel } = history.local
    const explanation = policy.can.seeInternals
      ? await observed.causalQuery.explain(question, policy.can.seeFaults)
      : explainFromApi(question, kernel)
    env.respond({ type: "explained", id, explanation, ...(history.local.kernel !== kernel && { isInterrupted: true }) })
  }

  #snapshot(kernel: Kernel = this.#state.history.local.kernel): ClusterSnapshot {
    return visibleCluster(kernel, this.#state.policy.can)
  }

  /** Answers at once, unless the query asks for a replay. */
  #listRequests(query: RequestsQuery): void {
    const state = this.#state
    const { requestLog } = state.observed
    const isAvailable = (): boolean => state.requestsStatus.type === "available"
    const gatesOf = (request: SentRequest): Path => pathOfRequest(request, this.#snapshot())
    const answer = (): void =>
      isAvailable()
        ? state.env.respond(requestLog.list(query, state.policy.can.seeGates ? gatesOf : undefined))
        : state.refuse({ why: because("paths/off") }, query)
    if (!query.search || !isAvailable()) return answer()
    this.#inBackground(query, async () => {
      await requestLog.search(query)
      if (!state.isStopped) answer()
    })
  }
}
