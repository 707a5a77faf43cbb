import type { Author } from "../../cluster/engine/pending-requests.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Candidate, TerminalOutput, EditorChoice } from "../../../worker/protocol/protocol.ts"
import type { BranchView } from "../../../worker/protocol/time.ts"
import type { RemotePrompt } from "./prompt.ts"

/** The display that a session writes to. */
export interface Screen {
  readonly columns: number
  readonly rows: number
  write(data: string): void
}

/** The services that a terminal session needs from the simulated cluster (the world) and the page. */
export interface SessionEnvironment {
  /** False while the cluster is being opened, replayed or prepared for a scenario. */
  acceptsCommands(): boolean
  /**
   * Starts a command and returns its ID. The listener receives its output, or undefined if the world closes before the
   * command ends.
   */
  run(line: string, shell: string, listener: (output: TerminalOutput | undefined) => void, author: Author): string
  interrupt(run: string): void
  /** Interrupts a command from before a reload. The listener receives only its end. */
  hangUp(run: string, listener: (output: TerminalOutput | undefined) => void): void
  /** Follows a command again that a seek has ended for this page. */
  resume(run: string, line: string, shell: string, listener: (output: TerminalOutput | undefined) => void): void
  type(run: string, text: string): void
  eof(run: string): void
  edited(run: string, text: string | null): void
  /** Saves the file of an editor that stays open. */
  written(run: string, text: string): void
  /** Fetches a URL from the real network. */
  download(url: string): Promise<{ readonly text: string } | { readonly problem: string }>
  /** Whether the user is asked to paste the text of a URL that could not be downloaded. */
  readonly offersPaste?: boolean
  downloaded(run: string, text: string | null): void
  complete(
    shell: string,
    line: string,
    cursor: number,
    remote?: RemotePrompt,
  ): Promise<{ readonly from: number; readonly candidates: readonly Candidate[] } | undefined>
  /** Opens a text in the editor. Resolves to the edited text, or null if the user cancels. */
  edit(
    name: string,
    text: string,
    editor: EditorChoice | undefined,
    write: (text: string) => void,
  ): { readonly text: Promise<string | null>; readonly close: () => void }
  /** Shows the text of an edit that a reload has interrupted, if it had changes. */
  showUnsavedEdit?(): void
  /** The world's current branch and time, and how far that branch has run. */
  position(): {
    readonly branch: number
    readonly now: Micros
    readonly end: Micros
    readonly branches: readonly BranchView[]
  }
  /** A new, unique shell name. */
  newShell(): string
  /**
   * Closes the session after its shell has exited. Returns false if it is the laptop's last session, which stays open
   * and starts a new shell.
   */
  close(): boolean
  readonly messages: {
    readonly pasteTooLong: (most: { readonly characters: number; readonly lines: number }) => string
    readonly tooLong: () => string
    readonly editInterrupted: (name: string) => string
    readonly inCopy: (at: Micros) => string
    readonly lost: () => string
    /** The message for a URL that was not downloaded. `problem` is undefined if the download was not attempted. */
    readonly notDownloaded: (url: string, problem?: string) => string
  }
}

/** What a session is doing. */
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
  /** Whether an entered line waits until the cluster accepts commands. */
  readonly isHeld: boolean
  /** The line being edited, for the native text input that touch devices use. */
  readonly text: string
  readonly cursor: number
}
