import { isObject, type Json, type JsonObject } from "../../base/json.ts"

/** Returns the text of a file in the scenario's folder. */
export type Files = (name: string) => string | undefined

/** Inlines the files that a script references. A missing file stays a name. */
export function withFiles(script: JsonObject, files: Files): JsonObject {
  const put = (manifest: Json): Json => {
    const text = typeof manifest === "string" ? files(manifest) : undefined
    return typeof manifest === "string" && text !== undefined ? { name: manifest, text } : manifest
  }
  const { manifests, timeline } = script
  return {
    ...script,
    ...(Array.isArray(manifests) ? { manifests: (manifests as readonly Json[]).map(put) } : {}),
    ...(Array.isArray(timeline) ? { timeline: (timeline as readonly Json[]).map((cue) => withDeed(cue, put)) } : {}),
  }
}

function withDeed(cue: Json, put: (manifest: Json) => Json): Json {
  const deed = isObject(cue) ? cue["do"] : undefined
  return isObject(cue) && isObject(deed) && deed["apply"] !== undefined
    ? { ...cue, do: { ...deed, apply: put(deed["apply"]) } }
    : cue
}
