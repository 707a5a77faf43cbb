import type { JsonObject } from "../../core/base/json.ts"
import type { Micros } from "../../core/base/time.ts"
import type { Moment, Recording } from "../../core/sim/recording.ts"
import { engineId } from "../../world/cluster/engine-id.ts"
import { enginesOf } from "../../world/cluster/recording/earlier-engines.ts"
import type { Topology } from "../../world/cluster/topology.ts"
import type { History } from "../history/history.ts"
import { KnowledgeFilter } from "../knowledge/filter.ts"
import { hasAssessment } from "../knowledge/assessment.ts"
import { Levels } from "../knowledge/levels.ts"
import { policyOf } from "../knowledge/policy.ts"
import type { DirectionRequest, RunPolicy } from "../protocol/policy.ts"
import type { Booted, WorkerRequest } from "../protocol/protocol.ts"
import type { RequestsStatus } from "../protocol/request-path.ts"
import type { WorkerEnvironment } from "./environment.ts"
import { ExamClock } from "./exam-clock.ts"
import { findExam, type Exam } from "./exam-mode.ts"
import type { ObservedHistory } from "./observed-history.ts"
import type { WorldOptions } from "./open-world.ts"
import { refusalResponses, whyNot, type Refusal } from "./refusals.ts"
import type { WorldRequest } from "./request-categories.ts"
import { sizeOfInput } from "./terminal-input.ts"
import { Outbox } from "./terminal-output.ts"
import { Timing } from "./timing.ts"
import type { Opening } from "./opening.ts"
import { commitsField } from "../../core/sim/commit-times.ts"
import { isLessonScript } from "../../world/scenarios/script/written.ts"

/** How many events run between checks of the wall clock. */
export const eventsPerPoll = 200

/** What the parts of a session share: its simulated cluster (a world), and what the user may do with it. */
export class SessionState {
  readonly env: WorkerEnvironment
  readonly openingId: number
  readonly topology: Topology
  readonly epochMicros: number
  readonly history: History
  readonly observed: ObservedHistory
  readonly timing: Timing
  readonly knowledge = new KnowledgeFilter()
  readonly levels = new Levels()
  readonly outbox = new Outbox()
  causes: DirectionRequest["causes"] | undefined
  /** Set while a saved world is being replayed to the time it was saved. */
  opening: Opening | undefined
  /** Set until the page has a snapshot of the scenario's opening, if it wants one. */
  openingSnapshotKey: string | undefined
  /** The total characters of the commands and texts recorded so far. */
  textSize: number
  exam: Exam | undefined
  examClock: ExamClock | undefined
  moments: readonly Moment[]
  /** The engines that had saved the cluster before it was opened. */
  readonly savedBy: readonly string[]
  /** Whether the world has stopped, because an assertion failed or another world replaced it. */
  isStopped = false

  constructor(
    env: WorkerEnvironment,
    topology: Topology,
    options: WorldOptions,
    observed: ObservedHistory,
    from: Opening | undefined,
  ) {
    const inputs = observed.history.saved().flatMap((branch) => branch.inputs)
    this.env = env
    this.openingId = options.openingId ?? 0
    this.topology = topology
    this.epochMicros = options.epochMicros
    this.history = observed.history
    this.observed = observed
    const start = options.scenario ? { ...options.start, until: this.history.now } : options.start
    this.timing = new Timing(env.wallMillis, this.history.now, start)
    this.opening = from
    this.textSize = inputs.reduce((sum, input) => sum + sizeOfInput(input), 0)
    this.exam = findExam(inputs)
    if (this.exam && from?.saved.sitting) this.examClock = new ExamClock(from.saved.sitting, this.exam.canPause)
    this.moments = from?.saved.moments ?? []
    this.savedBy = from ? enginesOf(from.saved) : []
  }

  get isOpening(): boolean {
    return this.opening !== undefined
  }

  get runs(): Booted["runs"] {
    if (this.exam) return "exam"
    const start = this.history.branch.inputs.findLast(({ body }) => body.type === "play/start")?.body
    if (start?.type !== "play/start") return undefined
    return isLessonScript(start.script) ? "lesson" : start.script.experiment ? "experiment" : "scenario"
  }

  /** Computed on each use, so that no request is judged by an earlier state of the run. */
  get policy(): RunPolicy {
    const { run, level } = this.levels.at(this.observed.scenarioRuns.view, this.history.isInPast)
    return policyOf({
      run,
      level,
      examFeatures: this.exam?.allowed,
      causes: this.causes,
      hasAssessment: hasAssessment(this.history.branch.inputs),
    })
  }

  /** The path of a request would give away a fault that the learner is meant to find. */
  get requestsStatus(): RequestsStatus {
    return this.policy.can.seeRequestPaths ? this.observed.requestLog.status : { type: "hidden" }
  }

  whyNot(request: WorldRequest): Refusal | undefined {
    return whyNot(request, this)
  }

  refuse(refusal: Refusal, request: WorkerRequest): void {
    for (const response of refusalResponses(refusal, request)) this.env.respond(response)
  }

  /**
   * Collects terminal output from the part of the world that runs in this worker (the local shard), which includes the
   * control plane and the laptop. Other workers' shards are read once per frame.
   */
  drain(): void {
    this.outbox.add(this.history.local.kernel.takeOutputs())
  }

  /**
   * Runs the world through `until`. Even a microsecond can take long, because a goal's test may run in it. This does not
   * yield, so no other world can open in the middle of a request.
   */
  async advanceTo(until: Micros, onPoll?: () => void): Promise<void> {
    while (await this.history.advance(until, eventsPerPoll)) onPoll?.()
  }

  recording(): JsonObject {
    const { inputs, commits } = this.history.branch
    const recording: Recording = {
      version: 1,
      engine: engineId,
      seed: this.topology.seed,
      epochMicros: this.epochMicros,
      topology: this.topology,
      inputs,
      ...commitsField(commits),
    }
    return recording as unknown as JsonObject
  }

  /** Yields to the page's messages. */
  readonly soon = (): Promise<void> => new Promise((resolve) => this.env.soon(resolve))

  /** Stops the world after a failed assertion, and reports how to reproduce it. */
  readonly fail = (error: unknown): undefined => {
    this.isStopped = true
    const { now, eventsHandled } = this.history
    this.timing.halt(now)
    this.env.respond({
      type: "failed",
      message: String(error),
      seed: this.topology.seed,
      eventsHandled,
      recording: this.recording(),
      now,
    })
  }
}
