import type { JsonObject } from "../../core/base/json.ts"
import type { Body } from "../../core/sim/types.ts"

/**
 * User actions at a terminal, on the learner's machine (the laptop) or a node's console. They are recorded as
 * simulation inputs, for replay. `run` is the ID of the entered command line, and appears in its outputs.
 */
export type TerminalInput =
  /**
   * Enters a command line. It runs in the shell named by `shell`, with that shell's variables, directory and aliases,
   * or else in a new one. `stdin` is its complete input. `by` is the address of a simulated process that enters the
   * line in place of a user, and is notified when the line ends.
   */
  | {
      readonly type: "terminal/line"
      readonly run: string
      readonly line: string
      readonly stdin?: string
      readonly shell?: string
      readonly by?: number
      /** Asks for a {@link LineReport}. */
      readonly reports?: true
      /** The line's variables, aliases, functions and directory carry over to all of the machine's shells. */
      readonly isShared?: true
    }
  /** Ctrl-C. */
  | { readonly type: "terminal/interrupt"; readonly run: string }
  /** Text for the running command's standard input, including newlines. */
  | { readonly type: "terminal/type"; readonly run: string; readonly text: string }
  /** Ctrl-D: the end of the running command's standard input. */
  | { readonly type: "terminal/eof"; readonly run: string }
  /** The editor was closed, or with `staysOpen` only wrote its file. `text` is null if nothing was saved. */
  | { readonly type: "terminal/edited"; readonly run: string; readonly text: string | null; readonly staysOpen?: true }
  /**
   * The contents of a URL that the browser page was asked to download, or null if that failed. Recording it lets a
   * replay work offline.
   */
  | { readonly type: "terminal/downloaded"; readonly run: string; readonly text: string | null }

/** Whether a recorded input is for a terminal. */
export const isTerminalInput = (body: Body): body is TerminalInput => body.type.startsWith("terminal/") && "run" in body

/** The editor that a command opens. */
export type EditorChoice = {
  /** Without it, the page's editor has its ordinary keys. */
  readonly program?: "vim" | "nano"
  /** Set if the user named no editor, so that kubectl fell back to vi. */
  readonly isDefault?: true
  /** The text of ~/.vimrc. */
  readonly vimrc?: string
  /** Set if the text is a file's. Otherwise the command reads it when the editor closes. */
  readonly file?: "writable" | "unwritable"
}

/** A terminal's outputs, in order. */
export type TerminalOutput =
  | { readonly type: "terminal/out"; readonly run: string; readonly stream: "stdout" | "stderr"; readonly text: string }
  /** The result of applying one document of a manifest: the server's error Status, or null on success. */
  | {
      readonly type: "terminal/document"
      readonly run: string
      readonly index: number
      readonly status: JsonObject | null
    }
  /** Opens an editor on a text. The command waits for `terminal/edited`. */
  | {
      readonly type: "terminal/edit"
      readonly run: string
      readonly name: string
      readonly text: string
      readonly editor?: EditorChoice
    }
  /** Requests a download. The command waits for `terminal/downloaded`. */
  | { readonly type: "terminal/download"; readonly run: string; readonly url: string }
  /** Clears the screen. */
  | { readonly type: "terminal/clear"; readonly run: string }
  /**
   * The line has ended. For a named shell, `directory` is its working directory. `lost` means that the machine lost
   * power, and the shell with it.
   */
  | {
      readonly type: "terminal/end"
      readonly run: string
      readonly exit: number
      readonly directory?: string
      readonly lost?: true
      /**
       * Set if background jobs that the line started are still running. They may print more output with the same `run`.
       */
      readonly jobs?: true
      /**
       * Lines that the user entered while this command line ran, and that it did not read. They become the shell's next
       * commands.
       */
      readonly unread?: string
    }

/**
 * Sent when a line ends, to the simulated process that entered it. `errors` is the last part of the line's standard
 * error.
 */
export interface LineEnded {
  readonly type: "line/ended"
  readonly run: string
  readonly exit: number
  readonly errors: string
  readonly report?: LineReport
}

/** A command that a line has run, with its arguments expanded. */
export type TracedCommand = {
  readonly command: string
  readonly exit: number
  /** The first line of its standard error, even if that was redirected. */
  readonly error: string
}

/** What happened in a line that no user watched, such as a lab's script. */
export type LineReport = {
  /** The end of its standard output and standard error. */
  readonly output: string
  /** The errors that say that something is not simulated, even if they were redirected. */
  readonly gaps: readonly string[]
  /** The last program that a container did not have, even if the error was redirected. */
  readonly missingProgram?: string
  /** The first commands that failed with an error which the line neither tested for nor discarded. */
  readonly failures: readonly TracedCommand[]
  /** Its last commands, without those that only print, wait or filter. */
  readonly last: readonly TracedCommand[]
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    terminal: TerminalInput | LineEnded
  }
}
