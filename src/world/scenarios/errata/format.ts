// The fields of archive/errata.yaml. archive/README.md describes them.
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { optional, record } from "../../../core/base/shape/record.ts"
import { text } from "../../../core/base/shape/scalars.ts"
import { list, scalar, type Shaped } from "../../../core/base/shape/shape.ts"

const words = text({ max: 5_000, pattern: /\S/, like: "a text that is not empty" })
const many = { max: 1_000 }
const pattern = scalar<JsonObject>({ type: "object" }, (value) => (isObject(value) ? value : undefined), "a mapping")

const changeFields = {
  replace: optional(list(record({ wrong: words, right: words }), many)),
  withdraw: optional(list(words, many)),
  advise: optional(list(record({ when: words, say: words }), many)),
}
const change = record(changeFields)

/** What an erratum does to a task, check, incident or goal. */
export type Change = Shaped<typeof change>

export const errataShape = record({
  lessons: list(record({ lesson: words, wrong: words, right: words }), many),
  tasks: list(record({ task: words, check: optional(pattern), ...changeFields }), many),
  incidents: list(record({ if: optional(pattern), goal: optional(pattern), ...changeFields }), many),
  placeholders: list(pattern, many),
})

export type Errata = Shaped<typeof errataShape>
