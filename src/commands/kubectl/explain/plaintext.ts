import type { Schema } from "../../../core/api/openapi/texts.ts"
import { goQuote } from "../../../core/api/go-text.ts"
import { descriptionOf, elementSchema, typeText, type Schemas } from "./field.ts"
import { wrapText } from "./wrap.ts"

/** The kind or field to explain. */
export interface ExplainOptions {
  readonly schemas: Schemas
  readonly root: Schema
  readonly path: readonly string[]
  readonly recursive: boolean
}

const width = 80
/** The maximum number of enum values shown in a field list. */
const valuesMax = 4

/**
 * The lines of the explanation, or the name of the field that does not exist. Upstream: explain's plaintext template.
 */
export function explanation({
  schemas,
  root,
  path,
  recursive,
}: ExplainOptions): { readonly lines: readonly string[] } | { readonly missing: string } {
  let field = root
  for (const name of path) {
    const next = elementSchema(schemas, field).properties?.[name]
    // Upstream reports the last path segment, whichever segment is missing.
    if (!next) return { missing: path.at(-1) ?? name }
    field = next
  }
  const name = path.at(-1)
  const { properties } = elementSchema(schemas, field)
  const values = name === undefined ? undefined : field.enum
  return {
    lines: [
      ...(name === undefined
        ? []
        : [
            `FIELD: ${name} <${typeText(schemas, field)}>`,
            ...(values ? ["ENUM:", ...values.map((value) => `    ${valueText(value)}`)] : [""]),
            "",
          ]),
      "DESCRIPTION:",
      ...wrapped(descriptionOf(schemas, field), 4),
      "    ",
      ...(properties
        ? [
            "FIELDS:",
            ...(recursive
              ? [...tree(schemas, elementSchema(schemas, field), 2, []), ""]
              : [...list(schemas, elementSchema(schemas, field)), ""]),
          ]
        : [""]),
    ],
  }
}

function wrapped(texts: readonly string[], indent: number): readonly string[] {
  const nonEmpty = texts.filter(Boolean)
  return (nonEmpty.length > 0 ? nonEmpty : ["<empty>"])
    .flatMap((text) => wrapText(text, width - indent))
    .map((line) => " ".repeat(indent) + line)
}

const valueText = (value: string): string => (value === "" ? goQuote(value) : value)
const sorted = (schema: Schema): readonly (readonly [string, Schema])[] =>
  Object.entries(schema.properties ?? {}).sort(([a], [b]) => (a < b ? -1 : 1))

function list(schemas: Schemas, schema: Schema): readonly string[] {
  return sorted(schema).flatMap(([name, field]) => [
    `  ${headline(schemas, schema, name, field)}`,
    ...(field.enum ? [`  ${valuesText(field.enum)}`] : []),
    ...(field.description === undefined ? ["    <no description>"] : wrapped([field.description], 4)),
    "",
  ])
}

function headline(schemas: Schemas, { required = [] }: Schema, name: string, field: Schema): string {
  return `${name}\t<${typeText(schemas, field)}>${required.includes(name) ? " -required-" : ""}`
}

const valuesText = (values: readonly string[]): string =>
  `enum: ${values.slice(0, valuesMax).map(valueText).join(", ")}${values.length > valuesMax ? ", ...." : ""}`

/**
 * The lines for `--recursive`: all nested fields, indented by level. A type that contains itself is not expanded again.
 */
function tree(schemas: Schemas, schema: Schema, indent: number, ancestors: readonly Schema[]): readonly string[] {
  return sorted(schema).flatMap(([name, field]) => {
    const inner = elementSchema(schemas, field)
    const known = inner === schema || ancestors.includes(inner)
    return [
      " ".repeat(indent) + headline(schemas, schema, name, field),
      ...(field.enum ? [" ".repeat(indent) + valuesText(field.enum)] : []),
      ...(inner.properties && !known ? tree(schemas, inner, indent + 2, [...ancestors, schema]) : []),
    ]
  })
}
