// An unfinished attempt as a text for the LMS, which stores only a few thousand characters.
import { deflateSync, inflateSync, strFromU8, strToU8 } from "fflate"
import { fingerprint } from "../../../core/base/hash.ts"
import { equalJson, isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { readProgress, type LessonRecord } from "../../../teaching/lessons/progress.ts"
import type { Saved } from "../../../worker/protocol/time.ts"

export interface Attempt {
  /** The student's place, if it is a lesson. */
  readonly record?: LessonRecord | undefined
  /** The recording of its cluster. */
  readonly saved?: Saved | undefined
}

/** Stands for the assignment's script, which the package has, and which is most of a recording. */
const scriptMarker = "assignment"

const idOf = (script: JsonObject): string => fingerprint(JSON.stringify(script), 1)

function replaceScript(saved: Saved, from: Json, to: Json): Saved {
  const branches = saved.branches.map((branch) => ({
    ...branch,
    inputs: branch.inputs.map((input) => {
      const script = "script" in input.body ? input.body.script : null
      return equalJson(script, from) ? { ...input, body: { ...input.body, script: to } as typeof input.body } : input
    }),
  }))
  return { ...saved, branches }
}

const encode = (value: object): string =>
  btoa(strFromU8(deflateSync(strToU8(JSON.stringify(value)), { level: 9 }), true))

/** The attempt in full, then without its cluster, and then also without the values in the lesson's text. */
export function encodeAttempt({ record, saved }: Attempt, script: JsonObject): readonly string[] {
  const recording = saved && { ...replaceScript(saved, script, scriptMarker), outcomes: undefined, hash: undefined }
  const full = { script: idOf(script), record, saved: recording }
  if (!record) return [full, { script: full.script }].map(encode)
  return [full, { record }, { record: { ...record, walk: { ...record.walk, values: {} } } }].map(encode)
}

/** What is readable of a state. A cluster is left out if the package's script has changed since. */
export function decodeAttempt(state: string, script: JsonObject): Attempt {
  try {
    const value = JSON.parse(strFromU8(inflateSync(strToU8(atob(state), true)))) as Json
    if (!isObject(value)) return {}
    const read = readProgress(JSON.stringify({ version: 2, journeys: { lesson: value["record"] } }))
    // The engine validates the recording when it opens it.
    const saved = value["script"] === idOf(script) ? (value["saved"] as unknown as Saved | undefined) : undefined
    return {
      record: "progress" in read ? read.progress.journeys["lesson"] : undefined,
      saved: saved && replaceScript(saved, scriptMarker, script),
    }
  } catch {
    return {}
  }
}
