import { failed, noFile, type Command, type CommandExit, type CommandContext } from "./contract.ts"
import { readOperand } from "./paths.ts"
import { hasLargeFile, isTooMuchToRead, tooMuchToRead, unknownContents } from "../large-files.ts"

/** A command that reads line by line, so it can print before its input ends. Its state is plain data. */
export interface Filter<S> {
  readonly start: S
  /**
   * Processes one line, including its newline, which the last line may lack. Returning an exit code in `over` stops the
   * filter from reading further.
   */
  readonly line: (
    state: S,
    line: string,
  ) => { readonly state: S; readonly output: string; readonly over?: number; readonly errors?: string }
  readonly end: (state: S) => { readonly output: string; readonly code: number; readonly errors?: string }
}

/** A filter and its input files. With no files it reads standard input. */
export interface FilterSetup {
  readonly filter: Filter<unknown>
  readonly files: readonly string[]
  /**
   * Formats the output for each of several files, for example to add the file's name. If it is set, the files are
   * filtered separately instead of as one input.
   */
  readonly each?: (output: string, file: string, place: number) => string
  /** Applies `each` even to a single file. */
  readonly always?: boolean
  /** The summary printed after several files. */
  readonly total?: (outputs: readonly string[]) => string
  /** The filter accepts its input in pieces of any size, not only in lines. */
  readonly bytewise?: boolean
  /** Its whole output for an endless device, if that is too large to be produced. */
  readonly ofDevice?: string
  /** It succeeds if it does for one file, even if another cannot be read. */
  readonly succeedsOnAny?: boolean
  /** The exit code if a file cannot be read. */
  readonly unreadableCode?: number
}

/** Parses a filter's arguments. Returns the filter, or a usage error. */
export type FilterCommand = (args: readonly string[], ctx: Pick<CommandContext, "dialect">) => FilterSetup | CommandExit

/**
 * The state of a filter that has read the placeholder of a large file, whose contents are not stored (see
 * `../large-files.ts`). The filter prints nothing more, and fails at the end.
 */
const refused = "\0large file"

export const filter = <S>(
  start: S,
  line: Filter<S>["line"],
  end: Filter<S>["end"] = () => ({ output: "", code: 0 }),
): Filter<unknown> => ({
  start,
  line: (state, text) =>
    state === refused || hasLargeFile(text) ? { state: refused, output: "" } : line(state as S, text),
  end: (state) => (state === refused ? { output: "", code: 1, errors: `${unknownContents}\n` } : end(state as S)),
})

/** Like {@link filter}, but it does not fail on the placeholder of a large file. */
export const uncheckedFilter = <S>(
  start: S,
  line: Filter<S>["line"],
  end: Filter<S>["end"] = () => ({ output: "", code: 0 }),
): Filter<unknown> => ({ start, line, end }) as Filter<unknown>

export const passThrough = uncheckedFilter(null, (state, output) => ({ state, output }))

/** A filter that maps each line to its output, which may be empty. */
export const eachLine = (of: (line: string) => string): Filter<unknown> =>
  filter(null, (state, line) => ({ state, output: of(line) }))

/** A filter that needs all its input before it prints anything. */
export const allLines = (of: (lines: readonly string[]) => string): Filter<unknown> =>
  filter(
    "",
    (text, line) => ({ state: text + line, output: "" }),
    (text) => ({ output: of(linesOf(text)), code: 0 }),
  )

/** Splits text into lines, keeping their newlines. */
export const linesOf = (text: string): readonly string[] => text.match(/[^\n]*\n|[^\n]+$/g) ?? []

export const withoutNewline = (line: string): string => (line.endsWith("\n") ? line.slice(0, -1) : line)

export const joined = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join("")

/**
 * The maximum output of a filter for one chunk of input, in characters. Beyond that the filter exits with code 1, as a
 * real command does on a write error.
 */
const outputMax = 10_000_000

/** Feeds more input to a filter. Returns its output and new state, and its exit code if it has stopped reading. */
export function feed(
  { line }: Filter<unknown>,
  before: unknown,
  text: string,
  split = linesOf,
): { readonly state: unknown; readonly output: string; readonly over: number | undefined; readonly errors?: string } {
  let state = before
  const results: string[] = []
  let room = outputMax
  for (const each of split(text)) {
    const next = line(state, each)
    state = next.state
    room -= next.output.length
    if (room < 0)
      return {
        state,
        output: results.join(""),
        over: 1,
        errors: `more than ${outputMax} characters of output are not simulated\n`,
      }
    results.push(next.output)
    if (next.over !== undefined) return { state, output: results.join(""), over: next.over, errors: next.errors ?? "" }
  }
  return { state, output: results.join(""), over: undefined }
}

/** Runs a filter on a complete input. */
function filtered(own: Filter<unknown>, text: string, split = linesOf): ReturnType<Filter<unknown>["end"]> {
  const { state, output, over, errors = "" } = feed(own, own.start, text, split)
  if (over !== undefined) return { output, code: over, errors }
  const end = own.end(state)
  return { ...end, output: output + end.output }
}

/** Gives a filter lines that end with NUL instead of a newline, once all of its input has arrived. */
export const withNullTerminatedLines = (own: Filter<unknown>): Filter<unknown> =>
  filter(
    "",
    (text, line) => ({ state: text + line, output: "" }),
    (text) => filtered(own, text, (all) => all.split(/(?<=\0)/).filter((line) => line !== "")),
  )

/** Turns a filter into a command that reads all its input at once. */
export const commandOfFilter =
  (name: string, read: FilterCommand): Command =>
  (args, ctx) => {
    const setup = read(args, ctx)
    if ("type" in setup) return setup
    const { filter: own, files, each, always = false, total, unreadableCode = 1 } = setup
    const texts = files.map((file) => readOperand(file, ctx))
    if (isTooMuchToRead(texts)) return failed(name, tooMuchToRead)
    const errors = files
      .filter((_, i) => texts[i] === undefined)
      .map((file) => noFile(name, file, ctx))
      .join("")
    const readable = texts.filter((text) => text !== undefined)
    const separate = each && files.length > (always ? 0 : 1)
    const parts =
      files.length === 0 ? [ctx.input] : separate ? readable : readable.length > 0 ? [readable.join("")] : []
    const results = parts.map((part) => filtered(own, part))
    const names = files.filter((_, i) => texts[i] !== undefined)
    const outputs = results.map(({ output }, i) => (separate ? each(output, names[i] ?? "", i) : output))
    const best = Math.min(...results.map((part) => part.code))
    const code = errors === "" || (setup.succeedsOnAny && best === 0) ? best : unreadableCode
    const filterErrors = results.map((part) => part.errors ?? "").join("")
    return {
      type: "done",
      code,
      output: outputs.join("") + (files.length > 1 && total ? total(results.map(({ output }) => output)) : ""),
      errors: errors + filterErrors,
    }
  }
