// An unfinished attempt as a text for the LMS, which stores only a few thousand characters.
import { deflateSync, inflateSync, strFromU8, strToU8 } from "fflate"
import { fingerprint } from "../../../core/base/hash.ts"
import { listAt, valueAt } from "../../../core/base/json-path.ts"
import { equalJson, isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { readProgress, type LessonRecord } from "../../../teaching/lessons/progress.ts"
import type { Saved } from "../../../worker/protocol/time.ts"
import { withoutWording } from "../../../teaching/lessons/wording.ts"
import { isLessonScript, type WrittenScript } from "../../../worker/protocol/scenario.ts"

export interface Attempt {
  /** The student's place, if it is a lesson. */
  readonly record?: LessonRecord | undefined
  /** The recording of its cluster. */
  readonly saved?: Saved | undefined
}

export interface ResumedAttempt extends Attempt {
  /** The version of the script that the state was written for. */
  readonly script?: WrittenScript | undefined
}

/** Stands for the assignment's script, which the package has, and which is most of a recording. */
const scriptMarker = "assignment"

const idOf = (script: JsonObject): string => fingerprint(JSON.stringify(script), 1)

/** What a recording depends on. It can be replayed with other wording and, in a lesson, with other goals. */
function setupIdOf(script: WrittenScript): string {
  const rules = withoutWording(script)
  return idOf(isLessonScript(script) ? { ...rules, goals: [], marks: [] } : rules)
}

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
export function encodeAttempt({ record, saved }: Attempt, script: WrittenScript): readonly string[] {
  const recording = saved && { ...replaceScript(saved, script, scriptMarker), outcomes: undefined, hash: undefined }
  const full = { script: idOf(script), setup: setupIdOf(script), record, saved: recording }
  if (!record) return [full, { script: full.script }].map(encode)
  return [full, { record }, { record: { ...record, walk: { ...record.walk, values: {} } } }].map(encode)
}

/** What is readable of a state. Its cluster is left out unless it was begun with one of these versions of the script. */
export function decodeAttempt(state: string, ...scripts: readonly WrittenScript[]): ResumedAttempt {
  return decode(
    state,
    (value) =>
      scripts.find((each) => idOf(each) === value["script"]) ??
      scripts.find((each) => setupIdOf(each) === value["setup"]),
  )
}

/**
 * An erratum can change the script that an incident's code generates, but not its cluster. A state has no code, so the
 * incident is recognized by its images, whose names and versions the code picks.
 */
export function resumeIncident(state: string, script: WrittenScript, cluster: JsonObject): ResumedAttempt {
  const isSame = (value: JsonObject): boolean =>
    equalJson(valueAt(value, ["saved", "topology", "images"]) ?? null, listAt(cluster, "images"))
  return decode(state, (value) => (isSame(value) ? script : undefined))
}

function decode(state: string, scriptOf: (value: JsonObject) => WrittenScript | undefined): ResumedAttempt {
  try {
    const value = JSON.parse(strFromU8(inflateSync(strToU8(atob(state), true)))) as Json
    if (!isObject(value)) return {}
    const read = readProgress(JSON.stringify({ version: 2, journeys: { lesson: value["record"] } }))
    const script = scriptOf(value)
    // The engine validates the recording when it opens it.
    const saved = value["saved"] as unknown as Saved | undefined
    return {
      record: "progress" in read ? read.progress.journeys["lesson"] : undefined,
      saved: script && saved && replaceScript(saved, scriptMarker, script),
      script,
    }
  } catch {
    return {}
  }
}

/** Like `decodeAttempt`, but looks among the `released` versions if the script has changed. They are loaded only then. */
export async function resumeAttempt(
  state: string,
  script: WrittenScript,
  released: () => Promise<readonly WrittenScript[]>,
): Promise<ResumedAttempt> {
  const attempt = decodeAttempt(state, script)
  return attempt.script || state === "" ? attempt : decodeAttempt(state, ...(await released()))
}
