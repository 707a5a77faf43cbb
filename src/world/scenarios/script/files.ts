import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"

/** Returns the text of a file in the scenario's folder. */
export type Files = (name: string) => string | undefined

/** Inlines the files that a script references. A missing file stays a name. */
export function withFiles(script: JsonObject, files: Files): JsonObject {
  const inline = (manifest: Json): Json => {
    const text = typeof manifest === "string" ? files(manifest) : undefined
    return typeof manifest === "string" && text !== undefined ? { name: manifest, text } : manifest
  }
  const { manifests, timeline } = script
  return {
    ...script,
    ...(Array.isArray(manifests) ? { manifests: (manifests as readonly Json[]).map(inline) } : {}),
    ...(Array.isArray(timeline)
      ? { timeline: (timeline as readonly Json[]).map((step) => withInlinedApply(step, inline)) }
      : {}),
  }
}

function withInlinedApply(step: Json, inline: (manifest: Json) => Json): Json {
  const action = isObject(step) ? step["do"] : undefined
  return isObject(step) && isObject(action) && action["apply"] !== undefined
    ? { ...step, do: { ...action, apply: inline(action["apply"]) } }
    : step
}
