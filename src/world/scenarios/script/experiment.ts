// The field `experiment` of a scenario: the settings that a reader can change, and what is measured.
import { duration } from "../../../core/base/shape/scalars.ts"
import { described, dictionary, list, scalar, type Problem, type Shaped } from "../../../core/base/shape/shape.ts"
import { optional, record } from "../../../core/base/shape/record.ts"
import {
  bandShape,
  labelShape,
  numberShape,
  plotShape,
  readoutShape,
  rowShape,
  unitField,
  valueKeys,
  windowShape,
} from "./figure.ts"
import { experimentLimits } from "./experiment-limits.ts"
import type { SettingValue } from "./setting-value.ts"

export type { SettingValue }
export type SettingValues = Readonly<Record<string, SettingValue>>

const valueShape = scalar<SettingValue, SettingValue>(
  { type: ["string", "number", "boolean"] },
  (value) => (typeof value !== "object" && /^.{1,200}$/.test(String(value)) ? value : undefined),
  "a number, true, false or one line of at most 200 characters",
)

export const settingShape = record(
  {
    label: optional(described("What the reader sees. Default: the setting's name", labelShape)),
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
    labels: optional(
      described("A text for each choice, such as `{false: No probe}`", dictionary(labelShape, valueKeys)),
    ),
    unit: unitField,
  },
  { one: ["max", "choices"] },
)

const settingNames = { name: /^[a-z][A-Za-z0-9]{0,39}$/, max: experimentLimits.settings }

export const experimentShape = record({
  duration: described(`How long each run lasts, at most ${experimentLimits.minutes}m`, duration),
  settings: optional(described("What the reader can change, by name", dictionary(settingShape, settingNames))),
  solution: optional(
    described("Values that meet the goals, for `experiment check`", dictionary(valueShape, settingNames)),
  ),
  readouts: optional(described("The results of a run", list(readoutShape, { max: experimentLimits.measures }))),
  rows: optional(described("What is drawn of a run", list(rowShape, { min: 1, max: experimentLimits.rows }))),
  plots: optional(
    described(
      "Without `rows`: plots to add to the automatic rows",
      list(plotShape, { max: experimentLimits.measures }),
    ),
  ),
  window: optional(described("The time that is drawn: `from`, `until` or both. Default: the whole run", windowShape)),
  band: optional(described("A time to highlight, such as a deadline: `label`, `from` and `until`", bandShape)),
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
  /** The texts of choices, by their values. */
  readonly labels?: Readonly<Record<string, string>>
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
    const { min = 0, max = min + 1, step = 1, choices, labels } = setting
    const steps = Math.floor(rounded((max - min) / step))
    if (step <= 0) return refuse("step", "must be greater than 0")
    if (steps < 1) return refuse("max", "must be at least one step greater than min")
    if (steps > experimentLimits.steps)
      return refuse("max", `a slider has at most ${experimentLimits.steps} steps: set a larger step`)
    const values = choices ?? Array.from({ length: steps + 1 }, (_, i) => rounded(min + i * step))
    if (new Set(values.map(String)).size < values.length)
      return refuse(choices ? "choices" : "step", "gives the same value twice")
    const unknown = Object.keys(labels ?? {}).find((key) => !choices?.map(String).includes(key))
    if (unknown !== undefined) return refuse("labels", `${unknown} is not one of its choices`)
    const initial = setting.value ?? values[0] ?? min
    const read: Setting = {
      name,
      label: setting.label ?? name,
      unit: setting.unit ?? "",
      control: choices ? "choices" : "slider",
      values,
      initial,
      ...(labels && { labels }),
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
