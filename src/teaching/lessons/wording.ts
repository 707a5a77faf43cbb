import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"

/** `true` marks a field that is only shown. A list has the fields of its items. */
interface Fields {
  readonly [name: string]: Fields | true
}

const test: Fields = { say: true }

/** A field that is not listed counts as a rule, so forgetting one here costs a note and never gives points. */
const wording: Fields = {
  title: true,
  description: true,
  difficulty: true,
  debrief: true,
  diagnosis: true,
  diagram: true,
  timeline: { title: true, do: { say: true, focus: true, diagram: true } },
  goals: { title: true, unless: true, test },
  alerts: { summary: true },
  hints: { text: true },
  tasks: {
    title: true,
    domain: true,
    text: true,
    links: true,
    explanation: true,
    solution: true,
    checks: { text: true, unless: true, test },
  },
}

function without(value: Json, fields: Fields): Json {
  if (Array.isArray(value)) return (value as readonly Json[]).map((item) => without(item, fields))
  if (!isObject(value)) return value
  return Object.fromEntries(
    Object.entries(value).flatMap(([name, inner]) => {
      const listed = Object.hasOwn(fields, name) ? fields[name] : undefined
      return listed === true ? [] : [[name, listed ? without(inner, listed) : inner]]
    }),
  )
}

/** The part of a script that can affect points. Without tasks, `minutes` is only an estimate. */
export const withoutWording = (script: JsonObject): JsonObject =>
  without(script, "tasks" in script ? wording : { ...wording, minutes: true }) as JsonObject
