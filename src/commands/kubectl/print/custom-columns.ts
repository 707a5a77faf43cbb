import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { escapeTerminal } from "./escape.ts"
import { goText } from "../../../core/api/go-values.ts"
import { JsonPath } from "../../../core/api/jsonpath/evaluate.ts"
import { JsonPathError } from "../../../core/api/jsonpath/nodes.ts"
import { tableStyle, tabulate } from "../../../machine/command-kit/tabwriter.ts"

export interface CustomColumn {
  readonly header: string
  readonly path: string
}

/** An invalid column spec or path, with kubectl's error message. */
export class ColumnsError extends Error {}

/** Parses a column spec such as "NAME:.metadata.name,IMAGE:.spec.containers[*].image". */
export function columnsOfSpec(spec: string): readonly CustomColumn[] {
  if (spec === "") throw new ColumnsError("custom-columns format specified but no custom columns given")
  return spec.split(",").map((part) => {
    const colon = part.indexOf(":")
    if (colon < 0) throw new ColumnsError(`unexpected custom-columns spec: ${part}, expected <header>:<json-path-expr>`)
    return { header: part.slice(0, colon), path: relaxedPath(part.slice(colon + 1)) }
  })
}

/** Parses a file of two lines: the headers, then the paths. */
export function columnsOfFile(text: string): readonly CustomColumn[] {
  const [first = [], second] = text
    .replace(/\n$/, "")
    .split("\n")
    .map((line) => line.split(/\s+/).filter(Boolean))
  if (text === "")
    throw new ColumnsError(
      "invalid template, missing header line. Expected format is one line of space separated headers, one line of space separated column specs.",
    )
  if (second === undefined)
    throw new ColumnsError(
      "invalid template, missing spec line. Expected format is one line of space separated headers, one line of space separated column specs.",
    )
  if (first.length !== second.length)
    throw new ColumnsError(
      `number of headers (${first.length}) and field specifications (${second.length}) don't match`,
    )
  return first.map((header, i) => ({ header, path: relaxedPath(second[i] as string) }))
}

/** Normalizes a path, whose braces and leading dot are optional, to a JSONPath expression. */
export function relaxedPath(path: string): string {
  if (path === "") return path
  const [, braced, bare] = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/.exec(path) ?? []
  const inner = braced ?? bare
  if (inner === undefined)
    throw new ColumnsError(
      "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'",
    )
  return `{.${inner}}`
}

/** Formats objects in custom columns. On an error, returns it with the lines produced so far. */
export function customTable(
  columns: readonly CustomColumn[],
  objects: readonly Json[],
  headers: boolean,
): { readonly text: string; readonly problem?: string } {
  const lines = headers ? [columns.map(({ header }) => header).join("\t")] : []
  let problem: string | undefined
  try {
    const paths = columns.map(({ path }) => new JsonPath(path, { allowMissingKeys: true }))
    for (const object of objects) lines.push(paths.map((path) => cellOf(path, object)).join("\t"))
  } catch (error) {
    if (!(error instanceof JsonPathError)) throw error
    problem = error.message
  }
  return { text: lines.length > 0 ? tabulate(lines, tableStyle) : "", ...(problem === undefined ? {} : { problem }) }
}

function cellOf(path: JsonPath, object: Json): string {
  const found = path.find(object)
  if ((found[0] ?? []).length === 0) return ["<none>", ...found.flat().map(shown)].join(",")
  return found.flat().map(shown).join(",")
}

const shown = (value: Json): string => escapeTerminal(goText(value))

/** The objects of a list, or the one object. */
export const objectsIn = (object: Json): readonly Json[] =>
  isObject(object) && Array.isArray(object["items"]) ? (object["items"] as readonly JsonObject[]) : [object]
