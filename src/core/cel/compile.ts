// Compiles the expressions in lessons and scenarios. They are CEL over JSON values, in the lenient mode of
// `lenient.ts`, and have a cost limit because the files are untrusted.
import type { Json } from "../base/json.ts"
import { check } from "./check.ts"
import { fromJson, toJson } from "./json.ts"
import { display, lenientLibrary } from "./lenient.ts"
import { Evaluation, type Program, type Variables, type Vocabulary } from "./program.ts"
import { ExpressionError, nodesMax, parse, type Node } from "./syntax.ts"
import type { Type } from "./types.ts"
import { NoValue } from "./values.ts"

export type { Vocabulary, VocabularyFunction } from "./program.ts"

/** An expression that has passed the type checker. */
export interface Expression<S> extends Program<S> {
  readonly type: Type
  /** Returns the value, or an error such as a missing field or more steps than `fuel`. Never throws. */
  run(state: S, variables: Variables, fuel?: number): { readonly value: Json } | { readonly error: string }
  /** Formats a result of `run` for display. */
  text(value: Json): string
  /**
   * Shows the expression's comparisons with their current operands, such as "2 >= 3". Returns "" if there are no
   * comparisons, or if they are all true and the whole expression is not.
   */
  evidence(state: S, variables: Variables, fuel?: number): string
}

/** The default cost budget (fuel) of one evaluation. */
export const fuelMax = 100_000

/** Returns the argument of a vocabulary function as a string, or throws an evaluation error if it has another type. */
export function asText(value: Json): string {
  if (typeof value !== "string") throw new NoValue(`${JSON.stringify(value).slice(0, 40)} is not a string`)
  return value
}

/** Parses and checks an expression, or returns its first error. */
export function compile<S>(text: string, vocabulary: Vocabulary<S>): Expression<S> | ExpressionError {
  const root = attempt(() => parse(text), ExpressionError)
  if (root instanceof ExpressionError) return root
  const declarations = { ...vocabulary, library: lenientLibrary, lenient: true }
  const { type, types, uses: direct, errors } = check(text, root, declarations)
  if (errors[0]) return errors[0]
  const comparisons = comparisonsIn(root)
  const definitions = [...direct].flatMap((name) => vocabulary.named?.get(name) ?? [])
  const size = types.size + Math.max(0, ...definitions.map((each) => each.size))
  if (definitions.length > 0 && size > nodesMax)
    return new ExpressionError(`an expression has at most ${nodesMax} parts, with the named values that it uses`, 0)
  const indirect = definitions.flatMap(({ uses }) => [...uses])
  const program: Program<S> = { source: text, root, types, size, vocabulary, uses: new Set([...direct, ...indirect]) }

  return {
    ...program,
    type,
    text: (value) => display(fromJson(value, type)),
    run(state, variables, fuel = fuelMax) {
      const result = new Evaluation(state, variables, fuel).valueOf(program)
      const value = result instanceof NoValue ? result : attempt(() => toJson(result), NoValue)
      return value instanceof NoValue ? { error: value.message } : { value }
    },
    evidence(state, variables, fuel = fuelMax) {
      const operand = (node: Node): string => {
        const value = new Evaluation(state, variables, fuel / (2 * comparisons.length)).valueOf(program, node)
        const shown = value instanceof NoValue ? value : attempt(() => display(value), NoValue)
        return shown instanceof NoValue ? "?" : shown.slice(0, 60)
      }
      const holds = (node: Node): boolean =>
        new Evaluation(state, variables, fuel / (comparisons.length + 1)).valueOf(program, node) === true
      // Every comparison is true, so some other part of the condition has failed, and showing the comparisons would
      // mislead.
      if (comparisons.every(holds) && !holds(root)) return ""
      return comparisons.map(({ left, operator, right }) => `${operand(left)} ${operator} ${operand(right)}`).join(", ")
    },
  }
}

/** Returns the result of `action`, or the error of the expected class that it throws. */
function attempt<T, E>(action: () => T, expected: new (...args: never[]) => E): T | E {
  try {
    return action()
  } catch (error) {
    if (error instanceof expected) return error
    throw error
  }
}

/**
 * The comparisons (or other binary operations, such as `in`) in a condition of the form `a && b && ...`. Those under
 * `||` or `!` are left out.
 */
function comparisonsIn(node: Node): readonly Extract<Node, { type: "operator" }>[] {
  if (node.type === "both") return [...comparisonsIn(node.left), ...comparisonsIn(node.right)]
  return node.type === "operator" ? [node] : []
}
