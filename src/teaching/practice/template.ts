// Practice material is written as YAML with <<name>> placeholders. They are replaced in the text, so a number stays a
// number, and they clash with neither the shell's $name nor a scenario's {{ expression }}.
import { readDocuments } from "../../core/api/yaml.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { dictionary, list, scalar, type Shape } from "../../core/base/shape/shape.ts"
import type { Picker } from "./picker.ts"

/** A file of practice material, before its placeholders are filled in. */
export interface Template {
  readonly path: string
  readonly text: string
}

export type Values = Readonly<Record<string, string>>

/** A mistake in a template. Its message names the file. */
export class TemplateError extends Error {
  constructor({ path }: Pick<Template, "path">, problem: string) {
    super(`${path}: ${problem}`)
  }
}

const placeholder = /<<([a-z][\w.]*)>>/g
const isScalar = (value: Json): boolean => typeof value !== "object"
const choice = scalar<Json>(
  {},
  (value) => (isScalar(value) || (isObject(value) && Object.values(value).every(isScalar)) ? value : undefined),
  "a value, or a mapping of values",
)

/** Each variable lists its possible values. A mapping picks several together, which are used as <<name.key>>. */
export const variablesShape: Shape<Variables> = dictionary(list(choice, { min: 1, max: 100 }), {
  name: /^[a-z]\w*$/,
  max: 40,
})
export type Variables = Readonly<Record<string, readonly Json[]>>

export const mappingShape: Shape<JsonObject> = scalar(
  { type: "object" },
  (value) => (isObject(value) ? value : undefined),
  "a mapping",
)

/** Prefixes each name: `{port: 80}` under "api." is `{"api.port": "80"}`. */
export const valuesUnder = (prefix: string, values: Readonly<Record<string, Json>>): Values =>
  Object.fromEntries(Object.entries(values).map(([key, value]) => [`${prefix}${key}`, scalarText(value)]))

const scalarText = (value: Json): string => (typeof value === "string" ? value : JSON.stringify(value))

/** Adds one value for each of the template's variables. A value may use the known ones and earlier variables. */
export function pickValues(template: Template, variables: Variables, known: Values, picker: Picker): Values {
  const values = { ...known }
  for (const [name, choices] of Object.entries(variables)) {
    const picked = picker.one(choices)
    const added = isObject(picked) ? valuesUnder(`${name}.`, picked) : { [name]: scalarText(picked) }
    for (const [key, text] of Object.entries(added)) values[key] = fill({ path: template.path, text }, values)
  }
  return values
}

/** The template's text with its placeholders replaced. */
export function fill(template: Template, values: Values): string {
  return template.text.replaceAll(placeholder, (whole, name: string) => {
    if (!Object.hasOwn(values, name))
      throw new TemplateError(
        template,
        `${whole} has no value; valid placeholders are ${Object.keys(values).join(", ")}`,
      )
    return values[name] as string
  })
}

/** Reads a template with its placeholders filled in. */
export const readFilled = <T>(template: Template, values: Values, shape: Shape<T>): T =>
  validate(template, parse({ ...template, text: fill(template, values) }), shape)

/** Reads some fields of a template as they are written, to choose among templates before any value is known. */
export function readFields<T>(template: Template, shape: Shape<T>): T {
  const value = parse(template)
  const fields = isObject(shape.schema["properties"]) ? shape.schema["properties"] : {}
  const chosen = isObject(value) ? Object.fromEntries(Object.entries(value).filter(([key]) => key in fields)) : value
  return validate(template, chosen, shape)
}

function parse(template: Template): Json {
  const { documents, problem } = readDocuments(template.text)
  const mistake = problem ?? documents[0]?.duplicate
  if (mistake) throw new TemplateError(template, `line ${mistake.line}: ${mistake.message}`)
  if (documents.length !== 1) throw new TemplateError(template, "the file must contain exactly one YAML document")
  return documents[0]?.value ?? null
}

function validate<T>(template: Template, value: Json, shape: Shape<T>): T {
  const [problem] = shape.problems(value, "")
  if (problem) throw new TemplateError(template, [problem.path, problem.message].filter(Boolean).join(": "))
  return shape.parse(value)
}
