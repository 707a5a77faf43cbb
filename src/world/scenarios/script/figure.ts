// The fields with which an experiment's author directs its figure. None of them can change a run.
import { optional, record } from "../../../core/base/shape/record.ts"
import { duration, oneOf, text } from "../../../core/base/shape/scalars.ts"
import { described, dictionary, either, list, scalar, type Shaped } from "../../../core/base/shape/shape.ts"

export const numberShape = scalar<number, number>(
  { type: "number" },
  (value) => (typeof value === "number" && Number.isFinite(value) ? value : undefined),
  "a number",
)
export const labelShape = text({ max: 60 })
export const unitField = optional(described("Shown after the value, such as `s` or `Mi`", text({ max: 20 })))
/** The keys of a mapping from values to their texts or colours. */
export const valueKeys = { name: /^.{1,200}$/, max: 8 }

const label = described("What the reader sees", labelShape)
const expression = text({ max: 2_000 })
const name = text({ max: 253 })
const clause = text({ max: 80 })

export const readoutTypes = ["value", "max", "min", "mean", "total", "while"] as const

export const readoutShape = record(
  {
    label,
    unit: unitField,
    value: optional(described("An expression, whose value at the end is shown", expression)),
    max: optional(described("An expression, whose highest value is shown", expression)),
    min: optional(described("An expression, whose lowest value is shown", expression)),
    mean: optional(described("An expression, whose mean over time is shown", expression)),
    total: optional(described("An expression, which is added up for each second: 2 Pods for 30 s are 60", expression)),
    while: optional(described("A condition. The readout is the total time for which it is true", expression)),
    says: optional(
      described(
        "Its part of the figure's sentence, with `{}` for the value",
        either(clause, dictionary(clause, valueKeys)),
      ),
    ),
    goal: optional(
      described(
        "The band of good values: `atLeast`, `atMost` or both",
        record({ atLeast: optional(numberShape), atMost: optional(numberShape) }),
      ),
    ),
  },
  { one: readoutTypes },
)

const lineShape = record({ label, value: either(numberShape, expression) })

const plotFields = {
  label,
  unit: unitField,
  value: optional(
    described("An expression. A number is drawn as a line, and any other value as labelled spans", expression),
  ),
  lines: optional(described("Several lines, each with `label` and `value`", list(lineShape, { min: 1, max: 3 }))),
  threshold: optional(described("A dashed line, with `label` and `value`", lineShape)),
  colors: optional(
    described(
      "The colour of each span's value: `green`, `amber`, `red`, `blue` or `grey`",
      dictionary(oneOf("green", "amber", "red", "blue", "grey"), valueKeys),
    ),
  ),
}

export const plotShape = record(plotFields, { one: ["value", "lines"] })

export const rowShape = record(
  {
    ...plotFields,
    while: optional(described("A condition. Each interval in which it is true is drawn with its length", expression)),
    requests: optional(described("The name of a stream of traffic", name)),
    pods: optional(described("The name of a workload or of a Pod", name)),
    onNode: optional(described("With `pods`: only those on this node", name)),
    only: optional(described("With `pods`: only those to which something happens", oneOf("changed"))),
    node: optional(described("The name of a node", name)),
    throttling: optional(
      described("A workload or Pod with a CPU limit: when its requests run and wait, for at most 5 s", name),
    ),
    bins: optional(described("The nodes at the end of the run, filled by Pods' requests", oneOf("cpu", "memory"))),
  },
  { one: ["value", "lines", "while", "requests", "pods", "node", "throttling", "bins"] },
)

export const windowShape = record({ from: optional(duration), until: optional(duration) })
export const bandShape = record({ label, from: duration, until: duration })

export type ReadoutSpec = Shaped<typeof readoutShape>
export type RowSpec = Shaped<typeof rowShape>
