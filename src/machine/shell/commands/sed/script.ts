// Parses a sed script, with GNU's extensions.
import type { RE2JS } from "re2js"
import { backreferenceError, compilePosixRegex } from "../patterns.ts"

export interface Pattern {
  readonly expression: RE2JS
  /** Written as `//`, which stands for the expression that was last used. `expression` is the previous one in the script. */
  readonly isEmpty: boolean
}

export type Address =
  /** With a `step`, as in `1~2`, also every step-th line after it. */
  | { readonly type: "line"; readonly number: number; readonly step: number }
  /** As the end of a range: `+count`. */
  | { readonly type: "following"; readonly count: number }
  | { readonly type: "last" }
  | ({ readonly type: "like" } & Pattern)

export interface Substitution extends Pattern {
  readonly type: "s"
  readonly isGlobal: boolean
  readonly into: string
  readonly prints: boolean
  readonly nth: number
}

export type Action =
  | { readonly type: "p" | "P" | "d" | "D" | "n" | "N" | "g" | "G" | "h" | "H" | "x" | "=" | "{" | "}" }
  | { readonly type: "q" | "Q"; readonly code: number }
  | { readonly type: ":" | "b" | "t" | "T"; readonly label: string }
  | { readonly type: "a" | "i" | "c"; readonly text: string }
  /** `text` is the contents of the file. */
  | { readonly type: "r"; readonly text: string }
  | { readonly type: "y"; readonly from: string; readonly to: string }
  | Substitution

export interface Edit {
  readonly from: Address | undefined
  readonly to: Address | undefined
  readonly negated: boolean
  readonly action: Action
  /** The index of the command to which a branch jumps, or of the `}` that closes a block. */
  readonly target?: number
}

/** Reads the file of an `r` command. */
export type FileReader = (path: string) => string | undefined

class ScriptError extends Error {}

function reject(message: string): never {
  throw new ScriptError(message)
}

/** Returns the commands, or an error message. */
export function parseScript(script: string, extended: boolean, readFile?: FileReader): readonly Edit[] | string {
  try {
    return withTargets(new Parser(script, extended, readFile).edits())
  } catch (error) {
    if (error instanceof ScriptError) return error.message
    throw error
  }
}

function withTargets(edits: readonly Edit[]): readonly Edit[] {
  const labels = new Map<string, number>([["", edits.length]])
  const blockEnds = new Map<number, number>()
  const openBlocks: number[] = []
  for (const [i, { action }] of edits.entries()) {
    if (action.type === ":") labels.set(action.label || reject('":" lacks a label'), i)
    else if (action.type === "{") openBlocks.push(i)
    else if (action.type === "}") blockEnds.set(openBlocks.pop() ?? reject("unexpected `}'"), i)
  }
  return edits.map((edit, i) => {
    const { action } = edit
    if (action.type === "{") return { ...edit, target: blockEnds.get(i) ?? reject("unmatched `{'") }
    if (!("label" in action)) return edit
    return { ...edit, target: labels.get(action.label) ?? reject(`can't find label for jump to \`${action.label}'`) }
  })
}

const controls: Readonly<Record<string, string>> = { f: "\f", n: "\n", r: "\r", t: "\t", v: "\v" }

export const unescaped = (text: string): string =>
  text.replaceAll(/\\(x[\da-fA-F]{1,2}|[^])/g, (_, c: string) =>
    c.length > 1 ? String.fromCharCode(Number(`0${c}`)) : (controls[c] ?? c),
  )

/** Stands for a newline while a pattern is translated, because there a real one separates alternatives. */
const newlineMark = "\uffff"

/** Unlike grep, sed knows escapes such as `\n` also inside brackets. */
const withControls = (pattern: string): string =>
  pattern.replaceAll(/\\([^])/g, (whole, c: string) => (c === "n" ? newlineMark : (controls[c] ?? whole)))

/** A bracket expression, in which the delimiter needs no backslash. */
const bracket = /^\[\^?\]?(?:\[:\w+:\]|[^\]\n])*\]/

class Parser {
  #rest: string
  readonly #extended: boolean
  readonly #readFile: FileReader | undefined
  #lastExpression: RE2JS | undefined

  constructor(script: string, extended: boolean, readFile: FileReader | undefined) {
    this.#readFile = readFile
    this.#rest = script
    this.#extended = extended
  }

  edits(): readonly Edit[] {
    const edits: Edit[] = []
    for (this.#skipSeparators(); this.#rest !== ""; this.#skipSeparators()) {
      const from = this.#address()
      const to = from && this.#take(/^\s*,\s*/) ? this.#rangeEnd() : undefined
      const negated = this.#take(/^\s*(!?)\s*/)?.[1] === "!"
      const isLineZero = from?.type === "line" && from.number + from.step === 0
      if (isLineZero && to?.type !== "like") reject("invalid usage of line address 0")
      const action = this.#action()
      if (to && "code" in action) reject("command only uses one address")
      edits.push({ from, to, negated, action })
    }
    return edits
  }

  #take(syntax: RegExp): RegExpExecArray | null {
    const found = syntax.exec(this.#rest)
    this.#rest = this.#rest.slice(found?.[0].length)
    return found
  }

  #skipSeparators(): void {
    while (this.#take(/^(?:[\s;]+|#.*)/));
  }

  #address(): Address | undefined {
    if (this.#take(/^\$/)) return { type: "last" }
    const [, number, step = "0"] = this.#take(/^(\d+)(?:~(\d+))?/) ?? []
    if (number !== undefined) return { type: "line", number: Number(number), step: Number(step) }
    const [, mark] = this.#take(/^\\?((?<=\\).|\/)/) ?? []
    if (mark === undefined) return undefined
    const source = this.#upTo(mark, true) ?? reject("unterminated address regex")
    return { type: "like", ...this.#pattern(source, this.#take(/^I/) !== null) }
  }

  #rangeEnd(): Address {
    const [, count] = this.#take(/^\+(\d+)/) ?? []
    if (count !== undefined) return { type: "following", count: Number(count) }
    if (this.#take(/^~/)) reject("a range that ends in ~N is not simulated")
    return this.#address() ?? reject("unexpected `,'")
  }

  #pattern(source: string, ignoresCase: boolean): Pattern {
    if (source === "")
      return { expression: this.#lastExpression ?? reject("no previous regular expression"), isEmpty: true }
    const expression = compilePosixRegex(withControls(source), this.#extended, ignoresCase, (translated) =>
      translated.replaceAll(newlineMark, "\n"),
    )
    if (expression === backreferenceError) return reject(expression)
    this.#lastExpression = expression ?? reject("Invalid preceding regular expression")
    return { expression: this.#lastExpression, isEmpty: false }
  }

  #action(): Action {
    const type = this.#take(/^[^]/)?.[0] ?? reject("missing command")
    switch (type) {
      case "{":
        return { type }
      case "q":
      case "Q":
        return this.#ended({ type, code: Number(this.#take(/^ *\d*/)?.[0]) })
      case ":":
      case "b":
      case "t":
      case "T":
        return { type, label: this.#take(/^ *([^\s;}]*)/)?.[1] ?? "" }
      case "a":
      case "i":
      case "c":
        return { type, text: this.#text() }
      case "r": {
        const path = this.#take(/^ *(.*)/)?.[1] || reject("missing filename in r/R/w/W commands")
        return { type, text: (this.#readFile ?? reject("the command r is not simulated here"))(path) ?? "" }
      }
      case "y": {
        const [from = "", to = ""] = this.#operands(type).map(unescaped)
        if (Array.from(from).length !== Array.from(to).length) reject("strings for `y' command are different lengths")
        return this.#ended({ type, from, to })
      }
      case "s":
        return this.#ended(this.#substitution(), "unknown option to `s'")
      default:
        if ("pPdDnNgGhHx=}".includes(type)) return this.#ended({ type } as Action)
        return reject("eFlRwWz".includes(type) ? `the command ${type} is not simulated` : `unknown command: \`${type}'`)
    }
  }

  #ended(action: Action, problem = "extra characters after command"): Action {
    return /^[ \t]*([;\n}#]|$)/.test(this.#rest) ? action : reject(problem)
  }

  /** Blanks before the text are skipped, but those after `a\` belong to it. A backslash continues it on the next line. */
  #text(): string {
    const [whole = "", lines = ""] = this.#take(/^[ \t]*(?:\\\n|\\)?((?:\\[^]|[^\\\n])*)/) ?? []
    return whole.trim() === "" ? reject("expected \\ after `a', `c' or `i'") : unescaped(lines)
  }

  #substitution(): Substitution {
    const [source, into] = this.#operands("s")
    const flags = this.#take(/^[gpIi\d \t]*/)?.[0] ?? ""
    const [unsimulated] = this.#take(/^[eMmw]/) ?? []
    if (unsimulated) reject(`the option ${unsimulated} to \`s' is not simulated`)
    const pattern = this.#pattern(source, /i/i.test(flags))
    const nth = Number(/\d+/.exec(flags)?.[0] ?? 1) || reject("number option to `s' command may not be zero")
    for (const [reference, c] of into.matchAll(/\\([^])/g))
      if (!pattern.isEmpty && Number(c) > pattern.expression.groupCount())
        reject(`invalid reference ${reference} on \`s' command's RHS`)
    return { type: "s", ...pattern, isGlobal: flags.includes("g"), into, prints: flags.includes("p"), nth }
  }

  /** Reads "/a/b/". Any character can be the delimiter. */
  #operands(command: string): readonly [string, string] {
    const mark = this.#take(/^[^]/)?.[0] ?? ""
    const operand = (isRegex: boolean): string =>
      this.#upTo(mark, isRegex) ?? reject(`unterminated \`${command}' command`)
    return [operand(command === "s"), operand(false)]
  }

  /** Reads up to the next unescaped delimiter, and skips that. */
  #upTo(mark: string, isRegex: boolean): string | undefined {
    const text = this.#rest
    let part = ""
    for (let i = 0; i < text.length; i++) {
      const c = text.charAt(i)
      if (c === mark) {
        this.#rest = text.slice(i + 1)
        return part
      }
      const whole =
        (isRegex && c === "[" ? bracket.exec(text.slice(i))?.[0] : undefined) ??
        text.slice(i, c === "\\" ? i + 2 : i + 1)
      part += isRegex && whole === `\\${mark}` ? mark : whole
      i += whole.length - 1
    }
    return undefined
  }
}
