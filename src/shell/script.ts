/**
 * A compiled script: a list of steps with jump targets, as plain data that can be checkpointed. A target past the end
 * ends the script.
 */
export type Script = readonly Step[]

export type Step =
  /**
   * A simple command, or only assignments if it has no words. `tested` means that it is part of a condition, so its
   * failure does not end the script under `set -e`.
   */
  | {
      readonly type: "run"
      readonly words: readonly Text[]
      readonly assignments: readonly Assignment[]
      readonly redirects: readonly Redirect[]
      readonly tested: boolean
    }
  | { readonly type: "jump"; readonly target: number }
  /** Jumps to `target` unless the last command succeeded (if `ok` is true) or failed (if `ok` is false). */
  | { readonly type: "unless"; readonly ok: boolean; readonly target: number }
  | { readonly type: "code"; readonly code: number | "negated" }
  /**
   * Captures the output of the steps up to the matching "close" step, and stores it in `slot`. It is used for a command
   * substitution or as the input of a pipeline's next command.
   */
  | { readonly type: "capture"; readonly slot: number }
  /** Applies these redirections to all commands up to the matching "close" step. */
  | { readonly type: "redirect"; readonly redirects: readonly Redirect[] }
  | { readonly type: "close" }
  /** Uses the contents of `slot` as the input up to the matching "close" step. */
  | { readonly type: "feed"; readonly slot: number }
  /** Enters a subshell. Its variable changes are discarded at the matching "leave" step, whose index is `end`. */
  | { readonly type: "enter"; readonly end: number }
  | { readonly type: "leave" }
  /** Commands that run concurrently, each reading the previous one's output. */
  | { readonly type: "pipeline"; readonly stages: readonly Script[]; readonly tested: boolean }
  /** A background job (`&`). */
  | { readonly type: "job"; readonly body: Script; readonly text: string }
  /** `((…))`: succeeds if the result is not 0. */
  | { readonly type: "calculate"; readonly sum: Arithmetic }
  /** `[[ word =~ expression ]]`. */
  | { readonly type: "regex"; readonly word: Text; readonly expression: Text }
  /** If `set -e` is on, ends the shell if the preceding compound command, such as a subshell, failed. */
  | { readonly type: "check" }
  /**
   * "keep code" saves the last exit code in `slot`, "keep success" saves 0, and "restore code" makes the saved value
   * the exit code again. "keep time" saves the current time, and "print time" prints the time elapsed since.
   */
  | { readonly type: "keep code" | "keep success" | "keep time" | "restore code" | "print time"; readonly slot: number }
  | { readonly type: "define"; readonly name: string; readonly body: Script }
  /** `for`: "each" expands the words, and "next" assigns one at a time until none is left. */
  | { readonly type: "each"; readonly loop: number; readonly words: readonly Text[] }
  | { readonly type: "next"; readonly loop: number; readonly name: string; readonly target: number }
  /** `case`: continues if the word matches one of the patterns, and otherwise jumps. */
  | { readonly type: "match"; readonly word: Text; readonly patterns: readonly Text[]; readonly target: number }

export type Assignment = { readonly name: string; readonly append: boolean } & (
  | { readonly type: "text"; readonly value: Text; readonly index: Arithmetic | undefined }
  | { readonly type: "array"; readonly elements: readonly Text[] }
)

/**
 * Where a command's input comes from or its output goes. `fd` is 0, 1 or 2. "file" is `>` or `>>`, "from" is `<`,
 * "text" is a here-document or here-string, and "same" duplicates another descriptor, as in `2>&1`.
 */
export type Redirect = { readonly fd: number } & (
  | { readonly type: "file"; readonly file: Text; readonly append: boolean }
  | { readonly type: "from"; readonly file: Text }
  | { readonly type: "text"; readonly text: Text }
  | { readonly type: "same"; readonly as: number }
)

/** An unexpanded word, as a list of parts. */
export type Text = readonly Part[]

export type Part =
  | { readonly type: "text"; readonly text: string; readonly quoted: boolean }
  /** A variable reference. `index` is set for an element of an array. */
  | {
      readonly type: "variable"
      readonly name: string
      readonly quoted: boolean
      readonly operation?: Operation
      readonly index?: Text
    }
  | { readonly type: "captured"; readonly slot: number; readonly quoted: boolean }
  | { readonly type: "sum"; readonly sum: Arithmetic; readonly quoted: boolean }

/** A parameter expansion such as ${NAME:-word}. `length` is ${#NAME}. */
export type Operation =
  | { readonly type: "default" | "remove"; readonly operator: string; readonly operand: Text }
  | { readonly type: "replace"; readonly operator: string; readonly pattern: Text; readonly replacement: Text }
  | { readonly type: "slice"; readonly offset: Text; readonly length: Text | undefined }
  | { readonly type: "case"; readonly operator: string }
  | { readonly type: "length" | "indirect" }

/** An arithmetic expression. */
export type Arithmetic =
  | { readonly type: "value"; readonly text: Text }
  | {
      readonly type: "unary"
      readonly operator: string
      readonly prefix: boolean
      readonly operand: Arithmetic
      readonly name: string
    }
  | {
      readonly type: "binary"
      readonly operator: string
      readonly left: Arithmetic
      readonly right: Arithmetic
      readonly name: string
    }
  | { readonly type: "choice"; readonly test: Arithmetic; readonly yes: Arithmetic; readonly no: Arithmetic }

/** A shell feature that is not simulated. It is reported as a syntax error, so that it is not silently skipped. */
export class NotSimulated extends Error {}

/** An unrecoverable error. The shell prints its message and exits. */
export class Fatal extends Error {
  readonly code: number

  constructor(message: string, code = 2) {
    super(message)
    this.code = code
  }
}

/** A value or call stack has exceeded the shell's limits. */
export class OutOfMemory extends Fatal {
  constructor() {
    super("out of memory")
  }
}
