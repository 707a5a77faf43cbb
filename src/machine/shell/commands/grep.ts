import { loadRe2 } from "../../../core/base/re2.on-demand.ts"
import { baseName } from "../../../core/base/base-name.ts"
import { etcdFileNotSearched, isEtcdFile } from "../etcd-files.ts"
import { matches } from "../patterns.ts"
import { done, failed, noFile, type Command, type CommandContext, type CommandExit } from "./contract.ts"
import { commandOfFilter, filter, linesOf, withoutNewline, type FilterCommand, type FilterSetup } from "./filter.ts"
import { parseOptions, type Options, type OptionSpec } from "./options.ts"
import { readOperand, walk } from "./paths.ts"
import { compiled, compilePerlRegex, compilePosixRegex, backreferenceError, perlMatches } from "./patterns.ts"

interface State {
  readonly number: number
  readonly found: number
  /**
   * `before` has the lines held as leading context for the next match. `after` is the number of trailing context lines
   * still to print.
   */
  readonly before: readonly string[]
  readonly after: number
  readonly lastPrinted: number
}

/** Leading context is held in memory. */
const contextMax = 10_000
const standardInput = "(standard input)"
const currentDirectory: readonly string[] = ["."]

// grep's options. `--color`, `--line-buffered` and `-a` are accepted but ignored, because output is never coloured or
// buffered and binary files are searched like text.
const spec: OptionSpec = {
  flags: "ivcnowxqEFPsHhlLGrRa",
  valued: "efABCm",
  numeric: "C",
  long: {
    "ignore-case": "i",
    "invert-match": "v",
    count: "c",
    "line-number": "n",
    "only-matching": "o",
    "word-regexp": "w",
    quiet: "q",
    silent: "q",
    "extended-regexp": "E",
    "fixed-strings": "F",
    "perl-regexp": "P",
    recursive: "r",
    regexp: "e",
    "after-context": "A",
    "before-context": "B",
    context: "C",
    "max-count": "m",
    "files-with-matches": "l",
    "files-without-match": "L",
    file: "f",
    "with-filename": "H",
    "no-filename": "h",
    "no-messages": "s",
    include: "=",
    exclude: "=",
    "exclude-dir": "=",
  },
  noEffect: { long: { color: "", "line-buffered": "" } },
}

/**
 * `grep`, as in https://pubs.opengroup.org/onlinepubs/9799919799/utilities/grep.html, plus GNU's -o, -w, -m and context
 * options.
 */
export const grep: FilterCommand = (args, { dialect }) => {
  const options = parseOptions("grep", args, spec)
  if ("type" in options) return options
  // A filter cannot open files, so this leaves the command line to `grepCommand`.
  return options.has("f") ? done(2) : setupOf(options, options.values("e"), dialect)
}

/** `patterns` are those of -e and -f. Without either option, the first operand is the pattern. */
function setupOf(
  options: Options,
  patterns: readonly string[],
  dialect: CommandContext["dialect"],
): FilterSetup | CommandExit {
  const { has, value, rest } = options
  const flags = options.given.flatMap(([letter]) => (letter.length === 1 ? [letter] : [])).join("")
  const [pattern, files] = has("e") || has("f") ? [patterns.join("\n"), rest] : [rest[0], rest.slice(1)]
  const matchesNothing = has("f") && patterns.length === 0
  // The later of the two wins.
  const listing = flags.match(/[lL]/g)?.at(-1)
  const listsFiles = listing !== undefined
  if (pattern === undefined)
    return done(
      2,
      "",
      dialect === "sh"
        ? "BusyBox: grep [-HhnlLoqvsriwFE] [-m N] [-A|B|C N] { PATTERN | -e PATTERN... } [FILE]...\n"
        : "Usage: grep [OPTION]... PATTERNS [FILE]...\nTry 'grep --help' for more information.\n",
    )
  const expression = expressionFor(pattern, flags)
  if (!expression && has("P")) return failed("grep", `the Perl expression '${pattern}' is invalid or not simulated`, 2)
  if (!expression) return failed("grep", dialect === "sh" ? `bad regex '${pattern}'` : "Invalid regular expression", 2)
  if (expression === backreferenceError) return failed("grep", expression, 2)
  const wrong = ["A", "B", "C", "m"].find((letter) => !/^\d{1,9}$/.test(value(letter) ?? "0"))
  if (wrong !== undefined)
    return failed("grep", wrong === "m" ? "invalid max count" : `${value(wrong)}: invalid context length argument`, 2)
  const number = (letter: string): number => Number(value(letter) ?? value("C") ?? 0)
  if (number("B") > contextMax)
    return failed("grep", `more than ${contextMax} lines of leading context are not simulated`, 2)
  const limit = Number(value("m") ?? Number.POSITIVE_INFINITY)
  const [back, ahead] = has("o") || has("c") || has("q") || listsFiles ? [0, 0] : [number("B"), number("A")]
  const formatLine = (line: string, at: number, isMatch: boolean): string => {
    const lead = has("n") ? `${at}${isMatch ? ":" : "-"}` : ""
    if (has("o") && !has("v"))
      return (
        has("P")
          ? perlMatches(expression, line)
          : Array.from(expression.matchAll(line), (found) => found[has("w") ? 1 : 0])
      )
        .filter((each) => each)
        .map((each) => `${lead}${each}\n`)
        .join("")
    return `${lead}${line}\n`
  }
  const own = filter<State>(
    { number: 0, found: 0, before: [], after: 0, lastPrinted: 0 },
    (state, raw) => {
      const line = withoutNewline(raw)
      const at = state.number + 1
      // After the last match that -m allows, print only its trailing context. Those lines count as context even if they
      // match too.
      if (state.found >= limit) {
        const output = state.after > 0 ? formatLine(line, at, false) : ""
        if (state.after > 1) return { state: { ...state, number: at, after: state.after - 1 }, output }
        return { state, output: has("c") ? `${state.found}\n` : output, over: state.found > 0 ? 0 : 1 }
      }
      if ((!matchesNothing && expression.test(line)) === has("v")) {
        if (state.after > 0)
          return {
            state: { ...state, number: at, after: state.after - 1, lastPrinted: at },
            output: formatLine(line, at, false),
          }
        return {
          state: { ...state, number: at, before: back > 0 ? [...state.before, line].slice(-back) : [] },
          output: "",
        }
      }
      const found = state.found + 1
      if (has("q") || listing === "L") return { state, output: "", over: 0 }
      if (has("l")) return { state, output: `${standardInput}\n`, over: 0 }
      const first = at - state.before.length
      const gap = (back > 0 || ahead > 0) && state.lastPrinted > 0 && first > state.lastPrinted + 1 ? "--\n" : ""
      const output = has("c")
        ? ""
        : gap + state.before.map((each, i) => formatLine(each, first + i, false)).join("") + formatLine(line, at, true)
      const next = { number: at, found, before: [], after: ahead, lastPrinted: at }
      return found >= limit && ahead === 0
        ? { state: next, output: output + (has("c") ? `${found}\n` : ""), over: 0 }
        : { state: next, output }
    },
    ({ found }) => ({
      output: has("q") || listing === "l" ? "" : listing === "L" ? `${standardInput}\n` : has("c") ? `${found}\n` : "",
      code: found > 0 ? 0 : 1,
    }),
  )
  const each = (output: string, file: string): string => {
    if (listsFiles) return output.replace(standardInput, () => file)
    return has("h")
      ? output
      : linesOf(output)
          .map((line) => (line === "--\n" ? line : `${file}:${line}`))
          .join("")
  }
  const paths = files.length === 0 && (has("r") || has("R")) ? currentDirectory : files
  return { filter: own, files: paths, unreadableCode: 2, succeedsOnAny: has("q"), each, always: has("H") || listsFiles }
}

/** `grep` as a command on files. With -r, directories expand to the files below them. */
export const grepCommand: Command = (args, ctx) => {
  const options = parseOptions("grep", args, spec)
  if ("type" in options) return options
  const patterns = [...options.values("e")]
  for (const file of options.values("f")) {
    const text = readOperand(file, ctx)
    if (text === undefined) return done(2, "", noFile("grep", file, ctx))
    for (const line of linesOf(text)) patterns.push(withoutNewline(line))
  }
  const reading = setupOf(options, patterns, ctx.dialect)
  if ("type" in reading) return reading
  const { files } = ctx
  const isRecursive = options.has("r") || options.has("R")
  const isDefault = reading.files === currentDirectory
  const below = (root: string): readonly string[] =>
    walk(files, files.isDirectory(root) && files.readLink?.(root) ? `${root}/` : root).flatMap((path) =>
      files.isDirectory(path) ||
      (path !== root && !options.has("R") && files.readLink?.(path)) ||
      isInExcludedDirectory(options, isDefault ? "" : root, path.slice(root.length))
        ? []
        : [isDefault ? path.slice("./".length) : path],
    )
  const named = isRecursive ? reading.files.flatMap(below) : reading.files
  const paths = named.filter((path) => path === "-" || isIncluded(options, baseName(path)))
  if (reading.files.length > 0 && paths.length === 0) return done(1)
  // A recursive search goes on, because it is rarely about these files.
  const texts = isRecursive ? [] : paths.length > 0 ? paths.map((path) => readOperand(path, ctx)) : [ctx.input]
  if (texts.some(isEtcdFile)) return failed("grep", etcdFileNotSearched, 2)
  const always =
    reading.always || reading.files.length > 1 || (isRecursive && reading.files.some((path) => files.isDirectory(path)))
  const result = commandOfFilter("grep", () => ({ ...reading, files: paths, always }))([], ctx)
  return result.type === "done" && options.has("s") ? { ...result, errors: "" } : result
}

/** The last --include or --exclude that matches decides. If none does, a file is searched unless --include comes first. */
function isIncluded({ given }: Options, name: string): boolean {
  const rules = given.filter(([option]) => option === "include" || option === "exclude")
  const rule = rules.findLast(([, pattern = ""]) => matches(pattern, name))
  return rule ? rule[0] === "include" : rules[0]?.[0] !== "include"
}

/** `below` is the path of a file below the operand `root`. */
function isInExcludedDirectory({ values }: Options, root: string, below: string): boolean {
  const directories = below === "" ? [] : [baseName(root.replace(/\/+$/, "")), ...below.split("/").slice(0, -1)]
  const patterns = values("exclude-dir").map((pattern) => pattern.replace(/\/+$/, ""))
  return directories.some((name) => name !== "" && patterns.some((pattern) => matches(pattern, name)))
}

function expressionFor(pattern: string, flags: string): ReturnType<typeof compilePosixRegex> {
  // -w requires non-word characters on both sides. Group 1 is the word, for -o.
  const ctx = (source: string): string =>
    flags.includes("x") ? `^(?:${source})$` : flags.includes("w") ? String.raw`(?<!\w)(${source})(?:\W|$)` : source
  const ignoresCase = flags.includes("i")
  if (flags.includes("P")) return compilePerlRegex(pattern, ignoresCase, ctx)
  return flags.includes("F")
    ? compiled(
        ctx(
          pattern
            .split("\n")
            .map((each) => loadRe2().quote(each))
            .join("|"),
        ),
        loadRe2().LOOKBEHINDS | (ignoresCase ? loadRe2().CASE_INSENSITIVE : 0),
      )
    : compilePosixRegex(pattern, flags.includes("E"), ignoresCase, ctx)
}
