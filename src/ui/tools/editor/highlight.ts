/**
 * A part of a line. `type` determines its colour: "word" is a boolean or null, "mark" is punctuation or white space,
 * and "text" is any other string.
 */
export interface Token {
  readonly type: "key" | "text" | "number" | "word" | "mark" | "comment"
  readonly text: string
}

/**
 * Splits YAML into tokens for highlighting: one list per line, which concatenates to that line. It accepts any text and
 * does not validate.
 */
export function highlight(text: string): readonly (readonly Token[])[] {
  let block: number | undefined
  return text.split("\n").map((line) => {
    const indent = line.length - line.trimStart().length
    if (block !== undefined && (line.trim() === "" || indent > block))
      return line === "" ? [] : [{ type: "text", text: line }]
    block = opensBlock(line)
    return tokenizeLine(line)
  })
}

/**
 * If a line starts a block scalar (`key: |`), returns the column of the key or list dash that the scalar belongs to.
 * Lines indented further are part of the scalar.
 */
function opensBlock(line: string): number | undefined {
  const [, lead = "", dashes = "", key = ""] =
    /^(\s*)((?:- +)*)(\S[^#]*?:)?\s*[|>][-+\d]{0,2}\s*(?:\s#.*)?$/.exec(line) ?? []
  if (dashes === "" && key === "") return undefined
  return key === "" ? lead.length + dashes.trimEnd().length - 1 : lead.length + dashes.length
}

const separator = /^(---|\.\.\.)(\s|$)/
const lead = /^\s*(?:- +|-$)*/
const keyed = /^("(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s#&*!|>'"{[\]},:-][^#{[]*?|-[^\s#][^#]*?)(:)(?=\s|$)/

function tokenizeLine(line: string): Token[] {
  if (separator.test(line)) return [{ type: "mark", text: line.slice(0, 3) }, ...rest(line.slice(3))]
  const start = lead.exec(line)?.[0] ?? ""
  const body = line.slice(start.length)
  const [whole = "", key = "", colon = ""] = keyed.exec(body) ?? []
  const found: Token[] = start === "" ? [] : [{ type: "mark", text: start }]
  if (whole !== "") found.push({ type: "key", text: key }, { type: "mark", text: colon })
  return [...found, ...rest(body.slice(whole.length))]
}

const value = /^(\s*)("(?:[^"\\]|\\.)*"?|'(?:[^']|'')*'?|.*?)(\s*)((?:(?<=\s)|^)#.*)?$/

/** Tokenizes the text after a key: a value and an optional comment. */
function rest(text: string): Token[] {
  if (text === "") return []
  const [, before = "", scalar = "", after = "", comment = ""] = value.exec(text) ?? ["", "", text]
  const found: Token[] = [
    { type: "mark", text: before },
    { type: typeOf(scalar), text: scalar },
    { type: "mark", text: after },
    { type: "comment", text: comment },
  ]
  return found.filter((piece) => piece.text !== "")
}

function typeOf(scalar: string): Token["type"] {
  if (/^[-+]?(\d[\d_]*)?\.?\d+([eE][-+]?\d+)?$/.test(scalar)) return "number"
  if (/^(true|false|yes|no|on|off|null|~)$/i.test(scalar)) return "word"
  return /^([|>][-+\d]{0,2}|[&*!]\S*|[[\]{}, ]*)$/.test(scalar) ? "mark" : "text"
}
