import { unquote } from "./unquote.ts"
import { JsonPathError, type Step, type Steps, type Template } from "./nodes.ts"

/**
 * Parses a kubectl JSONPath template. Upstream: client-go's util/jsonpath.
 * https://kubernetes.io/docs/reference/kubectl/jsonpath/
 */
export function parseTemplate(text: string): Template {
  const blocks: Step[][] = []
  for (let at = 0; at < text.length;) {
    const brace = text.indexOf("{", at)
    const end = brace < 0 ? text.length : brace
    if (end > at) blocks.push([{ type: "text", text: text.slice(at, end) }])
    if (brace < 0) break
    const reader = new Reader(text, brace + 1)
    blocks.push(reader.action())
    at = reader.position
  }
  return blocks
}

/** Parses an expression that is given without its braces. */
const stepsOf = (text: string): Steps => parseTemplate(`{${text}}`)[0] ?? []

const isSpace = (character: string): boolean => character === " " || character === "\t"
const isLineEnd = (character: string): boolean => character === "\n" || character === "\r"
const isWord = (character: string): boolean => /^[\p{L}\p{Nd}_]$/u.test(character)
/** Whether a character terminates a name. "" stands for the end of the text. */
const endsName = (character: string): boolean =>
  character === "" || isSpace(character) || isLineEnd(character) || ".,[]$@{}".includes(character)

const keyPattern = /^'([^']*)'$/
const slicePattern = /^(-?\d*)(:-?\d*)?(:-?\d*)?$/
const filterPattern = /^([^!<>=]+)([!<>=]+)(.+?)$/

/** Parses one expression, up to its closing brace. */
class Reader {
  position: number
  readonly #text: string
  readonly #steps: Step[] = []

  constructor(text: string, from: number) {
    this.#text = text
    this.position = from
  }

  action(): Step[] {
    while (!this.#reads("}")) this.#step()
    return this.#steps
  }

  #step(): void {
    if (this.#reads("[?(")) return this.#filter()
    if (this.#reads("..")) return this.#recursive()
    const character = this.#next()
    if (character === "" || isLineEnd(character)) throw new JsonPathError("unclosed action")
    if (character === " " || character === "@" || character === "$") return
    if (character === "[") return this.#array()
    if (character === '"' || character === "'") return this.#quote(character)
    if (character === ".") return this.#field()
    this.position -= character.length
    if (/^[-+\p{Nd}]$/u.test(character)) return this.#number()
    if (isWord(character)) return this.#word()
    const code = (character.codePointAt(0) as number).toString(16).toUpperCase().padStart(4, "0")
    throw new JsonPathError(`unrecognized character in action: U+${code} '${character}'`)
  }

  #recursive(): void {
    if (this.#steps.at(-1)?.type === "recursive") throw new JsonPathError("invalid multiple recursive descent")
    this.#steps.push({ type: "recursive" })
    if (isWord(this.#peek())) this.#field()
  }

  #field(): void {
    const from = this.position
    while (!endsName(this.#peek())) if (this.#next() === "\\") this.#next()
    const name = this.#text.slice(from, this.position)
    this.#steps.push(name === "*" ? { type: "wildcard" } : { type: "field", name: name.replaceAll("\\", "") })
  }

  #word(): void {
    const from = this.position
    while (!endsName(this.#peek())) this.#next()
    const word = this.#text.slice(from, this.position)
    this.#steps.push(
      word === "true" || word === "false"
        ? { type: "constant", value: word === "true", float: false }
        : { type: "word", word },
    )
  }

  #number(): void {
    const [text = ""] = /^[-+]?[.\d]*/.exec(this.#text.slice(this.position)) ?? []
    this.position += text.length
    if (!/^[-+]?(\d+\.?\d*|\.\d+)$/.test(text)) throw new JsonPathError(`cannot parse number ${text}`)
    this.#steps.push({ type: "constant", value: Number(text), float: text.includes(".") })
  }

  #quote(mark: string): void {
    const from = this.position - 1
    for (
      let character = this.#next();
      character !== mark || this.#text[this.position - 2] === "\\";
      character = this.#next()
    ) {
      if (character === "" || character === "\n") throw new JsonPathError("unterminated quoted string")
    }
    const quoted = this.#text.slice(from, this.position)
    const text = unquote(quoted)
    if (text === undefined) throw new JsonPathError(`unquote string ${quoted} error invalid syntax`)
    this.#steps.push({ type: "text", text })
  }

  #array(): void {
    const from = this.position
    for (let character = this.#next(); character !== "]"; character = this.#next()) {
      if (character === "" || character === "\n") throw new JsonPathError("unterminated array")
    }
    const inner = this.#text.slice(from, this.position - 1)
    const members = inner.split(",")
    const [, key] = keyPattern.exec(inner) ?? []
    if (members.length > 1)
      this.#steps.push({
        type: "union",
        members: members.map((member) => stepsOf(`[${member.replace(/^ +| +$/g, "")}]`)),
      })
    else if (key !== undefined) this.#steps.push(...stepsOf(`.${key}`))
    else this.#steps.push(sliceOf(inner === "*" ? ":" : inner))
  }

  #filter(): void {
    const from = this.position
    let quote = ""
    let closed = false
    for (let character = this.#next(); character !== ")" || (quote !== "" && !closed); character = this.#next()) {
      if (character === "" || character === "\n") throw new JsonPathError("unterminated filter")
      if (quote === "" && (character === '"' || character === "'")) quote = character
      else if (character === quote && quote !== "" && this.#text[this.position - 2] !== "\\") closed = true
    }
    const inner = this.#text.slice(from, this.position - 1)
    if (!this.#reads("]")) throw new JsonPathError("unclosed array expect ]")
    const [, left = inner, operator = "exists", right] = filterPattern.exec(inner) ?? []
    this.#steps.push({
      type: "filter",
      left: stepsOf(left),
      operator,
      right: right === undefined ? [] : stepsOf(right),
    })
  }

  #reads(text: string): boolean {
    const isNext = this.#text.startsWith(text, this.position)
    if (isNext) this.position += text.length
    return isNext
  }

  #peek(): string {
    const code = this.#text.codePointAt(this.position)
    return code === undefined ? "" : String.fromCodePoint(code)
  }

  #next(): string {
    const character = this.#peek()
    this.position += character.length
    return character
  }
}

function sliceOf(inner: string): Step {
  const found = slicePattern.exec(inner)
  if (!found) throw new JsonPathError(`invalid array index ${inner}`)
  const [, first = "", second, third] = found
  const from = indexOf(first)
  // A colon without a number leaves that end open. Without a colon it is a single index.
  return {
    type: "slice",
    from,
    to: second === undefined ? (from ?? 0) + 1 : indexOf(second.slice(1)),
    single: second === undefined,
    step: third === undefined ? undefined : indexOf(third.slice(1)),
  }
}

function indexOf(text: string): number | undefined {
  if (text === "") return undefined
  if (text === "-") throw new JsonPathError("array index - is not a number")
  return Number(text)
}
