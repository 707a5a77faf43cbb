import { check } from "../../cel/check.ts"
import { ExpressionError, parse, type Node } from "../../cel/syntax.ts"
import { nameOf, type RecordType, type Type } from "../../cel/types.ts"
import { kubernetesLibrary } from "./library.ts"
import { isSingleSchema, type Schema } from "../custom-resources/structural-schema.ts"

/** The type of each variable: a type name, "dyn" if unknown, or a schema. */
export type Names = Readonly<Record<string, string | { readonly schema: Schema }>>

export type Checked = { readonly error: string } | { readonly type: string }

/**
 * Returns the type of an expression, or the error that a real server's compiler reports. Only common mistakes are
 * detected: some syntax errors, undeclared names and fields, and mismatched types. Anything else is accepted.
 */
export function checkExpression(text: string, names: Names): Checked {
  const syntaxErrors: string[] = []
  const node = read(text, (at, why) => syntaxErrors.push(formatError(text, at, why)))
  if (!node) return syntaxErrors.length === 0 ? checkPunctuation(text) : { error: syntaxErrors.join("\n") }
  const variables = Object.fromEntries(
    Object.entries(names).map(([name, type]) => [name, typeof type === "string" ? type : typeOf(type.schema)]),
  )
  const { type, errors } = check(text, node, { variables, library: kubernetesLibrary })
  if (errors.length === 0) return { type: nameOf(type) }
  return { error: errors.map(({ at, message }) => formatError(text, at, message)).join("\n") }
}

const literals =
  /[rR]?"""[^]*?"""|[rR]?'''[^]*?'''|[rR]"[^"]*"|[rR]'[^']*'|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`/g
const binaryOperator = String.raw`&&|\|\||[=!<>]=|[+*/%<>]`
const missingOperand = new RegExp(String.raw`(?:^|(?:${binaryOperator})(?!=))\s*(${binaryOperator}|[)\]])`)

/**
 * For an expression that Orrery's CEL parser cannot read, detects punctuation that a real server would certainly reject
 * too. Anything else is accepted.
 */
function checkPunctuation(text: string): Checked {
  const bare = text.replaceAll(literals, (literal) => "x".repeat(literal.length))
  if (bare.includes("//")) return { type: "dyn" }
  const refused = (at: number, why: string): Checked => ({ error: formatError(text, at, `Syntax error: ${why}`) })
  const dots = bare.indexOf("..")
  if (dots >= 0) return refused(dots + 1, "no viable alternative at input '..'")
  const missing = missingOperand.exec(bare)
  if (!missing) return { type: "dyn" }
  const [whole, token = ""] = missing
  const at = missing.index + whole.length - token.length
  const isExtra = /^\s*[\w[{(.!-]/.test(bare.slice(at + token.length))
  return refused(at, `${isExtra ? "extraneous" : "mismatched"} input '${token}' expecting ${operands}`)
}

/** Formats an error with its position, as cel-go does. */
function formatError(text: string, at: number, why: string): string {
  const before = text.slice(0, at).split("\n")
  const column = before.at(-1)?.length ?? 0
  return `ERROR: <input>:${before.length}:${column + 1}: ${why}\n | ${text.split("\n")[before.length - 1]}\n | ${".".repeat(column)}^`
}

const closing: Readonly<Record<string, string>> = { "(": ")", "[": "]", "{": "}" }

/** The character that would close the innermost bracket left open. */
function unclosed(text: string): string | undefined {
  const open: string[] = []
  for (const [sign] of text.replaceAll(/"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'/g, "").matchAll(/[()[\]{}]/g)) {
    const close = closing[sign]
    if (close) open.push(close)
    else open.pop()
  }
  return open.at(-1)
}

const operands =
  "{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}"

/**
 * Parses an expression, or returns undefined. Syntax errors go to `report`, unless a real server might accept the text.
 */
function read(text: string, report: (at: number, why: string) => unknown): Node | undefined {
  try {
    return parse(text)
  } catch (error) {
    if (!(error instanceof ExpressionError)) throw error
    const { at } = error
    const rest = text.slice(at)
    const missing = rest === "" ? unclosed(text) : undefined
    const [odd] = /^(?:[A-Za-z_]\w*|"[^"]*"|'[^']*')/.exec(rest) ?? []
    if (missing) report(at, `Syntax error: missing '${missing}' at '<EOF>'`)
    else if (rest === "") report(at, `Syntax error: mismatched input '<EOF>' expecting ${operands}`)
    else if (/^(?:"[^"]*|'[^']*)$/.test(rest)) {
      report(at, `Syntax error: token recognition error at: '${rest}'`)
      if (!parses(text.slice(0, at)))
        report(text.length, `Syntax error: mismatched input '<EOF>' expecting ${operands}`)
    } else if (/^=[^=]/.test(rest)) report(at, `Syntax error: token recognition error at: '${rest.slice(0, 2)}'`)
    else if (odd !== undefined && /\s$/.test(text.slice(0, at)) && parses(text.slice(0, at)))
      report(at, `Syntax error: ${odd === rest.trimEnd() ? "extraneous" : "mismatched"} input '${odd}' expecting <EOF>`)
    return undefined
  }
}

function parses(text: string): boolean {
  try {
    parse(text)
    return true
  } catch {
    return false
  }
}

const ofSchemas: Readonly<Record<string, Type>> = {
  string: "string",
  integer: "int",
  number: "double",
  boolean: "bool",
}
const ofFormats: Readonly<Record<string, Type>> = {
  byte: "bytes",
  date: "timestamp",
  "date-time": "timestamp",
  datetime: "timestamp",
  duration: "duration",
}

function typeOf(schema: Schema): Type {
  const {
    type = "",
    format = "",
    items,
    properties,
    additionalProperties: others,
    "x-kubernetes-int-or-string": isIntOrString,
  } = schema
  if (isIntOrString) return "dyn"
  if (type === "array") return { list: isSingleSchema(items) ? typeOf(items) : "dyn" }
  if (type === "object" || properties)
    return isSingleSchema(others) ? { map: ["string", typeOf(others)] } : properties ? recordOf(schema) : "dyn"
  return (type === "string" && Object.hasOwn(ofFormats, format) ? ofFormats[format] : ofSchemas[type]) ?? "dyn"
}

function recordOf(schema: Schema): RecordType {
  const implicit = schema["x-kubernetes-embedded-resource"]
    ? { apiVersion: "dyn", kind: "dyn", metadata: "dyn" }
    : undefined
  const declared = Object.entries(schema.properties ?? {}).map(([name, property]) => [name, typeOf(property)] as const)
  return {
    name: "object",
    fields: { ...implicit, ...Object.fromEntries(declared) },
    open: schema["x-kubernetes-preserve-unknown-fields"] === true,
  }
}
