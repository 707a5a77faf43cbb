// The entries of `tracks[].items` in index.yaml.
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { optional, record } from "../../../core/base/shape/record.ts"
import { integerShape, oneOf, text } from "../../../core/base/shape/scalars.ts"
import { described, list, quoted, type Shape, type Shaped } from "../../../core/base/shape/shape.ts"
import { defaultEdition, latestEdition } from "../../practice/editions.ts"
import { families } from "../../practice/incidents/families.ts"
import { examNames, tracks } from "../../practice/tasks/curriculum.ts"
import { examShape } from "../../../world/scenarios/exam.ts"
import { termFields } from "./terms.ts"

export const titleShape: Shape<string> = text({ max: 100 })
export const idShape: Shape<string> = text({
  max: 60,
  pattern: /^[a-z0-9][-a-z0-9]*$/,
  like: "a name of lower case letters, digits and hyphens",
})

export const examTasksMax = 20

const editionAdvice = `Write ${latestEdition} in a new course. Default: ${defaultEdition}, with a warning`
const name = text({ max: 100 })
const rules: Shape<JsonObject> = { ...examShape, parse: (value) => value as JsonObject }

const shapes = {
  lesson: record({ lesson: name, ...termFields }),
  drill: record({ drill: name, ...termFields }),
  incident: record({
    incident: described("An id of your choice", idShape),
    title: optional(described("Shown on the course home. Default: from the id", titleShape)),
    level: optional(described("The difficulty. Default: 1", integerShape(1, 3))),
    topic: optional(
      described("The area of the cause; in edition 1, `nodes` needs level 2 or 3. Default: any", oneOf(...families)),
    ),
    edition: optional(described(`The edition of the catalogue. ${editionAdvice}`, integerShape(1, latestEdition))),
    ...termFields,
  }),
  exam: record({
    exam: described("An id of your choice, or that of a fixed exam", idShape),
    title: optional(described("Shown on the course home. Default: from the id", titleShape)),
    curriculum: optional(
      described("A full exam of 100 points, instead of `tracks`, `tasks` and `count`", oneOf(...examNames)),
    ),
    tracks: optional(
      described("Draw from the tasks of these tracks", list(oneOf(...tracks), { min: 1, max: tracks.length })),
    ),
    tasks: optional(
      described("Draw from these tasks, alone or in addition to `tracks`", list(name, { min: 1, max: 200 })),
    ),
    count: optional(
      described("The number of tasks, of 5 points each. Default: 6, or all of `tasks`", integerShape(1, examTasksMax)),
    ),
    minutes: optional(described("The time limit. Default: 10 for each task, at most 120", integerShape(1, 180))),
    passPercent: optional(described("The pass mark. Default: 66", integerShape(1, 100))),
    rules: optional(described("What students may do, such as `{pause: false}`", rules)),
    edition: optional(described(`The edition of the task bank. ${editionAdvice}`, integerShape(1, latestEdition))),
    ...termFields,
  }),
  path: record({ path: name, ...termFields }),
} as const
const kinds = Object.keys(shapes) as readonly (keyof typeof shapes)[]

export type IncidentItem = Shaped<typeof shapes.incident>
export type ExamItem = Shaped<typeof shapes.exam>
/** A string, or `path`, is the path of one of the author's lesson folders or scenario files. */
export type Item = string | Shaped<(typeof shapes)[keyof typeof shapes]>

function shapeFor(value: Json): Shape<Item> | undefined {
  if (typeof value === "string") return name
  const kind = isObject(value) ? kinds.find((each) => Object.hasOwn(value, each)) : undefined
  return kind && shapes[kind]
}

export const itemShape: Shape<Item> = {
  schema: { anyOf: [name, ...Object.values(shapes)].map(({ schema }) => schema) },
  problems: (value, path) =>
    shapeFor(value)?.problems(value, path) ?? [
      { path, message: `must be a path, or a mapping with one of ${kinds.join(", ")}, not ${quoted(value)}` },
    ],
  parse: (value) => (shapeFor(value) as Shape<Item>).parse(value),
}
