// Compiles the expressions in lessons and scenarios. They are CEL over JSON values, in the lenient mode of
// `lenient.ts`, and have a cost limit because the files are untrusted.
import type { Json } from "../base/json.ts"
import { check } from "./check.ts"
import { evaluate } from "./evaluate.ts"
import { fromJson, toJson } from "./json.ts"
import { display, lenientLibrary } from "./lenient.ts"
import { sizeOf } from "./operators.ts"
import { ExpressionError, parse, type Node } from "./syntax.ts"
import type { Signature, Type } from "./types.ts"
import { NoValue, type Value } from "./values.ts"

/** The variables and functions that expressions may use. `S` is the state that the functions read. */
export interface Vocabulary<S> {
  readonly variables: Readonly<Record<string, Type>>
  readonly functions: Readonly<Record<string, VocabularyFunction<S>>>
}

export interface VocabularyFunction<S> extends Signature {
  readonly run: (state: S, ...args: readonly Json[]) => Json | NoValue
}

type Variables = (name: string) => Json | undefined

/** An expression that has passed the type checker. */
export interface Expression<S> {
  readonly type: Type
  /** The vocabulary variables and functions that it uses. */
  readonly uses: ReadonlySet<string>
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

/**
 * The fuel that one evaluation step uses. The evaluator charges a tenth of a step per list item or character, so the
 * default budget covers 250,000 items or characters.
 */
const fuelPerStep = 4
const stepsPerCall = 5

/** Returns the argument of a vocabulary function as a string, or throws an evaluation error if it has another type. */
export function asText(value: Json): string {
  if (typeof value !== "string") throw new NoValue(`${JSON.stringify(value).slice(0, 40)} is not a string`)
  return value
}

/** Parses and checks an expression, or returns its first error. */
export function compile<S>(text: string, vocabulary: Vocabulary<S>): Expression<S> | ExpressionError {
  const root = attempt(() => parse(text), ExpressionError)
  if (root instanceof ExpressionError) return root
  const { type, types, uses, errors } = check(text, root, { ...vocabulary, library: lenientLibrary, lenient: true })
  if (errors[0]) return errors[0]
  const comparisons = comparisonsIn(root)

  function valueOf(node: Node, state: S, variables: Variables, fuel: number): Value {
    const spend = (steps: number): void => {
      fuel -= steps * fuelPerStep
      if (fuel < 0) throw new NoValue("it takes too many steps")
    }
    const variable = (name: string): Value | undefined => {
      if (!uses.has(name)) return undefined
      const value = variables(name)
      if (value === undefined) throw new NoValue(`${name} is not known yet`)
      return fromJson(value, vocabulary.variables[name] ?? "dyn")
    }
    const call = (name: string, args: readonly Value[]): Value | undefined => {
      const declared = Object.hasOwn(vocabulary.functions, name) ? vocabulary.functions[name] : undefined
      if (!declared) return undefined
      spend(stepsPerCall)
      const result = declared.run(state, ...args.map(toJson))
      if (result instanceof NoValue) throw result
      const value = fromJson(result, declared.gives)
      spend(sizeOf(value))
      return value
    }
    return evaluate({ text, node, library: lenientLibrary }, undefined, spend, { lenient: true, types, variable, call })
  }

  return {
    type,
    uses,
    text: (value) => display(fromJson(value, type)),
    run(state, variables, fuel = fuelMax) {
      const value = attempt(() => toJson(valueOf(root, state, variables, fuel)), NoValue)
      return value instanceof NoValue ? { error: value.message } : { value }
    },
    evidence(state, variables, fuel = fuelMax) {
      const operand = (node: Node): string => {
        const shown = attempt(() => display(valueOf(node, state, variables, fuel / (2 * comparisons.length))), NoValue)
        return shown instanceof NoValue ? "?" : shown.slice(0, 60)
      }
      const holds = (node: Node): boolean =>
        attempt(() => valueOf(node, state, variables, fuel / (comparisons.length + 1)), NoValue) === true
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
