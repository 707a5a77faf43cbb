import { RE2JS, RE2JSSyntaxException } from "re2js"
import { equalJson, isObject, type Json, type JsonObject } from "../../base/json.ts"
import { derived } from "../../base/memo.ts"
import { invalid, notSupported, required, tooLong, tooMany, type FieldError } from "../field-error.ts"
import { isOne, type Schema } from "./structural-schema.ts"
import { Findings } from "./findings.ts"
import { numberErrors, typeOf } from "./number-errors.ts"
import { schemaOfField, schemaOfItems } from "./shape.ts"
import { hasFormat, knownFormat } from "./value-formats.ts"

/** The corresponding old value, if it can be identified. Errors in unchanged values are ratcheted (KEP-4008). */
export interface Before {
  readonly value: Json
}

/**
 * Validates a value against its schema. `prefix` is the value's path, which appears in each error's field but not in
 * its message. Upstream: ValidateCustomResource and kube-openapi's validate.
 */
export function valueErrors(value: Json, schema: Schema, before?: Before, prefix = ""): FieldError[] {
  return new Validator(prefix).look(value, schema, "", before).complaints.map(({ error }) => error)
}

const isSame = (value: Json, before: Before | undefined): boolean =>
  before !== undefined && equalJson(value, before.value)

const typesOf = ({ type, "x-kubernetes-int-or-string": isEither }: Schema): readonly string[] =>
  isEither ? ["integer", "string"] : type ? [type] : []

class Validator {
  readonly #prefix: string

  constructor(prefix: string) {
    this.#prefix = prefix
  }

  /** Validates a value recursively. An unchanged value reports no errors. */
  look(value: Json, schema: Schema, at: string, before: Before | undefined): Findings {
    const found = this.#value(value, schema, at, before)
    if (found.isFine || !isSame(value, before)) return found
    const silent = new Findings()
    silent.hits = found.hits
    return silent
  }

  #field(at: string): string {
    const name = at.startsWith(".") ? at.slice(1) : at
    return this.#prefix && name ? `${this.#prefix}.${name}` : this.#prefix || name
  }

  #complain(found: Findings, at: string, words: string, make: (field: string) => FieldError): void {
    found.complain({ words, error: make(this.#field(at)) })
  }

  /** "spec.size in body should be …" */
  #refuse(found: Findings, at: string, value: unknown, why: string): void {
    const words = `${at} in body ${why}`
    this.#complain(found, at, words, (field) => invalid(field, value, words))
  }

  #value(value: Json, schema: Schema, at: string, before: Before | undefined): Findings {
    const found = new Findings()
    this.#type(found, value, schema, at)
    if (value !== null) {
      this.#choices(found, value, schema, at, before)
      if (typeof value === "string") this.#text(found, value, schema, at)
      if (typeof value === "number") this.#number(found, value, schema, at)
      if (Array.isArray(value)) this.#list(found, value, schema, at, before)
    }
    if (schema.enum?.length && !schema.enum.some((each) => equalJson(each, value))) {
      const supported = schema.enum.map((each) => (typeof each === "string" ? each : JSON.stringify(each)))
      this.#complain(found, at, `${at} in body should be one of [${supported.join(" ")}]`, (field) =>
        notSupported(field, value, supported),
      )
    }
    if (value === null) return found
    if (isObject(value)) this.#object(found, value, schema, at, before)
    found.hits += 2
    return found
  }

  #type(found: Findings, value: Json, schema: Schema, at: string): void {
    const types = typesOf(schema)
    const own = { type: types.length === 1 ? (types[0] as string) : "", format: schema.format ?? "" }
    const format = knownFormat(own)
    if (types.length === 0 && format === "") return
    if (value !== null) found.hits++
    const wrong = (wanted: string, is: string): void => this.#mistyped(found, at, wanted, is)
    if (value === null) {
      if (types.length > 0 && !schema.nullable) return wrong(types.join(","), "null")
      found.hits++
      return
    }
    const is = typeOf(value)
    const fits = types.includes(is.type) || (is.type === "integer" && types.includes("number"))
    const isPlain = typeof value === "string" || Array.isArray(value)
    if (!isPlain && format !== "" && !fits && is.format !== format) return wrong(format, is.format)
    // With a format, a string or list is accepted for any non-numeric type.
    const isTrusted = isPlain && format !== "" && !types.includes("number") && !types.includes("integer")
    if (!fits && !isTrusted) return wrong(types.join(","), is.type)
    found.hits++
  }

  #mistyped(found: Findings, at: string, wanted: string, is: string): void {
    const words = `${at} in body must be of type ${wanted}: ${JSON.stringify(is)}`
    this.#complain(found, at, words, (field) => ({ ...invalid(field, is, words), type: "FieldValueTypeInvalid" }))
  }

  #choices(
    found: Findings,
    value: Json,
    { anyOf = [], oneOf = [], allOf = [], not }: Schema,
    at: string,
    before: Before | undefined,
  ): void {
    const look = (schema: Schema): Findings => this.#value(value, schema, at, before)
    // Errors from anyOf, oneOf, allOf and not have no field path of their own.
    const say = (why: string): void =>
      found.complain({
        words: `${JSON.stringify(at)} ${why}`,
        error: invalid(this.#prefix, "", `${JSON.stringify(at)} ${why}`),
      })
    const any = anyOf.map(look)
    if (any.length > 0) {
      const first = any.find(({ isFine }) => isFine)
      if (!first) say("must validate at least one schema (anyOf)")
      found.merge(first ?? nearest(any))
    }
    const one = oneOf.map(look)
    const fitting = one.filter(({ isFine }) => isFine)
    if (one.length > 0 && fitting.length !== 1)
      say(
        `must validate one and only one schema (oneOf). ${fitting.length > 0 ? `Found ${fitting.length} valid alternatives` : "Found none valid"}`,
      )
    if (one.length > 0 && fitting.length < 2) found.merge(fitting[0] ?? nearest(one))
    const all = allOf.map(look)
    for (const each of all) found.merge(each)
    if (!all.every(({ isFine }) => isFine))
      say(`must validate all the schemas (allOf)${all.some(({ isFine }) => isFine) ? "" : ". None validated"}`)
    if (not && look(not).isFine) say("must not validate the schema (not)")
    found.hits += 2
  }

  /** Validates a string. Of the length and pattern checks, only the first failure is reported. */
  #text(found: Findings, text: string, schema: Schema, at: string): void {
    const { maxLength, minLength, pattern, type, format } = schema
    found.hits++
    const length = Array.from(text).length
    if (maxLength !== undefined && length > maxLength)
      this.#complain(found, at, `${at} in body should be at most ${maxLength} chars long`, (field) =>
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

  #number(found: Findings, value: number, schema: Schema, at: string): void {
    found.hits += 2
    for (const { words, value: refused } of numberErrors(
      value,
      { ...schema, type: typesOf(schema).length === 1 ? (schema.type ?? "") : "" },
      at,
    )) {
      if (refused === undefined) found.complain({ words, error: invalid(this.#prefix, "", words) })
      else this.#complain(found, at, words, (field) => invalid(field, refused, words))
    }
  }

  #list(found: Findings, items: readonly Json[], schema: Schema, at: string, before: Before | undefined): void {
    found.hits += 2
    const ofItems = schemaOfItems(schema)
    if (ofItems)
      items.forEach((item, i) => found.merge(this.look(item, ofItems, `${at}[${i}]`, itemBefore(item, schema, before))))
    const { minItems, maxItems } = schema
    if (minItems !== undefined && items.length < minItems)
      this.#refuse(found, at, items.length, `should have at least ${minItems} items`)
    if (maxItems !== undefined && items.length > maxItems)
      this.#complain(found, at, `${at} in body should have at most ${maxItems} items`, (field) =>
        tooMany(field, items.length, maxItems),
      )
  }

  #object(found: Findings, fields: JsonObject, schema: Schema, at: string, before: Before | undefined): void {
    found.hits++
    const { minProperties, maxProperties, properties = {}, additionalProperties: others } = schema
    const names = Object.keys(fields)
    if (minProperties !== undefined && names.length < minProperties)
      this.#refuse(found, at, names.length, `should have at least ${minProperties} properties`)
    if (maxProperties !== undefined && names.length > maxProperties)
      this.#complain(found, at, `${at} in body should have at most ${maxProperties} properties`, (field) =>
        tooMany(field, names.length, maxProperties),
      )
    const known = new Set(Object.keys(properties))
    const inner = (name: string, path: string): void =>
      found.merge(this.look(fields[name] as Json, schemaOfField(schema, name) ?? {}, path, fieldBefore(name, before)))
    for (const name of names.filter((each) => !known.has(each))) {
      if (others === false)
        found.complain({
          words: `${at}.${name} in body is a forbidden property`,
          error: invalid(this.#field(at), name, `${at}.${name} in body is a forbidden property`),
        })
      else if (isOne(others)) inner(name, `${at}.${name}`)
    }
    for (const name of known) if (Object.hasOwn(fields, name)) inner(name, at === "" ? name : `${at}.${name}`)
    for (const name of schema.required ?? [])
      if (!Object.hasOwn(fields, name))
        this.#complain(found, `${at}.${name}`, `${at}.${name} in body is required`, (field) => required(field))
  }
}

const nearest = (all: readonly Findings[]): Findings =>
  all.reduce((best, each) => (each.hits > best.hits ? each : best))

const fieldBefore = (name: string, before: Before | undefined): Before | undefined =>
  isObject(before?.value) && Object.hasOwn(before.value, name) ? { value: before.value[name] as Json } : undefined

/** The corresponding old item, which can be identified only in lists of type "map". */
function itemBefore(
  item: Json,
  { "x-kubernetes-list-type": listType, "x-kubernetes-list-map-keys": keys = [] }: Schema,
  before: Before | undefined,
): Before | undefined {
  if (listType !== "map" || !isObject(item) || !Array.isArray(before?.value)) return undefined
  const found = (before.value as readonly Json[]).find(
    (old) => isObject(old) && keys.every((key) => equalJson(old[key], item[key])),
  )
  return found === undefined ? undefined : { value: found }
}

/** Returns the pattern if the text does not match it, with the syntax error if the pattern is invalid. */
function mismatch(text: string, schema: Schema & { readonly pattern: string }): string | undefined {
  try {
    return expressionOf(schema).test(text) ? undefined : schema.pattern
  } catch (error) {
    if (!(error instanceof RE2JSSyntaxException)) throw error
    return `${schema.pattern}, but pattern is invalid: ${error.message}`
  }
}

/** Compiled once per schema. */
const expressionOf = derived((schema: Schema & { readonly pattern: string }) => RE2JS.compile(schema.pattern))
