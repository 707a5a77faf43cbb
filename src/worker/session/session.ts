import { equalJson, type Json, type JsonObject } from "../../core/base/json.ts"
import { because } from "../../core/base/reason.ts"
import type { Micros } from "../../core/base/time.ts"
import { engineId } from "../../world/cluster/engine-id.ts"
import { laptopOf, terminalAt } from "../../world/cluster/hosts.ts"
import { compareOutcomes, outcomesOf } from "../../world/cluster/outcomes.ts"
import { readMoments } from "../../world/cluster/recording/moments.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import { resourcesIn } from "../../world/cluster/served.ts"
import { defaultTopology, type Topology } from "../../world/cluster/topology.ts"
import type { Moment, Recording, Saved } from "../../core/sim/recording.ts"
import { inputOf } from "./actions.ts"
import { checkText } from "./check-manifest.ts"
import { replayBranch } from "../history/branch-replay.ts"
import { withoutNotes } from "../protocol/lecture.ts"
import type { History } from "../history/history.ts"
import { coach, isAssessed } from "./coaching.ts"
import { completeAt } from "./completion.ts"
import { ExamClock } from "./exam-clock.ts"
import { findExam, redactFrame, type Exam } from "./exam-mode.ts"
import { writeResult } from "../grading/result.ts"
import { skipFoundNothing } from "../history/event-feed.ts"
import { kindFacts } from "../views/kind-facts.ts"
import { inputOfRequest, sizeOfInput } from "./terminal-input.ts"
import { encodeLink, type LinkContents } from "../history/link.ts"
import { RequestQueue } from "./request-queue.ts"
import { openWorld, type WorldOptions } from "./open-world.ts"
import { readOnlyRequests, type WorldRequest } from "./request-categories.ts"
import { Outbox } from "./terminal-output.ts"
import { ObservedHistory } from "./observed-history.ts"
import { peekAt } from "./read-only-command.ts"
import { inputForScenario } from "../history/scenario-runs.ts"
import type { Frame, WorkerRequest, TerminalRequest } from "../protocol/protocol.ts"
import type { RequestsQuery, RequestsStatus } from "../protocol/request-path.ts"
import { nextStepFor, refusalResponses, whyNot, type Refusal } from "./refusals.ts"
import type { WorkerEnvironment } from "./environment.ts"
import { SnapshotWriter } from "./snapshot-writer.ts"
import { Timing } from "./timing.ts"
import { DiagramFeed } from "../views/diagram-feed.ts"
import { isBrowserInput } from "../../commands/browser/inputs.ts"
import { BrowserFeed } from "../views/browser-feed.ts"
import { FileFeed } from "../views/file-feed.ts"
import { KnowledgeFilter } from "../knowledge/filter.ts"
import { explainFromApi } from "../knowledge/explain-from-api.ts"

/**
 * `sliceMillis` is how long the worker runs the simulation before it handles the page's messages. `eventsPerPoll` is
 * the number of events between checks of the wall clock.
 */
const sliceMillis = 8
const eventsPerPoll = 200

/**
 * A request to move to another time (a seek). Its state is "waits" while it is queued, "obeyed" once it runs, and
 * "given up" if the seek right after it has superseded it.
 */
interface Seek {
  request: Extract<WorkerRequest, { type: "seek" }>
  state: "waits" | "obeyed" | "given up"
}

/**
 * The page's session with one simulated cluster (a world). It takes requests and produces frames, the updates that the
 * page draws.
 */
export class Session {
  readonly #env: WorkerEnvironment
  readonly #topology: Topology
  readonly #epochMicros: number
  readonly #history: History
  readonly #observed: ObservedHistory
  readonly #timing: Timing
  readonly #snapshots: SnapshotWriter
  readonly #diagram: DiagramFeed
  readonly #browser = new BrowserFeed()
  readonly #files = new FileFeed()
  readonly #knowledge = new KnowledgeFilter()
  readonly #outbox = new Outbox()
  /** Set while a saved world is being replayed to the time it was saved. */
  #opening: LinkContents | undefined
  /**
   * `#seek` is the most recently requested seek, as long as only read-only requests have followed it. `#runningSeek` is
   * the seek that was started last.
   */
  #seek: Seek | undefined
  #runningSeek: Seek | undefined
  /** The total characters of the commands and texts recorded so far. */
  #textSize: number
  readonly #queue = new RequestQueue({
    isFastForwarding: () => this.#timing.isFastForwarding && !this.#opening,
    soon: () => this.#soon(),
    take: (request) => this.#schedule(request),
  })
  #exam: Exam | undefined
  #examClock: ExamClock | undefined
  #moments: readonly Moment[]
  #running = false
  /** Set while the world sleeps between slices: runs the next one now. */
  #wake: (() => void) | undefined
  /** Whether the world has stopped, because an assertion failed or another world replaced it. */
  #stopped = false
  #queryQueue: Promise<unknown> = Promise.resolve()
  /** Serializes all access to the world. */
  #lock: Promise<unknown> = Promise.resolve()

  private constructor(
    env: WorkerEnvironment,
    topology: Topology,
    options: WorldOptions,
    observed: ObservedHistory,
    from: LinkContents | undefined,
  ) {
    const { history } = observed
    this.#env = env
    this.#topology = topology
    this.#epochMicros = options.epochMicros
    this.#history = history
    this.#observed = observed
    const isStored = from !== undefined && history.now > 0
    this.#snapshots = new SnapshotWriter(env, observed, { topology, epochMicros: options.epochMicros }, isStored)
    this.#diagram = new DiagramFeed(history, this.#observed.view.objects, this.#soon)
    this.#timing = new Timing(env.wallMillis, history.now, options.start)
    this.#textSize = options.branches
      .flatMap(({ inputs }) => inputs)
      .reduce((sum, input) => sum + sizeOfInput(input), 0)
    this.#opening = from
    this.#moments = from?.saved.moments ?? []
    this.#exam = findExam(options.branches.flatMap(({ inputs }) => inputs))
    if (this.#exam && from?.saved.sitting) this.#examClock = new ExamClock(from.saved.sitting, this.#exam.canPause)
  }

  /** Opens a world, or responds with a refusal. `from` is the saved session to restore, if any. */
  static async open(env: WorkerEnvironment, options: WorldOptions, from?: LinkContents): Promise<Session | undefined> {
    const world = await openWorld(options, env)
    if ("error" in world) {
      env.respond({ type: "refused", why: because("problem", { problem: world.error }), unopened: true })
      return undefined
    }
    const observed = new ObservedHistory(world.history, () => new Promise(env.soon))
    if (world.snapshot) await observed.restore(world.snapshot)
    env.respond({
      type: "booted",
      seed: options.seed,
      epochMicros: options.epochMicros,
      engine: engineId,
      ...(from ? { until: from.saved.now } : {}),
      ...(world.snapshot ? { restoredAt: world.history.now } : {}),
      ...(from?.saved.moments && { moments: from.saved.moments }),
      ...(equalJson(world.topology as unknown as Json, defaultTopology as unknown as Json) && { isDefault: true }),
      kinds: kindFacts(),
    })
    const session = new Session(env, world.topology, options, observed, from)
    session.#startLoop()
    return session
  }

  handle(request: WorldRequest): void {
    // A sleeping world first catches up with the wall clock, so that the request finds it at the current time.
    this.#wake?.()
    this.#queue.enqueue(request)
  }

  /** Queues a request behind the work in progress, and merges consecutive seeks. */
  #schedule(request: WorldRequest): void {
    const seek = request.type === "seek" && this.#whyNot(request) === undefined ? request : undefined
    if (seek && this.#seek && this.#seek.state !== "obeyed") {
      this.#seek.request = seek
      return
    }
    const queuedSeek: Seek | undefined = seek && { request: seek, state: "waits" }
    if (!readOnlyRequests.includes(request.type)) {
      if (seek && this.#seek) this.#seek.state = "given up"
      this.#seek = queuedSeek
    }
    void this.#serially(() => this.#execute(queuedSeek ? this.#startSeek(queuedSeek) : request))
  }

  /** Marks a seek as running. A seek that directly follows can still cancel it. */
  #startSeek(queuedSeek: Seek): WorldRequest {
    queuedSeek.state = "obeyed"
    this.#runningSeek = queuedSeek
    return queuedSeek.request
  }

  /** Stops this world silently, because another one replaces it. */
  close(): void {
    this.#stopped = true
    this.#queue.clear()
    void this.#serially(() => {
      this.#diagram.close()
      this.#history.close()
    })
  }

  #serially<T>(action: () => T | Promise<T>): Promise<T | undefined> {
    const done = this.#lock
      .then(async () => {
        const result = await action()
        this.#keepExamTime()
        return result
      })
      .catch(this.#fail)
    this.#lock = done
    return done
  }

  /** Measures the exam. If it forbids pausing, also keeps the simulation running and level with the real clock. */
  #keepExamTime(): void {
    const clock = this.#examClock
    if (!clock || clock.sitting.state === "ended" || this.#opening || this.#stopped) return
    const run = this.#observed.scenarioRuns.view
    clock.update(run, this.#timing.isRunning)
    if (!run || !clock.mustRun || this.#timing.isSkipping) return
    const { now } = this.#history
    const behind = clock.catchUpTime(run, now)
    if (behind === undefined && this.#timing.isRunning && !this.#timing.isFollowing) return
    if (behind !== undefined) this.#timing.runTo(behind)
    this.#timing.pace(true, 1, now)
    this.#startLoop()
  }

  #execute(request: WorldRequest): void | Promise<void> {
    const why = this.#whyNot(request)
    if (why) return this.#refuse(why, request)
    switch (request.type) {
      case "frame":
        return this.#frame(request)
      case "pace":
        this.#timing.pace(request.playing, Math.max(request.speed, this.#examClock?.mustRun ? 1 : 0), this.#history.now)
        return this.#startLoop()
      case "knowledge":
        return this.#knowledge.choose(request)
      case "step":
        return this.#step()
      case "skip":
        this.#timing.skip(request.to, this.#history.now)
        return this.#startLoop()
      case "follow":
        this.#timing.follow(request.on, this.#history.now)
        return this.#startLoop()
      case "act":
        return this.#submit(
          inputOf(request.action, this.#history.local.kernel.hosts, this.#history.receivedInputs),
          request.follow ?? false,
          request,
        )
      case "run":
      case "type":
      case "interrupt":
      case "eof":
      case "edited":
      case "downloaded":
        return this.#enter(request)
      case "play":
        return this.#sendToScenario(request)
      case "until":
        return this.#until(request)
      case "evaluate":
        return this.#env.respond(this.#observed.scenarioRuns.evaluate(request))
      case "complete":
        return this.#env.respond({
          type: "completed",
          id: request.id,
          ...completeAt(
            this.#history.local.kernel,
            terminalAt(request.host, this.#history.local.kernel.hosts, this.#topology),
            request,
          ),
        })
      case "seek":
        return this.#seekTo(request)
      case "fork":
        return this.#observed.fork(request.name)
      case "branch/name":
        return this.#history.rename(request.branch, request.name)
      case "branch/delete":
        return this.#observed.remove(request.branch)
      case "record":
        return this.#record()
      case "save":
        return this.#save(request)
      case "result":
        return this.#result(request.id)
      case "share":
        return this.#share(request)
      case "moments":
        return this.#setMoments(request)
      case "replay":
        return this.#replay(request)
      case "compare":
        return this.#compare(request)
      case "check":
        return this.#env.respond({
          type: "checked",
          id: request.id,
          ...checkText(request.text, request.files, resourcesIn(this.#history.local.kernel).registry, {
            hasHints: !isAssessed(this.#exam !== undefined, this.#observed.scenarioRuns.view),
            images: this.#topology.images ?? [],
          }),
        })
      case "coach":
        return this.#env.respond({
          type: "coached",
          id: request.id,
          advice: coach(request, {
            observed: this.#observed,
            isExam: this.#exam !== undefined,
            knowledge: this.#knowledge.level,
            isPaused: !this.#timing.isRunning,
          }),
        })
      case "peek":
        return this.#env.respond({
          type: "peeked",
          id: request.id,
          ...peekAt(this.#history.local.kernel, request.line),
        })
      case "requests":
        return this.#listRequests(request)
      case "why":
      case "survey":
        return this.#runQuery(request)
      default:
        return request satisfies never
    }
  }

  #whyNot(request: WorldRequest): Refusal | undefined {
    return whyNot(request, {
      exam: this.#exam,
      knowledge: this.#knowledge,
      isStopped: this.#stopped,
      isOpening: this.#opening !== undefined,
      textSize: this.#textSize,
      moments: this.#moments,
      history: this.#history,
    })
  }

  #refuse(refusal: Refusal, request: WorkerRequest): void {
    for (const response of refusalResponses(refusal, request)) this.#env.respond(response)
  }

  #until(request: Extract<WorldRequest, { type: "until" }>): void {
    const holds = this.#observed.scenarioRuns.expect(request)
    if (holds) this.#timing.runUntil(holds, request.within, this.#history.now, request.speed)
    return this.#startLoop()
  }

  async #step(): Promise<void> {
    this.#timing.halt(this.#history.now)
    await this.#history.step()
    this.#observed.poll(false)
  }

  /** Forwards input to a terminal. Input for a command that has ended is dropped, like keys pressed too late. */
  async #enter(request: TerminalRequest): Promise<void> {
    const terminal =
      request.type === "run"
        ? terminalAt(request.host, this.#history.local.kernel.hosts, this.#topology)
        : this.#outbox.terminalOf(request.run)
    if (terminal === undefined)
      return request.type === "run"
        ? this.#refuse({ why: because("console/none", { host: request.host ?? "" }) }, request)
        : undefined
    const input = inputOfRequest(request)
    if ("refused" in input) return this.#refuse({ why: input.refused }, request)
    if (request.type === "run") this.#outbox.expect(request.run, terminal, this.#history.now)
    return this.#submit({ to: terminal, body: input }, request.type === "run" && request.follow, request)
  }

  /** Sends an input to the scenario runner. */
  async #sendToScenario(request: Extract<WorldRequest, { type: "play" }>): Promise<void> {
    // In the past, reveal the faults without recording an input, which would start a new branch.
    if (request.input.type === "play/reveal" && this.#history.isInPast) return this.#observed.scenarioRuns.reveal()
    await this.#submit(inputForScenario(request.input, this.#topology), false, request)
    if (this.#exam && request.attempt) this.#examClock ??= ExamClock.begin(request.attempt, this.#exam.canPause)
  }

  /** Submits an input to the world. A command's output arrives with later frames. */
  async #submit(requested: ReturnType<typeof inputOf>, follow: boolean, request: WorkerRequest): Promise<void> {
    if ("refused" in requested) return this.#refuse({ why: requested.refused, ...nextStepFor(request) }, request)
    const input = this.#observed.input(requested.to, requested.body)
    const { at, body } = input
    this.#exam ??= findExam([input])
    this.#textSize += sizeOfInput({ body })
    // Handle the action even while paused, which advances time by one microsecond.
    // The laptop takes another to pass an input on to its browser.
    const handledAt = isBrowserInput(body) ? ((at + 1) as Micros) : at
    while (await this.#history.advance(handledAt, eventsPerPoll));
    if (!this.#timing.isSkipping) this.#observed.poll(true)
    this.#timing.acted(follow && !this.#whyNot({ type: "follow", on: true }), this.#history.now)
  }

  /**
   * Moves to another time, unless a later seek cancels this one. If the branch's event log ends before that time, the
   * simulation fast-forwards the rest of the way, so that those events are logged.
   */
  async #seekTo({
    at,
    beyond,
    branch = this.#history.branch.id,
  }: Extract<WorkerRequest, { type: "seek" }>): Promise<void> {
    this.#drain()
    const requested = async (): Promise<boolean> => {
      await this.#soon()
      return this.#runningSeek?.state === "obeyed"
    }
    const reached = await this.#observed.seek(at, branch, requested)
    this.#timing.halt(this.#history.now)
    if (reached === undefined) return
    this.#outbox.abandon()
    const goal = beyond ? at : reached
    if (goal <= this.#history.now) return
    this.#timing.runTo(goal)
    await this.#slice()
    this.#startLoop()
  }

  async #frame({ watch, diagram }: Extract<WorkerRequest, { type: "frame" }>): Promise<void> {
    if (this.#knowledge.update(this.#observed.scenarioRuns.view, this.#history.isInPast)) {
      this.#observed.resendAll()
      this.#diagram.resendAll(this.#knowledge.level === "Everything")
    }
    const allowed = this.#knowledge.diagramRequest(diagram)
    const views =
      allowed && !this.#stopped && (await this.#diagram.take(allowed, this.#env.wallMillis(), this.#timing.isRunning))
    const {
      hosts,
      gone,
      hops,
      logs,
      traffic,
      outputs: worldOutputs,
    } = await this.#history.takeUpdates(this.#observed.view.logsOf(watch))
    this.#outbox.add(worldOutputs)
    const outputs = this.#outbox.take()
    if (outputs.length > 0) this.#env.respond({ type: "output", outputs })
    const changed = this.#observed.view.takeChanged(watch)
    const { now, end, eventsHandled, branch } = this.#history
    const objects = [
      ...this.#observed.view.takeObjects(watch),
      ...logs.map(({ key, lines }) => ({ key, object: { lines } })),
    ]
    const allGone = [...changed.gone, ...this.#observed.view.goneHosts(hosts, gone)]
    const timeline = this.#observed.timeline(this.#env.wallMillis())
    const laptop = this.#history.local.kernel.hosts[laptopOf(this.#topology) - 1]
    const scenarioRun = this.#observed.takeScenarioRun()
    const reached = this.#timing.isAwaitingCondition ? undefined : this.#observed.scenarioRuns.reached()
    const frame: Frame = {
      type: "frame",
      now,
      ...this.#timing.playback,
      eventsHandled,
      branch: branch.id,
      end,
      timeline,
      hosts,
      ...changed,
      gone: allGone,
      objects,
      files: this.#files.take(laptop?.disk.view.entries() ?? []),
      hops,
      ...views,
      traffic,
      scenarioRun,
      requests: this.#requestsStatus,
      ...this.#observed.eventFeed.take(),
    }
    const known = this.#knowledge.filter(frame, this.#history.local.kernel, diagram)
    const showsPods = this.#knowledge.level === "Everything" && this.#exam?.allowed.includes("diagram") !== false
    const browser = this.#browser.take(this.#history.local.kernel, showsPods)
    this.#env.respond({ ...(this.#exam ? redactFrame(this.#exam, known) : known), ...browser })
    // Send the result of an `until` request after the frame, because the code that receives it reads the page's clock.
    if (reached) this.#env.respond(reached)
  }

  /**
   * Collects terminal output from the part of the world that runs in this worker (the local shard), which includes the
   * control plane and the laptop. Other workers' shards are read once per frame.
   */
  #drain(): void {
    this.#outbox.add(this.#history.local.kernel.takeOutputs())
  }

  async #record(): Promise<void> {
    const hash = await this.#hash()
    this.#env.respond({ type: "recorded", recording: this.#recording(), now: this.#history.now, hash })
  }

  async #save({ id, snapshotKey }: Extract<WorldRequest, { type: "save" }>): Promise<void> {
    // Include the hash only if all events of the current microsecond have been handled. Some may be left after a single
    // step. Running them would advance the world, which saving must not do.
    const { now, nextAt } = this.#history
    this.#env.respond({
      type: "saved",
      id,
      saved: writeSaved(this.#saved(nextAt > now ? await this.#history.hash() : undefined)),
    })
    if (snapshotKey !== undefined && !this.#stopped && !this.#timing.isSkipping) this.#snapshots.offer(snapshotKey)
  }

  async #result(id: number): Promise<void> {
    const saved = this.#saved(await this.#hash())
    const result = this.#exam && writeResult(saved, this.#exam.start, this.#observed.scenarioRuns.view?.points ?? 0)
    this.#env.respond({ type: "result", id, result })
  }

  #setMoments(request: Extract<WorldRequest, { type: "moments" }>): void {
    const moments = readMoments(request.moments, this.#history.branches)
    if (moments.ok) this.#moments = moments.value
    else this.#refuse({ why: because("problem", { problem: moments.error }) }, request)
  }

  /** Waits its turn like a "why" query. */
  #replay({ id, branch, until }: Extract<WorldRequest, { type: "replay" }>): void {
    const replayed = this.#queryQueue.then(async () => {
      if (this.#stopped) return
      this.#env.respond({ type: "replayed", id, ...(await replayBranch(this.#history, branch, until, this.#soon)) })
    })
    this.#queryQueue = replayed.catch(this.#fail)
  }

  async #share(request: Extract<WorldRequest, { type: "share" }>): Promise<void> {
    const saved = this.#saved(await this.#hash())
    const link = await encodeLink({ saved: request.withoutNotes ? withoutNotes(saved) : saved, view: request.view })
    this.#env.respond({ type: "shared", ...(link.ok ? { link: link.value } : { refused: link.error }) })
  }

  #saved(hash: string | undefined): Saved {
    // While a saved world is still being replayed, return its original data.
    if (this.#opening) return this.#opening.saved
    const { branch, now, local, receivedInputs } = this.#history
    this.#keepExamTime()
    return {
      version: 2,
      engine: engineId,
      seed: this.#topology.seed,
      epochMicros: this.#epochMicros,
      topology: this.#topology as unknown as JsonObject,
      branches: this.#history.saved(),
      branch: branch.id,
      now,
      ...(hash === undefined ? {} : { hash, outcomes: outcomesOf(local.kernel, receivedInputs) }),
      ...(this.#examClock && { sitting: this.#examClock.sitting }),
      ...(this.#moments.length > 0 && { moments: this.#moments }),
    }
  }

  /**
   * Runs "why" and failure impact queries one at a time. They work on temporary copies of the world, so the world
   * itself keeps running.
   */
  #runQuery(request: Extract<WorkerRequest, { type: "why" | "survey" }>): void {
    const query = this.#queryQueue.then(async () => {
      if (!this.#stopped)
        this.#env.respond(
          request.type === "survey"
            ? await this.#observed.impactAnalyzer.handle(request)
            : {
                type: "explained",
                id: request.id,
                explanation:
                  this.#knowledge.level === "Everything"
                    ? await this.#observed.causalQuery.explain(request.question)
                    : explainFromApi(request.question, this.#history.local.kernel),
              },
        )
    })
    this.#queryQueue = query.catch(this.#fail)
  }

  /** The path of a request would give away a fault that the learner is meant to find. */
  get #requestsStatus(): RequestsStatus {
    const isHidden = this.#exam !== undefined || this.#knowledge.level !== "Everything"
    return isHidden ? { type: "hidden" } : this.#observed.requestLog.status
  }

  /** Answers at once, unless the query asks for a replay. That waits its turn like a "why" query. */
  #listRequests(query: RequestsQuery): void {
    const { requestLog } = this.#observed
    const answer = (): void => {
      const isAvailable = this.#requestsStatus.type === "available"
      if (isAvailable) this.#env.respond(requestLog.list(query))
      else this.#refuse({ why: because("paths/off") }, query)
    }
    if (!query.search || this.#requestsStatus.type !== "available") return answer()
    const searched = this.#queryQueue.then(async () => {
      if (!this.#stopped) await requestLog.search(query)
      if (!this.#stopped) answer()
    })
    this.#queryQueue = searched.catch(this.#fail)
  }

  /**
   * The hash of the history. It is defined only once all events of the current microsecond are handled. A step or
   * `#slice` may stop between those events, or leave one worker behind the other, so this first handles the remaining
   * ones.
   */
  async #hash(): Promise<string> {
    const { now } = this.#history
    if (!this.#stopped) while (await this.#history.advance(now, eventsPerPoll));
    return this.#history.hash()
  }

  async #compare({ id, branch }: Extract<WorkerRequest, { type: "compare" }>): Promise<void> {
    this.#env.respond({ type: "compared", id, ...(await this.#observed.compare(branch)) })
  }

  #recording(): JsonObject {
    const { inputs } = this.#history.branch
    const recording: Recording = {
      version: 1,
      engine: engineId,
      seed: this.#topology.seed,
      epochMicros: this.#epochMicros,
      topology: this.#topology as unknown as JsonObject,
      inputs,
    }
    return recording as unknown as JsonObject
  }

  /** Calls `#slice` repeatedly until the simulation is paused or stopped. */
  #startLoop(): void {
    if (this.#running) return
    this.#running = true
    const runSlice = (): void => {
      void this.#serially(() => this.#slice()).then((next) => {
        // An exam that forbids pausing may have resumed the simulation since.
        if (
          next === "more" ||
          (this.#examClock?.mustRun && !this.#stopped && (next === "done" || this.#timing.isSkipping))
        )
          return this.#env.soon(runSlice)
        if (next === "rest") return this.#sleep(runSlice)
        this.#running = false
      })
    }
    this.#env.soon(runSlice)
  }

  #sleep(runSlice: () => void): void {
    const wake = (): void => {
      cancel?.()
      this.#wake = undefined
      runSlice()
    }
    const millis = this.#timing.sleepMillis
    const cancel = millis === undefined ? undefined : this.#env.later(wake, millis)
    this.#wake = wake
  }

  /**
   * Runs the simulation for about {@link sliceMillis}. Returns "more" to continue at once, "rest" if it has caught up
   * with the wall clock, or "done" if it is paused or stopped.
   */
  async #slice(): Promise<"more" | "rest" | "done"> {
    const timing = this.#timing
    // An exam's time limit keeps running in a hidden tab.
    timing.setSuspended(this.#env.isHidden() && !this.#exam)
    const start = this.#env.wallMillis()
    for (let wall = start; wall - start < sliceMillis; wall = this.#env.wallMillis()) {
      if (this.#stopped || !timing.isRunning) return "done"
      const chain = timing.isFollowing ? await this.#history.chain() : undefined
      const target = timing.target(this.#history.now, chain)
      if (target === undefined) continue
      const stop = timing.nextStop(target, this.#history.nextAt)
      const atStop = !(await this.#history.advance(stop, eventsPerPoll))
      const atTarget = atStop && stop === target
      this.#drain()
      const seen = this.#observed.poll(atStop)
      if (this.#observed.scenarioRuns.pauses()) timing.halt(this.#history.now)
      const { isSkipping } = timing
      const missed = timing.arrived(this.#history.now, atTarget, seen)
      if (missed) this.#observed.eventFeed.add(this.#history.now, [skipFoundNothing(missed)])
      if (this.#opening && !timing.isSkipping) await this.#opened(this.#opening)
      if (isSkipping && !timing.isSkipping) this.#env.respond({ type: "arrived" })
      // At the target time, wait for the wall clock. Continue at once only during a fast-forward, or if the target was
      // the next event of an action that is followed in slow motion.
      if (atTarget && !isSkipping && target !== chain?.at) return "rest"
    }
    return "more"
  }

  /** Reports that the replay has reached the saved time, and whether its history matches. */
  async #opened({ saved: { engine, hash, outcomes }, view }: LinkContents): Promise<void> {
    this.#opening = undefined
    const { local, receivedInputs } = this.#history
    const same = hash === undefined ? undefined : hash === (await this.#history.hash())
    this.#env.respond({
      type: "opened",
      engine,
      same,
      ...(outcomes && !same ? { differences: compareOutcomes(outcomes, local.kernel, receivedInputs) } : {}),
      view,
    })
  }

  readonly #soon = (): Promise<void> => new Promise((resolve) => this.#env.soon(resolve))

  readonly #fail = (error: unknown): undefined => {
    this.#stopped = true
    const { now, eventsHandled } = this.#history
    this.#timing.halt(now)
    this.#env.respond({
      type: "failed",
      message: String(error),
      seed: this.#topology.seed,
      eventsHandled,
      recording: this.#recording(),
      now: now as Micros,
    })
  }
}
