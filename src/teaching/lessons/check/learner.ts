import { formatDuration } from "../../../core/base/duration.ts"
import type { Problem } from "../../../core/base/shape/shape.ts"
import { micros, minutes, type Micros } from "../../../core/base/time.ts"
import type { CommandOptions, HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import type { GoalView } from "../../../world/scenarios/view.ts"
import type { Lesson, Step } from "../contract.ts"
import { filledIn } from "../expressions.ts"
import {
  begin,
  guess,
  finishStep,
  goalsAt,
  goalsIn,
  withValues,
  waiting,
  type Effect,
  type LessonState,
  type Transition,
} from "../lesson-state.ts"
import type { Action } from "./actions.ts"
import { directionAt, panelsAt } from "../direction.ts"
import { isInCluster } from "./highlights.ts"
import { taskCommands, type ShownCommand } from "./shown-code.ts"
import { hasHappened } from "../runs.ts"
import { panelContent } from "../panels/content.ts"
import { writeAnswer } from "../experiment-answer.ts"
import { landingAt, restartMark } from "../rewind.ts"
import { CheckFailure } from "./failure.ts"
import type { Observer, RanCommand } from "./observer.ts"

const runTimeout = minutes(30)
/** Long enough for the slowest common process: evicting the Pods of a dead node. */
const goalTimeout = minutes(7)

export interface Habits {
  /** The answers among them are given when the lesson asks for them. */
  readonly actions: readonly Action[]
  /** How long the learner reads before each question and task. */
  readonly pause?: Micros | undefined
  /** A learner who does nothing does not solve experiments either. */
  readonly isIdle?: boolean
}

/** A learner's place in a lesson and their cluster, with what the page lets them do. */
export class Learner {
  readonly lesson: Lesson
  readonly #observer: Observer
  readonly #marks = new Map<string, HeadlessCluster>()
  /** Whether each name that the lesson has highlighted was ever in the cluster. */
  readonly #highlights = new Map<string, boolean>()
  readonly #habits: Habits
  /** The cluster as it was when the latest task opened. */
  #taskStart: HeadlessCluster | undefined
  #pausedAt: number | undefined
  #scriptErrorBeforeRewind: string | undefined
  #stage: HeadlessCluster
  #walk: LessonState = { open: 0, past: {}, guesses: {}, values: {} }

  private constructor(lesson: Lesson, cluster: HeadlessCluster, habits: Habits, observer: Observer) {
    this.lesson = lesson
    this.#stage = cluster
    this.#habits = habits
    this.#observer = observer
  }

  /** Opens the lesson in a cluster that has been set up for it. */
  static begin(lesson: Lesson, cluster: HeadlessCluster, habits: Habits, observer: Observer = {}): Learner {
    const learner = new Learner(lesson, cluster, habits, observer)
    learner.#advance(begin(lesson))
    return learner
  }

  /** A learner at the same place, in a copy of the cluster. */
  fork(habits: Habits = this.#habits, observer: Observer = this.#observer): Learner {
    const copy = new Learner(this.lesson, this.#stage.fork(), habits, observer)
    for (const [name, cluster] of this.#marks) copy.#marks.set(name, cluster)
    for (const [name, wasSeen] of this.#highlights) copy.#highlights.set(name, wasSeen)
    copy.#walk = this.#walk
    copy.#pausedAt = this.#pausedAt
    copy.#scriptErrorBeforeRewind = this.#scriptErrorBeforeRewind
    copy.#taskStart = this.#taskStart
    return copy
  }

  get walk(): LessonState {
    return this.#walk
  }

  /** The cluster of the current branch. */
  get stage(): HeadlessCluster {
    return this.#stage
  }

  get isDone(): boolean {
    return this.position === undefined
  }

  get isAtLastTask(): boolean {
    return this.position === this.lesson.steps.findLastIndex((step) => goalsIn(step).length > 0)
  }

  /** The current goals that have not passed, and their feedback. */
  get status(): string {
    const open = this.goals.filter(({ state }) => state !== "passed")
    const lines = (open.length > 0 ? open : this.goals).map(
      ({ name, state, evidence }) =>
        `goal ${name} is ${state}: ${this.#stage.feedbackOn(name) || "no feedback applies"}${evidence.startsWith("test[") ? ` (${evidence})` : ""}`,
    )
    return lines.join("; ") || "no task is left"
  }

  get warnings(): readonly Problem[] {
    return this.#stage.warnings
  }

  /** A mistake in the lesson's script that the page would tolerate, on this branch or an earlier one. */
  get scriptError(): string | undefined {
    return this.#scriptErrorBeforeRewind ?? this.#stage.scenarioRun?.toleratedMistake?.message
  }

  get unseenHighlights(): readonly string[] {
    return [...this.#highlights].flatMap(([key, seen]) => (seen ? [] : [key]))
  }

  /** Lets time pass until the current goal is decided. */
  wait(timeout: Micros = goalTimeout): void {
    this.readOn()
    this.awaitGoal(timeout)
    this.readOn()
    if (this.step?.type === "attack" && this.awaitGoal()) this.readOn()
  }

  command(line: string, { stdin, host }: CommandOptions): RanCommand {
    const time = formatDuration(this.#stage.now)
    const options = { stdin, host, shell: "learner" }
    const ran = { ...options, ...this.#stage.command(line, options), line, lesson: this.lesson, walk: this.#walk }
    this.#observer.onCommand?.(this.#stage, ran)
    this.#observer.log?.(`[${time}] ${host ?? ""}$ ${line}\n${ran.output}`.trimEnd())
    return ran
  }

  commandsAt(position: number): readonly ShownCommand[] {
    return taskCommands(this.lesson, position, this.#walk.values)
  }

  /** Continues on a new branch from a mark, or from before an attack. Returns false if it has not been reached. */
  rewind(mark: string): boolean {
    const marked = this.#marks.get(mark)
    if (!marked) return false
    this.#scriptErrorBeforeRewind = this.scriptError
    this.#stage = marked.fork()
    this.awaitSetup(mark)
    this.#observer.onRewind?.(this.#stage)
    return true
  }

  awaitSetup(mark: string): void {
    const { to = 0 } = landingAt(this.lesson, this.#stage.scenarioRun, mark) ?? {}
    if (to > this.#stage.now) this.#stage.run(micros(to - this.#stage.now))
  }

  /** Sets the marks of the open steps that a rewind has undone, as the page does. */
  restoreMarks(): void {
    const known = new Set(this.#stage.scenarioRun?.marks.map(({ name }) => name))
    for (const step of this.lesson.steps.slice(0, this.#walk.open))
      if (step.type === "mark" && !known.has(step.id)) this.#apply({ type: "mark", id: step.id })
  }

  /** Does what "Restart this step" does. */
  restartStep(): void {
    const mark = restartMark(this.lesson, this.#stage.scenarioRun, this.position ?? -1)
    if (mark === undefined || !this.rewind(mark)) this.#stage = (this.#taskStart ?? this.#stage).fork()
  }

  /** Moves past predictions, runs and completed tasks. */
  readOn(): void {
    while (!this.isDone && this.hasPassed) this.leaveStep()
  }

  leaveStep(): void {
    const position = this.position ?? -1
    const step = this.lesson.steps[position]
    if (step?.type === "run") this.#watch(step)
    if (step?.type === "predict" || step?.type === "experiment") this.pause()
    this.#logPanels()
    for (const { name } of this.goals) this.#observer.log?.(`goal ${name} passed`)
    const answer = this.#answerTo(step)
    if (answer !== undefined) this.#advance(guess(this.lesson, this.#walk, position, answer))
    else this.#advance(finishStep(this.lesson, this.#walk, position, step?.type === "predict" ? "skipped" : "done"))
  }

  #answerTo(step: Step | undefined): string | undefined {
    if (step?.type === "experiment") return step.solution && writeAnswer(step, step.solution)
    if (step?.type !== "predict") return undefined
    return this.#habits.actions
      .flatMap((each) => (each.type === "answer" && each.id === step.id ? [each.choice] : []))
      .at(-1)
  }

  #watch({ until, expect = "true" }: Extract<Step, { type: "run" }>): void {
    const from = this.#stage.now
    if (!this.runUntil(until)) throw new CheckFailure(`${until} is still false after 30 minutes`)
    if (!hasHappened(this.#stage.evaluate(expect), [], from)) throw new CheckFailure(`${expect} is false after its run`)
  }

  /** The page stops the clock before a run, and in a task with a time limit. Anywhere else it runs while a person reads. */
  pause(): void {
    const pause = this.#pausedAt === this.position ? undefined : this.#habits.pause
    this.#pausedAt = this.position
    if (pause && this.goals.every(({ within }) => within === undefined)) this.#stage.run(pause)
  }

  #logPanels(): void {
    const { log } = this.#observer
    if (!log) return
    for (const panel of panelsAt(this.lesson, this.#walk)) {
      const content = panelContent(panel, this.#stage.kernel, this.#stage.topology)
      const lines =
        content.type === "error" ? [`error: ${content.message}`] : content.rows.map((row) => row.join(" | "))
      log([`panel "${panel.title}":`, ...lines].join("\n  "))
    }
  }

  /** Runs until the current goals are decided, and returns whether they passed. At an attack, it starts that first. */
  awaitGoal(timeout: Micros = goalTimeout): boolean {
    const step = this.step
    if (step?.type === "attack" && !this.#stage.scenarioRun?.marks.some(({ name }) => name === step.id)) {
      this.#marks.set(step.id, this.#stage.fork())
      this.#stage.sendToRunner({ type: "play/mark", name: step.id })
    }
    const areDecided = (): boolean => this.goals.every(({ state }) => state === "passed" || state === "failed")
    this.#stage.runUntil(areDecided, step?.type === "attack" ? runTimeout : timeout)
    return this.goals.length > 0 && this.hasPassed
  }

  runUntil(expression: string): boolean {
    return this.#stage.runUntil(() => {
      const result = this.#stage.evaluate(expression)
      return "value" in result && result.value === true
    }, runTimeout)
  }

  get position(): number | undefined {
    return waiting(this.lesson, this.#walk)
  }

  get step(): Step | undefined {
    return this.lesson.steps[this.position ?? -1]
  }

  /** The goals of the current task, checklist or attack. */
  get goals(): readonly GoalView[] {
    const goals = this.#stage.scenarioRun?.goals
    return goalsAt(this.lesson, this.position ?? -1).map((id) => {
      const goal = goals?.find(({ name }) => name === id)
      if (!goal) throw new CheckFailure(`goal ${id} is not being checked`)
      return goal
    })
  }

  get hasPassed(): boolean {
    if (this.#habits.isIdle && this.step?.type === "experiment" && this.step.solution) return false
    return this.goals.every(({ state }) => state === "passed")
  }

  #valuesOf(position: number): ReadonlyMap<string, string> {
    return new Map(Object.entries(this.#walk.values[position] ?? {}))
  }

  #advance([walk, effects]: Transition): void {
    this.#walk = walk
    for (const effect of effects) this.#apply(effect)
    if (this.step?.type === "check") this.#taskStart = this.#stage.fork()
    this.#observer.onProgress?.(this.#stage, walk)
    const spotlights = this.lesson.steps
      .slice(0, walk.open)
      .flatMap((step, i) => (step.type === "spotlight" ? [filledIn(step.on, this.#valuesOf(i))] : []))
      .filter((key) => !key.endsWith("*"))
    const { camera = [], callouts = [] } = directionAt(this.lesson, walk)
    const directed = [...camera, ...callouts.map(({ card }) => card)].filter((key) => !/[*…]/.test(key))
    for (const key of [...this.lesson.focus, ...spotlights, ...directed])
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
