import type { Micros } from "../../base/time.ts"
import type { Candidate, TerminalOutput } from "../../protocol/protocol.ts"
import type { BranchView } from "../../protocol/time.ts"

/** Where a session is shown. */
export interface Screen {
  readonly columns: number
  readonly rows: number
  write(data: string): void
}

/** What a session asks of the world and of the page. Whatever it starts calls back with what comes of it. */
export interface Outside {
  /** Undefined where the world ends before the line does. */
  run(line: string, shell: string, hear: (output: TerminalOutput | undefined) => void): string
  interrupt(run: string): void
  type(run: string, text: string): void
  eof(run: string): void
  edited(run: string, text: string | null): void
  /** Fetches a URL from the real network. */
  download(url: string): Promise<{ readonly text: string } | { readonly problem: string }>
  downloaded(run: string, text: string | null): void
  complete(
    shell: string,
    line: string,
    cursor: number,
  ): Promise<{ readonly from: number; readonly candidates: readonly Candidate[] } | undefined>
  /** Has the reader edit a text: gives it back, or null where they gave up. */
  edit(name: string, text: string): { readonly text: Promise<string | null>; readonly close: () => void }
  /** Where the world is. */
  moment(): { readonly branch: number; readonly now: Micros; readonly branches: readonly BranchView[] }
  /** A shell that nobody uses yet. */
  newShell(): string
  /** The session is over: its shell was left. False where it is the last of its kind, which begins anew. */
  close(): boolean
  readonly words: {
    readonly pasteTooLong: (most: { readonly characters: number; readonly lines: number }) => string
    readonly tooLong: () => string
    readonly lost: () => string
    /** Without a problem, the download was not attempted. */
    readonly notDownloaded: (url: string, problem?: string) => string
  }
}

/** What a session is at. */
export type Mode =
  | { readonly type: "ready" }
  | { readonly type: "running"; readonly run: string; readonly line: string }
  | {
      readonly type: "editing"
      readonly run: string
      readonly line: string
      readonly name: string
      readonly close: () => void
    }

export interface SessionStatus {
  readonly mode: Mode
  /** What is being written, for fields that are no screen. */
  readonly text: string
  readonly cursor: number
}
