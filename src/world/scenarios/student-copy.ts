// The students' copy of an exam. Its checks stay, and no field that is removed affects a run, so both copies earn the
// same points.
import { dump } from "js-yaml"
import { readDocuments } from "../../core/api/yaml.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { asTyped } from "./script/as-typed.ts"
import type { WrittenScript } from "./script/written.ts"

/** A script without its debrief, its diagnosis, and the explanations and solutions of its tasks. */
export function withoutAnswers(script: WrittenScript): WrittenScript
export function withoutAnswers(script: JsonObject): JsonObject
export function withoutAnswers({ debrief: _debrief, diagnosis: _diagnosis, ...script }: JsonObject): JsonObject {
  const { tasks } = script
  return Array.isArray(tasks) ? { ...script, tasks: (tasks as readonly Json[]).map(taskWithoutAnswers) } : script
}

function taskWithoutAnswers(task: Json): Json {
  if (!isObject(task)) return task
  const { explanation: _explanation, solution: _solution, ...rest } = task
  return rest
}

/**
 * The script that students get: the script itself, unless it is an exam that does not allow solutions. `isExam` is for
 * a drill that is taken as an exam although its file does not say so. A draft may be invalid.
 */
export function studentScript(script: WrittenScript, isExam?: boolean): WrittenScript
export function studentScript(draft: JsonObject): JsonObject
export function studentScript(script: JsonObject, isExam = "exam" in script): JsonObject {
  const allow = isObject(script["exam"]) ? script["exam"]["allow"] : undefined
  const allowsSolutions = Array.isArray(allow) && allow.includes("solutions")
  return isExam && !allowsSolutions ? withoutAnswers(script) : script
}

/** The scenario file that students get. An exam is written from its parsed values, which also removes its comments. */
export function studentCopy(source: string): string {
  const file = readDocuments(source).documents[0]?.value
  if (!isObject(file) || !isObject(file["spec"])) return source
  const typed = asTyped(source, file["spec"]).spec
  const spec = studentScript(typed)
  // The order of the fields stays, because `params` are drawn in it.
  return spec === typed ? source : dump({ ...file, spec }, { lineWidth: -1, noRefs: true })
}
