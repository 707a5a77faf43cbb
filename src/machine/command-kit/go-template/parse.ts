import { goQuote } from "../../../core/api/go-text.ts"
import { unquote } from "../../../core/api/jsonpath/unquote.ts"
import { at, lex, type Piece, type Token } from "./lex.ts"
import type { Command, Part, Parts, Pipe, Source, Template, Term, TemplateError } from "./nodes.ts"
import { Float } from "./values.ts"

/**
 * Parses a file in Go's text/template syntax. Returns one template for each `define`, followed by one for the file
 * itself. https://pkg.go.dev/text/template
 */
export function parseGoTemplate(source: Source, isFunction: (name: string) => boolean): readonly Template[] {
  return new Parser(source, isFunction).templates()
}

interface List {
  readonly parts: Parts
  /** The action that ended the list: `{{end}}` or `{{else …}}`. Undefined if the file ended first. */
  readonly end: "end" | "else" | undefined
}

class Parser {
  readonly #source: Source
  readonly #isFunction: (name: string) => boolean
  readonly #defined: Template[] = []
  readonly #pieces: readonly Piece[]
  #next = 0
  #tokens: Token[] = []
  #end = 0
  #loops = 0
  /** The names of the variables in scope, innermost last. */
  #known: string[] = ["$"]

  constructor(source: Source, isFunction: (name: string) => boolean) {
    this.#source = source
    this.#isFunction = isFunction
    this.#pieces = lex(source)
  }

  templates(): readonly Template[] {
    const { parts, end } = this.#list()
    if (end !== undefined) throw this.#error(`unexpected {{${end}}}`)
    return [...this.#defined, { name: this.#source.name, source: this.#source, parts }]
  }

  #list(): List {
    const parts: Part[] = []
    while (this.#next < this.#pieces.length) {
      const piece = this.#pieces[this.#next++] as Piece
      if (piece.type === "text") parts.push(piece)
      else {
        this.#tokens = [...piece.tokens]
        this.#end = piece.end
        const word = this.#peek()
        if (word?.type === "word" && (word.text === "end" || word.text === "else")) {
          this.#take()
          if (word.text === "end") this.#expectEnd("end")
          return { parts, end: word.text }
        }
        if (word?.type === "word" && word.text === "define") {
          const name = this.#templateName("define clause").value
          this.#expectEnd("define clause")
          this.#define(name)
        } else parts.push(this.#action())
      }
    }
    return { parts, end: undefined }
  }

  #action(): Part {
    const word = this.#peek()
    if (!word) throw this.#error("missing value for command")
    if (word.type === "word") {
      if (word.text === "if" || word.text === "with" || word.text === "range") {
        this.#take()
        return this.#control(word.text)
      }
      if (word.text === "break" || word.text === "continue") {
        this.#take()
        this.#expectEnd(word.text)
        if (this.#loops === 0) throw this.#error(`{{${word.text}}} outside {{range}}`)
        return { type: "jump", to: word.text }
      }
      if (word.text === "template" || word.text === "block") return this.#invocation(word)
    }
    return { type: "action", pipe: this.#pipe("command") }
  }

  /** Takes a keyword and the quoted name after it. */
  #templateName(context: string): { readonly value: string; readonly at: number } {
    this.#take()
    this.#skipSpace()
    const token = this.#take()
    if (!token) throw this.#error(`unexpected "}}" in ${context}`)
    if (token.type !== "string") throw this.#unexpected(token, context)
    return { value: String(this.#quoted(token)), at: token.at }
  }

  /** Parses the body of a `define` or `block`, which cannot see variables from outside. */
  #define(name: string): void {
    const outer = { known: this.#known, loops: this.#loops }
    this.#known = ["$"]
    this.#loops = 0
    const { parts, end } = this.#list()
    if (end === undefined) throw this.#eof()
    if (end === "else") throw this.#error("unexpected {{else}} in define clause")
    this.#known = outer.known
    this.#loops = outer.loops
    this.#defined.push({ name, source: this.#source, parts })
  }

  /** Parses `{{template "name" data}}`, or `{{block "name" data}}`, which also defines the template that it calls. */
  #invocation(keyword: Token): Part {
    const context = `${keyword.text} clause`
    const name = this.#templateName(context)
    const pipe = this.#skipSpace().length > 0 ? this.#pipe(context) : undefined
    const place = { at: name.at, text: `{{${this.#source.text.slice(keyword.at, this.#end)}}}` }
    if (keyword.text === "block") this.#define(name.value)
    return { type: "template", name: name.value, pipe, place }
  }

  #control(type: "if" | "with" | "range"): Part {
    const outer = [...this.#known]
    const pipe = this.#pipe(type)
    if (type === "range") this.#loops++
    const then = this.#list()
    if (type === "range") this.#loops--
    const elseBody = then.end === "else" ? this.#otherwise(type) : []
    if (then.end === undefined) throw this.#eof()
    this.#known = outer
    return { type, pipe, body: then.parts, otherwise: elseBody }
  }

  /**
   * Parses what follows `{{else`. An `{{else if …}}` in an `if`, or an `{{else with …}}` in a `with`, shares the outer
   * `{{end}}`.
   */
  #otherwise(type: "if" | "with" | "range"): Parts {
    const [word] = this.#skipSpace()
    if (word?.type === "word" && word.text === type && type !== "range") {
      this.#take()
      return [this.#control(type)]
    }
    this.#expectEnd("else")
    const { parts, end } = this.#list()
    if (end === undefined) throw this.#eof()
    if (end === "else") throw this.#error("expected end; found {{else}}")
    return parts
  }

  #pipe(context: string, closing = ""): Pipe {
    const declared = this.#declared(context)
    const commands: Command[] = []
    for (;;) {
      const [first] = this.#skipSpace()
      if (!first || (closing !== "" && first.text === closing)) break
      commands.push(this.#command(context))
      const [sign] = this.#skipSpace()
      if (sign?.text !== "|") break
      this.#take()
    }
    if (closing !== "" && this.#take()?.text !== closing) throw this.#error("unclosed left paren")
    if (closing === "" && this.#tokens.length > 0) throw this.#unexpected(this.#tokens[0] as Token, context)
    if (commands.length === 0) throw this.#error(`missing value for ${context}`)
    this.#known.push(...(declared.assigns ? [] : declared.variables))
    return { ...declared, commands }
  }

  #declared(context: string): { readonly variables: readonly string[]; readonly assigns: boolean } {
    const words = this.#skipSpace().filter(({ type }) => type !== "space")
    const [first, second, third, fourth] = words
    const two = first?.type === "variable" && second?.text === "," && third?.type === "variable" && context === "range"
    const sign = two ? fourth : second
    if (first?.type !== "variable" || (sign?.text !== ":=" && sign?.text !== "="))
      return { variables: [], assigns: false }
    while (this.#take() !== sign);
    const variables = two ? [first.text, third.text] : [first.text]
    const assigns = sign.text === "="
    for (const name of assigns ? variables : []) this.#requireVariable(name)
    return { variables, assigns }
  }

  #command(context: string): Command {
    const words: Term[] = []
    const [first] = this.#skipSpace() as [Token]
    let end = first.at
    for (;;) {
      const [token] = this.#skipSpace()
      if (!token || token.text === "|" || token.text === ")") break
      words.push(this.#operand(context))
      end = this.#place()
      const next = this.#peek()
      if (next && next.type !== "space" && next.text !== "|" && next.text !== ")")
        throw this.#unexpected(next, "operand")
    }
    if (words.length === 0) throw this.#error(`missing value for ${context}`)
    return { words, place: { at: first.at, text: this.#source.text.slice(first.at, end) } }
  }

  /** Parses a term and any field accesses attached to it, as in `$x.a.b`. */
  #operand(context: string): Term {
    const token = this.#take() as Token
    const of = this.#term(token, context)
    const fields: string[] = []
    // For a chain such as `.a.b`, Go's errors report the position of `.b` and not of the start.
    let place = token.at
    for (let next = this.#peek(); next?.type === "field"; next = this.#peek()) {
      if (fields.length === 0) place = next.at
      fields.push(next.text.slice(1))
      this.#take()
    }
    if (fields.length === 0) return of
    if (of.type === "constant") throw this.#error(`unexpected . after term ${goQuote(token.text)}`)
    const text = this.#source.text.slice(token.at, this.#place())
    return of.type === "fields" && token.type === "field"
      ? { ...of, fields: [...of.fields, ...fields], place: { at: place, text } }
      : { type: "fields", of: of.type === "dot" ? undefined : of, fields, place: { at: place, text } }
  }

  #term(token: Token, context: string): Term {
    switch (token.type) {
      case "dot":
        return { type: "dot" }
      case "field":
        return { type: "fields", of: undefined, fields: [token.text.slice(1)], place: token }
      case "variable":
        this.#requireVariable(token.text)
        return { type: "variable", name: token.text }
      case "word":
        return this.#word(token)
      case "number":
        return { type: "constant", value: numberOf(token.text.replaceAll("_", "")) }
      case "string":
      case "character":
        return { type: "constant", value: this.#quoted(token) }
      default:
        if (token.text === "(") return { type: "pipe", pipe: this.#pipe("parenthesized pipeline", ")") }
        throw this.#unexpected(token, context)
    }
  }

  #word({ text, at: place }: Token): Term {
    if (text === "true" || text === "false") return { type: "constant", value: text === "true" }
    if (text === "nil") return { type: "constant", value: null }
    if (text !== "and" && text !== "or" && !this.#isFunction(text))
      throw this.#error(`function ${goQuote(text)} not defined`)
    return { type: "function", name: text, place: { at: place, text } }
  }

  #quoted({ type, text }: Token): string | number {
    if (text.startsWith("`")) return text.slice(1, -1)
    const value = unquote(text)
    if (value === undefined) throw this.#error("invalid syntax")
    return type === "string" ? value : (value.codePointAt(0) ?? 0)
  }

  #requireVariable(name: string): void {
    if (!this.#known.includes(name)) throw this.#error(`undefined variable ${goQuote(name)}`)
  }

  #peek(): Token | undefined {
    return this.#tokens[0]
  }

  #skipSpace(): readonly Token[] {
    while (this.#tokens[0]?.type === "space") this.#tokens.shift()
    return this.#tokens
  }

  #take(): Token | undefined {
    return this.#tokens.shift()
  }

  #place(): number {
    return this.#tokens[0]?.at ?? this.#end
  }

  #expectEnd(context: string): void {
    const [token] = this.#skipSpace()
    if (token) throw this.#unexpected(token, context)
  }

  #unexpected({ text }: Token, context: string): TemplateError {
    return this.#error(`unexpected ${/^[(){}]/.test(text) ? goQuote(text) : `<${text}>`} in ${context}`)
  }

  #error(why: string): TemplateError {
    return at(this.#source, this.#end, why)
  }

  #eof(): TemplateError {
    return at(this.#source, this.#source.text.length, "unexpected EOF")
  }
}

/** Exact, which `**` need not be. Beyond this exponent a float is zero or infinite. */
function twoTo(exponent: number): number {
  const power = Number(1n << BigInt(Math.min(Math.abs(exponent), 1_100)))
  return exponent < 0 ? 1 / power : power
}

function numberOf(literal: string): number | Float {
  if (/^[-+]/.test(literal)) {
    const [size, sign] = [numberOf(literal.slice(1)), literal.startsWith("-") ? -1 : 1]
    return size instanceof Float ? new Float(sign * size.value) : sign * size || 0
  }
  const [, whole, fraction = "", exponent] = /^0x([\da-f]+)\.?([\da-f]*)p(.*)$/i.exec(literal) ?? []
  if (whole) return new Float(Number.parseInt(whole + fraction, 16) * twoTo(Number(exponent) - 4 * fraction.length))
  if (/^0[0-7]+$/.test(literal)) return Number.parseInt(literal, 8)
  return /^[^xX]*[.eE]/.test(literal) ? new Float(Number(literal)) : Number(literal)
}
