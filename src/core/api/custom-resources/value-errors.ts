import { isRe2SyntaxError, loadRe2 } from "../../base/re2.on-demand.ts"
import { equalJson, isObject, type Json, type JsonObject } from "../../base/json.ts"
import { derived } from "../../base/memo.ts"
import { invalid, notSupported, required, tooLong, tooMany, type FieldError } from "../field-error.ts"
import { isSingleSchema, type Schema } from "./structural-schema.ts"
import { ValidationResult } from "./validation-result.ts"
import { numberErrors, typeOf } from "./number-errors.ts"
import { schemaOfField, schemaOfItems } from "./shape.ts"
import { hasFormat, knownFormat } from "./value-formats.ts"

/**
 * The corresponding value before an update, if it can be identified. Errors in unchanged values are ignored (validation
 * ratcheting, KEP-4008).
 */
export interface OldValue {
  readonly value: Json
}

/**
 * Validates a value against its schema. `prefix` is the value's path, which appears in each error's field but not in
 * its message. Upstream: ValidateCustomResource and kube-openapi's validate.
 */
export function valueErrors(value: Json, schema: Schema, before?: OldValue, prefix = ""): FieldError[] {
  return new Validator(prefix).validate(value, schema, "", before).errors.map(({ error }) => error)
}

const isSame = (value: Json, before: OldValue | undefined): boolean =>
  before !== undefined && equalJson(value, before.value)

const typesOf = ({ type, "x-kubernetes-int-or-string": isIntOrString }: Schema): readonly string[] =>
  isIntOrString ? ["integer", "string"] : type ? [type] : []

class Validator {
  readonly #prefix: string

  constructor(prefix: string) {
    this.#prefix = prefix
  }

  /** Validates a value recursively. An unchanged value reports no errors. */
  validate(value: Json, schema: Schema, at: string, before: OldValue | undefined): ValidationResult {
    const found = this.#value(value, schema, at, before)
    if (found.isValid || !isSame(value, before)) return found
    const silent = new ValidationResult()
    silent.hits = found.hits
    return silent
  }

  #field(at: string): string {
    const name = at.startsWith(".") ? at.slice(1) : at
    return this.#prefix && name ? `${this.#prefix}.${name}` : this.#prefix || name
  }

  #addError(found: ValidationResult, at: string, message: string, make: (field: string) => FieldError): void {
    found.add({ message, error: make(this.#field(at)) })
  }

  /** Adds an "Invalid value" error with a message such as "spec.size in body should be …". */
  #refuse(found: ValidationResult, at: string, value: unknown, why: string): void {
    const message = `${at} in body ${why}`
    this.#addError(found, at, message, (field) => invalid(field, value, message))
  }

  #value(value: Json, schema: Schema, at: string, before: OldValue | undefined): ValidationResult {
    const found = new ValidationResult()
    this.#type(found, value, schema, at)
    if (value !== null) {
      this.#choices(found, value, schema, at, before)
      if (typeof value === "string") this.#text(found, value, schema, at)
      if (typeof value === "number") this.#number(found, value, schema, at)
      if (Array.isArray(value)) this.#list(found, value, schema, at, before)
    }
    if (schema.enum?.length && !schema.enum.some((each) => equalJson(each, value))) {
      const supported = schema.enum.map((each) => (typeof each === "string" ? each : JSON.stringify(each)))
      this.#addError(found, at, `${at} in body should be one of [${supported.join(" ")}]`, (field) =>
        notSupported(field, value, supported),
      )
    }
    if (value === null) return found
    if (isObject(value)) this.#object(found, value, schema, at, before)
    found.hits += 2
    return found
  }

  #type(found: ValidationResult, value: Json, schema: Schema, at: string): void {
    const types = typesOf(schema)
    const own = { type: types.length === 1 ? (types[0] as string) : "", format: schema.format ?? "" }
    const format = knownFormat(own)
    if (types.length === 0 && format === "") return
    if (value !== null) found.hits++
    const wrong = (expected: string, is: string): void => this.#mistyped(found, at, expected, is)
    if (value === null) {
      if (types.length > 0 && !schema.nullable) return wrong(types.join(","), "null")
      found.hits++
      return
    }
    const is = typeOf(value)
    const fits = types.includes(is.type) || (is.type === "integer" && types.includes("number"))
    const isPlain = typeof value === "string" || Array.isArray(value)
    if (!isPlain && format !== "" && !fits && is.format !== format) return wrong(format, is.format)
    // If the schema has a format and its type is not numeric, any string or list passes the type check.
    const isTrusted = isPlain && format !== "" && !types.includes("number") && !types.includes("integer")
    if (!fits && !isTrusted) return wrong(types.join(","), is.type)
    found.hits++
  }

  #mistyped(found: ValidationResult, at: string, expected: string, is: string): void {
    const message = `${at} in body must be of type ${expected}: ${JSON.stringify(is)}`
    this.#addError(found, at, message, (field) => ({ ...invalid(field, is, message), type: "FieldValueTypeInvalid" }))
  }

  #choices(
    found: ValidationResult,
    value: Json,
    { anyOf = [], oneOf = [], allOf = [], not }: Schema,
    at: string,
    before: OldValue | undefined,
  ): void {
    const validate = (schema: Schema): ValidationResult => this.#value(value, schema, at, before)
    // Errors from anyOf, oneOf, allOf and not have no field path of their own.
    const reportChoice = (why: string): void =>
      found.add({
        message: `${JSON.stringify(at)} ${why}`,
        error: invalid(this.#prefix, "", `${JSON.stringify(at)} ${why}`),
      })
    const any = anyOf.map(validate)
    if (any.length > 0) {
      const first = any.find(({ isValid }) => isValid)
      if (!first) reportChoice("must validate at least one schema (anyOf)")
      found.merge(first ?? nearest(any))
    }
    const one = oneOf.map(validate)
    const fitting = one.filter(({ isValid }) => isValid)
    if (one.length > 0 && fitting.length !== 1)
      reportChoice(
        `must validate one and only one schema (oneOf). ${fitting.length > 0 ? `Found ${fitting.length} valid alternatives` : "Found none valid"}`,
      )
    if (one.length > 0 && fitting.length < 2) found.merge(fitting[0] ?? nearest(one))
    const all = allOf.map(validate)
    for (const each of all) found.merge(each)
    if (!all.every(({ isValid }) => isValid))
      reportChoice(
        `must validate all the schemas (allOf)${all.some(({ isValid }) => isValid) ? "" : ". None validated"}`,
      )
    if (not && validate(not).isValid) reportChoice("must not validate the schema (not)")
    found.hits += 2
  }

  /** Validates a string. Of the length and pattern checks, only the first failure is reported. */
  #text(found: ValidationResult, text: string, schema: Schema, at: string): void {
    const { maxLength, minLength, pattern, type, format } = schema
    found.hits++
    const length = Array.from(text).length
    if (maxLength !== undefined && length > maxLength)
      this.#addError(found, at, `${at} in body should be at most ${maxLength} chars long`, (field) =>
        tooLong(field, maxLength),
      )
    else if (minLength !== undefined && length < minLength)
      this.#refuse(found, at, text, `should be at least ${minLength} chars long`)
    else if (pattern) {
      const fault = mismatch(text, schema as Schema & { readonly pattern: string })
      if (fault !== undefined) this.#refuse(found, at, text, `should match '${fault}'`)
    }
    const known = knownFormat({ type: type ?? "", format: format ?? "" })
    if (known === "") return
    found.hits++
    if (!hasFormat(text, known)) this.#mistyped(found, at, known, text)
  }

  #number(found: ValidationResult, value: number, schema: Schema, at: string): void {
    found.hits += 2
    for (const { message, value: refused } of numberErrors(
      value,
      { ...schema, type: typesOf(schema).length === 1 ? (schema.type ?? "") : "" },
      at,
    )) {
      if (refused === undefined) found.add({ message, error: invalid(this.#prefix, "", message) })
      else this.#addError(found, at, message, (field) => invalid(field, refused, message))
    }
  }

  #list(
    found: ValidationResult,
    items: readonly Json[],
    schema: Schema,
    at: string,
    before: OldValue | undefined,
  ): void {
    found.hits += 2
    const ofItems = schemaOfItems(schema)
    if (ofItems)
      items.forEach((item, i) =>
        found.merge(this.validate(item, ofItems, `${at}[${i}]`, itemBefore(item, schema, before))),
      )
    const { minItems, maxItems } = schema
    if (minItems !== undefined && items.length < minItems)
      this.#refuse(found, at, items.length, `should have at least ${minItems} items`)
    if (maxItems !== undefined && items.length > maxItems)
      this.#addError(found, at, `${at} in body should have at most ${maxItems} items`, (field) =>
        tooMany(field, items.length, maxItems),
      )
  }

  #object(found: ValidationResult, fields: JsonObject, schema: Schema, at: string, before: OldValue | undefined): void {
    found.hits++
    const { minProperties, maxProperties, properties = {}, additionalProperties: others } = schema
    const names = Object.keys(fields)
    if (minProperties !== undefined && names.length < minProperties)
      this.#refuse(found, at, names.length, `should have at least ${minProperties} properties`)
    if (maxProperties !== undefined && names.length > maxProperties)
      this.#addError(found, at, `${at} in body should have at most ${maxProperties} properties`, (field) =>
        tooMany(field, names.length, maxProperties),
      )
    const known = new Set(Object.keys(properties))
    const inner = (name: string, path: string): void =>
      found.merge(
        this.validate(fields[name] as Json, schemaOfField(schema, name) ?? {}, path, fieldBefore(name, before)),
      )
    for (const name of names.filter((each) => !known.has(each))) {
      if (others === false)
        found.add({
          message: `${at}.${name} in body is a forbidden property`,
          error: invalid(this.#field(at), name, `${at}.${name} in body is a forbidden property`),
        })
      else if (isSingleSchema(others)) inner(name, `${at}.${name}`)
    }
    for (const name of known) if (Object.hasOwn(fields, name)) inner(name, at === "" ? name : `${at}.${name}`)
    for (const name of schema.required ?? [])
      if (!Object.hasOwn(fields, name))
        this.#addError(found, `${at}.${name}`, `${at}.${name} in body is required`, (field) => required(field))
  }
}

const nearest = (all: readonly ValidationResult[]): ValidationResult =>
  all.reduce((best, each) => (each.hits > best.hits ? each : best))

const fieldBefore = (name: string, before: OldValue | undefined): OldValue | undefined =>
  isObject(before?.value) && Object.hasOwn(before.value, name) ? { value: before.value[name] as Json } : undefined

/** The corresponding old item, which can be identified only in lists of type "map". */
function itemBefore(
  item: Json,
  { "x-kubernetes-list-type": listType, "x-kubernetes-list-map-keys": keys = [] }: Schema,
  before: OldValue | undefined,
): OldValue | undefined {
  if (listType !== "map" || !isObject(item) || !Array.isArray(before?.value)) return undefined
  const found = (before.value as readonly Json[]).find(
    (old) => isObject(old) && keys.every((key) => equalJson(old[key], item[key])),
  )
  return found === undefined ? undefined : { value: found }
}

/**
 * Returns undefined if the text matches the schema's pattern. Otherwise returns the pattern for the error message,
 * followed by its syntax error if it is invalid.
 */
function mismatch(text: string, schema: Schema & { readonly pattern: string }): string | undefined {
  try {
    return expressionOf(schema).test(text) ? undefined : schema.pattern
  } catch (error) {
    if (!isRe2SyntaxError(error)) throw error
    return `${schema.pattern}, but pattern is invalid: ${error.message}`
  }
}

/** The schema's `pattern` as a regular expression, compiled once per schema. */
const expressionOf = derived((schema: Schema & { readonly pattern: string }) => loadRe2().compile(schema.pattern))
