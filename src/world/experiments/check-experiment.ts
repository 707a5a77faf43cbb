// The author's check: does the experiment work at the ends of its ranges, and does its conclusion survive other seeds?
import { groupBy } from "../../core/base/group.ts"
import { profileOf } from "../cluster/profiles.ts"
import type { SettingValues } from "../scenarios/script/experiment.ts"
import { meetsGoals, type ExperimentRun, type ExperimentSource } from "./contract.ts"
import { failedAuthorRun, runForAuthor, type AuthorRun } from "./author-run.ts"
import { figureWarnings } from "./check-figure.ts"
import { endValues, valuesText } from "./grid.ts"
import { readExperiment, type ExperimentSetup } from "./read-experiment.ts"
import { failedRequestCount } from "../history/contract.ts"
import { parseDuration } from "../../core/base/duration.ts"

export interface CheckedValues {
  readonly values: SettingValues
  /** One for each seed, starting with the scenario's own. */
  readonly runs: readonly AuthorRun[]
}

export interface ExperimentReport {
  readonly checked: readonly CheckedValues[]
  readonly errors: readonly string[]
  readonly warnings: readonly string[]
}

export interface ExperimentCheckOptions {
  readonly seeds: number
  readonly onChecked?: ((checked: CheckedValues) => void) | undefined
  /** Tests of the check pass stored results instead of running a cluster. */
  readonly simulate?: (setup: ExperimentSetup, seed: number) => AuthorRun
}

export function checkExperiment(source: ExperimentSource, options: ExperimentCheckOptions): ExperimentReport {
  const setup = readExperiment(source)
  if ("problems" in setup) return { checked: [], errors: setup.problems, warnings: [] }
  const checked = new Map<string, CheckedValues>()
  const check = (change: SettingValues): CheckedValues => {
    const values = { ...setup.chosen.values, ...change }
    const known = checked.get(valuesText(values))
    if (known) return known
    const result = { values, runs: runSeeds(source, values, options) }
    checked.set(valuesText(values), result)
    options.onChecked?.(result)
    return result
  }
  const first = check({})
  const luck = endValues(setup.experiment.settings).flatMap((values) => luckIn(first, check(values)))
  const { solution } = setup.plan
  const solved = solution ? check(solution) : [...checked.values()].find(({ runs }) => runs.every(meetsGoals))
  // The values between the ends are tried with the seed that a reader sees.
  const runs = [...checked.values()].flatMap((each) => each.runs)
  const ofFigure = figureWarnings(setup.experiment, (values) => {
    const run = checked.get(valuesText(values))?.runs[0] ?? runSeeds(source, values, { ...options, seeds: 1 })[0]
    runs.push(run)
    return run.figure
  })
  const problems = runs.flatMap((run) => run.problems.map((problem) => ({ problem, values: run.values })))
  const errors = [...groupBy(problems, ({ problem }) => problem)].map(
    ([problem, [own]]) => `with ${valuesText(own?.values ?? {})}: ${problem}`,
  )
  return {
    checked: [...checked.values()],
    errors: errors.length > 0 ? errors : goalErrors(first, solved),
    warnings: [
      ...setup.warnings,
      ...unusedSettings(setup),
      ...lateSteps(setup),
      ...evenArrivals(setup),
      ...new Set(runs.flatMap(({ notSimulated }) => notSimulated)),
      ...neverMeasured(runs),
      ...unreadyStart(runs),
      ...luck,
      ...ofFigure,
    ],
  }
}

function runSeeds(
  source: ExperimentSource,
  values: SettingValues,
  { seeds, simulate = runForAuthor }: ExperimentCheckOptions,
): readonly [AuthorRun, ...AuthorRun[]] {
  const setup = readExperiment(source, values)
  if ("problems" in setup) return [failedAuthorRun(values, setup.problems)]
  const first = simulate(setup, setup.scenario.seed)
  if (first.status === "failed") return [first]
  return [first, ...Array.from({ length: seeds - 1 }, (_, i) => simulate(setup, setup.scenario.seed + i + 1))]
}

function goalErrors(first: CheckedValues, solved: CheckedValues | undefined): readonly string[] {
  if (first.runs[0]?.goals.length === 0) return []
  if (first.runs.some(meetsGoals)) return ["the first run already meets the goals with at least one seed"]
  if (!solved) return ["no run met the goals with every seed: give values that do in experiment.solution"]
  return solved.runs.every(meetsGoals) ? [] : ["experiment.solution does not meet the goals with every seed"]
}

function numbersOf(run: ExperimentRun | undefined): ReadonlyMap<string, number> {
  const failed = run?.history ? failedRequestCount(run.history) : 0
  const readouts =
    run?.readouts.flatMap(({ label, value }) => (typeof value === "number" ? [[label, value] as const] : [])) ?? []
  return new Map([["failed requests", failed], ...readouts])
}

/** A reader sees only the first seed. A clear difference there must have the same direction with the others. */
function luckIn(first: CheckedValues, other: CheckedValues): readonly string[] {
  if ([...first.runs, ...other.runs].some(({ status }) => status === "failed")) return []
  return [...numbersOf(first.runs[0])].flatMap(([label, shown]) => {
    const [difference = 0, ...others] = other.runs.map(
      (run, i) => (numbersOf(run).get(label) ?? 0) - (numbersOf(first.runs[i]).get(label) ?? 0),
    )
    const isLuck = Math.abs(difference) > Math.abs(shown) / 5 && others.some((each) => each * difference <= 0)
    return isLuck
      ? [
          `with ${valuesText(other.values)}, "${label}" is ${difference > 0 ? "higher" : "lower"} than in the first run only with some seeds`,
        ]
      : []
  })
}

const unusedSettings = ({ chosen, scenario: { script } }: ExperimentSetup): readonly string[] =>
  chosen.unused
    .filter((name) => !mentions([script.timeline, script.goals, script.let], name))
    .map((name) => `no placeholder uses the setting ${name}: write {{ ${name} }} where its value belongs`)

/** An expression can use a setting without a placeholder. */
const mentions = (fields: unknown, name: string): boolean => JSON.stringify(fields).split(/\W/).includes(name)

const lateSteps = ({ scenario, plan }: ExperimentSetup): readonly string[] =>
  (scenario.script.timeline ?? [])
    .filter((step) => (parseDuration(step.at ?? "") ?? 0) >= plan.duration)
    .map((step) => `the step ${step.name} comes too late: make experiment.duration longer`)

/** Users who take turns never wait for each other, so a server looks fast until it is full. */
function evenArrivals({ scenario: { script, topology }, experiment }: ExperimentSetup): readonly string[] {
  const expressions = [script.experiment, script.goals, script.let]
  const isFromPrometheus = mentions(expressions, "histogram_quantile")
  if (!isFromPrometheus && !mentions(expressions, "p50") && !mentions(expressions, "p99")) return []
  const byDefault = profileOf(topology).randomArrivals ? "random" : "even"
  const streams = [...(script.traffic ?? []), ...(script.timeline ?? []).flatMap((step) => step.do?.traffic ?? [])]
  const even = streams.filter(
    ({ to, rps, arrivals = byDefault }) => to !== undefined && arrivals === "even" && rps * experiment.seconds > 1,
  )
  return [...new Set(even.map(({ name }) => name))]
    .filter((name) => isFromPrometheus || JSON.stringify(expressions).includes(name))
    .map((name) => `the latency of ${name} is measured with even arrivals, which hide queues: set arrivals: random`)
}

/** In some runs, a missing value may be the experiment's point. In all of them, it is likely a mistake. */
const neverMeasured = (runs: readonly ExperimentRun[]): readonly string[] =>
  (runs[0]?.unmeasured ?? []).filter((text) => runs.every(({ unmeasured }) => unmeasured?.includes(text)))

function unreadyStart(runs: readonly ExperimentRun[]): readonly string[] {
  const run = runs.find(({ history }) => {
    const pods = history?.lanes.flatMap(({ type, spans: [span] }) =>
      type === "pod" && span?.from === history.from ? [span] : [],
    )
    const stacked = history?.stacks?.flatMap(({ steps }) => steps[0]?.counts ?? [])
    return [...(pods ?? []), ...(stacked ?? [])].some(({ look }) => look !== "ready" && look !== "completed")
  })
  if (!run) return []
  return [
    `with ${valuesText(run.values)}, a Pod is not ready when the clock starts: \`experiment run\` shows its state. If that is intended, apply it in the timeline`,
  ]
}
