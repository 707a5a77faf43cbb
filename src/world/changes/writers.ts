// Reads from `metadata.managedFields` who wrote an object, and each of its fields.
import { parseInstant } from "../../core/base/instant.ts"
import { equalJson, isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { listAt, textAt } from "../../core/base/json-path.ts"
import { micros, seconds, type Micros } from "../../core/base/time.ts"
import type { Writer } from "./contract.ts"
import { identifyingFields, joined } from "./fields.ts"

const entriesOf = (object: JsonObject | undefined): readonly JsonObject[] =>
  listAt(object, "metadata", "managedFields").filter((entry) => textAt(entry, "subresource") !== "status")

function writerOf(entry: JsonObject, epochMicros: number): Writer {
  const time = parseInstant(textAt(entry, "time"))
  return { manager: textAt(entry, "manager"), ...(time !== undefined && { at: micros(time - epochMicros) }) }
}

/** The dated writes of anything but the object's status, oldest first. */
export const writersOf = (object: JsonObject | undefined, epochMicros: number): readonly Required<Writer>[] =>
  entriesOf(object)
    .map((entry) => writerOf(entry, epochMicros))
    .filter((writer): writer is Required<Writer> => writer.at !== undefined)
    .toSorted((a, b) => a.at - b.at)

export const mayHaveWrittenSince = (since: Micros, { at }: Writer): boolean =>
  at === undefined || at + seconds(1) > since

/**
 * Who changed the field at a path of `differingFields`: its owner. A removed field has no owner, so it is attributed
 * to its former owner, if that has written since.
 */
export function fieldWriter(
  path: string,
  [before, after]: readonly (JsonObject | undefined)[],
  { since, epochMicros }: { readonly since: Micros; readonly epochMicros: number },
): Writer | undefined {
  const ownersIn = (object: JsonObject | undefined): readonly Writer[] =>
    entriesOf(object)
      .filter((entry) =>
        ownedPaths(entry["fieldsV1"], object, "").some((own) => isWithin(own, path) || isWithin(path, own)),
      )
      .map((entry) => writerOf(entry, epochMicros))
  const formerOwners = ownersIn(before).map(({ manager }) => manager)
  const removers = writersOf(after, epochMicros).filter(({ manager }) => formerOwners.includes(manager))
  return [...ownersIn(after), ...removers].find((writer) => mayHaveWrittenSince(since, writer))
}

const isWithin = (path: string, parent: string): boolean =>
  path === parent || path.startsWith(`${parent}.`) || path.startsWith(`${parent}[`)

/** The leaves of a FieldsV1 set. A list's item is given under every name that `differingFields` may use for it. */
function ownedPaths(set: Json | undefined, value: Json | undefined, path: string): readonly string[] {
  const children = Object.entries(isObject(set) ? set : {}).filter(([element]) => element !== ".")
  if (children.length === 0) return [path]
  return children.flatMap(([element, child]) => {
    const name = element.slice(2)
    if (element.startsWith("f:"))
      return ownedPaths(child, isObject(value) ? value[name] : undefined, joined(path, name))
    const items: readonly Json[] = Array.isArray(value) ? value : []
    const index = items.findIndex((item) => hasKey(item, JSON.parse(name) as Json))
    const names = [String(index), ...identifyingFields.map((field) => textAt(items[index], field))].filter(Boolean)
    return names.flatMap((each) => ownedPaths(child, items[index], `${path}[${each}]`))
  })
}

const hasKey = (item: Json, key: Json): boolean =>
  isObject(item) && isObject(key) ? Object.keys(key).every((field) => item[field] === key[field]) : equalJson(item, key)
