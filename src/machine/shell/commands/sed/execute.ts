// Runs a sed script on one line of input at a time.
import type { RE2JS } from "re2js"
import { filter, type Filter } from "../filter.ts"
import { unescaped, type Action, type Address, type Edit, type Pattern, type Substitution } from "./script.ts"

/** Repeatedly doubling a line would soon exceed JavaScript's maximum string length. */
const lineMax = 1_000_000
const tooLong = `lines of more than ${lineMax} characters are not simulated`
/** Ends a script that loops for ever. */
const commandsMax = 10_000
const tooManyCommands = `running more than ${commandsMax} commands for one line is not simulated`
/** The same for a loop over a long line: the total length of the pattern space at each jump. */
const loopedCharactersMax = 2_000_000
const tooMuchLooping = `looping over more than ${loopedCharactersMax} characters for one line is not simulated`
const failureCode = 4

interface State {
  readonly number: number
  /** For each command, the line at which its address range started, or null outside the range. */
  readonly rangeStarts: readonly (number | null)[]
  readonly holdSpace: string
  /** Set while `n` or `N` waits for a line: the next command, and the text to put before that line. */
  readonly waiting: { readonly at: number; readonly prefix: string } | null
  /** What to print if no line follows. */
  readonly atEnd: string
  /** The text of `a` and `r` that is printed when `N` has read its line. */
  readonly appended: string
  /** The previous line, held back until it is known whether it is the last. */
  readonly held: string | null
}

type Step = ReturnType<Filter<State>["line"]>

interface Program {
  readonly edits: readonly Edit[]
  readonly quiet: boolean
  /** The character that ends a line. */
  readonly terminator: string
}

export function filterOf(program: Program): Filter<unknown> {
  const { edits } = program
  const needsLast = edits.some(({ from, to }) => from?.type === "last" || to?.type === "last")
  const run = (state: State, line: string, isLast: boolean): Step => new Cycle(program, state, line, isLast).run()
  // The range `0,/re/` has started before the first line.
  const rangeStarts = edits.map(({ from }) => (from?.type === "line" && from.number + from.step === 0 ? 0 : null))
  return filter<State>(
    { number: 0, rangeStarts, holdSpace: "", waiting: null, atEnd: "", appended: "", held: null },
    (state, line) => {
      if (!needsLast) return run(state, line, false)
      const step = state.held === null ? { state, output: "" } : run(state, state.held, false)
      return { ...step, state: { ...step.state, held: line } }
    },
    (before) => {
      const last: Step = before.held === null ? { state: before, output: "" } : run(before, before.held, true)
      return {
        output: last.output + last.state.atEnd + last.state.appended,
        code: last.over ?? 0,
        errors: last.errors ?? "",
      }
    },
  )
}

/** The commands that run between reading one line and reading the next. */
class Cycle {
  readonly #edits: readonly Edit[]
  readonly #quiet: boolean
  readonly #terminator: string
  readonly #isLast: boolean
  readonly #hasNewline: boolean
  readonly #number: number
  readonly #rangeStarts: (number | null)[]
  #patternSpace: string
  #holdSpace: string
  #at: number
  #hasSubstituted = false
  #lastExpression: RE2JS | undefined
  #output: string
  #owesNewline = false
  /** The text of `a` and `r`, which is printed before the next line is read. */
  #appended = ""

  constructor({ edits, quiet, terminator }: Program, state: State, line: string, isLast: boolean) {
    this.#edits = edits
    this.#quiet = quiet
    this.#terminator = terminator
    this.#isLast = isLast
    this.#hasNewline = line.endsWith(terminator)
    this.#number = state.number + 1
    this.#rangeStarts = [...state.rangeStarts]
    this.#patternSpace = (state.waiting?.prefix ?? "") + (this.#hasNewline ? line.slice(0, -1) : line)
    this.#holdSpace = state.holdSpace
    this.#at = state.waiting?.at ?? 0
    this.#output = state.appended
  }

  run(): Step {
    const lengthMax = Math.max(lineMax, this.#patternSpace.length)
    let loopedCharacters = 0
    for (let count = 0; count < commandsMax + this.#edits.length; count++) {
      const index = this.#at++
      const edit = this.#edits[index]
      if (!edit) return this.#end("print")
      if (this.#selects(edit, index) === edit.negated) {
        if (edit.action.type === "{") this.#at = edit.target ?? this.#at
        continue
      }
      const step = this.#execute(edit, index)
      if (step) return step
      if (this.#at <= index) loopedCharacters += this.#patternSpace.length
      if (loopedCharacters > loopedCharactersMax) return this.#fail(tooMuchLooping)
      const isTooLong = Math.max(this.#patternSpace.length, this.#holdSpace.length) > lengthMax
      if (isTooLong || this.#output.length + this.#appended.length > 10 * lengthMax) return this.#fail(tooLong)
    }
    return this.#fail(tooManyCommands)
  }

  /** Returns a result if the command ends the cycle. */
  #execute({ action, negated, target = 0 }: Edit, index: number): Step | undefined {
    switch (action.type) {
      case "q":
        return { ...this.#end("print"), over: action.code }
      case "Q":
        this.#appended = ""
        return { ...this.#end("discard"), over: action.code }
      case "c":
        // For a range, the text is printed once, at its end.
        if (negated || this.#rangeStarts[index] === null) this.#write(action.text + this.#terminator)
        return this.#end("discard")
      case "d":
        return this.#end("discard")
      case "D":
        if (!this.#patternSpace.includes(this.#terminator)) return this.#end("discard")
        this.#patternSpace = this.#patternSpace.slice(this.#patternSpace.indexOf(this.#terminator) + 1)
        this.#at = 0
        return undefined
      case "n":
        return this.#end("print", { waiting: { at: this.#at, prefix: "" } })
      case "N": {
        if (this.#patternSpace.length > lineMax) return this.#fail(tooLong)
        const atEnd = this.#quiet ? "" : this.#patternSpace + (this.#hasNewline ? this.#terminator : "")
        const appended = this.#appended
        this.#appended = ""
        return this.#end("discard", {
          waiting: { at: this.#at, prefix: this.#patternSpace + this.#terminator },
          atEnd,
          appended,
        })
      }
      case "b":
        this.#at = target
        return undefined
      case "t":
      case "T":
        if (this.#hasSubstituted === (action.type === "t")) this.#at = target
        this.#hasSubstituted = false
        return undefined
      case "s":
        return this.#substitute(action)
      default:
        this.#edit(action)
        return undefined
    }
  }

  /** The commands that only change or print text. */
  #edit(action: Action): void {
    const [pattern, hold] = [this.#patternSpace, this.#holdSpace]
    if (action.type === "p") this.#print()
    else if (action.type === "P") this.#write(`${pattern.split(this.#terminator, 1)[0]}${this.#terminator}`)
    else if (action.type === "=") this.#write(`${this.#number}${this.#terminator}`)
    else if (action.type === "i") this.#write(action.text + this.#terminator)
    else if (action.type === "a") this.#appended += `${action.text}\n`
    else if (action.type === "r") this.#appended += action.text
    else if (action.type === "g") this.#patternSpace = hold
    else if (action.type === "G") this.#patternSpace = pattern + this.#terminator + hold
    else if (action.type === "h") this.#holdSpace = pattern
    else if (action.type === "H") this.#holdSpace = hold + this.#terminator + pattern
    else if (action.type === "x") [this.#patternSpace, this.#holdSpace] = [hold, pattern]
    else if (action.type === "y")
      this.#patternSpace = Array.from(pattern, (c) => action.to.charAt(action.from.indexOf(c)) || c).join("")
  }

  #substitute(action: Substitution): Step | undefined {
    const changed = substituted(this.#patternSpace, { ...action, expression: this.#use(action) })
    if (changed === undefined) return this.#fail(tooLong)
    if (changed === null) return undefined
    this.#patternSpace = changed
    this.#hasSubstituted = true
    if (action.prints) this.#print()
    return undefined
  }

  #selects({ from, to }: Edit, index: number): boolean {
    if (!from || !to) return !from || this.#matches(from)
    const number = this.#number
    const known = this.#rangeStarts[index] ?? null
    if (known === null && !this.#matches(from)) return false
    const start = known ?? number
    const lastLine = to.type === "line" ? to.number : to.type === "following" ? start + to.count : undefined
    const isOver =
      lastLine === undefined ? (known !== null || to.type === "last") && this.#matches(to) : number >= lastLine
    this.#rangeStarts[index] = isOver ? null : start
    return known === null || number <= (lastLine ?? number)
  }

  #matches(address: Address): boolean {
    if (address.type === "like") return this.#use(address).test(this.#patternSpace)
    if (address.type !== "line") return address.type === "last" && this.#isLast
    const distance = this.#number - address.number
    return distance === 0 || (distance > 0 && address.step > 0 && distance % address.step === 0)
  }

  #use({ expression, isEmpty }: Pattern): RE2JS {
    this.#lastExpression = isEmpty ? (this.#lastExpression ?? expression) : expression
    return this.#lastExpression
  }

  /** A last line without a newline is printed without one, unless more output follows. */
  #print(): void {
    this.#write(this.#patternSpace + (this.#hasNewline ? this.#terminator : ""))
    this.#owesNewline = !this.#hasNewline
  }

  #write(text: string): void {
    this.#output += (this.#owesNewline ? this.#terminator : "") + text
    this.#owesNewline = false
  }

  #end(patternSpace: "print" | "discard", more: Partial<State> = {}): Step {
    if (patternSpace === "print" && !this.#quiet) this.#print()
    if (this.#appended !== "") this.#write(this.#appended)
    const kept = { number: this.#number, rangeStarts: this.#rangeStarts, holdSpace: this.#holdSpace }
    return { state: { ...kept, waiting: null, atEnd: "", appended: "", held: null, ...more }, output: this.#output }
  }

  #fail(message: string): Step {
    return { ...this.#end("discard"), over: failureCode, errors: `sed: ${message}\n` }
  }
}

/** Null if nothing matches, and undefined if the result is too long. */
function substituted(line: string, { expression, isGlobal, into, nth }: Substitution): string | null | undefined {
  let changed = ""
  let from = 0
  let count = 0
  let previousEnd = -1
  for (const found of expression.matchAll(line)) {
    const end = (found.index ?? 0) + found[0].length
    // An empty match directly after another match does not count.
    if (end === previousEnd) continue
    previousEnd = end
    if (++count < nth) continue
    changed += line.slice(from, found.index) + filled(into, found)
    from = end
    if (!isGlobal || changed.length > lineMax) break
  }
  if (count < nth) return null
  return changed.length + line.length - from > lineMax ? undefined : changed + line.slice(from)
}

const inCase = (text: string, letter: string): string =>
  /u/i.test(letter) ? text.toUpperCase() : /l/i.test(letter) ? text.toLowerCase() : text

/**
 * Expands a replacement: `&` is the match, and `\1` its first group. `\U` and `\L` change the case up to `\E`, and `\u`
 * and `\l` that of one character.
 */
function filled(into: string, found: RegExpMatchArray): string {
  let [lasting, once] = ["E", ""]
  return into.replace(/\\(x[\da-fA-F]{1,2}|[^])|&|[^\\&]+/g, (whole, c?: string) => {
    if (c !== undefined && "ULEul".includes(c)) {
      ;[lasting, once] = "ULE".includes(c) ? [c, once] : [lasting, c]
      return ""
    }
    const group = whole === "&" ? 0 : /^\d/.test(c ?? "") ? Number(c) : undefined
    const text = inCase(group === undefined ? unescaped(whole) : (found[group] ?? ""), lasting)
    const converted = inCase(text.charAt(0), once) + text.slice(1)
    if (text !== "") once = ""
    return converted
  })
}
