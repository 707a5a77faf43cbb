// Mixes the learner's version of an object or a file with the model solution's, one difference at a time.
import { equalJson, isObject, type Json } from "../../../core/base/json.ts"
import { text, textAt } from "../../../core/base/json-path.ts"
import { isNear } from "../../../core/base/spelling.ts"

interface Position {
  /** Unique within the two versions. */
  readonly id: string
  /** Such as "spec.containers[web].image", with the learner's names. For an item, it is the path of its list. */
  readonly path: string
  /** The last field of the path. */
  readonly field: string
  /** An item is an entry of a list, and a line is one of a text. */
  readonly unit: "field" | "item" | "line" | "order"
}

export interface Difference extends Position {
  /** Undefined if that version lacks it. */
  readonly own: Json | undefined
  readonly model: Json | undefined
}

/** "split" asks again for each part of a value that only one version has. */
export type Choose = (difference: Difference) => "keep" | "adopt" | "split"

export const blend = (own: Json | undefined, model: Json | undefined, choose: Choose): Json | undefined =>
  blendAt({ id: "", path: "", field: "", unit: "field" }, own, model, choose)

export const hasParts = ({ unit, path, own, model }: Difference): boolean =>
  unit === "field" && path !== "" && (own === undefined || model === undefined) && isDivisible(own ?? model)

const isDivisible = (value: Json | undefined): boolean =>
  isObject(value) ? Object.keys(value).length > 0 : isList(value) && value.length > 0 && !isShortList(value)

const isList = (value: Json | undefined): value is readonly Json[] => Array.isArray(value)
const isText = (value: Json | undefined): value is string => typeof value === "string" && value.includes("\n")

/** A command or a list of verbs is read as one value. */
const isShortList = (list: readonly Json[]): boolean =>
  list.length <= 6 && list.every((item) => typeof item !== "object")

function blendAt(at: Position, own: Json | undefined, model: Json | undefined, choose: Choose): Json | undefined {
  if (equalJson(own, model)) return own
  if (isObject(own) && isObject(model)) {
    const entries = [...new Set([...Object.keys(own), ...Object.keys(model)])].flatMap((key) => {
      const value = blendAt(fieldOf(at, key), own[key], model[key], choose)
      return value === undefined ? [] : [[key, value] as const]
    })
    return Object.fromEntries(entries)
  }
  if (isList(own) && isList(model) && !(isShortList(own) && isShortList(model)))
    return blendLists({ ...at, unit: "item" }, own, model, choose)
  if (isText(own) && isText(model))
    return blendLists({ ...at, unit: "line" }, own.split("\n"), model.split("\n"), choose)
      .map(text)
      .join("\n")
  const choice = choose({ ...at, own, model })
  if (choice !== "split") return choice === "adopt" ? model : own
  const empty = isList(own ?? model) ? [] : {}
  const blended = blendAt(at, own ?? empty, model ?? empty, choose)
  return equalJson(blended, empty) ? undefined : blended
}

function fieldOf({ id, path }: Position, field: string): Position {
  const step = /^[\w-]+$/.test(field) ? `${path && "."}${field}` : `[${field}]`
  return { id: `${id}.${field}`, path: path + step, field, unit: "field" }
}

function blendLists(at: Position, own: readonly Json[], model: readonly Json[], choose: Choose): readonly Json[] {
  const partners = partnersOf(own, model)
  const entries = own.map((item, i) => {
    const place = partners[i]
    const partner = place === undefined ? undefined : model[place]
    const path = isObject(item) && isObject(partner) ? `${at.path}[${labelOf(item) || i}]` : at.path
    return { place, value: blendAt({ ...at, id: `${at.id}[${i}]`, path }, item, partner, choose) }
  })
  const paired = entries.filter(({ place }) => place !== undefined)
  const sorted = paired.toSorted((a, b) => (a.place ?? 0) - (b.place ?? 0))
  const isReordered =
    sorted.some((entry, i) => entry !== paired[i]) &&
    choose({ ...at, id: `${at.id}[order]`, unit: "order", own, model }) === "adopt"
  const result = entries.map((entry) => (isReordered ? (sorted[paired.indexOf(entry)] ?? entry) : entry))
  for (const [place, item] of model.entries()) {
    if (partners.includes(place)) continue
    const value = blendAt({ ...at, id: `${at.id}[+${place}]` }, undefined, item, choose)
    result.splice(result.findIndex((entry) => entry.place === place - 1) + 1, 0, { place, value })
  }
  return result.map(({ value }) => value).filter((value) => value !== undefined)
}

export const labelOf = (item: Json): string => textAt(item, "name") || textAt(item, "key") || textAt(item, "type")

/**
 * For each of the learner's items, the index of the model's item with the same purpose. Names are the learner's to
 * choose, so items whose names differ are paired by their content.
 */
export function partnersOf(own: readonly Json[], model: readonly Json[]): readonly (number | undefined)[] {
  const [ownFacts, modelFacts] = [own.map(factsOf), model.map(factsOf)]
  const scoreOf = (i: number, j: number): number => {
    const [a = null, b = null] = [own[i], model[j]]
    if (equalJson(a, b)) return 3
    const score = overlap(ownFacts[i] ?? [], modelFacts[j] ?? [])
    if (isObject(a) && isObject(b)) return labelOf(a) !== "" && labelOf(a) === labelOf(b) ? score + 1 : score
    if (typeof a === "string" && typeof b === "string" && isNear(a.trim(), b.trim())) return Math.max(score, 0.5)
    // A text of one line has an empty one after it.
    if (i === 0 && j === 0 && own.length === 2 && model.length === 2 && own[1] === "") return 0.5
    return ownFacts[i]?.[0] === modelFacts[j]?.[0] || score >= 0.5 ? score : 0
  }
  const pairs = own
    .flatMap((_, i) => model.map((__, j) => ({ i, j, score: scoreOf(i, j) })))
    .filter(({ score }) => score > 0)
    .toSorted((a, b) => b.score - a.score || Math.abs(a.i - a.j) - Math.abs(b.i - b.j))
  const partners: (number | undefined)[] = own.map(() => undefined)
  for (const { i, j } of pairs) if (partners[i] === undefined && !partners.includes(j)) partners[i] = j
  return partners
}

/** The words of a text, or the fields of an object with and without their values. */
function factsOf(value: Json): readonly string[] {
  if (typeof value !== "object" || value === null) return String(value).match(/[^\s=:,]+/g) ?? []
  if (isList(value)) return value.flatMap(factsOf)
  return Object.entries(value).flatMap(([key, inner]) => [key, ...factsOf(inner).map((fact) => `${key} ${fact}`)])
}

/** From 0 to 1. */
export function overlap(a: readonly string[], b: readonly string[]): number {
  const [first, second] = [new Set(a), new Set(b)]
  const shared = [...first].filter((each) => second.has(each)).length
  return shared === 0 ? 0 : (2 * shared) / (first.size + second.size)
}
