/** A node of the syntax tree. `at` is its zero-based offset in the source. */
export type Node = { readonly at: number } & (
  | { readonly type: "value"; readonly value: string | number | boolean | null; readonly whole: boolean }
  | { readonly type: "name"; readonly name: string }
  // On "field" and "index" nodes, `optional` stands for "a.?b" and "a[?b]", which yield an empty optional if the field
  // or index is absent.
  | { readonly type: "field"; readonly of: Node; readonly field: string; readonly optional?: true }
  | { readonly type: "index"; readonly of: Node; readonly index: Node; readonly optional?: true }
  | { readonly type: "call"; readonly name: string; readonly on: Node | undefined; readonly args: readonly Node[] }
  // A "list" node can hold "optional" nodes, as in "[?a]". Such an item is omitted if it is an empty optional.
  | { readonly type: "list"; readonly items: readonly Node[] }
  | { readonly type: "optional"; readonly of: Node }
  // On a "map" node, `message` is set if the literal constructs an object, as in `Object.spec{replicas: 1}`. It holds
  // the type name, and the keys are then field names.
  | { readonly type: "map"; readonly entries: readonly (readonly [Node, Node])[]; readonly message?: string }
  | { readonly type: "choice"; readonly condition: Node; readonly yes: Node; readonly no: Node }
  | { readonly type: "both" | "either"; readonly left: Node; readonly right: Node }
  | { readonly type: "not" | "minus"; readonly of: Node }
  | { readonly type: "operator"; readonly operator: Operator; readonly left: Node; readonly right: Node }
)

export type Operator = (typeof levels)[number][number]

/** An error in an expression, with its zero-based offset in the source. */
export class ExpressionError extends Error {
  readonly at: number

  constructor(message: string, at: number) {
    super(message)
    this.at = at
  }
}

/** Binary operators grouped by precedence, lowest first. */
const levels = [
  ["==", "!=", "<=", ">=", "<", ">", "in"],
  ["+", "-"],
  ["*", "/", "%"],
] as const

const charactersMax = 3_000
export const nodesMax = 500
const depthMax = 40

interface Token {
  readonly type: "number" | "string" | "name" | "mark" | "end"
  readonly text: string
  readonly at: number
}

const tokenPattern =
  /\s+|\/\/[^\n]*|(\d+\.\d+(?:[eE][+-]?\d+)?|\d+[eE][+-]?\d+|0x[0-9a-fA-F]+|\d+)|([bBrR]{0,2}(?:"""[^]*?"""|'''[^]*?'''|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'))|([A-Za-z_]\w*)|(&&|\|\||[=!<>]=|[-+*/%<>!?:.,()[\]{}])/y

function tokensOf(text: string): readonly Token[] {
  if (text.length > charactersMax)
    throw new ExpressionError(`an expression has at most ${charactersMax} characters`, charactersMax)
  const tokens: Token[] = []
  tokenPattern.lastIndex = 0
  while (tokenPattern.lastIndex < text.length) {
    const at = tokenPattern.lastIndex
    const found = tokenPattern.exec(text)
    if (!found) throw new ExpressionError(`${text.slice(at, at + 1)} is not expected here`, at)
    const [, number, string, name, mark] = found
    if (number !== undefined) tokens.push({ type: "number", text: number, at })
    else if (string !== undefined) tokens.push({ type: "string", text: string, at })
    else if (name !== undefined) tokens.push({ type: "name", text: name, at })
    else if (mark !== undefined) tokens.push({ type: "mark", text: mark, at })
  }
  return [...tokens, { type: "end", text: "the end", at: text.length }]
}

/** Parses a Common Expression Language (CEL) expression. Throws an {@link ExpressionError} if it is invalid. */
export function parse(text: string): Node {
  return new Parser(tokensOf(text)).whole()
}

class Parser {
  readonly #tokens: readonly Token[]
  #next = 0
  #nodes = 0
  #depth = 0

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens
  }

  whole(): Node {
    const node = this.#expression()
    if (this.#token.type !== "end") throw this.#unexpected()
    return node
  }

  get #token(): Token {
    return this.#tokens[this.#next] ?? { type: "end", text: "the end", at: 0 }
  }

  #unexpected(): ExpressionError {
    return new ExpressionError(`${this.#token.text} is not expected here`, this.#token.at)
  }

  /** Consumes the next token if it is one of these operators or keywords. */
  #take<T extends string>(...texts: readonly T[]): T | undefined {
    const { type, text } = this.#token
    const found = type === "mark" || text === "in" ? texts.find((each) => each === text) : undefined
    if (found !== undefined) this.#next++
    return found
  }

  #expect(text: string): void {
    if (this.#take(text) === undefined)
      throw new ExpressionError(`${text} is missing before ${this.#token.text}`, this.#token.at)
  }

  #counted(node: Node): Node {
    if (++this.#nodes > nodesMax) throw new ExpressionError(`an expression has at most ${nodesMax} parts`, node.at)
    return node
  }

  #expression(): Node {
    if (++this.#depth > depthMax)
      throw new ExpressionError(`an expression is nested at most ${depthMax} deep`, this.#token.at)
    let node = this.#either()
    const { at } = this.#token
    if (this.#take("?")) {
      const yes = this.#expression()
      this.#expect(":")
      node = this.#counted({ type: "choice", condition: node, yes, no: this.#expression(), at })
    }
    this.#depth--
    return node
  }

  #either(): Node {
    let left = this.#both()
    for (let { at } = this.#token; this.#take("||"); { at } = this.#token)
      left = this.#counted({ type: "either", left, right: this.#both(), at })
    return left
  }

  #both(): Node {
    let left = this.#level(0)
    for (let { at } = this.#token; this.#take("&&"); { at } = this.#token)
      left = this.#counted({ type: "both", left, right: this.#level(0), at })
    return left
  }

  #level(level: number): Node {
    const operators: readonly Operator[] | undefined = levels[level]
    if (!operators) return this.#unary()
    let left = this.#level(level + 1)
    for (;;) {
      const { at } = this.#token
      const operator = this.#take(...operators)
      if (!operator) return left
      left = this.#counted({ type: "operator", operator, left, right: this.#level(level + 1), at })
    }
  }

  #unary(): Node {
    const { at } = this.#token
    const mark = this.#take("!", "-")
    if (!mark) return this.#member()
    if (++this.#depth > depthMax) throw new ExpressionError(`an expression is nested at most ${depthMax} deep`, at)
    const node = this.#counted({ type: mark === "!" ? "not" : "minus", of: this.#unary(), at })
    this.#depth--
    return node
  }

  #member(): Node {
    let node = this.#primary()
    for (;;) {
      const { at } = this.#token
      if (this.#take("[")) {
        const optional = this.#take("?") ? { optional: true as const } : {}
        node = this.#counted({ type: "index", of: node, index: this.#expression(), at, ...optional })
        this.#expect("]")
      } else if (this.#take(".")) {
        if (this.#take("?")) {
          node = this.#counted({ type: "field", of: node, field: this.#name(), at: at + 1, optional: true })
          continue
        }
        const field = this.#name()
        node = this.#counted(
          this.#take("(")
            ? { type: "call", name: field, on: node, args: this.#list(")"), at: at + 1 }
            : { type: "field", of: node, field, at: at + 1 },
        )
      } else {
        const message = messageName(node)
        if (message === undefined || !this.#take("{")) return node
        node = this.#counted({ type: "map", entries: this.#entries(() => this.#fieldName()), message, at })
      }
    }
  }

  #name(): string {
    const { type, text } = this.#token
    if (type !== "name") throw this.#unexpected()
    this.#next++
    return text
  }

  #fieldName(): Node {
    const { at } = this.#token
    return { type: "value", value: this.#name(), whole: false, at }
  }

  #primary(): Node {
    const { type, text, at } = this.#token
    if (type === "number" || type === "string") {
      this.#next++
      const node = this.#counted({
        type: "value",
        value: type === "number" ? Number(text) : unquoted(text, at),
        whole: !/^\d+(\.|e)/i.test(text),
        at,
      })
      return type === "string" && /^r?b/i.test(text)
        ? this.#counted({ type: "call", name: "bytes", on: undefined, args: [node], at })
        : node
    }
    if (this.#take("(")) {
      const node = this.#expression()
      this.#expect(")")
      return node
    }
    if (this.#take("[")) return this.#counted({ type: "list", items: this.#list("]"), at })
    if (this.#take("{")) return this.#counted({ type: "map", entries: this.#entries(), at })
    const name = this.#name()
    if (Object.hasOwn(words, name))
      return this.#counted({ type: "value", value: words[name as keyof typeof words], whole: false, at })
    return this.#counted(
      this.#take("(") ? { type: "call", name, on: undefined, args: this.#list(")"), at } : { type: "name", name, at },
    )
  }

  #list(end: string): readonly Node[] {
    const items: Node[] = []
    while (!this.#take(end)) {
      if (items.length > 0) this.#expect(",")
      if (items.length > 0 && end === "]" && this.#take(end)) break
      const { at } = this.#token
      items.push(this.#take("?") ? this.#counted({ type: "optional", of: this.#expression(), at }) : this.#expression())
    }
    return items
  }

  #entries(readKey = (): Node => this.#expression()): readonly (readonly [Node, Node])[] {
    const entries: (readonly [Node, Node])[] = []
    while (!this.#take("}")) {
      if (entries.length > 0) this.#expect(",")
      if (entries.length > 0 && this.#take("}")) break
      const key = readKey()
      this.#expect(":")
      entries.push([key, this.#expression()])
    }
    return entries
  }
}

/**
 * If the node names a type that mutating admission policies can construct, such as `Object.spec` or `JSONPatch`,
 * returns that name.
 */
function messageName(node: Node): string | undefined {
  if (node.type === "name") return node.name === "Object" || node.name === "JSONPatch" ? node.name : undefined
  const outer = node.type === "field" ? messageName(node.of) : undefined
  return outer && node.type === "field" ? `${outer}.${node.field}` : undefined
}

const words = { true: true, false: false, null: null }

const escapes: Readonly<Record<string, string>> = {
  n: "\n",
  t: "\t",
  r: "\r",
  "\\": "\\",
  "'": "'",
  '"': '"',
  "`": "`",
  "?": "?",
}

function unquoted(text: string, at: number): string {
  const [prefix = "", quotes = ""] = /^[bBrR]*("""|'''|["'])/.exec(text) ?? []
  const plain = text.slice(prefix.length, -quotes.length)
  if (/^b?r/i.test(text)) return plain
  return plain.replaceAll(
    /\\(?:(u[0-9a-fA-F]{4}|x[0-9a-fA-F]{2})|(.))/g,
    (whole, code: string | undefined, letter: string) => {
      if (code !== undefined) return String.fromCharCode(Number.parseInt(code.slice(1), 16))
      const unescaped = escapes[letter]
      if (unescaped === undefined) throw new ExpressionError(`${whole} stands for nothing`, at)
      return unescaped
    },
  )
}
