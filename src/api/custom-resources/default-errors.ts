import { equalJson, type Json, type JsonObject } from "../../base/json.ts"
import { draftOf } from "../draft.ts"
import { fieldErrorText, invalid, type FieldError } from "../field-error.ts"
import { isOne, type Schema } from "./structural-schema.ts"
import { embeddedErrors, readEmbedded } from "./embedded.ts"
import { metaFields, prune } from "./shape.ts"
import { valueErrors } from "./value-errors.ts"

/** The resource that encloses a schema. A default inside its metadata is validated as part of the whole resource. */
interface Around {
  readonly schema: Schema
  /** Builds the resource with a value at the schema's position. */
  readonly holding: (value: Json) => Json
  readonly inMeta: boolean
}

const resourceOf = (schema: Schema): Around => ({
  schema,
  holding: (value) => ({ apiVersion: "validation/v1", kind: "Validation", ...(value as JsonObject) }),
  inMeta: false,
})

/** Validates the default values of a schema against that schema. Upstream: defaulting's ValidateDefaults. */
export function defaultErrors(schema: Schema, at: string): FieldError[] {
  const root: Schema = { ...schema, "x-kubernetes-embedded-resource": true }
  return errorsIn(root, at, resourceOf(root))
}

function errorsIn(schema: Schema, at: string, outer: Around): FieldError[] {
  const isResource = schema["x-kubernetes-embedded-resource"] === true
  const around = isResource ? resourceOf(schema) : outer
  const { default: value, items, properties = {} } = schema
  const own =
    value === undefined || value === null
      ? []
      : around.inMeta
        ? metaErrors(value, schema, `${at}.default`, around)
        : errorsOf(value, schema, `${at}.default`)
  return [
    ...own,
    ...(isOne(items) ? errorsIn(items, `${at}.items`, { ...around, holding: (item) => around.holding([item]) }) : []),
    ...Object.entries(properties).flatMap(([name, property]) =>
      errorsIn(property, `${at}.properties[${name}]`, {
        ...around,
        holding: (field) => around.holding({ [name]: field }),
        inMeta: around.inMeta || (isResource && metaFields.includes(name)),
      }),
    ),
  ]
}

function metaErrors(value: Json, schema: Schema, at: string, { schema: whole, holding }: Around): FieldError[] {
  const resource = draftOf(holding(value))
  const read = readEmbedded(resource, whole)
  const errors = ("field" in read ? [read] : embeddedErrors(resource, whole)).map(fieldErrorText)
  return errors.length > 0
    ? [
        invalid(
          at,
          value,
          `must result in valid metadata: ${errors.length > 1 ? `[${errors.join(", ")}]` : errors.join("")}`,
        ),
      ]
    : valueErrors(value, schema, undefined, at)
}

function errorsOf(value: Json, schema: Schema, at: string): FieldError[] {
  const [pruned, read] = [draftOf(value), draftOf(value)]
  prune(pruned, schema)
  const unreadable = readEmbedded(read, schema, at)
  const errors = "field" in unreadable ? [unreadable] : embeddedErrors(read, schema, at)
  return [
    ...(equalJson(pruned, value) ? [] : [invalid(at, value, "must not have unknown fields")]),
    ...(errors.length > 0 ? errors : valueErrors(value, schema, undefined, at)),
  ]
}
