import type { JsonObject } from "../base/json.ts"

/**
 * User actions at a terminal, on the laptop or a node's console. They are recorded as inputs. `run` identifies the
 * line, and appears in its outputs.
 */
export type TerminalInput =
  /**
   * Enters a line. It runs in the named shell, with its variables, directory and aliases, or else in a new one. `stdin`
   * is its complete input. `by` is the address of a process that enters it in place of a user, and is notified when it
   * ends.
   */
  | {
      readonly type: "terminal/line"
      readonly run: string
      readonly line: string
      readonly stdin?: string
      readonly shell?: string
      readonly by?: number
    }
  /** Ctrl-C. */
  | { readonly type: "terminal/interrupt"; readonly run: string }
  /** Text for the running command's standard input, including newlines. */
  | { readonly type: "terminal/type"; readonly run: string; readonly text: string }
  /** Ctrl-D: the end of that input. */
  | { readonly type: "terminal/eof"; readonly run: string }
  /** The editor was closed. `text` is null if nothing was saved. */
  | { readonly type: "terminal/edited"; readonly run: string; readonly text: string | null }
  /**
   * The contents of a URL that the page was asked to download, or null if it failed. Recording it lets a replay work
   * offline.
   */
  | { readonly type: "terminal/downloaded"; readonly run: string; readonly text: string | null }

/** A terminal's outputs, in order. */
export type TerminalOutput =
  | { readonly type: "terminal/out"; readonly run: string; readonly stream: "stdout" | "stderr"; readonly text: string }
  /** The result for one document of an applied manifest: the server's error Status, or null. */
  | {
      readonly type: "terminal/document"
      readonly run: string
      readonly index: number
      readonly status: JsonObject | null
    }
  /** Opens an editor on a text. The command waits for `terminal/edited`. */
  | { readonly type: "terminal/edit"; readonly run: string; readonly name: string; readonly text: string }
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
      /** Background jobs that it started are still running, and may print more under its name. */
      readonly jobs?: true
      /** Lines that were typed while it ran and that it did not read. They are the shell's next commands. */
      readonly unread?: string
    }

/** Sent to the process that entered a line when it ends. `errors` is the end of its standard error. */
export interface LineEnded {
  readonly type: "line/ended"
  readonly run: string
  readonly exit: number
  readonly errors: string
}
