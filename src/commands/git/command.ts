// What a subcommand declares, and what it can use.
import type { GitRequest, GitResponse } from "../../core/git/protocol.ts"
import type { Options } from "../../machine/options/getopt.ts"
import type { Config } from "./repository/config.ts"
import type { Repository } from "./repository/repository.ts"
import type { Transaction } from "./repository/transaction.ts"
import type { DraftDating } from "../../core/git/drafts.ts"

export type ServerAnswer = GitResponse | { readonly type: "unreachable"; readonly message: string }

export interface Session {
  readonly files: Transaction
  readonly directory: string
  readonly env: Readonly<Record<string, string>>
  /** Since 1970. */
  readonly seconds: number
  /** Gives the second of a new commit or tag. In a replay, it can differ from `seconds`. */
  readonly date: DraftDating
  readonly stdin: string
  readonly readsTerminal: boolean
  readonly writesTerminal: boolean
  readonly config: Config
  /** The repository around the working directory. Reading it fails if there is none. */
  readonly repository: Repository
  /** Output that `--quiet` does not suppress, on standard output and standard error. */
  print(text: string): void
  warn(text: string): void
  /** Output that `--quiet` suppresses, on standard output and standard error. */
  report(text: string): void
  progress(text: string): void
  /** These two undo the command, which runs again when the answer is known (see `execute.ts`). */
  edit(editor: string, name: string, text: string): string
  ask(request: GitRequest): ServerAnswer
}

export interface Arguments extends Omit<Options, "given"> {
  /** How many of `rest` precede "--". Undefined if there is none. */
  readonly dash: number | undefined
}

export interface OptionDeclaration {
  /** The command reads an option by this name, or else by its letter. */
  readonly name?: string
  readonly letter?: string
  /** The name of its value, if it takes one. */
  readonly value?: string
  /** Its value when it stands alone. Another value must then be attached, as in `--short=8`. */
  readonly implied?: string
  /** Absent for an option that would change nothing here. */
  readonly help?: string
}

export interface Subcommand {
  readonly name: string
  readonly summary: string
  readonly usage: string
  readonly options: readonly OptionDeclaration[]
  readonly operandsMax?: number
  /** What Tab offers for its operands. */
  readonly completes: readonly ("paths" | "revisions" | "branches" | "remotes")[]
  /** Returns the exit code, if that may not be 0. */
  run(session: Session, args: Arguments): number | void
}

/** As in `flagsOfType`, a name may be followed by its letter: "message,m". */
export function option(names: string, help: string, value?: string): OptionDeclaration {
  const [first = "", letter] = names.split(",")
  const spellings = first.length === 1 ? { letter: first } : { name: first, ...(letter && { letter }) }
  return { ...spellings, ...(help && { help }), ...(value && { value }) }
}

export const withoutEffect = (...names: readonly string[]): OptionDeclaration[] => names.map((name) => option(name, ""))

export const quiet: OptionDeclaration = option("quiet,q", "print only problems")

export const asLines = (lines: readonly string[], indent = ""): string =>
  lines.map((line) => `${indent}${line}\n`).join("")

export const hints = (...lines: readonly string[]): string => asLines(lines, "hint: ").trimEnd()
