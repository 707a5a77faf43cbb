import { equalJson, isObject, type Json, type JsonObject } from "../../../core/base/json.ts"

/** Fields that are not compared, because they either vary between runs or only identify the object. */
const volatile = [
  "metadata.uid",
  "metadata.resourceVersion",
  "metadata.creationTimestamp",
  "metadata.managedFields",
  "metadata.name",
  "kind",
  "apiVersion",
]

/**
 * Matches a container status's `user` field, which is not compared. The recordings were made with a fake container
 * runtime, which reports no user, unlike containerd.
 */
const containerUser = /ontainerStatuses\[[^\]]*\]\.user\b/

/** A timestamp in whole seconds. Two writes within one second may or may not change it. */
const wholeSecond = /^(T[+-]\d+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ)$/

/**
 * The fields that a write changed: "spec.renewTime", "+spec.taints[key:effect]", "-metadata.annotations". Conditions
 * include their value. For a new object, all of its fields.
 */
export function fieldsChanged(before: JsonObject | undefined, after: JsonObject | undefined): readonly string[] {
  if (!after) return before ? ["(deleted)"] : []
  const fields: string[] = []
  if (before) compare("", before, after, fields)
  else leaves("", after, fields)
  return fields.filter((field) => !containerUser.test(field)).toSorted()
}

function compare(path: string, before: Json | undefined, after: Json | undefined, fields: string[]): void {
  if (equalJson(before ?? null, after ?? null) || volatile.includes(path)) return
  if (isAbsent(before) || isAbsent(after)) {
    // An added or removed list is reported element by element.
    const present = (isAbsent(before) ? after : before) as Json
    const paths = Array.isArray(present)
      ? Object.keys(partsOf(present) ?? { "": null }).map((key) => joined(path, key))
      : [path]
    return void fields.push(...paths.map((each) => (isAbsent(before) ? "+" : "-") + each))
  }
  if (isWholeSecond(before) && isWholeSecond(after)) return
  if (isCondition(path, before) && isCondition(path, after)) {
    if (!equalJson(conditionValue(before), conditionValue(after))) fields.push(conditionText(path, after))
    return
  }
  const a = partsOf(before)
  const b = partsOf(after)
  if (!a || !b) return void fields.push(path)
  for (const key of new Set([...Object.keys(a), ...Object.keys(b)])) compare(joined(path, key), a[key], b[key], fields)
}

function leaves(path: string, value: Json, fields: string[]): void {
  if (isAbsent(value) || volatile.includes(path)) return
  if (isCondition(path, value)) return void fields.push(conditionText(path, value))
  const parts = partsOf(value)
  if (!parts) return void fields.push(path)
  for (const [key, part] of Object.entries(parts)) leaves(joined(path, key), part, fields)
}

/** A string or number field, as text. */
export const asText = (value: Json | undefined): string =>
  typeof value === "string" || typeof value === "number" ? `${value}` : ""

const isAbsent = (value: Json | undefined): value is null | undefined => value === undefined || value === null
const isWholeSecond = (value: Json): boolean => typeof value === "string" && wholeSecond.test(value)
const joined = (path: string, key: string): string =>
  key === "" || key.startsWith("[") || path === "" ? path + key : `${path}.${key}`

/** An object's fields, or a list's elements by name; undefined for any other value. */
function partsOf(value: Json): JsonObject | undefined {
  if (isObject(value)) return value
  if (!Array.isArray(value) || !value.every(isObject)) return undefined
  return Object.fromEntries(
    (value as readonly JsonObject[]).map((element, i) => [`[${nameOf(element) ?? i}]`, element]),
  )
}

function nameOf({ type, key, effect, name, ip, targetRef }: JsonObject): string | undefined {
  // An endpoint is named after its Pod, because its position and address are arbitrary.
  if (isObject(targetRef)) return asText(targetRef["name"])
  if (typeof key === "string") return typeof effect === "string" ? `${key}:${effect}` : key
  return [type, name, ip].find((value) => typeof value === "string")
}

const isCondition = (path: string, value: Json): value is JsonObject =>
  /\.conditions\[[^\]]*\]$/.test(path) && isObject(value)
const conditionValue = ({ status, reason, message }: JsonObject): Json => [
  status ?? null,
  reason ?? null,
  message ?? null,
]
const conditionText = (path: string, { status, reason }: JsonObject): string =>
  `${path}=${asText(status)}(${asText(reason)})`
