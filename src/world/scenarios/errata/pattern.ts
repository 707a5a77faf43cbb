// The patterns by which an erratum recognises a generated script, and reads the names that its seed picked.
import { isObject, mapStrings, type Json } from "../../../core/base/json.ts"

/** The text that each placeholder stands for. */
export type Values = Readonly<Record<string, string>>

const placeholder = /<<([\w.]+)>>/g
const wildcard = /<<([\w.]+|\*)>>/

/** Replaces the placeholders that have a value. */
export const filled = <T extends Json>(template: T, values: Values): T =>
  mapStrings(template, (text) => text.replaceAll(placeholder, (whole, name: string) => values[name] ?? whole))

export const hasPlaceholder = (value: Json): boolean => wildcard.test(JSON.stringify(value))

/**
 * Adds the values of a pattern's placeholders to the known ones. Undefined if it does not match. The value may have
 * more fields and items than the pattern, and `null` matches a missing field.
 */
export function match(pattern: Json, value: Json | undefined, known: Values = {}): Values | undefined {
  if (typeof pattern === "string")
    return typeof value === "string" ? matchText(filled(pattern, known), value, known) : undefined
  if (Array.isArray(pattern))
    return (pattern as readonly Json[]).reduce<Values | undefined>(
      (values, item) => values && matchSome(item, value, values),
      known,
    )
  if (!isObject(pattern)) return pattern === (value ?? null) ? known : undefined
  if (!isObject(value)) return undefined
  return Object.entries(pattern).reduce<Values | undefined>(
    (values, [field, inner]) => values && match(inner, value[field], values),
    known,
  )
}

function matchSome(pattern: Json, items: Json | undefined, known: Values): Values | undefined {
  for (const item of Array.isArray(items) ? (items as readonly Json[]) : []) {
    const values = match(pattern, item, known)
    if (values) return values
  }
  return undefined
}

/** Each placeholder takes as little as it can. A regular expression could backtrack for minutes on a student's file. */
function matchText(pattern: string, text: string, known: Values): Values | undefined {
  const [start = "", ...rest] = pattern.split(wildcard)
  if (!text.startsWith(start)) return undefined
  const values = { ...known }
  let position = start.length
  for (let i = 0; i < rest.length; i += 2) {
    const [name = "", following = ""] = rest.slice(i)
    const isLast = i + 2 === rest.length
    const end = isLast ? text.lastIndexOf(following) : text.indexOf(following, position)
    if (end < position) return undefined
    if (name !== "*") values[name] = text.slice(position, end)
    position = end + following.length
  }
  return position === text.length ? values : undefined
}
