import { utf8ToBytes } from "@noble/hashes/utils.js"
import { goQuote } from "../go-text.ts"
import { unreachable } from "../../base/assert.ts"
import { isObject, type Json } from "../../base/json.ts"
import { goSyntax, goText, goType } from "../go-values.ts"
import { byText, goJson, goJsonIndented } from "../go-json.ts"
import { holds } from "./compare.ts"
import { JsonPathError, type Step, type Steps, type Template } from "./nodes.ts"
import { parseTemplate } from "./parse.ts"

export interface JsonPathOptions {
  /** Whether a missing field yields no results instead of an error. */
  readonly allowMissingKeys: boolean
  /** Prints the results as JSON: `-o jsonpath-as-json`. */
  readonly asJson?: boolean
}

/** A parsed JSONPath template. */
export class JsonPath {
  readonly #template: Template
  readonly #options: JsonPathOptions

  /** Throws a JsonPathError if the template is invalid. */
  constructor(text: string, options: JsonPathOptions) {
    this.#template = parseTemplate(text)
    this.#options = options
  }

  /** Renders the template for an object. */
  text(object: Json): string {
    return this.find(object)
      .map((values) => (this.#options.asJson ? `${goJsonIndented(values)}\n` : values.map(valueText).join(" ")))
      .join("")
  }

  /** The results of each part of the template, repeated for every loop iteration. */
  find(object: Json): readonly (readonly Json[])[] {
    return new Evaluation(this.#template, this.#options.allowMissingKeys).block(0, object, 0).found
  }
}

/** Formats a result as text. */
export const valueText = (value: Json): string =>
  typeof value === "object" && value !== null ? goJson(value) : goText(value, "null")

interface Block {
  readonly found: readonly (readonly Json[])[]
  /** The index of the `{end}` that closed the block. */
  readonly end: number | undefined
}

class Evaluation {
  readonly #template: Template
  readonly #allowMissingKeys: boolean

  constructor(template: Template, allowMissingKeys: boolean) {
    this.#template = template
    this.#allowMissingKeys = allowMissingKeys
  }

  /** Evaluates the parts from index `from` to the end of the enclosing loop. `depth` is the loop nesting. */
  block(from: number, value: Json, depth: number): Block {
    const found: (readonly Json[])[] = []
    for (let i = from; i < this.#template.length; i++) {
      const steps = this.#template[i] as Steps
      const values = this.#walk([value], steps, depth)
      if (has(steps, "end")) return { found, end: i }
      if (!has(steps, "range")) {
        found.push(values)
        continue
      }
      // A `{range}` over no values still runs once, with its output discarded, to find its `{end}`.
      const rounds = (values.length > 0 ? values : [null]).map((each) => this.block(i + 1, each, depth + 1))
      if (values.length > 0) found.push(...rounds.flatMap((round) => round.found))
      i = rounds.at(-1)?.end ?? i
    }
    return { found, end: undefined }
  }

  #walk(values: readonly Json[], steps: Steps, depth: number): readonly Json[] {
    return steps.reduce((some, step) => this.#step(some, step, depth), values)
  }

  #step(values: readonly Json[], step: Step, depth: number): readonly Json[] {
    switch (step.type) {
      case "text":
        return [step.text]
      case "constant":
        return values.map(() => step.value)
      case "field":
        return this.#field(values, step.name)
      case "wildcard":
        return values.flatMap(membersOf)
      case "recursive":
        return withAllBelow(values)
      case "slice":
        return sliced(values, step)
      case "filter":
        return this.#filtered(values, step, depth)
      case "union":
        return step.members.flatMap((member) => this.#walk(values, member, depth))
      case "word":
        if (step.word !== "range" && step.word !== "end")
          throw new JsonPathError(`unrecognized identifier ${step.word}`)
        if (step.word === "end" && depth === 0) throw new JsonPathError("not in range, nothing to end")
        return step.word === "end" ? [] : values
      default:
        return unreachable(step)
    }
  }

  #field(values: readonly Json[], name: string): readonly Json[] {
    const found = values.flatMap((value) =>
      isObject(value) && Object.hasOwn(value, name) ? [value[name] as Json] : [],
    )
    if (found.length === 0 && values.length > 0 && !this.#allowMissingKeys)
      throw new JsonPathError(`${name} is not found`)
    return found
  }

  #filtered(values: readonly Json[], filter: Step & { readonly type: "filter" }, depth: number): readonly Json[] {
    return values.flatMap((value) => {
      if (!Array.isArray(value))
        throw new JsonPathError(
          `${goText(value, "<invalid reflect.Value>")} is not array or slice and cannot be filtered`,
        )
      return (value as readonly Json[]).filter((item) => this.#passes(item, filter, depth))
    })
  }

  #passes(item: Json, { left, operator, right }: Step & { readonly type: "filter" }, depth: number): boolean {
    if (operator === "exists") return this.#finds(item, left, depth)
    const [lefts, rights] = [this.#walk([item], left, depth), this.#walk([item], right, depth)]
    if (lefts.length === 0 || rights.length === 0) return false
    if (lefts.length > 1 || rights.length > 1) throw new JsonPathError("can only compare one element at a time")
    return holds(lefts[0] as Json, operator, rights[0] as Json)
  }

  /** Whether a path has any results. An evaluation error counts as none. */
  #finds(item: Json, steps: Steps, depth: number): boolean {
    try {
      return this.#walk([item], steps, depth).length > 0
    } catch (error) {
      if (error instanceof JsonPathError) return false
      throw error
    }
  }
}

const has = (steps: Steps, word: string): boolean => steps.some((step) => step.type === "word" && step.word === word)

/** The values of a map in key order, or the items of a list. A string counts as a list of bytes. */
function membersOf(value: Json): readonly Json[] {
  if (Array.isArray(value)) return value
  if (isObject(value))
    return Object.keys(value)
      .toSorted(byText)
      .map((key) => value[key] as Json)
  return typeof value === "string" ? [...utf8ToBytes(value)] : []
}

/**
 * The most values that a recursive descent (`..`) may find. Repeated `..` steps find the same values many times, so the
 * results can grow very large.
 */
const valuesMax = 1_000_000

function withAllBelow(values: readonly Json[]): readonly Json[] {
  const found: Json[] = []
  const add = (value: Json): void => {
    const members = membersOf(value)
    if (members.length === 0) return
    if (found.push(value) > valuesMax) throw new JsonPathError(`more than ${valuesMax} values are found`)
    members.forEach(add)
  }
  values.forEach(add)
  return found
}

function sliced(
  values: readonly Json[],
  { from = 0, to, single, step = 1 }: Step & { readonly type: "slice" },
): readonly Json[] {
  const found: Json[] = []
  for (const value of values) {
    if (value === null) continue
    if (!Array.isArray(value)) throw new JsonPathError(`${goType(value)} is not array or slice`)
    const items = value as readonly Json[]
    const first = from < 0 ? from + items.length : from
    let end = to ?? items.length
    if (end < 0 || (end === 0 && single)) end += items.length
    // If the slice is empty, return the results so far, without checking its bounds or slicing the remaining values.
    if (end === first) return found
    if (first >= items.length || first < 0) throw outOfBounds(first, items)
    if (end > items.length || end < 0) throw outOfBounds(end - 1, items)
    if (first > end) throw new JsonPathError(`starting index ${first} is greater than ending index ${end}`)
    if (step <= 0) throw new JsonPathError("step must be > 0")
    for (let i = first; i < end; i += step) found.push(items[i] as Json)
  }
  return found
}

const outOfBounds = (index: number, items: readonly Json[]): JsonPathError =>
  new JsonPathError(`array index out of bounds: index ${index}, length ${items.length}`)

/** kubectl's error message for a template that failed on an object. */
export const executionErrorText = (template: string, why: string, object: Json): string =>
  `error executing jsonpath ${goQuote(template)}: Error executing template: ${why}. Printing more information for debugging the template:\n\ttemplate was:\n\t\t${template}\n\tobject given to jsonpath engine was:\n\t\t${goSyntax(object)}\n\n\n`
