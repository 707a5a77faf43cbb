import type { DraftInspected, SolutionWritten } from "../../../worker/protocol/builder.ts"
import type { ChangesListed, IncidentStory, SuspectsListed } from "../../../worker/protocol/changes.ts"
import type { Coached } from "../../../worker/protocol/coach.ts"
import type { PathFound } from "../../../worker/protocol/path.ts"
import type { RequestsListed } from "../../../worker/protocol/request-path.ts"
import type {
  Debriefed,
  FaultsListed,
  LessonRead,
  Listed,
  ScenarioRead,
  ScenarioWritten,
  SecretsListed,
} from "../../../worker/protocol/lesson.ts"
import type { ObjectEditResponse } from "../../../worker/protocol/object-edit.ts"
import type { Replayed } from "../../../worker/protocol/lecture.ts"
import type { Diagnosed, Evaluated, PanelsRead, Reached } from "../../../worker/protocol/scenario.ts"
import type {
  Checked,
  Completed,
  EngineHandle,
  WorkerRequest,
  Output,
  Peeked,
  SourceChecked,
  TerminalOutput,
} from "../../../worker/protocol/protocol.ts"
import type { Masked } from "../../../worker/protocol/sharing.ts"
import type { ResultResponse } from "../../../worker/protocol/grading.ts"
import type { Compared, Explained, SaveResponse } from "../../../worker/protocol/time.ts"
import { needsNoWorld } from "../../../worker/protocol/needs-no-world.ts"
import { randomId } from "../../platform/random-id.ts"
import type { WhatIfListed, WhatIfStarted } from "../../../worker/protocol/what-if.ts"

/** The result of a command on the laptop. */
export interface CommandResult {
  readonly line: string
  readonly stdout: string
  readonly stderr: string
  /**
   * For each YAML document in the command's input, its index and the API server's error Status, or null if it
   * succeeded.
   */
  readonly documents: readonly Extract<TerminalOutput, { type: "terminal/document" }>[]
  readonly exit: number
}

/**
 * Receives a command's output and its exit. Called with undefined if the simulated cluster (the world) is closed first.
 */
export type OutputListener = (output: TerminalOutput | undefined) => void

/** Options for running a command. `shell` and `host` name the session and the machine, by default the laptop. */
export type RunOptions = Omit<Extract<WorkerRequest, { type: "run" }>, "type" | "run" | "line">

/** Who an input is attributed to. It is empty for the user. */
export type Author = Pick<RunOptions, "isByLesson">

/** The most characters retained per output stream. */
const outputMax = 1_000_000

/** The response type of each request that has one. */
interface Replies {
  readonly check: Checked
  readonly coach: Coached
  readonly "object-edit": ObjectEditResponse
  readonly peek: Peeked
  readonly complete: Completed
  readonly compare: Compared
  readonly "changes/list": ChangesListed
  readonly "changes/suspects": SuspectsListed
  readonly "changes/story": IncidentStory
  readonly "what-if/list": WhatIfListed
  readonly "what-if/run": WhatIfStarted
  readonly why: Explained
  readonly requests: RequestsListed
  readonly path: PathFound
  readonly replay: Replayed
  readonly mask: Masked
  readonly until: Reached
  readonly diagnose: Diagnosed
  readonly evaluate: Evaluated
  readonly panels: PanelsRead
  readonly result: ResultResponse
  readonly save: SaveResponse
  readonly "source/check": SourceChecked
  readonly "lesson/list": Listed
  readonly "lesson/read": LessonRead
  readonly "scenario/read": ScenarioRead
  readonly "scenario/debrief": Debriefed
  readonly "scenario/write": ScenarioWritten
  readonly "scenario/faults": FaultsListed
  readonly "scenario/secrets": SecretsListed
  readonly "scenario/inspect": DraftInspected
  readonly "scenario/solution": SolutionWritten
}
type Reply = Replies[keyof Replies]

interface PendingRequest {
  readonly ofWorld: boolean
  readonly end: (reply: Reply | undefined) => void
  /** Sends it to a new engine. Undefined if that engine could not answer it, or if it has been repeated. */
  repeat: (() => void) | undefined
}

/** Tracks the page's pending requests to the engine by ID, and its running commands. */
export class PendingRequests {
  #next = 1
  /**
   * A prefix for command IDs that is unique to this page load. A replay repeats the output of commands from earlier
   * loads, whose IDs must not match any command here.
   */
  readonly #pageLoadId = randomId().slice(0, 8)
  readonly #running = new Map<string, OutputListener>()
  /** The running commands that the user has sent input to. */
  readonly #withInput = new Set<string>()
  readonly #pending = new Map<number, PendingRequest>()

  /** Starts a command and returns its ID. */
  start(engine: EngineHandle, line: string, options: RunOptions, listener: OutputListener): string {
    const run = `${this.#pageLoadId}-${this.#next++}`
    this.#running.set(run, listener)
    engine.send({ type: "run", run, line, ...options })
    return run
  }

  /** Sends input to a running command. If it has ended meanwhile, its listener gets the text back. */
  type(engine: EngineHandle, run: string, text: string): void {
    this.#withInput.add(run)
    engine.send({ type: "type", run, text })
  }

  /** Interrupts a command that this page no longer follows. The listener receives only its end. */
  hangUp(engine: EngineHandle, run: string, listener: OutputListener): void {
    this.#running.set(run, listener)
    engine.send({ type: "hangup", run })
  }

  /** Follows a command again that a seek has ended for this page. */
  resume(engine: EngineHandle, run: string, listener: OutputListener): void {
    this.#running.set(run, listener)
    engine.send({ type: "resume", run })
  }

  /** Runs a command and collects its output. Undefined if the world closes first. */
  run(engine: EngineHandle, line: string, options: RunOptions): Promise<CommandResult | undefined> {
    return new Promise((end) => {
      const streams = { stdout: "", stderr: "" }
      const documents: Extract<TerminalOutput, { type: "terminal/document" }>[] = []
      this.start(engine, line, options, (output) => {
        if (output === undefined) return end(undefined)
        if (output.type === "terminal/out")
          streams[output.stream] = (streams[output.stream] + output.text).slice(-outputMax)
        else if (output.type === "terminal/document") documents.push(output)
        else if (output.type === "terminal/end") end({ line, ...streams, documents, exit: output.exit })
      })
    })
  }

  /** An ID that no other request has. */
  nextId(): number {
    return this.#next++
  }

  /** A name that is unique across page loads. */
  name(): string {
    return `${this.#pageLoadId}-${this.#next++}`
  }

  /** Sends a request that has one response. Resolves to undefined if it is refused or the world closes first. */
  request<O extends Extract<WorkerRequest, { readonly type: keyof Replies }>>(
    engine: EngineHandle,
    createRequest: (id: number) => O,
  ): Promise<Replies[O["type"]] | undefined> {
    const id = this.#next++
    return new Promise((end) => {
      const request = createRequest(id)
      this.#pending.set(id, {
        ofWorld: request.type !== "save" && !needsNoWorld(request.type),
        end: end as (reply: Reply | undefined) => void,
        repeat: needsNoWorld(request.type) ? () => engine.send(request) : undefined,
      })
      engine.send(request)
    })
  }

  receive(response: Output | Reply): void {
    if (response.type === "output") return response.outputs.forEach((output) => this.#take(output))
    this.#end(response.id, response)
  }

  /** Resolves a refused request with undefined. */
  refused(id: number): void {
    this.#end(id, undefined)
  }

  /**
   * Ends running commands and pending requests because the world was replaced or has failed. Save requests stay pending
   * because the engine still answers them. So do the requests that need no world.
   */
  abandon(): void {
    this.#abandon(({ ofWorld }) => ofWorld)
  }

  /**
   * Repeats the requests that need no world after the engine was replaced, and ends the others. Each is repeated only
   * once, because it may have caused the hang.
   */
  moveToNewEngine(): void {
    const repeated = [...this.#pending.values()].filter(({ repeat }) => repeat !== undefined)
    this.#abandon(({ repeat }) => repeat === undefined)
    for (const pending of repeated) {
      pending.repeat?.()
      pending.repeat = undefined
    }
  }

  #abandon(isLost: (pending: PendingRequest) => boolean): void {
    const running = [...this.#running.values()]
    const lost = [...this.#pending].filter(([, pending]) => isLost(pending))
    this.#running.clear()
    this.#withInput.clear()
    for (const [id] of lost) this.#pending.delete(id)
    for (const listener of running) listener(undefined)
    for (const [, { end }] of lost) end(undefined)
  }

  #end(id: number, reply: Reply | undefined): void {
    this.#pending.get(id)?.end(reply)
    this.#pending.delete(id)
  }

  #take(output: TerminalOutput): void {
    const listener = this.#running.get(output.run)
    if (output.type === "terminal/end") {
      const hadInput = this.#withInput.delete(output.run)
      // Keep listening if background jobs may print more, or if input may come back. The listener is not passed
      // `undefined` later, because the command has already ended.
      if (output.jobs || hadInput) this.#running.set(output.run, (later) => later && listener?.(later))
      else this.#running.delete(output.run)
    }
    listener?.(output)
  }
}
