import type { RE2JS } from "re2js"
import { done, failed, type Command, type CommandExit, type FileSystem } from "./contract.ts"
import { commandOfFilter, filter, withoutNewline, type FilterCommand } from "./filter.ts"
import { compilePosixRegex, backreferenceError } from "./patterns.ts"

type Address =
  | { readonly type: "line"; readonly number: number }
  | { readonly type: "last" }
  | { readonly type: "like"; readonly expression: RE2JS }

interface Edit {
  readonly from: Address | undefined
  readonly to: Address | undefined
  readonly negated: boolean
  readonly act:
    | { readonly type: "p" | "d" | "q" | "=" }
    | {
        readonly type: "s"
        readonly expression: RE2JS
        readonly isGlobal: boolean
        readonly into: string
        readonly prints: boolean
        readonly nth: number
      }
    | { readonly type: "a" | "i" | "c"; readonly text: string }
    | { readonly type: "y"; readonly from: string; readonly to: string }
}

interface State {
  readonly number: number
  /** For each command of the script, whether its address range (`from,to`) has started and not yet ended. */
  readonly open: readonly boolean[]
  /** The previous line, held back until it is known whether it is the last. */
  readonly held: string | null
}

/**
 * `sed`. Supports the commands s, p, d, q, =, a, i, c and y with addresses, and the options -n, -e and -E. `sedCommand`
 * adds -i.
 */
export const sed: FilterCommand = (args) => {
  const read = argumentsOf(args)
  if ("type" in read) return read
  const { edits, quiet, files } = read
  const step = (
    state: State,
    line: string,
    isLast: boolean,
  ): { readonly state: State; readonly output: string; readonly over?: number } =>
    apply(edits, quiet, state, line, isLast)
  const needsLast = edits.some(({ from, to }) => from?.type === "last" || to?.type === "last")
  const own = filter<State>(
    { number: 0, open: edits.map(() => false), held: null },
    (state, line) => {
      if (!needsLast) return step(state, line, false)
      return state.held === null
        ? { state: { ...state, held: line }, output: "" }
        : withHeld(step(state, state.held, false), line)
    },
    (state) => ({ output: state.held === null ? "" : step(state, state.held, true).output, code: 0 }),
  )
  return { filter: own, files }
}

const withHeld = <T extends { readonly state: State }>(next: T, held: string): T => ({
  ...next,
  state: { ...next.state, held },
})

/** `sed` as a command on files. With -i, each file is rewritten in place, and -iSUFFIX keeps a copy of the original. */
export const sedCommand: Command = (args, ctx) => {
  const inPlace = args.some((arg) => /^-[nEr]*i/.test(arg) || arg === "--in-place")
  if (!inPlace) return commandOfFilter("sed", sed)(args, ctx)
  const suffix = args.map((arg) => /^-[nEr]*i(.+)/.exec(arg)?.[1]).find((each) => each !== undefined)
  const plain = args.flatMap((arg) =>
    arg === "--in-place" || arg.startsWith("-i") ? [] : [arg.replace(/^(-[nEr]*)i.*/, "$1")],
  )
  const read = argumentsOf(plain)
  if ("type" in read) return read
  if (read.files.length === 0) return failed("sed", "no input files")
  const without = plain.filter((arg) => !read.files.includes(arg))
  for (const file of read.files) {
    const result = commandOfFilter("sed", sed)([...without, file], ctx) as CommandExit
    if (result.code === 4) return { ...result, output: "" }
    if (result.code !== 0) return failed("sed", `can't read ${file}: No such file or directory`, 2)
    const backupProblem = suffix === undefined ? undefined : copyFile(ctx.files, file, file + suffix)
    const problem = backupProblem ?? replaceFile(ctx.files, file, result.output)
    if (problem !== undefined) return failed("sed", `couldn't open file ${file}: ${problem}`, 4)
  }
  return done(0)
}

function copyFile(files: FileSystem, from: string, to: string): string | undefined {
  const mode = files.permissions?.stat(from)?.mode
  return (
    files.write(to, files.read(from) ?? "") ?? (mode === undefined ? undefined : files.permissions?.setMode(to, mode))
  )
}

/** sed renames a new file over the old one, so a link is replaced and its target stays as it is. */
function replaceFile(files: FileSystem, path: string, text: string): string | undefined {
  if (files.readLink?.(path) === undefined) return files.write(path, text)
  const mode = files.permissions?.stat(path)?.mode
  const problem = files.remove(path) ?? files.write(path, text)
  return problem ?? (mode === undefined ? undefined : files.permissions?.setMode(path, mode))
}

function argumentsOf(
  args: readonly string[],
): { readonly edits: readonly Edit[]; readonly quiet: boolean; readonly files: readonly string[] } | CommandExit {
  const scripts: string[] = []
  const rest: string[] = []
  let [quiet, extended] = [false, false]
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] as string
    if (arg === "-e" || arg === "--expression") scripts.push(args[++i] ?? "")
    else if (/^-[nEr]+$/.test(arg)) {
      quiet ||= arg.includes("n")
      extended ||= /[Er]/.test(arg)
    } else if (/^-[nEr]*e$/.test(arg)) {
      quiet ||= arg.includes("n")
      extended ||= /[Er]/.test(arg)
      scripts.push(args[++i] ?? "")
    } else if (/^-./.test(arg)) return failed("sed", `the option ${arg} is not simulated`)
    else rest.push(arg)
  }
  if (scripts.length === 0 && rest.length === 0)
    return done(1, "", "Usage: sed [OPTION]... {script-only-if-no-other-script} [input-file]...\n")
  const script = scripts.length > 0 ? scripts.join("\n") : (rest.shift() ?? "")
  const edits = parse(script, extended)
  return typeof edits === "string" ? failed("sed", `-e expression #1: ${edits}`) : { edits, quiet, files: rest }
}

/** Parses a script into its commands, or returns an error message. */
function parse(script: string, extended: boolean): readonly Edit[] | string {
  const edits: Edit[] = []
  let rest = script.trimStart()
  while (rest !== "") {
    const place = /^(\d+|\$|\/(?:[^/\\]|\\.)*\/I?)?(?:,(\d+|\$|\/(?:[^/\\]|\\.)*\/I?))?\s*(!?)\s*/.exec(rest)
    const [lead = "", one, two, no] = place ?? []
    rest = rest.slice(lead.length)
    const from = one === undefined ? undefined : addressOf(one, extended)
    const to = two === undefined ? undefined : addressOf(two, extended)
    if (from === null || to === null) return "unterminated address regex"
    if (from === backreferenceError || to === backreferenceError) return backreferenceError
    const act = actOf(rest, extended)
    if (typeof act === "string") return act
    edits.push({ from, to, negated: no === "!", act: act.act })
    rest = act.rest.replace(/^[\s;]+/, "")
  }
  return edits
}

function addressOf(text: string, extended: boolean): Address | typeof backreferenceError | null {
  if (text === "$") return { type: "last" }
  if (!text.startsWith("/")) return { type: "line", number: Number(text) }
  const expression = compilePosixRegex(text.replace(/^\/|\/I?$/g, ""), extended, text.endsWith("I"))
  if (expression === backreferenceError) return expression
  return expression ? { type: "like", expression } : null
}

function actOf(text: string, extended: boolean): { readonly act: Edit["act"]; readonly rest: string } | string {
  const letter = text.charAt(0)
  if (letter === "p" || letter === "d" || letter === "q" || letter === "=")
    return /^.\s*(;|\n|$)/.test(text)
      ? { act: { type: letter }, rest: text.slice(1) }
      : "extra characters after command"
  if (letter === "a" || letter === "i" || letter === "c") {
    // Blanks before the text are skipped, but those after `a\` belong to it. A backslash continues it on the next line.
    const [whole = "", lines = ""] = /^.[ \t]*(?:\\\n|\\)?((?:\\[^]|[^\\\n])*)/.exec(text) ?? []
    if (whole.trim() === letter) return "expected \\ after `a', `c' or `i'"
    const added = lines.replaceAll(/\\([^])/g, (_, c: string) => (c === "n" ? "\n" : c === "t" ? "\t" : c))
    return { act: { type: letter, text: added }, rest: text.slice(whole.length) }
  }
  if (letter !== "s" && letter !== "y")
    return letter === ""
      ? "missing command"
      : /[DGHNPbghlnrtwxz{}:]/.test(letter)
        ? `the command ${letter} is not simulated`
        : `unknown command: \`${letter}'`
  const parts = delimited(text.slice(1))
  if (!parts) return `unterminated \`${letter}' command`
  if (letter === "y") return { act: { type: "y", from: parts.first, to: parts.second }, rest: parts.rest }
  const flags = /^[gpIi\d]*/.exec(parts.rest)?.[0] ?? ""
  const expression = compilePosixRegex(parts.first, extended, /i/i.test(flags))
  if (!expression) return "Invalid preceding regular expression"
  if (expression === backreferenceError) return expression
  if (!/^\s*(;|\n|$)/.test(parts.rest.slice(flags.length))) return "unknown option to `s'"
  return {
    act: {
      type: "s",
      expression,
      isGlobal: flags.includes("g"),
      into: parts.second,
      prints: flags.includes("p"),
      nth: Number(/\d+/.exec(flags)?.[0] ?? 1),
    },
    rest: parts.rest.slice(flags.length),
  }
}

/** Splits "/a/b/rest". Any character can be the delimiter. */
function delimited(
  text: string,
): { readonly first: string; readonly second: string; readonly rest: string } | undefined {
  const mark = text.charAt(0)
  const parts: string[] = []
  let part = ""
  let i = 1
  for (; i < text.length && parts.length < 2; i++) {
    const c = text.charAt(i)
    if (c === mark) {
      parts.push(part)
      part = ""
    } else if (c === "\\" && text.charAt(i + 1) === mark)
      part += mark === "/" || !/[|+?(){}]/.test(mark) ? text.charAt(++i) : c + text.charAt(++i)
    else part += c === "\\" ? c + text.charAt(++i) : c
  }
  return mark !== "" && parts.length === 2
    ? { first: parts[0] ?? "", second: parts[1] ?? "", rest: text.slice(i) }
    : undefined
}

function apply(
  edits: readonly Edit[],
  quiet: boolean,
  state: State,
  raw: string,
  isLast: boolean,
): { readonly state: State; readonly output: string; readonly over?: number; readonly errors?: string } {
  const number = state.number + 1
  const open = [...state.open]
  let line = withoutNewline(raw)
  const end = raw.slice(line.length)
  let [output, after, gone, over] = ["", "", false, false]
  for (const [i, edit] of edits.entries()) {
    if (matchesAddress(edit, i, open, number, line, isLast) === edit.negated) continue
    const { act } = edit
    if (act.type === "s") {
      const changed = substituted(line, act)
      if (changed === null) continue
      if (changed === undefined)
        return { state, output, over: 4, errors: `sed: lines of more than ${lineMax} characters are not simulated\n` }
      if (act.prints) output += `${changed}\n`
      line = changed
    } else if (act.type === "p") output += `${line}\n`
    else if (act.type === "=") output += `${number}\n`
    else if (act.type === "y")
      line = Array.from(line)
        .map((c) => act.to.charAt(act.from.indexOf(c)) || c)
        .join("")
    else if (act.type === "a") after += `${act.text}\n`
    else if (act.type === "i") output += `${act.text}\n`
    else if (act.type === "q") over = true
    else {
      gone = true
      // For a range, `c` prints its text once, at the end.
      if (act.type === "c" && (edit.negated || !open[i])) output += `${act.text}\n`
      break
    }
    if (over) break
  }
  const printed = output + (gone || quiet ? "" : line + (after === "" ? end : "\n")) + after
  return { state: { number, open, held: null }, output: printed, ...(over ? { over: 0 } : {}) }
}

/**
 * The maximum length of a line after a substitution. A longer one ends sed with an error, because repeatedly doubling a
 * line would soon exceed JavaScript's maximum string length.
 */
const lineMax = 1_000_000

/** Null if nothing matches, and undefined if the result is too long. */
function substituted(
  line: string,
  { expression, isGlobal, into, nth }: Extract<Edit["act"], { readonly type: "s" }>,
): string | null | undefined {
  let changed = ""
  let from = 0
  let count = 0
  for (const found of expression.matchAll(line)) {
    if (++count < nth) continue
    changed += line.slice(from, found.index) + filled(into, found)
    from = (found.index ?? 0) + found[0].length
    if (!isGlobal || changed.length > lineMax) break
  }
  if (count < nth) return null
  return changed.length + line.length - from > lineMax ? undefined : changed + line.slice(from)
}

/** Expands a replacement: `&` is the match, and `\1` its first group. */
const filled = (into: string, found: RegExpMatchArray): string =>
  into.replace(/\\(.)|&/g, (whole, c = "") =>
    whole === "&" ? found[0] : c === "n" ? "\n" : c === "t" ? "\t" : /\d/.test(c) ? (found[Number(c)] ?? "") : c,
  )

function matchesAddress(
  { from, to }: Edit,
  place: number,
  open: boolean[],
  number: number,
  line: string,
  isLast: boolean,
): boolean {
  const at = (address: Address): boolean =>
    address.type === "line"
      ? address.number === number
      : address.type === "last"
        ? isLast
        : address.expression.test(line)
  if (!from) return true
  if (!to) return at(from)
  if (!open[place]) {
    if (!at(from)) return false
    open[place] = to.type !== "line" || to.number > number
    return true
  }
  if (to.type === "line" ? number >= to.number : at(to)) open[place] = false
  return true
}
