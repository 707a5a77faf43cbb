import { deepFreeze } from "../base/freeze.ts"
import type { Script } from "./script.ts"
import type { Permissions } from "./permissions.ts"

/** A shell between two commands: frozen, plain data. */
export interface ShellState {
  /** The step that is next, and the code of the last command. */
  readonly at: number
  readonly code: number
  readonly variables: Readonly<Record<string, string>>
  readonly directory: string
  /** $0, $1 …; */
  readonly parameters: readonly string[]
  /** What is open around the present place, innermost last. */
  readonly frames: readonly Frame[]
  readonly captures: Readonly<Record<number, string>>
  /** What is left of what it reads; and whether more may come behind that. */
  readonly input: string
  readonly open: boolean
  /** Numbers that steps keep for later ones: the exit code of a loop's body, the start of `time`. */
  readonly kept: Readonly<Record<number, number>>
  /** Of each `for` its words, and which of them is next. */
  readonly loops: Readonly<Record<number, { readonly words: readonly string[]; readonly next: number }>>
  /** What `set` has turned on. */
  readonly options: readonly ShellOption[]
  /** The names of the variables that commands inherit, and of those that are read-only. */
  readonly exported: readonly string[]
  readonly constants: readonly string[]
  /** For $SECONDS, $RANDOM and `time`: the time in microseconds, the process, and how often $RANDOM was read. */
  readonly now: number
  readonly startedAt: number | undefined
  readonly process: number
  readonly draws: number
  /** Whether the prompt of a waiting `read -p` has been shown. */
  readonly prompted: boolean
  readonly dialect: Dialect
  readonly functions: Readonly<Record<string, Script>>
  readonly aliases: Readonly<Record<string, string>>
  /** What is done when a signal comes, or at the end (EXIT), by `trap`; and the signals that have come and not been heeded yet. */
  readonly traps: Readonly<Record<string, string>>
  readonly signals: readonly string[]
  /** Set when `exit` has ended the shell, as opposed to the end of its script. */
  readonly exited?: true
}

export type ShellOption = "allexport" | "errexit" | "noglob" | "nounset" | "pipefail" | "xpg_echo" | "xtrace"

/** What a subshell starts with and cannot change for its parent, and what an interactive shell keeps between lines. */
export type Inherited = Pick<
  ShellState,
  | "variables"
  | "exported"
  | "constants"
  | "directory"
  | "functions"
  | "aliases"
  | "options"
  | "parameters"
  | "startedAt"
>

export function inheritedFrom(state: Inherited): Inherited {
  const { variables, exported, constants, directory, functions, aliases, options, parameters, startedAt } = state
  return { variables, exported, constants, directory, functions, aliases, options, parameters, startedAt }
}

/** A shell for one command of a pipeline, or for a background job. */
export const subshellOf = (state: ShellState, fields: Partial<ShellState>): ShellState =>
  newShell({}, [], "/", { ...inheritedFrom(state), dialect: state.dialect, code: state.code, ...fields })

/** Whose words it uses where something goes wrong. */
export type Dialect = "sh" | "bash"

/** What is said on standard output (1) or standard error (2). */
export interface Piece {
  readonly fd: 1 | 2
  readonly text: string
  /** It is for the output of the machine's first process, a container's own, not for that of who says it. */
  readonly first?: true
}

/** The files that a shell and its commands see, by absolute path. Writing gives why it could not be done. */
export interface ShellFiles {
  read(path: string): string | undefined
  list(path: string): readonly string[]
  isDirectory(path: string): boolean
  write(path: string, text: string): string | undefined
  /** Absent where modes and owners are not kept. */
  readonly permissions?: Permissions
}

/** A shell that has done nothing yet. */
export const newShell = (
  variables: Readonly<Record<string, string>>,
  parameters: readonly string[] = ["sh"],
  directory = "/",
  fields: Partial<ShellState> = {},
): ShellState =>
  deepFreeze({
    at: 0,
    code: 0,
    variables,
    directory,
    parameters,
    frames: [],
    captures: {},
    input: "",
    open: false,
    loops: {},
    kept: {},
    options: [],
    exported: Object.keys(variables),
    constants: [],
    now: 0,
    startedAt: undefined,
    process: 0,
    draws: 0,
    prompted: false,
    dialect: "sh",
    functions: {},
    aliases: {},
    traps: {},
    signals: [],
    ...fields,
  })

/** Where what a command says goes: to the shell's own output, into a substitution, or into a file. */
export type Sink =
  | { readonly type: "own"; readonly fd: 1 | 2 }
  | { readonly type: "capture"; readonly slot: number }
  | { readonly type: "file"; readonly path: string; readonly append: boolean }

export interface Sinks {
  readonly output: Sink
  readonly errors: Sink
}

/** What is open around a command. */
export type Frame =
  | { readonly type: "capture"; readonly slot: number; readonly text: string }
  | { readonly type: "redirect"; readonly sinks: Sinks; readonly before: ReadBefore | undefined }
  | { readonly type: "feed"; readonly before: ReadBefore }
  | { readonly type: "scope"; readonly before: Inherited; readonly end: number }
  /** A function, a sourced script or a trap, and what its caller goes on with. */
  | {
      readonly type: "call"
      readonly body: Script
      readonly before: Pick<ShellState, "at" | "loops" | "kept" | "captures"> &
        Partial<Pick<ShellState, "code" | "parameters">>
      /** Of a function: the values that its local variables hide; null for an unset one. */
      readonly locals?: Readonly<Record<string, string | null>>
      /** It was called as a condition, so `set -e` does not apply inside it. */
      readonly tested?: boolean
    }

type ReadBefore = Pick<ShellState, "input" | "open">

export interface Outcome {
  readonly code: number
  readonly output: string
  readonly errors: string
  /** It has read all that there was to read. */
  readonly drained?: boolean
}

/** A path as seen from a directory. */
export const absolute = (directory: string, path: string): string =>
  path.startsWith("/") ? path : `${directory === "/" ? "" : directory}/${path}`

/** An absolute path without `.` and `..`. */
export function tidy(path: string): string {
  const parts: string[] = []
  for (const part of path.split("/")) {
    if (part === "..") parts.pop()
    else if (part !== "" && part !== ".") parts.push(part)
  }
  return `/${parts.join("/")}`
}
