import { unreachable } from "../../../core/base/assert.ts"
import { formatDuration } from "../../../core/base/duration.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Problem } from "../../../core/base/shape/shape.ts"
import { minutes, seconds, type Micros } from "../../../core/base/time.ts"
import type { HostInput } from "../../../core/sim/inputs.ts"
import type { CommandOptions, CommandResult, HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import { manualStepPrefix } from "../../../world/scenarios/fault-injection.ts"
import type { GoalView, StepView } from "../../../world/scenarios/view.ts"
import type { Lesson, Step } from "../contract.ts"
import { filledIn } from "../expressions.ts"
import {
  begin,
  guess,
  finishStep,
  goalsAt,
  goalsIn,
  groupAt,
  withValues,
  waiting,
  type Effect,
  type LessonState,
  type Transition,
} from "../lesson-state.ts"
import type { Action } from "./actions.ts"
import { directionAt, panelsAt } from "../direction.ts"
import { isInCluster } from "./highlights.ts"
import { buttonCommand, shownCommands } from "./shown-code.ts"
import { hasHappened } from "../runs.ts"
import { panelContent } from "../panels/content.ts"
import { writeAnswer } from "../experiment-answer.ts"

const runTimeout = minutes(30)
/** Long enough for the slowest common process: evicting the Pods of a dead node. */
const goalTimeout = minutes(7)
/** The pause after each command that is copied from the text. */
const readingTime = seconds(5)

/** A defect in the lesson, for its author to fix. */
export class CheckFailure extends Error {}

/** A command that the learner has run. */
export interface RanCommand extends CommandOptions, CommandResult {
  readonly line: string
  readonly lesson: Lesson
  readonly walk: LessonState
}

/** Receives a check's output other than its verdict. */
export interface Observer {
  /** Commands with their output, and the values in the text. */
  readonly log?: (text: string) => void
  /** `quote` is the text in the lesson that the warning is about. */
  readonly warn?: (message: string, quote: string) => void
  /** Called whenever the learner has moved on in the lesson. */
  readonly onProgress?: (cluster: HeadlessCluster, state: LessonState) => void
  /** Called when a command of a solution has ended. */
  readonly onCommand?: ((cluster: HeadlessCluster, command: RanCommand) => void) | undefined
  /** A failed scenario step, or a likely mistake in a goal. */
  readonly warnOfScript?: (problem: Problem) => void
}

/** Takes a lesson as a learner would. It advances automatically until it reaches a task. */
export class Learner {
  readonly #lesson: Lesson
  readonly #observer: Observer
  readonly #readingPause: Micros | undefined
  readonly #answers: ReadonlyMap<string, string>
  readonly #marks = new Map<string, HeadlessCluster>()
  /** Whether each name that the lesson has highlighted was ever in the cluster. */
  readonly #highlights = new Map<string, boolean>()
  /** A learner who does nothing does not solve experiments either. */
  readonly #isIdle: boolean
  #pausedAt: number | undefined
  #stage: HeadlessCluster
  #walk: LessonState = { open: 0, past: {}, guesses: {}, values: {} }

  /** Answers among the `actions` are given when the lesson asks for them. `pause` passes before each question and task. */
  constructor(
    lesson: Lesson,
    cluster: HeadlessCluster,
    actions: readonly Action[],
    observer: Observer,
    pause?: Micros,
  ) {
    this.#readingPause = pause
    this.#isIdle = actions.length === 0
    this.#lesson = lesson
    this.#observer = observer
    this.#answers = new Map(actions.flatMap((action) => (action.type === "answer" ? [[action.id, action.choice]] : [])))
    this.#stage = cluster
    this.#advance(begin(lesson))
  }

  /** The cluster of the current branch. */
  get stage(): HeadlessCluster {
    return this.#stage
  }

  get isDone(): boolean {
    return this.#position === undefined
  }

  get isAtLastTask(): boolean {
    return this.#position === this.#lesson.steps.findLastIndex((step) => goalsIn(step).length > 0)
  }

  /** The current goals that have not passed, and their feedback. */
  get status(): string {
    const open = this.#goals.filter(({ state }) => state !== "passed")
    const lines = (open.length > 0 ? open : this.#goals).map(
      ({ name, state, evidence }) =>
        `goal ${name} is ${state}: ${this.#stage.feedbackOn(name) || "no feedback applies"}${evidence.startsWith("test[") ? ` (${evidence})` : ""}`,
    )
    return lines.join("; ") || "no task is left"
  }

  get warnings(): readonly Problem[] {
    return this.#stage.warnings
  }

  get unseenHighlights(): readonly string[] {
    return [...this.#highlights].flatMap(([key, seen]) => (seen ? [] : [key]))
  }

  do(action: Action): void {
    if (!["follow", "wait", "answer"].includes(action.type)) {
      this.#readOn()
      this.#pause()
    }
    const problem = this.#try(action)
    if (problem !== "") throw new CheckFailure(`line ${action.line}, ${action.text}: ${problem}`)
  }

  /** Lets time pass until the current goal is decided. */
  wait(timeout: Micros = goalTimeout): void {
    this.#readOn()
    this.#awaitGoal(timeout)
    this.#readOn()
    if (this.#step?.type === "attack" && this.#awaitGoal()) this.#readOn()
  }

  /** Returns why the action failed, or "". */
  #try(action: Action): string {
    switch (action.type) {
      case "command":
        return this.#command(action.command, { host: action.host })
      case "apply":
        return this.#command("kubectl apply -f -", { stdin: action.manifest })
      case "follow":
        return this.#follow(action.until)
      case "wait":
        return this.#awaitGoal() ? "" : this.status
      case "attack":
        if (this.#step?.type === "check" && this.#awaitGoal()) this.#readOn()
        if (this.#step?.type !== "attack") return `the lesson is not at an attack: ${this.status}`
        this.#awaitGoal()
        return ""
      case "answer":
        return this.#lesson.steps.some((step) => step.type === "predict" && step.id === action.id)
          ? ""
          : "there is no such prediction"
      case "run":
        this.#stage.run(action.time)
        return ""
      case "until":
        return this.#runUntil(action.expression) ? "" : "still false after 30 minutes"
      case "rewind": {
        const marked = this.#marks.get(action.mark)
        if (marked) this.#stage = marked.fork()
        return marked ? "" : "the lesson has not reached that mark"
      }
      case "machine": {
        const { host, process } = action
        return this.#stage.sendToHost(
          host,
          (process === ""
            ? { type: `host/${action.action}` }
            : { type: `process/${action.action}`, process }) as HostInput,
        )
      }
      case "fault":
        return this.#startFault(action.fault)
      case "expect":
        return this.#goals.some(({ name }) => this.#stage.feedbackOn(name).includes(action.message)) ? "" : this.status
      default:
        return unreachable(action)
    }
  }

  #command(line: string, { stdin, host }: CommandOptions): string {
    const time = formatDuration(this.#stage.now)
    const options = { stdin, host, shell: "learner" }
    const { output, problem } = this.#stage.command(line, options)
    this.#observer.onCommand?.(this.#stage, {
      ...options,
      line,
      output,
      problem,
      lesson: this.#lesson,
      walk: this.#walk,
    })
    this.#observer.log?.(`[${time}] ${host ?? ""}$ ${line}\n${output}`.trimEnd())
    return problem
  }

  /** Runs the commands and manifests of the text and its hints, up to the task for the goal `until` or to the end. */
  #follow(until: string | undefined): string {
    if (this.#goals.length > 0 && this.#hasPassed) this.#leaveStep()
    const start = Math.max(-1, ...Object.keys(this.#walk.past).map(Number)) + 1
    for (const [position, step] of [...this.#lesson.steps.entries()].slice(start)) {
      if ((step.type === "check" && step.goal === until) || (step.type === "attack" && step.id === until)) return ""
      const opensTask = step.type === "check" && groupAt(this.#lesson, position)[0] === position
      if (opensTask) this.#pause()
      if (opensTask && this.#hasPassed) return `goal ${step.goal} passes before its task is done`
      const before = this.#lesson.steps[position - 1]
      const button = before ? buttonCommand(before, step, this.#valuesOf(position - 1)) : []
      for (const shown of [...button, ...shownCommands(this.#lesson, step, this.#valuesOf(position))]) {
        const problem = this.#command(shown.line, shown)
        if (shown.fails !== (problem !== "")) return `${shown.line}: ${problem || "succeeds, but is marked `fails`"}`
        this.#stage.run(readingTime)
      }
      if (position !== this.#position) continue
      if (goalsIn(step).length > 0 && !this.#awaitGoal()) return this.status
      this.#leaveStep()
    }
    return until === undefined ? "" : "no later task has that goal"
  }

  #startFault(fault: JsonObject): string {
    const manual = (): readonly StepView[] =>
      this.#stage.scenarioRun?.steps.filter(({ name }) => name.startsWith(manualStepPrefix)) ?? []
    const before = manual().length
    this.#stage.sendToRunner({ type: "play/fault", fault })
    this.#stage.runUntil(() => manual().length > before, seconds(1))
    return manual()[before]?.problem ?? "the fault does not start"
  }

  /** Moves past predictions, runs and completed tasks. */
  #readOn(): void {
    while (!this.isDone && this.#hasPassed) this.#leaveStep()
  }

  #leaveStep(): void {
    const position = this.#position ?? -1
    const step = this.#lesson.steps[position]
    if (step?.type === "run") this.#watch(step)
    if (step?.type === "predict" || step?.type === "experiment") this.#pause()
    this.#logPanels()
    for (const { name } of this.#goals) this.#observer.log?.(`goal ${name} passed`)
    const answer = this.#answerTo(step)
    if (answer !== undefined) this.#advance(guess(this.#lesson, this.#walk, position, answer))
    else this.#advance(finishStep(this.#lesson, this.#walk, position, step?.type === "predict" ? "skipped" : "done"))
  }

  #answerTo(step: Step | undefined): string | undefined {
    if (step?.type === "experiment") return step.solution && writeAnswer(step, step.solution)
    return step?.type === "predict" ? this.#answers.get(step.id) : undefined
  }

  #watch({ until, expect = "true" }: Extract<Step, { type: "run" }>): void {
    const from = this.#stage.now
    if (!this.#runUntil(until)) throw new CheckFailure(`${until} is still false after 30 minutes`)
    if (!hasHappened(this.#stage.evaluate(expect), [], from)) throw new CheckFailure(`${expect} is false after its run`)
  }

  /** The page stops the clock before a run, and in a task with a time limit. Anywhere else it runs while a person reads. */
  #pause(): void {
    const pause = this.#pausedAt === this.#position ? undefined : this.#readingPause
    this.#pausedAt = this.#position
    if (pause && this.#goals.every(({ within }) => within === undefined)) this.#stage.run(pause)
  }

  #logPanels(): void {
    const { log } = this.#observer
    if (!log) return
    for (const panel of panelsAt(this.#lesson, this.#walk)) {
      const content = panelContent(panel, this.#stage.kernel, this.#stage.topology)
      const lines =
        content.type === "error" ? [`error: ${content.message}`] : content.rows.map((row) => row.join(" | "))
      log([`panel "${panel.title}":`, ...lines].join("\n  "))
    }
  }

  /** Runs until the current goals are decided, and returns whether they passed. At an attack, it starts that first. */
  #awaitGoal(timeout: Micros = goalTimeout): boolean {
    const step = this.#step
    if (step?.type === "attack" && !this.#stage.scenarioRun?.marks.some(({ name }) => name === step.id)) {
      this.#marks.set(step.id, this.#stage.fork())
      this.#stage.sendToRunner({ type: "play/mark", name: step.id })
    }
    const areDecided = (): boolean => this.#goals.every(({ state }) => state === "passed" || state === "failed")
    this.#stage.runUntil(areDecided, step?.type === "attack" ? runTimeout : timeout)
    return this.#goals.length > 0 && this.#hasPassed
  }

  #runUntil(expression: string): boolean {
    return this.#stage.runUntil(() => {
      const result = this.#stage.evaluate(expression)
      return "value" in result && result.value === true
    }, runTimeout)
  }

  get #position(): number | undefined {
    return waiting(this.#lesson, this.#walk)
  }

  get #step(): Step | undefined {
    return this.#lesson.steps[this.#position ?? -1]
  }

  /** The goals of the current task, checklist or attack. */
  get #goals(): readonly GoalView[] {
    const goals = this.#stage.scenarioRun?.goals
    return goalsAt(this.#lesson, this.#position ?? -1).map((id) => {
      const goal = goals?.find(({ name }) => name === id)
      if (!goal) throw new CheckFailure(`goal ${id} is not being checked`)
      return goal
    })
  }

  get #hasPassed(): boolean {
    if (this.#isIdle && this.#step?.type === "experiment" && this.#step.solution) return false
    return this.#goals.every(({ state }) => state === "passed")
  }

  #valuesOf(position: number): ReadonlyMap<string, string> {
    return new Map(Object.entries(this.#walk.values[position] ?? {}))
  }

  #advance([walk, effects]: Transition): void {
    this.#walk = walk
    for (const effect of effects) this.#apply(effect)
    this.#observer.onProgress?.(this.#stage, walk)
    const spotlights = this.#lesson.steps
      .slice(0, walk.open)
      .flatMap((step, i) => (step.type === "spotlight" ? [filledIn(step.on, this.#valuesOf(i))] : []))
    const { camera = [], callouts = [] } = directionAt(this.#lesson, walk)
    const directed = [...camera, ...callouts.map(({ card }) => card)].filter((key) => !/[*…]/.test(key))
    for (const key of [...this.#lesson.focus, ...spotlights, ...directed])
      if (!this.#highlights.get(key)) this.#highlights.set(key, isInCluster(this.#stage, key))
  }

  #apply(effect: Effect): void {
    if (effect.type === "answer")
      return this.#stage.sendToRunner({ type: "play/answer", id: effect.id, answer: effect.guess })
    if (effect.type === "mark") {
      this.#stage.sendToRunner({ type: "play/mark", name: effect.id })
      return void this.#marks.set(effect.id, this.#stage.fork())
    }
    const values = effect.expressions.map((expression) => {
      const result = this.#stage.evaluate(expression)
      if ("error" in result)
        throw new CheckFailure(`{{ ${expression} }} has no value when it is shown: ${result.error}`)
      this.#observer.log?.(`{{ ${expression} }} = ${result.text}`)
      return [expression, result.text] as const
    })
    this.#walk = withValues(this.#walk, effect.step, Object.fromEntries(values))
  }
}
