// Reads and edits the `spec` of the open draft.
import { parseDuration } from "../../../core/base/duration.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { text, textAt } from "../../../core/base/json-path.ts"
import type { DraftFiles } from "../../../worker/protocol/builder.ts"
import { changeDraft, draftStore } from "./draft-store.ts"
import { editYaml, readYaml, type Edit, type Path } from "./yaml-edit.ts"
import { showEdit } from "./view-store.ts"

export const objectOf = (value: Json | undefined): JsonObject => (isObject(value) ? value : {})
export const listOf = (value: Json | undefined): readonly Json[] =>
  Array.isArray(value) ? (value as readonly Json[]) : []

/** The items of a list, at the indexes that they have in the file even if some are not mappings. */
export const itemsOf = (owner: JsonObject, field: string): readonly JsonObject[] => listOf(owner[field]).map(objectOf)

export const specOf = ({ scenario }: DraftFiles): JsonObject => objectOf(readYaml(scenario)?.["spec"])
export const currentSpec = (): JsonObject => specOf(draftStore.getState().draft)

export const under = (prefix: Path, edits: readonly Edit[]): readonly Edit[] =>
  edits.map(([path, value]) => [[...prefix, ...path], value])

export const withSpecEdits = (draft: DraftFiles, edits: readonly Edit[]): DraftFiles => ({
  ...draft,
  scenario: editYaml(draft.scenario, under(["spec"], edits)),
})

/** Edits a file of the draft. Changes that set the same field one after another are undone together. */
export function editFile(file: "scenario" | "solution", edits: readonly Edit[]): void {
  const [path, value] = edits[0] ?? []
  const edited = editYaml(draftStore.getState().draft[file], edits)
  const gesture = typeof value === "string" || typeof value === "number" ? `${file} ${path?.join(".")}` : undefined
  changeDraft({ [file]: edited.trim() === "{}" ? "" : edited }, gesture)
  showEdit(file, value === undefined ? undefined : path?.slice(0, file === "scenario" ? 3 : 2))
}

export const editSpec = (...edits: readonly Edit[]): void => editFile("scenario", under(["spec"], edits))

export const appended = (spec: JsonObject, field: string, item: Json): Edit => [
  [field, listOf(spec[field]).length],
  item,
]

/** A name of lower case letters, digits and hyphens. */
export const slugOf = (words: string): string =>
  words
    .normalize("NFKD")
    .toLowerCase()
    .replaceAll(/\p{M}/gu, "")
    .replaceAll(/[^a-z0-9]+/g, "-")
    .slice(0, 56)
    .replaceAll(/^-|-$/g, "")

export function uniqueName(name: string, taken: readonly string[]): string {
  let candidate = name
  for (let number = 2; taken.includes(candidate); number++) candidate = `${name}-${number}`
  return candidate
}

export const namesOf = (items: readonly JsonObject[]): readonly string[] => items.map(({ name }) => text(name))

/** The edits that set `field` to `to` in each item of a list where it is `from`. */
const redirected = (
  spec: JsonObject,
  list: string,
  field: readonly string[],
  from: string,
  to: string | undefined,
): readonly Edit[] =>
  itemsOf(spec, list).flatMap((item, i): Edit[] => (textAt(item, ...field) === from ? [[[list, i, ...field], to]] : []))

/** The edits that make the fields which name a step or a goal name another, or none. Expressions are not rewritten. */
export function references(
  spec: JsonObject,
  list: "timeline" | "goals",
  from: string,
  to: string | undefined,
): readonly Edit[] {
  if (from === "") return []
  if (list === "goals") return redirected(spec, "hints", ["goal"], from, to)
  const followers = redirected(spec, "timeline", ["after"], from, to)
  const time = durationText(startOf(itemsOf(spec, "timeline"), from) ?? 0)
  return [
    ...redirected(spec, "goals", ["since"], from, to),
    ...redirected(spec, "goals", ["preserve", "since"], from, to),
    ...followers,
    // A step needs a trigger, so one that followed a removed step takes its time.
    ...(to === undefined ? followers.map(([path]): Edit => [[...path.slice(0, -1), "at"], time]) : []),
  ]
}

export function secondsOf(duration: Json | undefined): number | undefined {
  const micros = parseDuration(text(duration))
  return micros === undefined ? undefined : micros / 1e6
}

/** "45s", "2m" or "1m30s". */
export function durationText(seconds: number): string {
  const [minutes, rest] = [Math.floor(seconds / 60), Math.round((seconds % 60) * 10) / 10]
  return `${minutes > 0 ? `${minutes}m` : ""}${rest > 0 || minutes === 0 ? `${rest}s` : ""}`
}

/** When a step starts, in seconds; undefined if that depends on a condition. */
export function startOf(steps: readonly JsonObject[], name: string): number | undefined {
  const index = steps.findIndex((step) => step["name"] === name)
  const step = steps[index]
  return step && (secondsOf(step["at"]) ?? startOf(steps.slice(0, index), text(step["after"])))
}

/** Removes a step or a goal, and the references to it. */
export function removeItem(spec: JsonObject, list: "timeline" | "goals", index: number): void {
  const name = namesOf(itemsOf(spec, list))[index] ?? ""
  const file = textAt(itemsOf(spec, list)[index], "do", "apply")
  removeWithFile([...references(spec, list, name, undefined), [[list, index], undefined]], file)
}

/** Applies edits that remove a part of the spec, and drops the file that it named unless something else names it. */
export function removeWithFile(edits: readonly Edit[], file: string): void {
  const { draft } = draftStore.getState()
  const scenario = editYaml(draft.scenario, under(["spec"], edits))
  const isUsed = (name: string): boolean => name !== file || `${scenario}${draft.solution}`.includes(name)
  changeDraft({
    scenario,
    manifests: Object.fromEntries(Object.entries(draft.manifests).filter(([name]) => isUsed(name))),
  })
  showEdit("scenario", undefined)
}
