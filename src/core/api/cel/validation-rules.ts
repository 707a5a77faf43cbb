import { equalJson, isObject, type Json } from "../../base/json.ts"
import { byteLength } from "../go-text.ts"
import { duplicate, fieldErrorText, forbidden, invalid, omitted, required, type FieldError } from "../field-error.ts"
import { pathTo } from "../custom-resources/list-errors.ts"
import { schemaOfField, schemaOfItems } from "../custom-resources/shape.ts"
import type { Rule, Schema } from "../custom-resources/structural-schema.ts"
import { evaluate, readExpression, type Expression, type Bindings } from "../../cel/evaluate.ts"
import { kubernetesLibrary } from "./library.ts"
import { valueOf } from "./from-schema.ts"
import { NoValue, optionalOf, type Value } from "../../cel/values.ts"

/** The evaluation budget, in steps, for all rules of one object. */
const stepsMax = 1_000_000

/** The result of evaluating an object's validation rules. */
export interface RuleResults {
  readonly errors: readonly FieldError[]
  /**
   * Failures of rules on values that the update left unchanged. Validation ratcheting reports these as warnings instead
   * of errors.
   */
  readonly warnings: readonly string[]
}

interface ValueContext {
  readonly value: Json
  /** The schema of the value. */
  readonly schema: Schema
  /** The schema whose rules are evaluated: `schema` itself, or one of its `allOf` members. */
  readonly ruleSchema: Schema
  readonly at: string
  readonly isRoot: boolean
  /** The corresponding old value, or null if there is none or it cannot be identified. */
  readonly old: Json
  /** Whether the value, or its nearest ancestor that has a corresponding old value, is unchanged. */
  readonly isUnchanged: () => boolean
}

/** Evaluates the rules of a schema (`x-kubernetes-validations`) on an object. Upstream: cel's Validator. */
export function validateRules(value: Json, schema: Schema, old: Json | undefined, at = ""): RuleResults {
  const validator = new RuleValidator()
  try {
    validator.validate({
      value,
      schema,
      ruleSchema: schema,
      at,
      isRoot: true,
      old: old ?? null,
      isUnchanged: () => old !== undefined && equalJson(value, old),
    })
  } catch (error) {
    if (!(error instanceof Exhausted)) throw error
  }
  return validator
}

/** Whether a schema has rules anywhere. */
export const hasRules = (schema: Schema | undefined): boolean =>
  schema !== undefined && JSON.stringify(schema).includes('"x-kubernetes-validations":')

class Exhausted extends Error {}

interface CompiledRule {
  readonly text: string
  readonly rule: Expression
  readonly message: Expression | undefined
  readonly isTransitionRule: boolean
}

const read = new WeakMap<Rule, CompiledRule | "unread">()

/**
 * Compiles a rule, with caching. Returns undefined for unsupported CEL, which already caused a warning when the CRD was
 * written.
 */
function compileRule(rule: Rule): CompiledRule | undefined {
  const known = read.get(rule)
  if (known) return known === "unread" ? undefined : known
  const text = rule.rule?.trim() ?? ""
  const [expression, message] = [text, rule.messageExpression ?? ""].map((each) =>
    each === "" ? undefined : readExpression(each, kubernetesLibrary),
  )
  const made: CompiledRule | "unread" =
    expression && "node" in expression
      ? {
          text,
          rule: expression,
          message: message && "node" in message ? message : undefined,
          isTransitionRule: /\boldSelf\b/.test(text),
        }
      : "unread"
  read.set(rule, made)
  return made === "unread" ? undefined : made
}

class RuleValidator implements RuleResults {
  readonly errors: FieldError[] = []
  readonly warnings: string[] = []
  #left = stepsMax

  validate(place: ValueContext): void {
    const { value, ruleSchema } = place
    // Skip a null value. Only the rules of its parent can check it.
    if (value === null) return
    this.#rules(place, ruleSchema["x-kubernetes-validations"] ?? [])
    for (const each of ruleSchema.allOf ?? []) this.validate({ ...place, ruleSchema: each, isUnchanged: () => false })
    if (Array.isArray(value)) this.#items(place, value as readonly Json[])
    else if (isObject(value)) for (const name of Object.keys(value)) this.#field(place, name, value[name] ?? null)
  }

  /**
   * Validates the items of a list. An item can be matched with its old value only if `x-kubernetes-list-type` is "map".
   */
  #items({ schema, ruleSchema, at, old, isUnchanged }: ValueContext, items: readonly Json[]): void {
    const inner = schemaOfItems(ruleSchema)
    if (!inner) return
    const keys = schema["x-kubernetes-list-type"] === "map" ? (schema["x-kubernetes-list-map-keys"] ?? []) : undefined
    const keyOf = (item: Json): string => JSON.stringify(keys?.map((key) => (isObject(item) ? item[key] : null)))
    const before = new Map(
      keys && Array.isArray(old) ? (old as readonly Json[]).map((item) => [keyOf(item), item]) : [],
    )
    for (const [i, value] of items.entries()) {
      const same = keys && before.get(keyOf(value))
      this.validate({
        value,
        schema: schemaOfItems(schema) ?? inner,
        ruleSchema: inner,
        at: `${at}[${i}]`,
        isRoot: false,
        old: same ?? null,
        isUnchanged: same === undefined ? isUnchanged : () => equalJson(value, same),
      })
    }
  }

  #field({ schema, ruleSchema, at, old, isUnchanged, isRoot }: ValueContext, name: string, value: Json): void {
    const inner = schemaOfField(ruleSchema, name)
    if (!inner) return
    const before = isObject(old) && Object.hasOwn(old, name) ? old[name] : undefined
    // The root's `apiVersion` and `kind` never count as unchanged, because the old object was converted to the
    // requested version.
    const isVersion = isRoot && (name === "apiVersion" || name === "kind")
    this.validate({
      value,
      schema: schemaOfField(schema, name) ?? inner,
      ruleSchema: inner,
      at: pathTo(schema, at, name),
      isRoot: false,
      old: before ?? null,
      isUnchanged: () => !isVersion && (before === undefined ? isUnchanged() : equalJson(value, before)),
    })
  }

  #rules(place: ValueContext, rules: readonly Rule[]): void {
    const { value, schema, at, isRoot, old } = place
    if (rules.length === 0) return
    const self: Bindings = { name: "self", value: valueOf(value, schema, isRoot), outer: undefined }
    const before = old === null ? undefined : valueOf(old, schema, isRoot)
    for (const rule of rules) {
      const own = compileRule(rule)
      if (!own || (own.isTransitionRule && before === undefined && !rule.optionalOldSelf)) continue
      const oldSelf = rule.optionalOldSelf ? optionalOf(before) : (before ?? null)
      const names: Bindings = { name: "oldSelf", value: oldSelf, outer: self }
      try {
        if (this.#value(own.rule, names) === true) continue
      } catch (error) {
        this.#failed(error, at, schema, own.text)
        continue
      }
      const found = ruleError(
        place,
        rule,
        this.#message(own.message, names) ?? (rule.message?.trim() || `failed rule: ${own.text}`),
      )
      if (!own.isTransitionRule && place.isUnchanged()) this.warnings.push(fieldErrorText(found))
      else this.errors.push(found)
    }
  }

  #value(expression: Expression, names: Bindings): Value {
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
  #message(expression: Expression | undefined, names: Bindings): string | undefined {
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

function ruleError(
  { value, schema: { type }, at }: ValueContext,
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
