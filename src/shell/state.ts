import { deepFreeze } from "../base/freeze.ts"
import type { Script } from "./script.ts"
import type { Permissions } from "./permissions.ts"

/** A shell's state between two commands, as frozen plain data. */
export interface ShellState {
  /** `at` is the index of the script's next step. `code` is the last command's exit code. */
  readonly at: number
  readonly code: number
  readonly variables: Readonly<Record<string, string>>
  readonly directory: string
  /** $0, $1 and so on. */
  readonly parameters: readonly string[]
  /** The open frames, innermost last. */
  readonly frames: readonly Frame[]
  readonly captures: Readonly<Record<number, string>>
  /** `input` is the shell's unread input. `open` is whether more may follow. */
  readonly input: string
  readonly open: boolean
  /** Numbers saved for later steps: the exit code of a loop's body, or the start of `time`. */
  readonly saved: Readonly<Record<number, number>>
  /** The words of each `for` loop, and the index of the next one. */
  readonly loops: Readonly<Record<number, { readonly words: readonly string[]; readonly next: number }>>
  /** The options enabled with `set`. */
  readonly options: readonly ShellOption[]
  /** `exported` names the variables that commands inherit, and `constants` those that are read-only. */
  readonly exported: readonly string[]
  readonly constants: readonly string[]
  /**
   * The inputs to $SECONDS, $RANDOM and `time`. `now` is the current time and `startedAt` the shell's start time, in
   * microseconds. `process` is the shell's process number, and `draws` counts how often $RANDOM was read.
   */
  readonly now: number
  readonly startedAt: number | undefined
  readonly process: number
  readonly draws: number
  /** Whether the prompt of a waiting `read -p` has been shown. */
  readonly prompted: boolean
  readonly dialect: Dialect
  readonly functions: Readonly<Record<string, Script>>
  readonly aliases: Readonly<Record<string, string>>
  /** `traps` has the `trap` actions by signal name (or EXIT). `signals` lists the signals that are pending. */
  readonly traps: Readonly<Record<string, string>>
  readonly signals: readonly string[]
  /** Set when `exit` has ended the shell, as opposed to the end of its script. */
  readonly exited?: true
}

export type ShellOption = "allexport" | "errexit" | "noglob" | "nounset" | "pipefail" | "xpg_echo" | "xtrace"

/** The state that a subshell inherits but cannot change for its parent. An interactive shell keeps it between lines. */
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

/** The shell whose syntax and error messages are used. */
export type Dialect = "sh" | "bash"

/** A piece of standard output (1) or standard error (2). */
export interface OutputChunk {
  readonly fd: 1 | 2
  readonly text: string
  /**
   * Set if the text goes to the output of PID 1, a container's main process, instead of the writer's own output.
   * Redirecting to /proc/1/fd/1 does this.
   */
  readonly first?: true
}

/** The files that a shell and its commands see, by absolute path. `write` returns an error message on failure. */
export interface ShellFiles {
  read(path: string): string | undefined
  list(path: string): readonly string[]
  isDirectory(path: string): boolean
  write(path: string, text: string): string | undefined
  /** File modes and owners. Absent on file systems that do not store them. */
  readonly permissions?: Permissions
}

/** The initial state of a shell. */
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
    saved: {},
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

/** The destination of a command's output: the shell's own output, a substitution or a file. */
export type Sink =
  | { readonly type: "own"; readonly fd: 1 | 2 }
  | { readonly type: "capture"; readonly slot: number }
  | { readonly type: "file"; readonly path: string; readonly append: boolean }

export interface Sinks {
  readonly output: Sink
  readonly errors: Sink
}

/**
 * An open construct around a command: output being captured ("capture"), a redirection ("redirect"), captured output
 * used as input ("feed"), a subshell ("scope") or a call.
 */
export type Frame =
  | { readonly type: "capture"; readonly slot: number; readonly text: string }
  | { readonly type: "redirect"; readonly sinks: Sinks; readonly before: SavedInput | undefined }
  | { readonly type: "feed"; readonly before: SavedInput }
  | { readonly type: "scope"; readonly before: Inherited; readonly end: number }
  /** A function, sourced script or trap, with the state to restore for its caller. */
  | {
      readonly type: "call"
      readonly body: Script
      readonly before: Pick<ShellState, "at" | "loops" | "saved" | "captures"> &
        Partial<Pick<ShellState, "code" | "parameters">>
      /** For a function: the values that its local variables hide, or null for an unset one. */
      readonly locals?: Readonly<Record<string, string | null>>
      /** It was called as a condition, so `set -e` does not apply inside it. */
      readonly tested?: boolean
    }

type SavedInput = Pick<ShellState, "input" | "open">

export interface Outcome {
  readonly code: number
  readonly output: string
  readonly errors: string
  /** The command consumed all of its input. */
  readonly drained?: boolean
}

/** Resolves a path against a directory. */
export const absolute = (directory: string, path: string): string =>
  path.startsWith("/") ? path : `${directory === "/" ? "" : directory}/${path}`

/** Normalizes an absolute path by resolving `.` and `..`. */
export function normalizePath(path: string): string {
  const parts: string[] = []
  for (const part of path.split("/")) {
    if (part === "..") parts.pop()
    else if (part !== "" && part !== ".") parts.push(part)
  }
  return `/${parts.join("/")}`
}
