import { fuelMax, type Vocabulary } from "../../../core/cel/compile.ts"
import { isList, type Type } from "../../../core/cel/types.ts"
import { addonPath } from "../../../core/base/addons.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { derived } from "../../../core/base/memo.ts"
import { fieldAt, type Problem } from "../../../core/base/shape/shape.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import type { EvalContext } from "../conditions/eval-context.ts"
import type { Diagnosis } from "../diagnosis.ts"
import { readAction, type Action } from "./actions.ts"
import { script as scriptShape, type StepSpec, type GoalSpec, type Manifest, type Script } from "./fields.ts"
import type { Goal } from "./goal.ts"
import { ScriptReader, type Condition } from "./reader.ts"
import { readTaskList, type TaskList } from "./tasks.ts"
import type { Knowledge } from "../knowledge.ts"
import { readExpectation } from "./test.ts"
import { readCorrected } from "../errata/read-corrected.ts"
import { readTraffic, type TrafficAction } from "./traffic.ts"
import { alertManifests, checkIncident } from "./incident.ts"
import { readExperimentPlan, type ExperimentPlan } from "./experiment-plan.ts"

/** A parsed scenario script, ready to run. All its expressions are compiled and valid. */
export interface Scenario {
  readonly title: string
  readonly description: string
  readonly debrief: string
  readonly knowledge?: Knowledge | undefined
  readonly diagnosis?: Diagnosis | undefined
  readonly marks: readonly string[]
  readonly params: readonly Param[]
  /** One without text is a file on the laptop. */
  readonly manifests: readonly Manifest[]
  readonly traffic: readonly TrafficAction[]
  readonly steps: readonly TimelineStep[]
  readonly goals: readonly Goal[]
  /** The graded tasks of a timed scenario, such as an exam. If this is set, `goals` holds the checks of these tasks. */
  readonly taskList: TaskList | undefined
  /** Set in a lab, even if it has nothing to set up. */
  readonly labSetup: Script["labSetup"]
  readonly experiment?: ExperimentPlan | undefined
  readonly hints: readonly Hint[]
  /**
   * Until this condition holds, the learner sees the scenario as being prepared, although its timeline is already
   * running.
   */
  readonly openWhen: Condition | undefined
  /** How much of the timeline runs before the scenario can open. No goal is evaluated until it has. */
  readonly past?: Micros | undefined
  /** The names of its alerting rules. */
  readonly alerts: readonly string[]
  readonly outageCost: number
  readonly stops: readonly { readonly when: Condition; readonly verdict: "Passed" | "Failed" }[]
  /** The variables and functions available to its expressions. */
  readonly vocabulary: Vocabulary<EvalContext>
  /**
   * The CEL cost limit for one condition. It is a share of the limit for one tick, because every condition may be
   * evaluated at each tick, ten times a second.
   */
  readonly fuel: number
}

/** A variable for expressions: either a fixed value, or one picked at random from a list when the run starts. */
export type Param = { readonly name: string; readonly type: Type } & (
  | { readonly value: Json }
  | { readonly pick: Condition }
)

export interface TimelineStep {
  readonly name: string
  readonly title?: string | undefined
  readonly trigger: { readonly at: Micros } | { readonly after: string } | { readonly when: Condition }
  readonly repeat: { readonly every: Micros; readonly times: number | undefined } | undefined
  readonly action: Action
  /** Whether the run continues after a malformed command. */
  readonly mayFail?: boolean | undefined
  /** Whether the step stands for the learner. It waits for the end of the past, from which its `at` counts. */
  readonly byLearner?: boolean | undefined
  readonly reveal: "Always" | "OnGoal" | "Never"
}

export interface Hint {
  readonly goal: string | undefined
  readonly after: Micros
  readonly cost: number
  readonly reveals: Knowledge | undefined
  readonly text: string
}

/** The names of all traffic flows in a scenario, including those that timeline steps start. */
export const flowNamesOf = ({ traffic, steps }: Scenario): readonly string[] => [
  ...new Set([
    ...traffic.map(({ input }) => input.id),
    ...steps.flatMap(({ action }) => (action.type === "traffic" ? [action.input.id] : [])),
  ]),
]

type ParseResult = { readonly play: Scenario } | { readonly problems: readonly Problem[] }

/** A frozen script is parsed only once. */
const readFrozen = derived<JsonObject, ParseResult>(parse)

/** Parses a script, or returns the problems found, with their field paths. */
export function readScenario(script: Json): ParseResult {
  return isObject(script) && Object.isFrozen(script) ? readFrozen(script) : parse(script)
}

function parse(value: Json): ParseResult {
  const problems = scriptShape.problems(value, "")
  if (problems.length > 0) return { problems }
  const script = readCorrected(value as JsonObject)
  const reader = new ScriptReader({ isExperiment: script.experiment !== undefined })
  const scenario = scenarioOf(reader, script)
  return reader.problems.length > 0 ? { problems: reader.problems } : { play: scenario }
}

function scenarioOf(reader: ScriptReader, text: Script): Scenario {
  const {
    title = "",
    description = "",
    debrief = "",
    marks = [],
    timeline = [],
    goals = [],
    hints = [],
    traffic = [],
    manifests = [],
    stopWhen = [],
    tasks = [],
    alerts = [],
  } = text
  const markAndStepNames = [...marks, ...timeline.map(({ name }) => name)]
  unique(reader, "marks", marks)
  for (const [field, parts] of Object.entries({ timeline, goals, traffic, tasks, alerts }))
    unique(
      reader,
      field,
      parts.map(({ name }) => name),
    )
  const params = readParams(reader, text, markAndStepNames)
  reader.addNamedValues(text.let, "let")
  const taskList = readTaskList(reader, text)
  if (text.diagnosis && !markAndStepNames.includes(text.diagnosis.began))
    reader.problem("diagnosis.began", `there is no step named ${text.diagnosis.began}`)
  for (const [i, culprit] of (text.diagnosis?.culprits ?? []).entries())
    if (culprit.type === "fault" && !timeline.some(({ name, fault }) => name === culprit.step && fault))
      reader.problem(`diagnosis.culprits[${i}].step`, `there is no step named ${culprit.step} with a fault`)
  for (const [field, owners] of Object.entries({ goals, tasks }))
    for (const [i, { preserve: { since } = {} }] of owners.entries())
      if (since !== undefined && !markAndStepNames.includes(since))
        reader.problem(`${field}[${i}].preserve.since`, `there is no step or mark named ${since}`)
  checkIncident(reader, text)
  for (const field of ["tasks", "past", "openWhen", "exam"] as const)
    if (text.experiment && text[field] !== undefined) reader.problem(field, "cannot be used in an experiment")
  const defaultMode = text.experiment ? "AtEnd" : "Eventually"
  const scenario = {
    title,
    description,
    debrief,
    knowledge: text.knowledge,
    diagnosis: text.diagnosis,
    marks,
    params,
    traffic: traffic.map((each, i) => readTraffic(reader, each, `traffic[${i}]`)),
    manifests: [
      ...(text.addons ?? []).map((addon) => ({ name: addonPath(addon) })),
      ...alertManifests(text),
      ...manifests.map((each, i) => reader.manifest(each, `manifests[${i}]`)),
    ],
    steps: timeline.map((step, i) => readStep(reader, step, timeline.slice(0, i), `timeline[${i}]`)),
    goals:
      taskList?.tasks.flatMap(({ checks }) => checks.map(({ goal }) => goal)) ??
      goals.map((goal, i) =>
        readGoal(reader, { ...goal, mode: goal.mode ?? defaultMode }, markAndStepNames, `goals[${i}]`),
      ),
    taskList,
    labSetup: text.labSetup,
    experiment: text.experiment && readExperimentPlan(reader, text.experiment),
    hints: hints.map(({ goal, after = 0 as Micros, cost = 0, reveals, text: words }, i) => {
      if (goal !== undefined && !goals.some(({ name }) => name === goal))
        reader.problem(`hints[${i}].goal`, `there is no goal ${goal}`)
      return { goal, after, cost, reveals, text: words }
    }),
    vocabulary: reader.vocabulary,
    openWhen: text.openWhen === undefined ? undefined : reader.condition(text.openWhen, "openWhen"),
    past: text.past,
    alerts: alerts.map(({ name }) => name),
    outageCost: text.outageCost ?? 0,
    stops: stopWhen.map(({ when, verdict }, i) => ({ when: reader.condition(when, `stopWhen[${i}].when`), verdict })),
  }
  const tickFuel = taskList ? gradingFuelMax : tickFuelMax
  return { ...scenario, fuel: Math.min(fuelMax, tickFuel / Math.max(1, reader.conditions)) }
}

/** The total CEL cost limit for one tick of the scenario runner. */
const tickFuelMax = 1_000_000
/**
 * The total CEL cost limit for one tick of a scenario with tasks. It is higher, because their checks are evaluated only
 * during the few seconds of grading.
 */
const gradingFuelMax = 4_000_000

function unique(reader: ScriptReader, field: string, names: readonly string[]): void {
  names.forEach((name, i) => {
    if (names.indexOf(name) !== i)
      reader.problem(field === "marks" ? `${field}[${i}]` : `${field}[${i}].name`, `duplicate name ${name}`)
  })
}

/** Reads the script's `params` and declares them as variables. Each parameter may refer to the earlier ones. */
function readParams(
  reader: ScriptReader,
  { params = {} }: Script,
  markAndStepNames: readonly string[],
): readonly Param[] {
  const types: Record<string, Type> = {}
  reader.declare(types, markAndStepNames)
  return Object.entries(params).map(([name, { pick, value = null }]): Param => {
    const picked =
      pick === undefined ? undefined : reader.expression(pick, `${fieldAt("params", name)}.pick`, { list: "dyn" })
    const type = picked ? (isList(picked.type) ? picked.type.list : "dyn") : typeOf(value)
    types[name] = type
    reader.declare(types, markAndStepNames)
    return picked ? { name, type, pick: picked } : { name, type, value }
  })
}

/** The steps of an exported run hold what its user typed, including the typos. */
export const exportedCommand = /^line-\d+$/

function readStep(
  reader: ScriptReader,
  { name, title, at, after, when, every, times, reveal = "Always", fault, do: action, mayFail, byLearner }: StepSpec,
  before: readonly StepSpec[],
  path: string,
): TimelineStep {
  if (after !== undefined && !before.some((step) => step.name === after))
    reader.problem(`${path}.after`, `there is no earlier step named ${after}`)
  const trigger =
    at !== undefined ? { at } : after !== undefined ? { after } : { when: reader.condition(when ?? "", `${path}.when`) }
  if (every !== undefined && every < seconds(1)) reader.problem(`${path}.every`, "must be at least 1s")
  if (every === undefined && times !== undefined) reader.problem(`${path}.times`, "requires every")
  const repeat = every === undefined ? undefined : { every, times }
  return {
    name,
    title,
    trigger,
    reveal,
    repeat,
    mayFail: mayFail ?? exportedCommand.test(name),
    byLearner,
    action: readAction(reader, fault, action, path),
  }
}

function readGoal(reader: ScriptReader, goal: GoalSpec, markAndStepNames: readonly string[], path: string): Goal {
  const { name, mode = "Eventually", within, since, stable = 0 as Micros, points = 1, preserve } = goal
  if (since !== undefined && !markAndStepNames.includes(since))
    reader.problem(`${path}.since`, `there is no step or mark named ${since}`)
  for (const field of ["test", "preserve"] as const)
    if (goal[field] && (mode === "Always" || mode === "Never"))
      reader.problem(`${path}.${field}`, "requires the mode Eventually or AtEnd")
  if (goal.stage && mode !== "Eventually") reader.problem(`${path}.stage`, "requires the mode Eventually")
  return reader.withNamedValues(goal.let, path, () => ({
    name,
    title: goal.title,
    stage: goal.stage,
    mode,
    within,
    since,
    stable,
    points,
    preserve,
    verify: goal.verify,
    ...readExpectation(reader, goal, path),
  }))
}

function typeOf(value: Json): Type {
  if (typeof value === "string") return "string"
  if (typeof value === "boolean") return "bool"
  return typeof value === "number" ? (Number.isInteger(value) ? "int" : "double") : "dyn"
}
