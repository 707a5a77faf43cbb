import { readJson } from "../../core/api/json-text.ts"
import { readToolDocuments, type YamlProblem } from "../../core/api/yaml.ts"
import { formatYamlError } from "../../core/api/yaml-errors.ts"
import type { Json } from "../../core/base/json.ts"
import { memoised } from "../../core/base/memo.ts"
import type { HttpRequest } from "../../machine/net/http.ts"

/**
 * A parsed request body. Clients inside the simulation send values, while external clients may send text, which is
 * parsed here. Only text can have syntax errors or duplicate fields.
 */
export interface Body {
  readonly value: Json | undefined
  /**
   * `duplicates` has a warning for each duplicate field. `strictErrors` has the same findings, worded as errors for
   * `fieldValidation=Strict`.
   */
  readonly duplicates: readonly string[]
  readonly strictErrors: readonly string[]
  /** The parse error, in Go's wording. */
  readonly problem: string | undefined
  /** The start of the body, as error messages quote it. */
  readonly beginning: () => string
}

/** The name of a JSON value's type in Go's decoding errors. */
export const goName = (value: Json): string =>
  Array.isArray(value) ? "array" : typeof value === "boolean" ? "bool" : typeof value

/** The Content-Type without its parameters. */
export const mediaType = ({ headers }: HttpRequest): string => withoutParameters(headers["content-type"] ?? "")
const withoutParameters = memoised((header) => header.split(";")[0]?.trim() ?? "", 100)

export const applyType = "application/apply-patch+yaml"
export const yamlType = "application/yaml"
/** The media types in which objects are read and written. */
export const objectTypes: readonly string[] = ["application/json", yamlType]
const none: readonly string[] = Object.freeze([])

/** Parses a request's body according to its media type. */
export function readBody(request: HttpRequest): Body {
  const { body } = request
  if (typeof body !== "string")
    return {
      value: body,
      duplicates: none,
      strictErrors: none,
      problem: undefined,
      beginning: () => beginningOf(body === undefined ? "" : JSON.stringify(body)),
    }
  const type = mediaType(request)
  const beginning = (): string => beginningOf(body)
  if (type === yamlType) return readYaml(body, beginning)
  const read = readJson(body)
  // An apply patch is YAML, though most clients send the JSON subset.
  if (type === applyType && ("problem" in read || read.duplicates.length > 0)) return readYaml(body, beginning)
  if ("problem" in read)
    return { value: undefined, duplicates: none, strictErrors: none, problem: read.problem, beginning }
  const duplicates = read.duplicates.map(
    (field) => `${type === "application/json-patch+json" ? "json patch " : ""}duplicate field ${JSON.stringify(field)}`,
  )
  return { value: read.value, duplicates, strictErrors: duplicates, problem: undefined, beginning }
}

function readYaml(text: string, beginning: Body["beginning"]): Body {
  const {
    documents: [first],
    problem,
  } = readToolDocuments(text)
  if (!first && problem)
    return { value: undefined, duplicates: none, strictErrors: none, problem: formatYamlError(problem), beginning }
  const duplicates = first?.duplicate
    ? [`line ${first.duplicate.line}: key ${JSON.stringify(keyAt(text, first.duplicate))} already set in map`]
    : none
  return {
    value: first?.value,
    duplicates,
    strictErrors: duplicates.map((each) => `yaml: unmarshal errors:\n  ${each}`),
    problem: undefined,
    beginning,
  }
}

/** The key at the position of a YAML error. */
function keyAt(text: string, { line, column }: YamlProblem): string {
  const keys = [...(text.split("\n")[line - 1] ?? "").matchAll(/(["']?)([^"'{}:,\s]+)\1\s*:/g)]
  return keys.find(({ 0: { length }, index }) => index < column && column <= index + length)?.[2] ?? ""
}

const beginningMax = 30

/** Like upstream's summarizeData: JSON is shown as text, anything else in hexadecimal. */
function beginningOf(text: string): string {
  if (text === "") return "<empty>"
  const start = text.slice(0, beginningMax)
  const shown = text.startsWith("{") ? start : bytesOf(start).slice(0, beginningMax).join("")
  return text.length > beginningMax ? `${shown} ...` : shown
}

/** The UTF-8 bytes of a text, each as two hexadecimal digits. */
const bytesOf = (text: string): string[] =>
  (encodeURIComponent(text.replaceAll(/\p{Surrogate}/gu, "?")).match(/%..|./g) ?? []).map((byte) =>
    byte.length > 1 ? byte.slice(1).toLowerCase() : byte.charCodeAt(0).toString(16).padStart(2, "0"),
  )
