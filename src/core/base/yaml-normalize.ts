/** A document rewritten as YAML 1.2. Every line keeps its number. */
export interface NormalizedYaml {
  readonly text: string
  /** Maps an offset in `text` back to the document as it was written. */
  readonly sourceOffset: (offset: number) => number
}

/**
 * Kubernetes reads YAML with go-yaml, which accepts more than YAML 1.2 and the JavaScript parsers do. This rewrites
 * the differences without changing any value:
 *
 * - lines inside brackets or quotes may have any indentation;
 * - a comment needs no space after a quote, a bracket or a block scalar's header;
 * - inside brackets, a lone `-` and a word that ends in `:` are strings, as in `[wget, -O, -]`;
 * - a block scalar's header may be on its own line, directly under its key;
 * - `\'` is an escape in double quotes.
 *
 * A bracket or quote that is never closed is left alone, so the parser reports it near where it was opened.
 */
export function normalizeYaml(document: string): NormalizedYaml {
  const source = withNewlines(document)
  const edits = new Scanner(source).scan()
  let text = ""
  let copied = 0
  for (const { at, remove, insert } of edits) {
    text += source.slice(copied, at) + insert
    copied = at + remove
  }
  return { text: text + source.slice(copied), sourceOffset: (offset) => offsetBefore(edits, offset) }
}

/** Valid YAML 1.2 that go-yaml rejects, with go-yaml's message. */
export interface UnsupportedSyntax {
  readonly offset: number
  readonly message: string
}

/**
 * Finds the first place where go-yaml accepts less than YAML 1.2:
 *
 * - inside brackets, an unquoted value cannot contain `?` or start with `:`, as in `{path: /a?b}` and `[-l, :80]`;
 * - inside brackets, an unquoted key needs a space before a bracket, unlike in `{a:{b: 1}}`;
 * - `\/` is not an escape in double quotes.
 */
export function findUnsupportedSyntax(document: string): UnsupportedSyntax | undefined {
  const scanner = new Scanner(withNewlines(document))
  scanner.scan()
  return scanner.unsupported
}

const withNewlines = (document: string): string => document.replaceAll(/\r(?!\n)/g, "\n")

interface Edit {
  readonly at: number
  readonly remove: number
  readonly insert: string
}

function offsetBefore(edits: readonly Edit[], offset: number): number {
  let original = offset
  for (const { at, remove, insert } of edits) {
    if (original <= at) break
    original = Math.max(at, original - insert.length + remove)
  }
  return original
}

const tokens = {
  space: /[ \t\r\n]+/y,
  comment: /#[^\n]*/y,
  entryIndicator: /[-?](?![^ \t\r\n])/y,
  valueIndicator: /:(?![^ \t\r\n])/y,
  anchorAliasOrTag: /[&*!][^\s,[\]{}]*/y,
  quoted: /"(?:[^"\\]|\\[^])*"|'(?:[^']|'')*'/y,
  blockHeader: /[|>][-+\d]*[ \t\r]*/y,
  blockPlain: /(?:[^:#\n]|:(?=[^ \t\r\n])|(?<![ \t])#)+/y,
  flowPlain: /(?:[^:#,[\]{}]|:(?=[^ \t\r\n])|(?<![ \t\n])#)+/y,
  needsQuotes: /(?:-|[\w./-]+:)(?=[,\]}])/y,
  nextLine: /\n[^\n]*/y,
}

/** Follows just enough of YAML's syntax to tell real brackets and quotes from those in scalars and comments. */
class Scanner {
  unsupported: UnsupportedSyntax | undefined
  readonly #source: string
  readonly #edits: Edit[] = []
  #at = 0
  #lineStart = 0
  /** The column of the key or `-` whose value is being scanned. */
  #parentColumn = -1
  /** Bounds the added indentation, which could otherwise be quadratic in the size of the input. */
  #paddingLeft = 1_000_000

  constructor(source: string) {
    this.#source = source
  }

  scan(): readonly Edit[] {
    let keyColumn: number | undefined
    while (this.#at < this.#source.length) {
      const column = this.#at - this.#lineStart
      const skipped = this.#take(tokens.space) || this.#comment()
      if (skipped) {
        if (skipped.includes("\n")) keyColumn = undefined
      } else if (this.#take(tokens.entryIndicator) || this.#take(tokens.valueIndicator)) {
        this.#parentColumn = keyColumn ?? column
        keyColumn = undefined
      } else {
        keyColumn ??= column
        if (this.#isAt("|>") && column === this.#parentColumn) this.#indent(this.#at, column)
        const editCount = this.#edits.length
        if (!this.#node()) return this.#edits.slice(0, editCount)
      }
    }
    return this.#edits
  }

  /** Scans a key or value outside brackets. Returns false if it is never closed. */
  #node(): boolean {
    if (this.#isAt("[{")) return this.#flowCollection()
    if (this.#isAt("\"'")) return this.#quoted()
    if (this.#take(tokens.anchorAliasOrTag)) return true
    if (this.#take(tokens.blockHeader)) this.#comment()
    else if (!this.#take(tokens.blockPlain)) return false
    this.#skipScalarLines()
    return true
  }

  #skipScalarLines(): void {
    while (this.#isAt("\n")) {
      const indentation = this.#peek(tokens.nextLine)
        .slice(1)
        .search(/[^ \r]/)
      if (indentation >= 0 && indentation <= this.#parentColumn) return
      this.#take(tokens.nextLine)
    }
  }

  #flowCollection(): boolean {
    const closers: string[] = []
    let expectsNode = true
    do {
      const at = this.#at
      if (this.#isAt("[{")) closers.push(this.#isAt("[") ? "]" : "}")
      if (this.#isAt("]}")) closers.pop()
      if (expectsNode && this.#isAt(":"))
        this.unsupported ??= { offset: at, message: "did not find expected node content" }
      if (!this.#isAt(" \t\r\n#")) expectsNode = this.#isAt("[{,:")
      if (this.#isAt("[]{},:")) this.#at++
      else if (this.#isAt("\"'")) this.#quoted()
      else if (this.#isAt("#")) this.#comment()
      else if (this.#take(tokens.needsQuotes))
        this.#edits.push({ at, remove: 0, insert: '"' }, { at: this.#at, remove: 0, insert: '"' })
      else {
        const token = this.#take(tokens.space) || this.#take(tokens.anchorAliasOrTag) || this.#take(tokens.flowPlain)
        const mark = token.endsWith(":") && this.#isAt("[{") ? token.length : token.indexOf("?")
        if (mark > 0 && !token.startsWith("!"))
          this.unsupported ??= { offset: at + mark, message: `did not find expected ',' or '${closers.at(-1)}'` }
        for (const line of token.matchAll(/\n */g)) this.#indent(at + line.index + 1, line[0].length - 1)
      }
      if (this.#at === at) return false
    } while (closers.length > 0)
    return true
  }

  #quoted(): boolean {
    const at = this.#at
    const token = this.#take(tokens.quoted)
    for (const { 0: found, index } of token.matchAll(/\n *|\\./g)) {
      if (found.startsWith("\n")) this.#indent(at + index + 1, found.length - 1)
      else if (found === "\\'" && token.startsWith('"')) this.#edits.push({ at: at + index, remove: 2, insert: "'" })
      else if (found === "\\/" && token.startsWith('"'))
        this.unsupported ??= { offset: at + index, message: "found unknown escape character" }
    }
    return token !== ""
  }

  #comment(): string {
    const followsToken = /\S/.test(this.#source.charAt(this.#at - 1))
    if (followsToken && this.#isAt("#")) this.#edits.push({ at: this.#at, remove: 0, insert: " " })
    return this.#take(tokens.comment)
  }

  /** Pads the line that starts at `at` until it is indented more than its parent. */
  #indent(at: number, indentation: number): void {
    const missing = Math.min(this.#parentColumn + 1 - indentation, this.#paddingLeft)
    if (missing <= 0) return
    this.#paddingLeft -= missing
    this.#edits.push({ at, remove: 0, insert: " ".repeat(missing) })
  }

  #isAt(characters: string): boolean {
    return this.#at < this.#source.length && characters.includes(this.#source.charAt(this.#at))
  }

  #peek(token: RegExp): string {
    token.lastIndex = this.#at
    return token.exec(this.#source)?.[0] ?? ""
  }

  #take(token: RegExp): string {
    const text = this.#peek(token)
    if (text.includes("\n")) this.#lineStart = this.#at + text.lastIndexOf("\n") + 1
    this.#at += text.length
    return text
  }
}
