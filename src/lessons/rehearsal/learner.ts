import { unreachable } from "../../base/assert.ts"
import type { JsonObject } from "../../base/json.ts"
import { minutes, seconds } from "../../base/time.ts"
import type { Stage } from "../../cluster/stage.ts"
import { byHandPrefix } from "../../scenarios/trouble.ts"
import type { CueView } from "../../scenarios/view.ts"
import type { Lesson } from "../contract.ts"
import { begin, guess, leave, told, waiting, type Effect, type Walk, type Walked } from "../walk.ts"
import type { Deed } from "./deeds.ts"

/** So long a lesson waits for what it wants to show. */
const patience = minutes(30)

/** Something that a lesson's author has to mend. */
export class Broken extends Error {}

/** Takes a lesson as its reader would: reads on by itself, up to where something is to be done. */
export class Learner {
  readonly #lesson: Lesson
  readonly #answers: ReadonlyMap<string, string>
  #stage: Stage
  #walk: Walk = { open: 0, past: {}, guesses: {}, values: {} }
  readonly #marks = new Map<string, Stage>()

  /** `deeds`: what it will do; guesses are given when they are asked for. */
  constructor(lesson: Lesson, stage: Stage, deeds: readonly Deed[]) {
    this.#lesson = lesson
    this.#answers = new Map(deeds.flatMap((deed) => (deed.type === "answer" ? [[deed.id, deed.choice]] : [])))
    this.#stage = stage
    this.#obey(begin(lesson))
    this.#readOn()
  }

  /** Whether the lesson is at its end, with every goal reached. */
  get isDone(): boolean {
    return waiting(this.#lesson, this.#walk) === undefined
  }

  /** What is said of the goal that waits, in its author's words; "" where nothing is. */
  get whyNot(): string {
    return this.#goal?.why ?? ""
  }

  do(deed: Deed): void {
    const problem = this.#try(deed)
    if (problem !== "") throw new Broken(`line ${deed.line}, ${deed.text}: ${problem}`)
    this.#readOn()
  }

  /** Lets time go by until the goal that waits is decided. */
  wait(time = minutes(20)): void {
    this.#stage.runUntil(() => this.#goal?.state === "passed" || this.#goal?.state === "failed", time)
    this.#readOn()
  }

  /** Does it; gives what is wrong with it, or "". */
  #try(deed: Deed): string {
    switch (deed.type) {
      case "command":
        return this.#stage.enter(deed.command)
      case "apply":
        return this.#stage.enter("kubectl apply -f -", deed.manifest)
      case "answer":
        return this.#lesson.steps.some((step) => step.type === "predict" && step.id === deed.id) ? "" : "there is no such prediction"
      case "run":
        this.#stage.run(deed.time)
        return ""
      case "until":
        return this.#stage.runUntil(() => this.#holds(deed.expression), patience) ? "" : "it is not so after half an hour"
      case "rewind": {
        const then = this.#marks.get(deed.mark)
        if (then) this.#stage = then.fork()
        return then ? "" : "nobody has been there"
      }
      case "machine": {
        const type = deed.process === "" ? `host/${deed.action}` : `process/${deed.action}`
        return this.#stage.handle(deed.host, deed.process === "" ? { type } : { type, process: deed.process })
      }
      case "fault":
        return this.#bringOn(deed.fault)
      case "expect":
        return this.whyNot.includes(deed.message) ? "" : `what is said is ${JSON.stringify(this.whyNot)}`
      default:
        return unreachable(deed)
    }
  }

  /** Lets a fault begin; gives why it does not, or "". */
  #bringOn(fault: JsonObject): string {
    const byHand = (): readonly CueView[] => this.#stage.play?.cues.filter(({ name }) => name.startsWith(byHandPrefix)) ?? []
    const before = byHand().length
    this.#stage.tell({ type: "play/fault", fault })
    this.#stage.runUntil(() => byHand().length > before, seconds(1))
    return byHand()[before]?.problem ?? "it does not begin"
  }

  /** Goes through what waits for no deed: guesses, watches, reads; a goal that is reached is behind. */
  #readOn(): void {
    for (let step = waiting(this.#lesson, this.#walk); step !== undefined; step = waiting(this.#lesson, this.#walk)) {
      const wanted = this.#lesson.steps[step]
      if (wanted?.type === "predict") this.#obey(this.#answers.has(wanted.id) ? guess(this.#lesson, this.#walk, step, this.#answers.get(wanted.id) ?? "") : leave(this.#lesson, this.#walk, step, "skipped"))
      else if (wanted?.type === "run") {
        if (!this.#stage.runUntil(() => this.#holds(wanted.until), patience)) throw new Broken(`${wanted.until} is not so after half an hour`)
        this.#obey(leave(this.#lesson, this.#walk, step, "done"))
      } else if (this.#goal?.state === "passed") this.#obey(leave(this.#lesson, this.#walk, step, "done"))
      else return
    }
  }

  get #goal() {
    const step = this.#lesson.steps[waiting(this.#lesson, this.#walk) ?? -1]
    return step?.type === "check" ? this.#stage.play?.goals.find(({ name }) => name === step.goal) : undefined
  }

  #holds(expression: string): boolean {
    const asked = this.#stage.ask(expression)
    return "value" in asked && asked.value === true
  }

  #obey([walk, effects]: Walked): void {
    this.#walk = walk
    for (const effect of effects) this.#bringAbout(effect)
  }

  #bringAbout(effect: Effect): void {
    if (effect.type === "answer") return this.#stage.tell({ type: "play/answer", id: effect.id, answer: effect.guess })
    if (effect.type === "mark") {
      this.#stage.tell({ type: "play/mark", name: effect.id })
      return void this.#marks.set(effect.id, this.#stage.fork())
    }
    const values = effect.expressions.map((expression) => {
      const asked = this.#stage.ask(expression)
      if ("error" in asked) throw new Broken(`{{ ${expression} }} has no value when it is read: ${asked.error}`)
      return [expression, asked.text] as const
    })
    this.#walk = told(this.#walk, effect.step, Object.fromEntries(values))
  }
}
