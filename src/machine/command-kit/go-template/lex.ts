import { TemplateError, type Source } from "./nodes.ts"

/** A piece of a template: literal text, or the tokens of an action. `at` is a token's offset. */
export type Piece =
  | { readonly type: "text"; readonly text: string }
  /** `end` is the offset just after the action's last token. */
  | { readonly type: "action"; readonly tokens: readonly Token[]; readonly end: number }

export interface Token {
  readonly type: "field" | "dot" | "variable" | "word" | "string" | "number" | "character" | "sign" | "space"
  readonly text: string
  readonly at: number
}

const blank = /[ \t\r\n]/

/** Splits a template into text and actions. `{{-` and `-}}` trim the adjacent whitespace. */
export function lex(source: Source): readonly Piece[] {
  const template = source.text
  const found: Piece[] = []
  let trimsNext = false
  for (let at = 0; at < template.length;) {
    const brace = template.indexOf("{{", at)
    const text = template.slice(at, brace < 0 ? template.length : brace)
    const trims = brace >= 0 && template[brace + 2] === "-" && blank.test(template[brace + 3] ?? "")
    const shown = trimmed(text, trimsNext, trims)
    if (shown !== "") found.push({ type: "text", text: shown })
    if (brace < 0) break
    const action = readAction(source, brace + (trims ? 3 : 2))
    if (action.tokens) found.push(actionOf(action.tokens))
    trimsNext = action.trims
    at = action.end
  }
  return found
}

const trimmed = (text: string, start: boolean, end: boolean): string => {
  const from = start ? text.replace(/^[ \t\r\n]+/, "") : text
  return end ? from.replace(/[ \t\r\n]+$/, "") : from
}

/** Builds an action, dropping leading and trailing whitespace tokens. */
function actionOf(tokens: readonly Token[]): Piece {
  const [first, last] = [
    tokens.findIndex(({ type }) => type !== "space"),
    tokens.findLastIndex(({ type }) => type !== "space"),
  ]
  const { at: place = 0, text = "" } = tokens[last] ?? {}
  return { type: "action", tokens: first < 0 ? [] : tokens.slice(first, last + 1), end: place + text.length }
}

interface Action {
  /** The action's tokens, or undefined if the action is a template comment. */
  readonly tokens: readonly Token[] | undefined
  readonly end: number
  readonly trims: boolean
}

function readAction(source: Source, from: number): Action {
  const template = source.text
  const start = from + (/^[ \t\r\n]*/.exec(template.slice(from))?.[0].length ?? 0)
  if (template.startsWith("/*", start)) return readComment(source, start)
  const tokens: Token[] = []
  for (let at = from; ;) {
    const close = /^([ \t\r\n]+-)?\}\}/.exec(template.slice(at))
    if (close) return { tokens, end: at + close[0].length, trims: close[1] !== undefined }
    const token = tokenAt(source, at)
    tokens.push(token)
    at += token.text.length
  }
}

function readComment(source: Source, start: number): Action {
  const template = source.text
  const stop = template.indexOf("*/", start)
  if (stop < 0) throw at(source, start, "unclosed comment")
  const close = /^([ \t\r\n]+-)?\}\}/.exec(template.slice(stop + 2))
  if (!close) throw at(source, start, "comment ends before closing delimiter")
  return { tokens: undefined, end: stop + 2 + close[0].length, trims: close[1] !== undefined }
}

const patterns: readonly (readonly [Token["type"], RegExp])[] = [
  ["space", /^[ \t\r\n]+/],
  ["string", /^"(?:[^"\\\n]|\\[^\n])*"|^`[^`]*`/],
  ["character", /^'(?:[^'\\\n]|\\[^\n])+'/],
  [
    "number",
    /^[-+]?(?:0[xX][\da-fA-F_]+(?:(?:\.[\da-fA-F_]*)?[pP][-+]?\d+)?|0[oO][0-7_]+|0[bB][01_]+|(?:\d[\d_]*\.?[\d_]*|\.\d[\d_]*)(?:[eE][-+]?\d+)?)/,
  ],
  ["field", /^\.[\p{L}_][\p{L}\p{Nd}_]*/u],
  ["dot", /^\./],
  ["variable", /^\$[\p{L}\p{Nd}_]*/u],
  ["word", /^[\p{L}_][\p{L}\p{Nd}_]*/u],
  ["sign", /^(?::=|[=|,()])/],
]

function tokenAt(source: Source, place: number): Token {
  const template = source.text
  const rest = template.slice(place)
  if (rest === "") throw at(source, place, "unclosed action")
  for (const [type, pattern] of patterns) {
    const [text] = pattern.exec(rest) ?? []
    if (text !== undefined) return { type, text, at: place }
  }
  if (rest.startsWith('"')) throw at(source, place, "unterminated quoted string")
  if (rest.startsWith("`")) throw at(source, place, "unterminated raw quoted string")
  if (rest.startsWith("'")) throw at(source, place, "unterminated character constant")
  const code = rest.codePointAt(0) as number
  throw at(
    source,
    place,
    `unrecognized character in action: U+${code.toString(16).toUpperCase().padStart(4, "0")} '${String.fromCodePoint(code)}'`,
  )
}

/** A syntax error in a template, with its line number. */
export const at = ({ name, text }: Source, place: number, why: string): TemplateError =>
  new TemplateError(`template: ${name}:${text.slice(0, place).split("\n").length}: ${why}`)
