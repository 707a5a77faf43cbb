// The parts of ESLint's plugin API that our rules use.

export interface Node {
  readonly type: string
  readonly loc: unknown
  readonly [field: string]: unknown
}

export interface Context {
  readonly sourceCode: { getAllComments(): readonly { readonly value: string; readonly loc: unknown }[] }
  report(problem: ({ node: Node } | { loc: unknown }) & { message: string }): void
}

export type Visitor = Record<string, (node: Node) => void>
