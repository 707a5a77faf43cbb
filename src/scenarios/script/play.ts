import { fuelMax, type Vocabulary } from "../../cel/compile.ts"
import { isList, type Type } from "../../cel/types.ts"
import { isObject, type Json, type JsonObject } from "../../base/json.ts"
import { derived } from "../../base/memo.ts"
import { fieldAt, type Problem } from "../../base/shape/shape.ts"
import { seconds, type Micros } from "../../base/time.ts"
import type { Scene } from "../conditions/scene.ts"
import { readAct, type Act } from "./acts.ts"
import { script as scriptShape, type CueText, type GoalText, type Manifest, type Script } from "./fields.ts"
import type { Goal } from "./goal.ts"
import { Reader, type Condition } from "./reader.ts"
import { readTaskList, type TaskList } from "./tasks.ts"

/** A parsed scenario script, ready to run. All its expressions are compiled and valid. */
export interface Play {
  readonly title: string
  readonly description: string
  readonly debrief: string
  readonly marks: readonly string[]
  readonly params: readonly Param[]
  readonly manifests: readonly Required<Manifest>[]
  readonly traffic: NonNullable<Script["traffic"]>
  readonly cues: readonly Cue[]
  readonly goals: readonly Goal[]
  /** If there is one, `goals` holds its checks. */
  readonly taskList: TaskList | undefined
  readonly hints: readonly Hint[]
  /** The timeline runs before this is true, but the scenario is shown as being prepared. */
  readonly openWhen: Condition | undefined
  readonly stops: readonly { readonly when: Condition; readonly verdict: "Passed" | "Failed" }[]
  /** The variables and functions available to its expressions. */
  readonly vocabulary: Vocabulary<Scene>
  /** The CEL cost limit for one condition. All conditions are evaluated ten times a second. */
  readonly fuel: number
}

/** A variable for expressions: either a fixed value, or one picked at random from a list when the run starts. */
export type Param = { readonly name: string; readonly type: Type } & (
  | { readonly value: Json }
  | { readonly pick: Condition }
)

export interface Cue {
  readonly name: string
  readonly moment: { readonly at: Micros } | { readonly after: string } | { readonly when: Condition }
  readonly repeat: { readonly every: Micros; readonly times: number | undefined } | undefined
  readonly act: Act
  readonly reveal: "Always" | "OnGoal" | "Never"
}

export interface Hint {
  readonly goal: string | undefined
  readonly after: Micros
  readonly cost: number
  readonly text: string
}

type Read = { readonly play: Play } | { readonly problems: readonly Problem[] }

/** A frozen script is parsed only once. */
const readFrozen = derived<JsonObject, Read>(readAnew)

/** Parses a script, or returns all its problems with their field paths. */
export function readPlay(script: Json): Read {
  return isObject(script) && Object.isFrozen(script) ? readFrozen(script) : readAnew(script)
}

function readAnew(value: Json): Read {
  const problems = scriptShape.problems(value, "")
  if (problems.length > 0) return { problems }
  const reader = new Reader()
  const play = playOf(reader, scriptShape.take(value))
  return reader.problems.length > 0 ? { problems: reader.problems } : { play }
}

function playOf(reader: Reader, text: Script): Play {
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
  } = text
  const moments = [...marks, ...timeline.map(({ name }) => name)]
  unique(reader, "marks", marks)
  for (const [field, parts] of Object.entries({ timeline, goals, traffic, tasks }))
    unique(
      reader,
      field,
      parts.map(({ name }) => name),
    )
  const params = readParams(reader, text, moments)
  const taskList = readTaskList(reader, text)
  if (taskList && text.openWhen !== undefined) reader.problem("openWhen", "cannot be used with tasks")
  const play = {
    title,
    description,
    debrief,
    marks,
    params,
    traffic,
    manifests: manifests.map((each, i) => reader.manifest(each, `manifests[${i}]`)),
    cues: timeline.map((cue, i) => readCue(reader, cue, timeline.slice(0, i), `timeline[${i}]`)),
    goals:
      taskList?.tasks.flatMap(({ checks }) => checks.map(({ goal }) => goal)) ??
      goals.map((goal, i) => readGoal(reader, goal, moments, `goals[${i}]`)),
    taskList,
    hints: hints.map(({ goal, after = 0 as Micros, cost = 0, text: words }, i) => {
      if (goal !== undefined && !goals.some(({ name }) => name === goal))
        reader.problem(`hints[${i}].goal`, `there is no goal ${goal}`)
      return { goal, after, cost, text: words }
    }),
    vocabulary: reader.vocabulary,
    openWhen: text.openWhen === undefined ? undefined : reader.condition(text.openWhen, "openWhen"),
    stops: stopWhen.map(({ when, verdict }, i) => ({ when: reader.condition(when, `stopWhen[${i}].when`), verdict })),
  }
  const turnFuel = taskList ? gradingFuelMax : turnFuelMax
  return { ...play, fuel: Math.min(fuelMax, turnFuel / Math.max(1, reader.conditions)) }
}

/** The total CEL cost limit for one tick of the scenario runner. */
const turnFuelMax = 1_000_000
/** The checks of tasks run for a few seconds only, so they may cost more. */
const gradingFuelMax = 4_000_000

function unique(reader: Reader, field: string, names: readonly string[]): void {
  names.forEach((name, i) => {
    if (names.indexOf(name) !== i)
      reader.problem(field === "marks" ? `${field}[${i}]` : `${field}[${i}].name`, `duplicate name ${name}`)
  })
}

/** Each parameter may refer to the earlier ones. */
function readParams(reader: Reader, { params = {} }: Script, moments: readonly string[]): readonly Param[] {
  const types: Record<string, Type> = {}
  reader.know(types, moments)
  return Object.entries(params).map(([name, { pick, value = null }]): Param => {
    const picked =
      pick === undefined ? undefined : reader.expression(pick, `${fieldAt("params", name)}.pick`, { list: "dyn" })
    const type = picked ? (isList(picked.type) ? picked.type.list : "dyn") : typeOf(value)
    types[name] = type
    reader.know(types, moments)
    return picked ? { name, type, pick: picked } : { name, type, value }
  })
}

function readCue(
  reader: Reader,
  { name, at, after, when, every, times, reveal = "Always", fault, do: deed }: CueText,
  before: readonly CueText[],
  path: string,
): Cue {
  if (after !== undefined && !before.some((cue) => cue.name === after))
    reader.problem(`${path}.after`, `there is no earlier step named ${after}`)
  const moment =
    at !== undefined ? { at } : after !== undefined ? { after } : { when: reader.condition(when ?? "", `${path}.when`) }
  if (every !== undefined && every < seconds(1)) reader.problem(`${path}.every`, "must be at least 1s")
  if (every === undefined && times !== undefined) reader.problem(`${path}.times`, "requires every")
  const repeat = every === undefined ? undefined : { every, times }
  return { name, moment, reveal, repeat, act: readAct(reader, fault, deed, path) }
}

function readGoal(reader: Reader, goal: GoalText, moments: readonly string[], path: string): Goal {
  const { name, mode = "Eventually", expect, within, since, stable = 0 as Micros, points = 1, unless = [] } = goal
  if (since !== undefined && !moments.includes(since))
    reader.problem(`${path}.since`, `there is no step or mark named ${since}`)
  return {
    name,
    mode,
    within,
    since,
    stable,
    points,
    text: expect,
    expect: reader.condition(expect, `${path}.expect`),
    unless: unless.map(({ when, say }, i) => ({
      when: reader.condition(when, `${path}.unless[${i}].when`),
      say: reader.words(say, `${path}.unless[${i}].say`),
    })),
  }
}

function typeOf(value: Json): Type {
  if (typeof value === "string") return "string"
  if (typeof value === "boolean") return "bool"
  return typeof value === "number" ? (Number.isInteger(value) ? "int" : "double") : "dyn"
}
