import type {
  Debriefed,
  FaultsListed,
  LessonRead,
  Listed,
  ScenarioRead,
  ScenarioWritten,
} from "../../protocol/lesson.ts"
import type { Evaluated, Reached } from "../../protocol/scenario.ts"
import type {
  Checked,
  Completed,
  EngineHandle,
  Order,
  Output,
  Peeked,
  TerminalOutput,
} from "../../protocol/protocol.ts"
import type { ResultAnswer } from "../../protocol/grading.ts"
import type { SurveyAnswer } from "../../protocol/survey.ts"
import type { Compared, Explained, SavedAnswer } from "../../protocol/time.ts"
import { randomId } from "../platform/random-id.ts"

/** The result of a command on the laptop. */
export interface Finished {
  readonly line: string
  readonly stdout: string
  readonly stderr: string
  /** The result of each input document, by index: the server's error Status, or null. */
  readonly documents: readonly Extract<TerminalOutput, { type: "terminal/document" }>[]
  readonly exit: number
}

/** Receives a command's output and its end. Called with undefined if the world closes first. */
export type Hearing = (output: TerminalOutput | undefined) => void

/** Options for running a command. `shell` and `host` name the session and the machine, by default the laptop. */
export type HowToRun = Omit<Extract<Order, { type: "run" }>, "type" | "run" | "line">

/** The most characters retained per output stream. */
const keptMax = 1_000_000

/** The response type of each request that has one. */
interface Replies {
  readonly check: Checked
  readonly peek: Peeked
  readonly complete: Completed
  readonly compare: Compared
  readonly survey: SurveyAnswer
  readonly why: Explained
  readonly until: Reached
  readonly evaluate: Evaluated
  readonly result: ResultAnswer
  readonly save: SavedAnswer
  readonly "lesson/list": Listed
  readonly "lesson/read": LessonRead
  readonly "scenario/read": ScenarioRead
  readonly "scenario/debrief": Debriefed
  readonly "scenario/write": ScenarioWritten
  readonly "scenario/faults": FaultsListed
}
type Reply = Replies[keyof Replies]

/** Tracks the page's pending requests to the engine by ID, and its running commands. */
export class Questions {
  #next = 1
  /** A prefix unique to this page load, so that replayed output of earlier loads matches no command here. */
  readonly #load = randomId().slice(0, 8)
  readonly #running = new Map<string, Hearing>()
  readonly #asked = new Map<number, { readonly ofWorld: boolean; readonly end: (reply: Reply | undefined) => void }>()

  /** Starts a command and returns its ID. */
  start(engine: EngineHandle, line: string, how: HowToRun, hear: Hearing): string {
    const run = `${this.#load}-${this.#next++}`
    this.#running.set(run, hear)
    engine.order({ type: "run", run, line, ...how })
    return run
  }

  /** Runs a command and collects its output. Undefined if the world closes first. */
  run(engine: EngineHandle, line: string, how: HowToRun): Promise<Finished | undefined> {
    return new Promise((end) => {
      const said = { stdout: "", stderr: "" }
      const documents: Extract<TerminalOutput, { type: "terminal/document" }>[] = []
      this.start(engine, line, how, (output) => {
        if (output === undefined) return end(undefined)
        if (output.type === "terminal/out") said[output.stream] = (said[output.stream] + output.text).slice(-keptMax)
        else if (output.type === "terminal/document") documents.push(output)
        else if (output.type === "terminal/end") end({ line, ...said, documents, exit: output.exit })
      })
    })
  }

  /** A name that is unique across page loads. */
  name(): string {
    return `${this.#load}-${this.#next++}`
  }

  /** Sends a request that has one response. Resolves to undefined if it is refused or the world closes first. */
  ask<O extends Extract<Order, { readonly type: keyof Replies }>>(
    engine: EngineHandle,
    order: (id: number) => O,
  ): Promise<Replies[O["type"]] | undefined> {
    const id = this.#next++
    return new Promise((end) => {
      const wanted = order(id)
      this.#asked.set(id, {
        ofWorld: !/^(save$|lesson\/|scenario\/)/.test(wanted.type),
        end: end as (reply: Reply | undefined) => void,
      })
      engine.order(wanted)
    })
  }

  hear(answer: Output | Reply): void {
    if (answer.type === "output") return answer.outputs.forEach((output) => this.#take(output))
    this.#end(answer.id, answer)
  }

  /** Resolves a refused request with undefined. */
  refused(id: number): void {
    this.#end(id, undefined)
  }

  /**
   * Ends pending requests because the world was replaced or stopped. Saves are still answered, and lesson requests need
   * no world.
   */
  abandon(): void {
    this.#abandon(({ ofWorld }) => ofWorld)
  }

  /** Ends all pending requests because the engine was replaced. */
  abandonAll(): void {
    this.#abandon(() => true)
  }

  #abandon(isLost: (question: { readonly ofWorld: boolean }) => boolean): void {
    const running = [...this.#running.values()]
    const asked = [...this.#asked].filter(([, question]) => isLost(question))
    this.#running.clear()
    for (const [id] of asked) this.#asked.delete(id)
    for (const hear of running) hear(undefined)
    for (const [, { end }] of asked) end(undefined)
  }

  #end(id: number, reply: Reply | undefined): void {
    this.#asked.get(id)?.end(reply)
    this.#asked.delete(id)
  }

  #take(output: TerminalOutput): void {
    const hear = this.#running.get(output.run)
    if (output.type === "terminal/end") this.#running.delete(output.run)
    // Its background jobs may print more, but the command itself cannot end again.
    if (output.type === "terminal/end" && output.jobs) this.#running.set(output.run, (later) => later && hear?.(later))
    hear?.(output)
  }
}
