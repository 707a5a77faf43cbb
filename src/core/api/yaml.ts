import { loadAll, YAMLException, type Schema } from "js-yaml"
import { whyNotJson, type Json } from "../base/json.ts"
import { aliasesMax, valuesMax, yamlCharactersMax, yamlDocumentsMax } from "./yaml-limits.ts"
import { findUnsupportedSyntax, normalizeYaml } from "../base/yaml-normalize.ts"
import { positionAt } from "./yaml-positions.ts"
import { kubernetesSchema } from "./yaml-scalars.ts"
import { isJson, splitDocuments, type DocumentText } from "../base/yaml-split.ts"
import { findInvisible } from "./yaml-invisible.ts"
import { toGoMessage } from "./yaml-errors.ts"

/** An error and its position. Lines and columns start at 1. */
export interface YamlProblem {
  readonly line: number
  readonly column: number
  /** In the wording of Kubernetes' YAML library, if it has an equivalent error. */
  readonly message: string
}

export interface YamlDocument {
  readonly value: Json
  /** The line on which the document's text begins: the one after its `---`. */
  readonly line: number
  /** A duplicate key in a mapping. kubectl silently keeps the last value, but an editor should warn about it. */
  readonly duplicate?: YamlProblem
}

/** The documents before the first invalid one, and its error. */
export interface YamlDocuments {
  readonly documents: readonly YamlDocument[]
  readonly problem?: YamlProblem
}

/**
 * Parses YAML or JSON as kubectl does: split into documents (yaml-split.ts), with go-yaml's lenient syntax
 * (yaml-normalize.ts) and YAML 1.1 scalars (yaml-scalars.ts). Empty documents are skipped. Never throws.
 */
export function readDocuments(text: string, schema: Schema = kubernetesSchema): YamlDocuments {
  if (text.length > yamlCharactersMax)
    return {
      documents: [],
      problem: { line: 1, column: 1, message: `the text has more than ${yamlCharactersMax} characters` },
    }
  try {
    return readAll(text, schema)
  } catch (error) {
    // A regular expression exhausts the stack on a single token of several megabytes.
    if (!(error instanceof RangeError || (error instanceof Error && error.name === "InternalError"))) throw error
    return { documents: [], problem: { line: 1, column: 1, message: "a value of several megabytes is not simulated" } }
  }
}

/**
 * Like `readDocuments`, but also rejects the valid YAML that go-yaml does. The simulated tools read with this.
 * Orrery's own formats do not, so that a CEL expression inside braces can have a `?`.
 */
export function readToolDocuments(text: string, schema: Schema = kubernetesSchema): YamlDocuments {
  const read = readDocuments(text, schema)
  if (read.documents.length === 0) return read
  const indexByLine = new Map(read.documents.map(({ line }, index) => [line, index]))
  for (const part of splitDocuments(text)) {
    if (part.line === read.problem?.line) break
    const index = indexByLine.get(part.line)
    const problem = index === undefined ? undefined : unsupportedSyntaxIn(part)
    if (problem) return { documents: read.documents.slice(0, index), problem }
  }
  return read
}

function unsupportedSyntaxIn({ text, line }: DocumentText): YamlProblem | undefined {
  // A JSON object never reaches the YAML parser.
  if (text.trimStart().startsWith("{") && isJson(text)) return undefined
  const found = findUnsupportedSyntax(text)
  if (!found) return undefined
  const place = positionAt(text, found.offset)
  return { ...place, line: line + place.line - 1, message: found.message }
}

function readAll(text: string, schema: Schema): YamlDocuments {
  const documents: YamlDocument[] = []
  for (const part of splitDocuments(text)) {
    const read = readOne(part, schema)
    if ("problem" in read) return { documents, problem: read.problem }
    if (read.value === null) continue
    if (documents.length === yamlDocumentsMax)
      return {
        documents,
        problem: { line: part.line, column: 1, message: `there are more than ${yamlDocumentsMax} documents` },
      }
    documents.push({ ...read, line: part.line })
  }
  return { documents }
}

type Read = { readonly value: Json; readonly duplicate?: YamlProblem } | { readonly problem: YamlProblem }

function readOne({ text, line }: DocumentText, schema: Schema): Read {
  const strict = load(text, line, schema, false)
  const duplicate = "problem" in strict && strict.problem.message.startsWith(duplicateKey) ? strict.problem : undefined
  const read = duplicate ? load(text, line, schema, true) : strict
  if ("problem" in read) return { problem: withInvisibleCause(read.problem, { text, line }, schema) }
  const why = whyRefused(read.value)
  if (why !== undefined) return { problem: { line, column: 1, message: why } }
  return { value: read.value as Json, ...(duplicate ? { duplicate } : {}) }
}

/** Adds the character that causes an error, if one cannot be seen. The parser's own words stay in front. */
function withInvisibleCause(problem: YamlProblem, { text, line }: DocumentText, schema: Schema): YamlProblem {
  const found = findInvisible(text)
  if (!found) return problem
  const read = load(found.repaired, line, schema, true)
  if ("problem" in read && read.problem.line === problem.line && read.problem.message === problem.message)
    return problem
  const place = line + positionAt(text, found.offset).line - 1
  return { ...problem, message: `${problem.message} (line ${place} has ${found.advice})` }
}

function load(
  source: string,
  line: number,
  schema: Schema,
  lastKeyWins: boolean,
): { readonly value: unknown } | { readonly problem: YamlProblem } {
  const { text, sourceOffset } = normalizeYaml(source)
  try {
    const [value = null, ...more] = loadAll(text, {
      schema,
      json: lastKeyWins,
      maxAliases: aliasesMax,
    })
    if (more.length === 0) return { value }
    return {
      problem: { line, column: 1, message: "documents must be separated by a line that contains only ---" },
    }
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error
    const { mark, reason } = error
    const place = positionAt(source, sourceOffset(mark?.position ?? 0))
    const at = { ...place, line: line + place.line - 1 }
    return { problem: { ...at, message: toGoMessage(reason, text, mark?.position ?? 0) } }
  }
}

const duplicateKey = "duplicated mapping key"

function whyRefused(value: unknown): string | undefined {
  const budget = { left: valuesMax }
  if (!fits(value, budget)) return `the document holds more than ${valuesMax} values`
  return whyNotJson(value)
}

function fits(value: unknown, budget: { left: number }): boolean {
  if (--budget.left < 0) return false
  if (typeof value !== "object" || value === null) return true
  return Object.values(value).every((item) => fits(item, budget))
}
