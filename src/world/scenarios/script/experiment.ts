// The field `experiment` of a scenario: the settings that a reader can change, and what is measured.
import { duration, text } from "../../../core/base/shape/scalars.ts"
import { described, dictionary, list, scalar, type Problem, type Shaped } from "../../../core/base/shape/shape.ts"
import { optional, record } from "../../../core/base/shape/record.ts"

export const experimentLimits = { settings: 4, choices: 8, steps: 1_000, measures: 4, minutes: 15, nodes: 10 } as const

export type SettingValue = string | number | boolean
export type SettingValues = Readonly<Record<string, SettingValue>>

const numberShape = scalar<number, number>(
  { type: "number" },
  (value) => (typeof value === "number" && Number.isFinite(value) ? value : undefined),
  "a number",
)
const valueShape = scalar<SettingValue, SettingValue>(
  { type: ["string", "number", "boolean"] },
  (value) => (typeof value !== "object" && /^.{1,200}$/.test(String(value)) ? value : undefined),
  "a number, true, false or one line of at most 200 characters",
)
const label = text({ max: 60 })
const unit = optional(described("Shown after the value, such as `s` or `Mi`", text({ max: 20 })))

export const settingShape = record(
  {
    label: optional(described("What the reader sees. Default: the setting's name", label)),
    value: optional(described("The value of the first run. Default: `min`, or the first choice", valueShape)),
    min: optional(described("The lowest value of a slider. Default: 0", numberShape)),
    max: optional(described("The highest value of a slider", numberShape)),
    step: optional(described("The slider's step. Default: 1", numberShape)),
    choices: optional(
      described(
        "The values to choose from, instead of a slider",
        list(valueShape, { min: 2, max: experimentLimits.choices }),
      ),
    ),
    unit,
  },
  { one: ["max", "choices"] },
)

const measureFields = { label: described("What the reader sees", label), unit }
const expression = text({ max: 2_000 })

const readoutShape = record(
  {
    ...measureFields,
    value: optional(described("An expression, whose value at the end is shown", expression)),
    max: optional(described("An expression, whose highest value is shown", expression)),
    min: optional(described("An expression, whose lowest value is shown", expression)),
    while: optional(described("A condition. The readout is the total time for which it is true", expression)),
  },
  { one: ["value", "max", "min", "while"] },
)

const plotShape = record({
  ...measureFields,
  value: described("An expression. A number is drawn as a line, and any other value as labelled spans", expression),
})

const settingNames = { name: /^[a-z][A-Za-z0-9]{0,39}$/, max: experimentLimits.settings }

export const experimentShape = record({
  duration: described(`How long each run lasts, at most ${experimentLimits.minutes}m`, duration),
  settings: optional(described("What the reader can change, by name", dictionary(settingShape, settingNames))),
  solution: optional(
    described("Values that meet the goals, for `experiment check`", dictionary(valueShape, settingNames)),
  ),
  readouts: optional(
    described("The results that are shown above each run", list(readoutShape, { max: experimentLimits.measures })),
  ),
  plots: optional(described("Values that are drawn over time", list(plotShape, { max: experimentLimits.measures }))),
})

export type ExperimentSpec = Shaped<typeof experimentShape>

export interface Setting {
  readonly name: string
  readonly label: string
  readonly unit: string
  readonly control: "slider" | "choices"
  /** Every value that it can have, in order. */
  readonly values: readonly SettingValue[]
  readonly initial: SettingValue
}

export function readSettings(spec: ExperimentSpec): {
  readonly settings: readonly Setting[]
  readonly problems: readonly Problem[]
} {
  const problems: Problem[] = []
  const settings = Object.entries(spec.settings ?? {}).flatMap(([name, setting]): Setting[] => {
    const refuse = (field: string, message: string): [] => {
      problems.push({ path: `experiment.settings.${name}.${field}`, message })
      return []
    }
    const { min = 0, max = min + 1, step = 1, choices } = setting
    const steps = Math.floor(rounded((max - min) / step))
    if (step <= 0) return refuse("step", "must be greater than 0")
    if (steps < 1) return refuse("max", "must be at least one step greater than min")
    if (steps > experimentLimits.steps)
      return refuse("max", `a slider has at most ${experimentLimits.steps} steps: set a larger step`)
    const values = choices ?? Array.from({ length: steps + 1 }, (_, i) => rounded(min + i * step))
    if (new Set(values.map(String)).size < values.length)
      return refuse(choices ? "choices" : "step", "gives the same value twice")
    const initial = setting.value ?? values[0] ?? min
    const read: Setting = {
      name,
      label: setting.label ?? name,
      unit: setting.unit ?? "",
      control: choices ? "choices" : "slider",
      values,
      initial,
    }
    return values.includes(initial) ? [read] : refuse("value", `must be ${allowedValues(read)}`)
  })
  return { settings, problems }
}

export function allowedValues({ control, values }: Setting): string {
  const isLong = control === "slider" && values.length > 4
  return `one of ${(isLong ? [values[0], values[1], "…", values.at(-1)] : values).join(", ")}`
}

/** Without the error of binary fractions, as in 0.1 + 0.2. */
const rounded = (value: number): number => Number(value.toPrecision(12))
