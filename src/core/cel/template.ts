import type { Json } from "../base/json.ts"
import { compile, fuelMax, type Vocabulary } from "./compile.ts"
import { ExpressionError } from "./syntax.ts"

/** A string with embedded CEL expressions, such as "Node {{ name }} is not ready". */
export interface Template<S> {
  /** Renders the template with the current values. An expression that fails is shown as "…". */
  text(state: S, variables: (name: string) => Json | undefined, fuel?: number): string
  /** The names of the variables and functions from the `Vocabulary` that the expressions use. */
  readonly uses: ReadonlySet<string>
}

/** Compiles a template, or returns the first expression error with its offset in `text`. */
export function template<S>(text: string, vocabulary: Vocabulary<S>): Template<S> | ExpressionError {
  const parts: ((state: S, variables: (name: string) => Json | undefined, fuel: number) => string)[] = []
  const uses = new Set<string>()
  let from = 0
  for (const found of text.matchAll(/\{\{(.*?)\}\}/gs)) {
    const words = text.slice(from, found.index)
    const expression = compile(found[1] ?? "", vocabulary)
    if (expression instanceof ExpressionError)
      return new ExpressionError(expression.message, found.index + 2 + expression.at)
    for (const name of expression.uses) uses.add(name)
    parts.push(
      () => words,
      (state, variables, fuel) => {
        const result = expression.run(state, variables, fuel)
        return "value" in result ? expression.text(result.value) : "…"
      },
    )
    from = found.index + found[0].length
  }
  const rest = text.slice(from)
  return {
    uses,
    text: (state, variables, fuel = fuelMax) =>
      parts.map((part) => part(state, variables, fuel / (parts.length / 2))).join("") + rest,
  }
}
