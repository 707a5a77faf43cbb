import type { Condition, ScriptReader } from "./reader.ts"
import { minutes, seconds, type Micros } from "../../../core/base/time.ts"
import { experimentLimits, type ExperimentSpec, type SettingValues } from "./experiment.ts"

export interface Measure {
  readonly type: "plot" | "value" | "max" | "min" | "while"
  readonly label: string
  readonly unit: string
  readonly expression: Condition
}

export interface ExperimentPlan {
  readonly duration: Micros
  readonly measures: readonly Measure[]
  readonly solution: SettingValues | undefined
}

export function readExperimentPlan(reader: ScriptReader, spec: ExperimentSpec): ExperimentPlan {
  if (spec.duration < seconds(1) || spec.duration > minutes(experimentLimits.minutes))
    reader.problem("experiment.duration", `must be from 1s to ${experimentLimits.minutes}m`)
  const readouts = (spec.readouts ?? []).map((readout, i): Measure => {
    const type = (["max", "min", "while"] as const).find((each) => readout[each] !== undefined) ?? "value"
    const path = `experiment.readouts[${i}].${type}`
    const expression = reader.expression(readout[type] ?? "", path, type === "while" ? "bool" : "dyn")
    return {
      type,
      label: readout.label,
      unit: type === "while" ? "s" : (readout.unit ?? unitOf(expression)),
      expression,
    }
  })
  const plots = (spec.plots ?? []).map(({ label, unit, value }, i): Measure => {
    const expression = reader.expression(value, `experiment.plots[${i}].value`, "dyn")
    return { type: "plot", label, unit: unit ?? unitOf(expression), expression }
  })
  return { duration: spec.duration, measures: [...readouts, ...plots], solution: spec.solution }
}

const unitOf = ({ type }: Condition): string => (type === "duration" ? "s" : "")
