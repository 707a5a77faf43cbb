import { Document } from "yaml"
import { equalJson, isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { fieldAt } from "../../../core/base/json-path.ts"
import { manifestStyle, portable } from "../../../core/base/portable-object.ts"

/** An edit keeps the fields that it does not show, so it can hide more than an export can. */
const usualValues: JsonObject = {
  imagePullPolicy: "IfNotPresent",
  restartPolicy: "Always",
  protocol: "TCP",
  timeoutSeconds: 1,
  periodSeconds: 10,
  failureThreshold: 3,
  defaultMode: 420,
  enableServiceLinks: true,
  externalTrafficPolicy: "Cluster",
  volumeMode: "Filesystem",
}

const leadingFields: readonly string[] = ["apiVersion", "kind", "metadata", "name", "image", "key", "type"]

const rankOf = (key: unknown): number =>
  leadingFields.includes(String(key)) ? leadingFields.indexOf(String(key)) : leadingFields.length

/** A live object as a person would write it. The field `at` is always shown, as are its fields that `changes` have. */
export function manifestOf(live: JsonObject, at: readonly string[], changes: readonly JsonObject[]): string {
  const named = [{}, ...changes].map((fields) => at.reduceRight<Json>((inner, key) => ({ [key]: inner }), fields))
  const shown = named.reduce<Json>((result, fields) => withNamed(result, live, fields), portable(live, usualValues))
  const manifest = new Document(shown, { ...manifestStyle, sortMapEntries: (a, b) => rankOf(a.key) - rankOf(b.key) })
  // Fields can be added under `resources:`, but not under `resources: {}`.
  if (equalJson(fieldAt(shown, at), {})) manifest.setIn(at, null)
  return manifest.toString({ ...manifestStyle, nullStr: "" })
}

/** The manifest after a change to the mapping `at`. Each field of the change replaces the object's, and null removes it. */
export function changedManifest(live: JsonObject, at: readonly string[], change: JsonObject): string {
  const object = new Document(live, { aliasDuplicateObjects: false })
  for (const [name, value] of Object.entries(change))
    if (value !== null) object.setIn([...at, name], value)
    else if (object.hasIn([...at, name])) object.deleteIn([...at, name])
  return manifestOf(object.toJSON() as JsonObject, at, [change])
}

/** Puts back the fields of `live` that `named` has. */
function withNamed(shown: Json, live: Json, named: Json): Json {
  const restored = (key: string, value: Json | undefined): Json | undefined => {
    const [inLive, inNamed] = [fieldAt(live, [key]), fieldAt(named, [key])]
    if (inLive === undefined || inNamed === undefined) return value
    if (value !== undefined) return withNamed(value, inLive, inNamed)
    // An empty `resources: {}` would only become a duplicate of the field that the learner adds.
    return equalJson(inLive, {}) && !equalJson(inNamed, {}) ? undefined : inLive
  }
  if (Array.isArray(shown)) return (shown as readonly Json[]).map((item, i) => restored(String(i), item) ?? item)
  if (!isObject(shown) || !isObject(live)) return shown
  return Object.fromEntries(
    Object.keys(live).flatMap((key) => {
      const value = restored(key, shown[key])
      return value === undefined ? [] : [[key, value] as const]
    }),
  )
}
