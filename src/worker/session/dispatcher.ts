import { because } from "../../core/base/reason.ts"
import type { Micros } from "../../core/base/time.ts"
import { epochMicros } from "../../world/cluster/epoch.ts"
import { engineId } from "../../world/cluster/engine-id.ts"
import { needsNewerRelease } from "../../world/cluster/recording/newer-release.ts"
import type { LessonRequest } from "../protocol/lesson.ts"
import { handleLessonRequest } from "./lesson-reader.ts"
import type { OpeningRequest, WorkerRequest } from "../protocol/protocol.ts"
import { newWorldOptions, savedWorldOptions } from "./open-world.ts"
import { Session } from "./session.ts"
import { readSource } from "../history/saved-source.ts"
import type { WorkerEnvironment } from "./environment.ts"
import { prepareOpening } from "./opening.ts"
import { Preload } from "./preload.ts"
import { failedDownloadIn } from "../protocol/downloads.ts"
import type { ExperimentRequest } from "../protocol/experiment.ts"
import type { Refused } from "../protocol/refusal.ts"
import { Experiments } from "./experiments.ts"

const isLessonRequest = (request: WorkerRequest): request is LessonRequest => /^(lesson|scenario)\//.test(request.type)
const isExperimentRequest = (request: WorkerRequest): request is ExperimentRequest =>
  request.type.startsWith("experiment/")

const whyUnreadable = (problem: string): Refused["why"] =>
  because(needsNewerRelease(problem) ? "world/newer" : "problem", { problem })

/**
 * The entry point for the page's requests. It opens simulated clusters (worlds) one at a time and forwards other
 * requests to the open one. Requests wait while a world boots. If a world cannot be opened, the previous one stays.
 */
export class Dispatcher {
  readonly #env: WorkerEnvironment
  readonly #experiments: Experiments
  #session: Promise<Session | undefined> = Promise.resolve(undefined)
  /** At most one world is preloaded, and only until the next one opens. */
  #preload: Preload | undefined

  constructor(env: WorkerEnvironment) {
    this.#env = env
    this.#experiments = new Experiments(env)
  }

  dispatch(request: WorkerRequest): void {
    // Requests that list or parse lessons and scenarios need no world, so they are answered at once.
    if (isLessonRequest(request)) return this.#read(request)
    if (request.type === "source/check") return void this.#checkSource(request)
    if (isExperimentRequest(request)) return void this.#experiments.handle(request)
    this.#session = this.#session.then((session) => {
      if (request.type === "boot") return this.#boot(request, session)
      if (request.type === "open") return this.#open(request, session)
      if (request.type === "save" && !session)
        this.#env.respond({ type: "refused", id: request.id, why: because("world/over"), unopened: true })
      else if (request.type === "what-if/cancel") session?.cancelWhatIf(request.id)
      else if (request.type !== "preload") session?.handle(request)
      else if (!this.#preload?.isFor(request)) this.#setPreload(new Preload(request, this.#env))
      return session
    })
  }

  /** Closes the open world, in a worker that stays in use. */
  close(): void {
    this.#experiments.cancelAll()
    this.#session = this.#session.then((session) => {
      session?.close()
      return undefined
    })
  }

  #setPreload(preload: Preload | undefined): void {
    void this.#preload?.stop()
    this.#preload = preload
  }

  #read(request: LessonRequest): void {
    try {
      this.#env.respond(handleLessonRequest(request))
    } catch (error) {
      this.#env.respond({ type: "refused", id: request.id, why: because("problem", { problem: String(error) }) })
    }
  }

  async #checkSource({ type, id, from }: Extract<WorkerRequest, { type: "source/check" }>): Promise<void> {
    // `open` reports what reading throws, because it can offer to repeat a failed download.
    const read = await readSource(from).catch(() => undefined)
    this.#env.respond({ type, id, ...(read && !read.ok && { why: whyUnreadable(read.error) }) })
  }

  async #boot(
    request: Extract<WorkerRequest, { type: "boot" }>,
    before: Session | undefined,
  ): Promise<Session | undefined> {
    const { id, seed, topology, start, workers, snapshot, prepared, scenario, openingSnapshotKey } = request
    const preloaded = this.#preload?.isFor(request) ? await this.#preload.stop() : undefined
    this.#setPreload(undefined)
    try {
      const options = {
        ...newWorldOptions(seed, topology, { start, workers }),
        ...(prepared && { branches: [prepared.branch], branch: prepared.branch.id, isPrepared: true }),
        openingId: id,
        scenario,
        snapshot,
        openingSnapshotKey,
      }
      const session = preloaded ? Session.start(this.#env, options, preloaded) : await Session.open(this.#env, options)
      return this.#replace(session, before)
    } catch (error) {
      if (this.#offersRetry(error, request)) return before
      this.#env.respond({
        type: "failed",
        id,
        message: String(error),
        seed,
        eventsHandled: 0,
        recording: { version: 1, engine: engineId, seed, epochMicros, topology, inputs: [] },
        now: 0 as Micros,
        retry: request,
      })
      return before
    }
  }

  /**
   * Opens a saved session, file or link. Such data comes from outside and may be invalid, so a failure is reported as
   * "refused", not as a bug ("failed").
   */
  async #open(
    request: Extract<WorkerRequest, { type: "open" }>,
    before: Session | undefined,
  ): Promise<Session | undefined> {
    const { id, from, snapshot } = request
    this.#setPreload(undefined)
    try {
      const read = await readSource(from)
      if (read.ok) {
        const opening = await prepareOpening(read.value, this.#env)
        const { saved } = opening
        // Links, files and the work of another engine are checked by replaying them.
        const isOwn = from.type === "saved" && saved.engine === engineId
        const options = { ...savedWorldOptions(saved), openingId: id, snapshot: isOwn ? snapshot : undefined }
        return this.#replace(await Session.open(this.#env, options, opening), before)
      }
      this.#env.respond({ type: "refused", id, why: whyUnreadable(read.error), unopened: true })
    } catch (error) {
      if (this.#offersRetry(error, request)) return before
      this.#env.respond({ type: "refused", id, why: because("problem", { problem: String(error) }), unopened: true })
    }
    return before
  }

  /** Reports a failed download, if that is the error. The cluster's data is not at fault, and must be kept. */
  #offersRetry(error: unknown, retry: OpeningRequest): boolean {
    const message = String(error)
    if (!failedDownloadIn(message)) return false
    this.#env.respond({
      type: "failed",
      id: retry.id,
      message,
      seed: 0,
      eventsHandled: 0,
      recording: {},
      now: 0 as Micros,
      retry,
    })
    return true
  }

  /** Returns the session to use from now on, and closes the previous one if it was replaced. */
  #replace(session: Session | undefined, before: Session | undefined): Session | undefined {
    if (session) before?.close()
    return session ?? before
  }
}
