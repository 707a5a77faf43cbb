import { equalJson, whyNotJson, type Json } from "../../core/base/json.ts"
import { because, type Reason } from "../../core/base/reason.ts"
import { scenarioRunnerOf } from "../../world/cluster/hosts.ts"
import { readerOfKernel } from "../../world/cluster/cluster-reader.ts"
import type { Topology } from "../../world/cluster/topology.ts"
import { evaluateExpression, type ExpressionResult } from "../../world/scenarios/evaluate-expression.ts"
import { answersThatCount, isDiagnosed } from "../../world/scenarios/diagnosed.ts"
import { studentSeed } from "../../world/scenarios/exam.ts"
import { runnerStateIn, isSimulatingPast, type RunnerState } from "../../world/scenarios/run-state.ts"
import { readScenario } from "../../world/scenarios/script/scenario.ts"
import { studentScript } from "../../world/scenarios/student-copy.ts"
import { viewScenarioRun, type RevealLevel, type ScenarioRunView } from "../../world/scenarios/view.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { Input } from "../../core/sim/recording.ts"
import type { ActorId, Body } from "../../core/sim/types.ts"
import { linesOfScenarioRun, type TimedMessage } from "../../teaching/why/lines/scenarios.ts"
import { inputDigest } from "./input-digest.ts"
import type { Evaluated, ScenarioInput, ScenarioRequest, Reached } from "../protocol/scenario.ts"

export function isInScenarioPast(kernel: Kernel): boolean {
  const runState = runnerStateIn(kernel)?.runState
  return runState !== undefined && isSimulatingPast(runState)
}

/** Evaluates a scenario's CEL expression in the simulation's current state. */
const evaluateIn = (kernel: Kernel, text: string): ExpressionResult =>
  evaluateExpression(text, runnerStateIn(kernel), readerOfKernel(kernel))

type Awaited = Omit<Reached, "holds"> & { holds: boolean }

/**
 * Handles the page's requests about scenario runs, and tracks which state of the current run the page was last sent.
 * `kernel` returns the current simulation kernel, which a rewind replaces.
 */
export class ScenarioRuns {
  readonly #kernel: () => Kernel
  readonly #branches: () => readonly { readonly inputs: readonly Input[] }[]
  readonly #shownInputs: () => readonly Input[]
  /** The inputs of the current branch, and their digest. */
  #digested: { readonly inputs: readonly Input[]; readonly hash: string } | undefined
  #withheldAttempts: readonly number[] = []
  #isDebriefOpen = false
  #isAfterAnswer = false
  #reported: ScenarioRunView | undefined
  /** How much of each run has been revealed to the user, keyed by the run's number and start time. */
  readonly #revealed = new Map<string, RevealLevel>()
  /** The pending `until` request, and whether its expression is true. */
  #awaited: Awaited | undefined
  /** The run number and time of the scenario's last request to pause, so that each is honored only once. */
  #paused = ""
  #isRevealedWithoutInput = false

  constructor(
    kernel: () => Kernel,
    branches: () => readonly { readonly inputs: readonly Input[] }[],
    shownInputs: () => readonly Input[],
  ) {
    this.#shownInputs = shownInputs
    this.#kernel = kernel
    this.#branches = branches
  }

  evaluate({ id, expressions }: Extract<ScenarioRequest, { readonly type: "evaluate" }>): Evaluated {
    return { type: "evaluated", id, values: expressions.map((text) => evaluateIn(this.#kernel(), text)) }
  }

  /**
   * Starts waiting for the expression of an `until` request. Returns a function that tests the expression, or undefined
   * if it is already true.
   */
  expect({ id, when }: Extract<ScenarioRequest, { readonly type: "until" }>): (() => boolean) | undefined {
    const awaited: Awaited = { type: "reached", id, holds: false }
    const test = (): boolean => {
      const result = evaluateIn(this.#kernel(), when)
      awaited.holds = "value" in result && result.value === true
      return awaited.holds
    }
    this.#awaited = awaited
    return test() ? undefined : test
  }

  /** Takes the result of the `until` request. Call it once the simulation has stopped running for that request. */
  reached(): Reached | undefined {
    const reached = this.#awaited
    this.#awaited = undefined
    return reached
  }

  /**
   * The scenario run at the current time, without what is still hidden. Once revealed, it stays revealed after a
   * rewind.
   */
  get view(): ScenarioRunView | undefined {
    return this.viewIn(this.#kernel())
  }

  /** Like `view`, at another time of the same history. */
  viewIn(kernel: Kernel): ScenarioRunView | undefined {
    const state = runnerStateIn(kernel)
    const name = runKeyOf(state)
    const attempt = this.#attemptBegunAt(state?.runState?.begunAt)
    const withholds = attempt && (attempt.withholdsDebrief ?? this.#withheldAttempts.includes(attempt.startedAt))
    const known = withholds && !this.#isDebriefOpen ? "withheld" : this.#revealed.get(name)
    const view = state && viewScenarioRun(state, kernel.now, known)
    if (view && view.curtain !== "down") this.#revealed.set(name, view.curtain)
    const assigned = attempt && { attempt, ...(this.#isAfterAnswer && { isAfterAnswer: true as const }) }
    return view && this.#withAnswersThatCount({ ...view, ...assigned })
  }

  #attemptBegunAt(begunAt: number | undefined): ScenarioRunView["attempt"] {
    const inputs = this.#shownInputs()
    const start = inputs.find(({ at, body }) => at === begunAt && body.type === "play/start")?.body
    if (start?.type !== "play/start" || !start.attempt) return undefined
    if (this.#digested?.inputs !== inputs) this.#digested = { inputs, hash: inputDigest(inputs) }
    return { ...start.attempt, inputs: { count: inputs.length, hash: this.#digested.hash } }
  }

  withhold(attempts: readonly number[]): void {
    this.#withheldAttempts = attempts
  }

  /** Stops withholding the debrief. The page decides when, because that depends on the course and on other runs. */
  openDebrief(): void {
    this.#isDebriefOpen = true
  }

  /** Treats an assigned run as any other. The page decides that too. */
  allowPractice(): void {
    this.#isAfterAnswer = true
  }

  /** A learner who has answered the debrief's question keeps that answer at every time and on every branch. */
  #withAnswersThatCount(view: ScenarioRunView): ScenarioRunView {
    const { diagnosis, begunAt } = view
    if (!diagnosis) return view
    const branches = this.#branches().map(({ inputs }) => inputs)
    const answers = answersThatCount(diagnosis, branches, begunAt)
    const diagnosed = isDiagnosed(diagnosis, answers)
    if (diagnosed !== undefined) return { ...view, answers: { ...view.answers, ...answers }, diagnosed }
    // The scenario's own steps would give the answer away.
    return view.curtain === "over" ? { ...view, steps: [] } : view
  }

  /**
   * Reveals the run's hidden faults to a user who is viewing the past. It records no input, which would start a new
   * branch of the history.
   */
  reveal(): void {
    this.#revealed.set(runKeyOf(runnerStateIn(this.#kernel())), "lifted")
    this.#isRevealedWithoutInput = true
  }

  get isRevealedWithoutInput(): boolean {
    return this.#isRevealedWithoutInput
  }

  /** Returns the scenario run if it changed since it was last sent, or null if there no longer is one. */
  take(): ScenarioRunView | null | undefined {
    const { view } = this
    if (view === this.#reported || (view && this.#reported && equalJson(asJson(view), asJson(this.#reported))))
      return undefined
    this.#reported = view
    return view ?? null
  }

  /** The event log lines for the run's visible steps. */
  linesOf(scenarioRun: ScenarioRunView): readonly TimedMessage[] {
    return linesOfScenarioRun(scenarioRun)
  }

  /** Whether the scenario has requested a pause since the last call. */
  pauses(): boolean {
    const runState = runnerStateIn(this.#kernel())?.runState
    const paused = runState?.pausedAt === undefined ? "" : `${runState.number}/${runState.pausedAt}`
    const isNew = paused !== this.#paused && paused !== ""
    this.#paused = paused
    return isNew
  }
}

const runKeyOf = (state: RunnerState | undefined): string =>
  `${state?.runState?.number ?? 0}/${state?.runState?.begunAt ?? 0}`

const asJson = (view: ScenarioRunView): Json => view as unknown as Json

/** Validates an input and addresses it to the scenario runner, or returns why it is refused. */
export function inputForScenario(
  input: ScenarioInput,
  topology: Topology,
): { readonly to: ActorId; readonly body: Body } | { readonly refused: Reason<"problem"> } {
  const script =
    input.type === "play/start" || input.type === "play/update"
      ? input.script
      : input.type === "play/fault"
        ? { timeline: [{ name: "fault", at: "0s", fault: input.fault }] }
        : undefined
  if (script) {
    const problem = whyNotJson(script, "", 30)
    const read = problem === undefined ? readScenario(script) : { problems: [{ path: "", message: problem }] }
    if ("problems" in read)
      return { refused: because("problem", { problem: `${read.problems[0]?.path}: ${read.problems[0]?.message}` }) }
  }
  return { to: scenarioRunnerOf(topology), body: asRecorded(input) }
}

/** Only the students' copy of an exam is recorded, so no link, saved cluster or result holds its answers. */
function asRecorded(input: ScenarioInput): ScenarioInput {
  if (input.type !== "play/start" && input.type !== "play/update") return input
  if (input.type === "play/update" || input.student === undefined)
    return { ...input, script: studentScript(input.script) }
  // The page sends the scenario's seed, from which the student's own is derived.
  const seed = studentSeed(input.student, input.seed ?? 0)
  return { ...input, script: studentScript(input.script, true), seed, hides: true }
}
