import type { Float } from "./values.ts"

/** The text of a template file, and the name that errors show. */
export interface Source {
  readonly name: string
  readonly text: string
}

/** A whole file, or one `define` in it. */
export interface Template {
  readonly name: string
  readonly source: Source
  readonly parts: Parts
}

/** One element of a template's body: literal text, an action or a control structure. */
export type Part =
  | { readonly type: "text"; readonly text: string }
  | { readonly type: "action"; readonly pipe: Pipe }
  | { readonly type: "if" | "with" | "range"; readonly pipe: Pipe; readonly body: Parts; readonly otherwise: Parts }
  | { readonly type: "template"; readonly name: string; readonly pipe: Pipe | undefined; readonly place: Place }
  | { readonly type: "jump"; readonly to: Jump }

/** Exits a loop, or skips to its next iteration. */
export type Jump = "break" | "continue"
export type Parts = readonly Part[]

/** `$a, $b := first arg | second`: each command receives the previous command's result as its last argument. */
export interface Pipe {
  readonly variables: readonly string[]
  /** Whether it assigns to existing variables (`=`) instead of declaring new ones (`:=`). */
  readonly assigns: boolean
  readonly commands: readonly Command[]
}

export interface Command {
  readonly words: readonly Term[]
  readonly place: Place
}

/** The offset and source text of a node, for error messages. */
export interface Place {
  readonly at: number
  readonly text: string
}

export type Term =
  | { readonly type: "dot" }
  | { readonly type: "constant"; readonly value: string | number | Float | boolean | null }
  | { readonly type: "function"; readonly name: string; readonly place: Place }
  /** A chain of field accesses on `of`, or on the current value (`.`) if `of` is undefined. */
  | {
      readonly type: "fields"
      readonly of: Term | undefined
      readonly fields: readonly string[]
      readonly place: Place
    }
  | { readonly type: "variable"; readonly name: string }
  | { readonly type: "pipe"; readonly pipe: Pipe }

/** A parse or execution error, with the message of Go's template engine. */
export class TemplateError extends Error {}
