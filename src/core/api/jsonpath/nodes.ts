/** An expression in braces: a sequence of steps, each mapping values to new values. */
export type Steps = readonly Step[]

export type Step =
  | { readonly type: "text"; readonly text: string }
  | { readonly type: "constant"; readonly value: number | boolean; readonly float: boolean }
  | { readonly type: "field"; readonly name: string }
  | { readonly type: "wildcard" }
  | { readonly type: "recursive" }
  | {
      readonly type: "slice"
      readonly from: number | undefined
      readonly to: number | undefined
      /** Whether it is a single index, as in `[3]`. */ readonly single: boolean
      readonly step: number | undefined
    }
  | { readonly type: "filter"; readonly left: Steps; readonly operator: string; readonly right: Steps }
  | { readonly type: "union"; readonly members: readonly Steps[] }
  /** "range", "end", or an unknown identifier. */
  | { readonly type: "word"; readonly word: string }

/** A template: literal text and expressions in braces, in order. */
export type Template = readonly Steps[]

/** An error in parsing a template or in evaluating it. */
export class JsonPathError extends Error {}
