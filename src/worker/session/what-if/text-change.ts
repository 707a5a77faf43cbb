import { readToolDocuments } from "../../../core/api/yaml.ts"
import { equalJson, isObject, type Json } from "../../../core/base/json.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { branchNameMax } from "../../../world/cluster/recording/limits.ts"
import type { WhatIfSetup } from "../../protocol/what-if.ts"

/** Says what was changed, as a branch's name: "periodSeconds: 2". Empty if only the layout or comments were. */
export function changeName({ type, text: before }: Pick<WhatIfSetup, "type" | "text">, after: string): string {
  const changes =
    type === "manifest" ? changedFields("", objectsIn(before), objectsIn(after)) : changedWords(before, after)
  const name = [...new Set(changes)].join(", ")
  return name.length > branchNameMax ? `${name.slice(0, branchNameMax - 1)}…` : name
}

function objectsIn(text: string): Json {
  const objects: Record<string, Json[]> = {}
  for (const { value } of readToolDocuments(text).documents)
    if (isObject(value)) (objects[`${textAt(value, "kind")} ${textAt(value, "metadata", "name")}`] ??= []).push(value)
  return objects
}

function changedFields(name: string, before: Json = null, after: Json = null): readonly string[] {
  if (equalJson(before, after)) return []
  if (after === null) return [`− ${name}`]
  if (typeof after !== "object") return [`${name}: ${after}`]
  if (isObject(before) && isObject(after))
    return Object.keys({ ...after, ...before }).flatMap((key) => changedFields(key, before[key], after[key]))
  if (Array.isArray(before) && Array.isArray(after))
    return (after.length > before.length ? after : before).flatMap((_, i) => changedFields(name, before[i], after[i]))
  return [`+ ${name}`]
}

function changedWords(before: string, after: string): readonly string[] {
  // A value stays with its flag or key.
  const wordsOf = (text: string): readonly string[] => text.match(/(?:--[\w-]+ +(?!-)|\w+: +)?\S+/g) ?? []
  const [old, words] = [wordsOf(before), wordsOf(after)]
  const { start, kept } = commonEnds(old, words)
  const [removed, added] = [old.slice(start, old.length - kept), words.slice(start, words.length - kept)]
  return added.length > 0 ? [added.join(" ")] : removed.map((word) => `− ${word}`)
}

/** How many items two lists share at their start, and how many of the others at their end. */
function commonEnds(a: readonly string[], b: readonly string[]): { readonly start: number; readonly kept: number } {
  const length = Math.min(a.length, b.length)
  let [start, kept] = [0, 0]
  while (start < length && a[start] === b[start]) start++
  while (start + kept < length && a.at(-1 - kept) === b.at(-1 - kept)) kept++
  return { start, kept }
}

/** Makes the same change in a later version of a text. Undefined if that version has changed the same lines. */
export function carryChange(before: string, after: string, later: string): string | undefined {
  if (later === before || later === after) return after
  const [base, ours, theirs] = [before.split("\n"), after.split("\n"), later.split("\n")]
  const [own, other] = [commonEnds(base, ours), commonEnds(base, theirs)]
  if (own.start === other.start) return undefined
  if (base.length - own.kept <= other.start)
    return [...ours.slice(0, ours.length - own.kept), ...theirs.slice(base.length - own.kept)].join("\n")
  if (base.length - other.kept <= own.start)
    return [...theirs.slice(0, theirs.length - other.kept), ...ours.slice(base.length - other.kept)].join("\n")
  return undefined
}
