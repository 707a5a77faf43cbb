import { equalJson, isObject, type Json } from "../../base/json.ts"
import { byteLength } from "../go-text.ts"
import { duplicate, fieldErrorText, forbidden, invalid, omitted, required, type FieldError } from "../field-error.ts"
import { pathTo } from "../custom-resources/list-errors.ts"
import { schemaOfField, schemaOfItems } from "../custom-resources/shape.ts"
import type { Rule, Schema } from "../custom-resources/structural-schema.ts"
import { evaluate, readExpression, type Expression, type Names } from "../../cel/evaluate.ts"
import { kubernetesLibrary } from "./library.ts"
import { valueOf } from "./from-schema.ts"
import { NoValue, optionalOf, type Value } from "../../cel/values.ts"

/** The evaluation budget, in steps, for all rules of one object. */
const stepsMax = 1_000_000

/** The result of evaluating an object's validation rules. */
export interface Judgement {
  readonly errors: readonly FieldError[]
  /** Failures on unchanged values, which are ratcheted to warnings. */
  readonly warnings: readonly string[]
}

interface Place {
  readonly value: Json
  /** The schema of the value. */
  readonly schema: Schema
  /** The schema whose rules are evaluated: `schema` itself, or one of its `allOf` members. */
  readonly ruled: Schema
  readonly at: string
  readonly isRoot: boolean
  /** The corresponding old value, or null if there is none or it cannot be identified. */
  readonly old: Json
  /** Whether the value, or its nearest ancestor that has a corresponding old value, is unchanged. */
  readonly isOld: () => boolean
}

/** Evaluates the rules of a schema (`x-kubernetes-validations`) on an object. Upstream: cel's Validator. */
export function judge(value: Json, schema: Schema, old: Json | undefined, at = ""): Judgement {
  const judge = new Judge()
  try {
    judge.look({
      value,
      schema,
      ruled: schema,
      at,
      isRoot: true,
      old: old ?? null,
      isOld: () => old !== undefined && equalJson(value, old),
    })
  } catch (error) {
    if (!(error instanceof Exhausted)) throw error
  }
  return judge
}

/** Whether a schema has rules anywhere. */
export const hasRules = (schema: Schema | undefined): boolean =>
  schema !== undefined && JSON.stringify(schema).includes('"x-kubernetes-validations":')

class Exhausted extends Error {}

interface ReadRule {
  readonly text: string
  readonly rule: Expression
  readonly message: Expression | undefined
  readonly isOnChange: boolean
}

const read = new WeakMap<Rule, ReadRule | "unread">()

/**
 * Compiles a rule, with caching. Returns undefined for unsupported CEL, which already caused a warning when the CRD was
 * written.
 */
function readRule(rule: Rule): ReadRule | undefined {
  const known = read.get(rule)
  if (known) return known === "unread" ? undefined : known
  const text = rule.rule?.trim() ?? ""
  const [asked, message] = [text, rule.messageExpression ?? ""].map((each) =>
    each === "" ? undefined : readExpression(each, kubernetesLibrary),
  )
  const made: ReadRule | "unread" =
    asked && "node" in asked
      ? {
          text,
          rule: asked,
          message: message && "node" in message ? message : undefined,
          isOnChange: /\boldSelf\b/.test(text),
        }
      : "unread"
  read.set(rule, made)
  return made === "unread" ? undefined : made
}

class Judge implements Judgement {
  readonly errors: FieldError[] = []
  readonly warnings: string[] = []
  #left = stepsMax

  look(place: Place): void {
    const { value, ruled } = place
    // Only the parent's rules apply to a null value.
    if (value === null) return
    this.#rules(place, ruled["x-kubernetes-validations"] ?? [])
    for (const each of ruled.allOf ?? []) this.look({ ...place, ruled: each, isOld: () => false })
    if (Array.isArray(value)) this.#items(place, value as readonly Json[])
    else if (isObject(value)) for (const name of Object.keys(value)) this.#field(place, name, value[name] ?? null)
  }

  /** Items can be matched with old ones only in lists of type "map". */
  #items({ schema, ruled, at, old, isOld }: Place, items: readonly Json[]): void {
    const inner = schemaOfItems(ruled)
    if (!inner) return
    const keys = schema["x-kubernetes-list-type"] === "map" ? (schema["x-kubernetes-list-map-keys"] ?? []) : undefined
    const keyOf = (item: Json): string => JSON.stringify(keys?.map((key) => (isObject(item) ? item[key] : null)))
    const before = new Map(
      keys && Array.isArray(old) ? (old as readonly Json[]).map((item) => [keyOf(item), item]) : [],
    )
    for (const [i, value] of items.entries()) {
      const same = keys && before.get(keyOf(value))
      this.look({
        value,
        schema: schemaOfItems(schema) ?? inner,
        ruled: inner,
        at: `${at}[${i}]`,
        isRoot: false,
        old: same ?? null,
        isOld: same === undefined ? isOld : () => equalJson(value, same),
      })
    }
  }

  #field({ schema, ruled, at, old, isOld, isRoot }: Place, name: string, value: Json): void {
    const inner = schemaOfField(ruled, name)
    if (!inner) return
    const before = isObject(old) && Object.hasOwn(old, name) ? old[name] : undefined
    // The old object is converted to the requested version, so these fields never count as unchanged.
    const isVersion = isRoot && (name === "apiVersion" || name === "kind")
    this.look({
      value,
      schema: schemaOfField(schema, name) ?? inner,
      ruled: inner,
      at: pathTo(schema, at, name),
      isRoot: false,
      old: before ?? null,
      isOld: () => !isVersion && (before === undefined ? isOld() : equalJson(value, before)),
    })
  }

  #rules(place: Place, rules: readonly Rule[]): void {
    const { value, schema, at, isRoot, old } = place
    if (rules.length === 0) return
    const self: Names = { name: "self", value: valueOf(value, schema, isRoot), outer: undefined }
    const before = old === null ? undefined : valueOf(old, schema, isRoot)
    for (const rule of rules) {
      const own = readRule(rule)
      if (!own || (own.isOnChange && before === undefined && !rule.optionalOldSelf)) continue
      const oldSelf = rule.optionalOldSelf ? optionalOf(before) : (before ?? null)
      const names: Names = { name: "oldSelf", value: oldSelf, outer: self }
      try {
        if (this.#value(own.rule, names) === true) continue
      } catch (error) {
        this.#failed(error, at, schema, own.text)
        continue
      }
      const found = refusal(
        place,
        rule,
        this.#message(own.message, names) ?? (rule.message?.trim() || `failed rule: ${own.text}`),
      )
      if (!own.isOnChange && place.isOld()) this.warnings.push(fieldErrorText(found))
      else this.errors.push(found)
    }
  }

  #value(expression: Expression, names: Names): Value {
    return evaluate(expression, names, (steps) => {
      this.#left -= steps
      if (this.#left < 0) throw new Exhausted()
    })
  }

  #failed(error: unknown, at: string, { type = "" }: Schema, rule: string): void {
    if (error instanceof Exhausted)
      this.errors.push(
        invalid(
          at,
          type,
          "validation failed due to running out of cost budget, no further validation rules will be run",
        ),
      )
    if (!(error instanceof NoValue)) throw error
    const why =
      error.message === "no such overload"
        ? `'${error.message}': call arguments did not match a supported operator, function or macro signature for rule: ${rule}`
        : `${error.message} evaluating rule: ${rule}`
    this.errors.push(invalid(at, type, why))
  }

  /** Evaluates the rule's messageExpression. Returns undefined unless it yields a usable message. */
  #message(expression: Expression | undefined, names: Names): string | undefined {
    if (!expression) return undefined
    try {
      const message = this.#value(expression, names)
      const line = typeof message === "string" ? message.trim() : ""
      return line === "" || line.includes("\n") || byteLength(line) > 5_120 ? undefined : line
    } catch (error) {
      // The rule still fails if its message cannot be evaluated within the budget.
      if (error instanceof NoValue || error instanceof Exhausted) return undefined
      throw error
    }
  }
}

function refusal(
  { value, schema: { type }, at }: Place,
  { reason, fieldPath = "" }: Rule,
  message: string,
): FieldError {
  const field =
    fieldPath === "" ? at : `${at}${fieldPath.replaceAll(/\['((?:[^'\\]|\\.)*)'\]/g, "[$1]")}`.replace(/^\./, "")
  const shown = type === "object" || type === "array" ? omitted : value
  if (reason === "FieldValueForbidden") return forbidden(field, message)
  if (reason === "FieldValueRequired") return required(field, message)
  return reason === "FieldValueDuplicate" ? duplicate(field, shown) : invalid(field, shown, message)
}
