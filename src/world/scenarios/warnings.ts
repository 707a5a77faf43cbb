// Mistakes that only a run reveals. They change no scenario's verdict, but a failed step leaves an experiment without a
// result.
import type { Problem } from "../../core/base/shape/shape.ts"
import { etcdDown } from "./conditions/objects.ts"
import { samplePending } from "./conditions/sampled.ts"
import { faults } from "./faults/index.ts"
import type { RunState } from "./run-state.ts"
import type { Goal } from "./script/goal.ts"
import { readScenario, type TimelineStep, type Scenario } from "./script/scenario.ts"

/** Keeps the first suspicion about a subject, until one counterexample (null) clears it for good. */
function suspect({ suspicions }: RunState, subject: string, problem: Problem | null): void {
  const known = suspicions.get(subject)
  if (known === undefined || (known !== null && problem === null))
    suspicions.set(subject, problem && Object.freeze(problem))
}

/** Records a warning about a step of the timeline. */
export function warnOfStep(
  { runState, scenario }: { readonly runState: RunState; readonly scenario: Scenario },
  step: string,
  message: string,
): void {
  const path = `timeline[${scenario.steps.findIndex(({ name }) => name === step)}]`
  suspect(runState, path, { path, message })
}

/** Selectors may be computed, so there could be any number of them. */
const suspicionsMax = 2_000

/** Records whether a selector in the condition at `path` found anything. */
export function noteMatch(runState: RunState, path: string, sought: string, found: boolean): void {
  if (runState.suspicions.size >= suspicionsMax && !runState.suspicions.has(sought)) return
  suspect(runState, sought, found ? null : { path, message: `never matched: there was no ${sought}` })
}

/** Records the error of the condition at `path`, or that it had none. */
export function noteResult(runState: RunState, path: string, error: string | undefined): void {
  if (error === etcdDown || error === samplePending) return
  // A goal is judged on its latest result. Other conditions may well lose their value, as long as they once had one.
  if (error !== undefined && path.endsWith(".expect")) runState.suspicions.delete(path)
  suspect(runState, path, error === undefined ? null : { path, message: `could not be evaluated: ${error}` })
}

/**
 * The warnings of a run so far, with paths into its script, such as "goals[0].expect". With `expectsFailures`, the
 * failure of a step that may fail is not one of them.
 */
export function warningsOf(runState: RunState, { expectsFailures = false } = {}): readonly Problem[] {
  const read = readScenario(runState.script)
  if (!("play" in read)) return []
  const at = (path: string, message: string | undefined): readonly Problem[] =>
    message === undefined ? [] : [{ path, message }]
  return [
    ...read.play.traffic.flatMap(({ input }, i) => at(`traffic[${i}].to`, trafficWarning(runState, input.id))),
    ...read.play.steps.flatMap((step, i) =>
      at(`timeline[${i}]`, stepWarning(runState, step, expectsFailures && step.mayFail)),
    ),
    ...runState.suspicions.values().filter((problem) => problem !== null),
    ...read.play.goals.flatMap((goal, i) => at(`goals[${i}]`, goalWarning(runState, goal))),
  ]
}

/** Whether a step has not done what it says, although it had to. */
export function hasFailedStep(runState: RunState): boolean {
  const read = readScenario(runState.script)
  return "play" in read && read.play.steps.some((step) => !step.mayFail && stepWarning(runState, step) !== undefined)
}

function trafficWarning({ outside, traffic }: RunState, id: string): string | undefined {
  const isUnanswered = traffic[id]?.answered === 0 && traffic[id].failed > 0
  return isUnanswered
    ? "no request ever succeeded: check the name, port, host and path"
    : outside?.find(({ flow }) => flow.id === id)?.problem
}

function stepWarning({ steps, params }: RunState, { name, action }: TimelineStep, mayFail = false): string | undefined {
  const state = steps.get(name)
  if (!state) return undefined
  const hasFailed = state.problem !== ""
  if (hasFailed && !mayFail) return state.problem.trim()
  if (!hasFailed && action.type === "fault" && faults[action.kind].hits === "pods" && state.affected.length === 0)
    return `${action.kind} had no effect: its target had no running ${action.target.image === undefined ? "" : `${action.target.image} `}container that it could act on`
  const literal = [...state.line.matchAll(/\{\{\s*(\w+)\s*\}\}/g)].find(([, word = ""]) => Object.hasOwn(params, word))
  return literal && `${literal[0]} is not replaced in a shell command: use a kubectl step, or run.node`
}

function goalWarning({ goals }: RunState, { name, mode, within }: Goal): string | undefined {
  const goal = goals.get(name)
  const hasWaited = mode === "Eventually" && within !== undefined && goal?.state === "passed" && !goal.broken
  return hasWaited
    ? "was never false, so it passed only at its deadline: check that the fault affects it, or remove within"
    : undefined
}
