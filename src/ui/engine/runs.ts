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

/** What a line on the laptop came to. */
export interface Finished {
  readonly line: string
  readonly stdout: string
  readonly stderr: string
  /** What became of each document that was given, by its place: what the server refused it with, or null. */
  readonly documents: readonly Extract<TerminalOutput, { type: "terminal/document" }>[]
  readonly exit: number
}

/** Hears what a line prints, and its end; undefined where its world ended before it did. */
export type Hearing = (output: TerminalOutput | undefined) => void

/** How a line is run: `shell` and `host` name the session and the machine, if not the laptop. */
export type HowToRun = Omit<Extract<Order, { type: "run" }>, "type" | "run" | "line">

/** The most of one stream of a line that is kept. */
const keptMax = 1_000_000

/** What answers an order that asks something. */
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

/** The page's open questions to the engine, each by its number, and the lines that run on the laptop. */
export class Questions {
  #next = 1
  /** What a world that is run again prints for lines of an earlier page is nobody's here. */
  readonly #load = randomId().slice(0, 8)
  readonly #running = new Map<string, Hearing>()
  readonly #asked = new Map<number, { readonly ofWorld: boolean; readonly end: (reply: Reply | undefined) => void }>()

  /** Runs a line; gives what it is called in what the page says of it. */
  start(engine: EngineHandle, line: string, how: HowToRun, hear: Hearing): string {
    const run = `${this.#load}-${this.#next++}`
    this.#running.set(run, hear)
    engine.order({ type: "run", run, line, ...how })
    return run
  }

  /** Runs a line and collects what it prints; undefined where its world ended before it did. */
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

  /** A name for something of this page, that no earlier load of it used. */
  name(): string {
    return `${this.#load}-${this.#next++}`
  }

  /** Asks something that is answered once, by its number; undefined where it is refused, or the world ends before it is. */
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

  /** What was asked was refused: nobody answers it. */
  refused(id: number): void {
    this.#end(id, undefined)
  }

  /** The world is another one, or has stopped: nothing that it was asked will be answered, but for what was saved last. Who reads lessons needs no world. */
  abandon(): void {
    this.#abandon(({ ofWorld }) => ofWorld)
  }

  /** The engine itself is another one: nobody answers anything any more. */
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
    // Its background jobs may print more, but the line itself cannot end again.
    if (output.type === "terminal/end" && output.jobs) this.#running.set(output.run, (later) => later && hear?.(later))
    hear?.(output)
  }
}
