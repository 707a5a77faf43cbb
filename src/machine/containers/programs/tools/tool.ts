// A command-line program of an image, written as a generator. Like a flow, it is resumed by running it again with the
// recorded results of its effects, so it must read and change the world only through the functions below.
import type { FileSystem } from "../../files/filesystem.ts"
import type { Call, CallResult, DnsReply, Lookup } from "../calls.ts"
import type { ProcessConfig } from "../contract.ts"
import { parseOptions, type Options, type OptionSpec } from "../../../shell/commands/options.ts"
import type { ListedProcess } from "../../system-tools/system.ts"
import type { Flag, ParsedArgs } from "../../../options/flags.ts"
import { serverFlags } from "../../../options/server.ts"

export interface Invocation {
  /** The executable as it was written, and its arguments. */
  readonly file: string
  readonly args: readonly string[]
  readonly env: Readonly<Record<string, string>>
  /** Whether its output goes to a terminal. */
  readonly tty: boolean
  readonly process: ProcessConfig
}

export type Effect =
  | { readonly type: "print"; readonly fd: 1 | 2; readonly text: string }
  | { readonly type: "files"; readonly use: (files: FileSystem) => unknown }
  | { readonly type: "sleep"; readonly micros: number }
  | { readonly type: "signal"; readonly signal: "term" | "hup" }
  | { readonly type: "line" }
  | { readonly type: "clock" }
  | { readonly type: "processes" }
  | Lookup
  | Call

export type Running<T> = Generator<Effect, T, unknown>

/** Returns the exit code, or "serve" if the arguments start the image's server. */
export type Tool = (invocation: Invocation) => Running<number | "serve">

export function* print(text: string): Running<void> {
  yield { type: "print", fd: 1, text }
}

/** Prints a line to stderr and returns the exit code. */
export function* fail(text: string, code = 1): Running<number> {
  yield { type: "print", fd: 2, text: `${text}\n` }
  return code
}

/** A tool's options. If one is not simulated, it prints the error and returns the exit code instead. */
export function* toolOptions(name: string, args: readonly string[], spec: OptionSpec): Running<Options | number> {
  const options = parseOptions(name, args, spec)
  return "type" in options ? yield* fail(options.errors.trimEnd()) : options
}

/** The flags of a Go program that a manifest runs. It says which of them it ignores, and goes on. */
export function* toolFlags(args: readonly string[], known: readonly Flag[]): Running<ParsedArgs> {
  const { notice, ...parsed } = serverFlags(args, known)
  if (notice !== "") yield { type: "print", fd: 2, text: notice }
  return parsed
}

/** Uses the file system once. The result must be plain data. */
export function* withFiles<T>(use: (files: FileSystem) => T): Running<T> {
  return (yield { type: "files", use }) as T
}

/** Microseconds since 1970. */
export function* clock(): Running<number> {
  return (yield { type: "clock" }) as number
}

export function* sleep(micros: number): Running<void> {
  yield { type: "sleep", micros }
}

/** Sends a signal to the container's first process. */
export function* signal(name: "term" | "hup"): Running<void> {
  yield { type: "signal", signal: name }
}

/** The next line of standard input, without its newline; null at the end. */
export function* readLine(): Running<string | null> {
  return (yield { type: "line" }) as string | null
}

export type Process = Pick<ListedProcess, "pid" | "argv">

export function* processes(): Running<readonly Process[]> {
  return (yield { type: "processes" }) as readonly Process[]
}

/** Queries a name server, by default the Pod's. Undefined if none responds. */
export function* lookUp(host: string, server: string | undefined, record?: "A"): Running<DnsReply | undefined> {
  const result = (yield {
    type: "resolve",
    host,
    ...(server ? { server } : {}),
    ...(record && { record }),
  }) as CallResult
  return result.type === "done" && result.response?.type === "dns" ? result.response : undefined
}

export function* call(target: Omit<Call, "type">): Running<CallResult> {
  return (yield { type: "call", ...target }) as CallResult
}
