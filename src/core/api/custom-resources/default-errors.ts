import { equalJson, type Json, type JsonObject } from "../../base/json.ts"
import { draftOf } from "../draft.ts"
import { fieldErrorText, invalid, type FieldError } from "../field-error.ts"
import { isSingleSchema, type Schema } from "./structural-schema.ts"
import { embeddedErrors, readEmbedded } from "./embedded.ts"
import { metaFields, prune } from "./shape.ts"
import { valueErrors } from "./value-errors.ts"

/** The resource that encloses a schema. A default inside its metadata is validated as part of the whole resource. */
interface EnclosingResource {
  readonly schema: Schema
  /** Builds an example of the whole resource, with `value` at the position of the nested schema. */
  readonly holding: (value: Json) => Json
  readonly inMeta: boolean
}

const resourceOf = (schema: Schema): EnclosingResource => ({
  schema,
  holding: (value) => ({ apiVersion: "validation/v1", kind: "Validation", ...(value as JsonObject) }),
  inMeta: false,
})

/** Validates the default values of a schema against that schema. Upstream: defaulting's ValidateDefaults. */
export function defaultErrors(schema: Schema, at: string): FieldError[] {
  const root: Schema = { ...schema, "x-kubernetes-embedded-resource": true }
  return errorsIn(root, at, resourceOf(root))
}

function errorsIn(schema: Schema, at: string, outer: EnclosingResource): FieldError[] {
  const isResource = schema["x-kubernetes-embedded-resource"] === true
  const enclosing = isResource ? resourceOf(schema) : outer
  const { default: value, items, properties = {} } = schema
  const own =
    value === undefined || value === null
      ? []
      : enclosing.inMeta
        ? metaErrors(value, schema, `${at}.default`, enclosing)
        : errorsOf(value, schema, `${at}.default`)
  return [
    ...own,
    ...(isSingleSchema(items)
      ? errorsIn(items, `${at}.items`, { ...enclosing, holding: (item) => enclosing.holding([item]) })
      : []),
    ...Object.entries(properties).flatMap(([name, property]) =>
      errorsIn(property, `${at}.properties[${name}]`, {
        ...enclosing,
        holding: (field) => enclosing.holding({ [name]: field }),
        inMeta: enclosing.inMeta || (isResource && metaFields.includes(name)),
      }),
    ),
  ]
}

function metaErrors(
  value: Json,
  schema: Schema,
  at: string,
  { schema: whole, holding }: EnclosingResource,
): FieldError[] {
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
