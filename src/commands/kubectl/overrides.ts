import { applyMerge } from "../../core/api/patch/json-merge.ts"
import { applyJsonPatch } from "../../core/api/patch/json-patch.ts"
import { PatchError } from "../../core/api/patch/patch-schema.ts"
import { applyStrategic } from "../../core/api/patch/strategic-apply.ts"
import { decodeObject } from "../../core/api/schema/decode.ts"
import { definitionOf, patchSchemaOf } from "../../core/api/schema/definition.ts"
import { goQuote } from "../../core/api/go-text.ts"
import { readJson } from "../../core/api/json-text.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import type { Call } from "./command.ts"
import { compiledIn } from "./discovery.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import type { Flag } from "../../machine/command-kit/flags.ts"

export const overrideFlags: readonly Flag[] = [
  { name: "overrides", type: "text" },
  { name: "override-type", type: "text" },
]

/** Applies `--overrides` to a generated object. Upstream: cmdutil's Overrider. */
export function overridden({ flags }: Call, object: JsonObject): JsonObject {
  const text = flags.text("overrides")
  if (text === "") return object
  const schema = compiledIn(object["apiVersion"] as string, object["kind"] as string).schema
  const read = decodeObject(schema, patched(object, text, flags.text("override-type", "merge"), schema))
  if (!read.ok) throw commandError(read.error)
  return read.value.value
}

function patched(object: JsonObject, text: string, type: string, schema: string): Json {
  const read = readJson(text)
  const patch = "value" in read ? read.value : null
  try {
    if (type === "json" && Array.isArray(patch)) return applyJsonPatch(object, patch)
    if (!isObject(patch)) throw commandError("Invalid JSON Patch")
    if (type === "merge") return applyMerge(object, patch)
    if (type === "strategic")
      return applyStrategic({ ...object }, { ...patch }, patchSchemaOf(definitionOf(schema))) as Json
  } catch (error) {
    if (error instanceof PatchError) throw commandError(error.message)
    throw error
  }
  throw commandError(`invalid override type: ${goQuote(type)}`)
}

/** Parses labels written as "a=b,c=d". Upstream: generate.ParseLabels. */
export function labelsFrom(text: string): Readonly<Record<string, Json>> {
  if (text === "") throw commandError("no label spec passed")
  return Object.fromEntries(
    text.split(",").map((pair) => {
      const [key = "", value = "", ...more] = pair.split("=")
      if (!pair.includes("=") || more.length > 0) throw commandError(`unexpected label spec: ${pair}`)
      if (key === "") throw commandError("unexpected empty label key")
      return [key, value]
    }),
  )
}
