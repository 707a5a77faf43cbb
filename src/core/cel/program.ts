// Evaluates a checked expression of a lesson or scenario, or any part of it.
import type { Json } from "../base/json.ts"
import { evaluate, type Bindings } from "./evaluate.ts"
import { fromJson, toJson } from "./json.ts"
import { lenientLibrary } from "./lenient.ts"
import { sizeOf } from "./operators.ts"
import type { Node } from "./syntax.ts"
import type { Signature, Type } from "./types.ts"
import { NoValue, type Value } from "./values.ts"

/** The variables and functions that expressions may use. `S` is the state that the functions read. */
export interface Vocabulary<S> {
  readonly variables: Readonly<Record<string, Type>>
  readonly functions: Readonly<Record<string, VocabularyFunction<S>>>
  /** The variables that stand for an expression. Each is evaluated when it is first read, once in an evaluation. */
  readonly named?: ReadonlyMap<string, Program<S>>
}

export interface VocabularyFunction<S> extends Signature {
  readonly run: (state: S, ...args: readonly Json[]) => Json | NoValue
}

export type Variables = (name: string) => Json | undefined

/** A syntax tree that has passed the type checker. */
export interface Program<S> {
  readonly source: string
  readonly root: Node
  readonly types: ReadonlyMap<Node, Type>
  /** The number of its nodes, and of those in the longest chain of named values below it. This bounds the stack. */
  readonly size: number
  readonly vocabulary: Vocabulary<S>
  /** The vocabulary variables and functions that it uses, also through named values. */
  readonly uses: ReadonlySet<string>
}

/**
 * The fuel that one evaluation step uses. The evaluator charges a tenth of a step per list item or character, so the
 * default budget covers 250,000 items or characters.
 */
const fuelPerStep = 4
const stepsPerCall = 5

/** Evaluates against one state, with one budget of fuel. */
export class Evaluation<S> {
  readonly #state: S
  readonly #variables: Variables
  readonly #namedValues = new Map<Program<S>, Value | NoValue>()
  #fuel: number

  constructor(state: S, variables: Variables, fuel: number) {
    this.#state = state
    this.#variables = variables
    this.#fuel = fuel
  }

  /** The value of a node of the program, or its error. `bound` has the variables of the macros around the node. */
  valueOf(program: Program<S>, node: Node = program.root, bound?: Bindings): Value | NoValue {
    try {
      return evaluate({ text: program.source, node, library: lenientLibrary }, bound, this.spend, {
        lenient: true,
        types: program.types,
        variable: (name) => this.#variable(program, name),
        call: (name, args) => this.#call(program.vocabulary, name, args),
      })
    } catch (error) {
      if (error instanceof NoValue) return error
      throw error
    }
  }

  /** Throws once the fuel is used up. */
  readonly spend = (steps: number): void => {
    this.#fuel -= steps * fuelPerStep
    if (this.#fuel < 0) throw new NoValue("it takes too many steps")
  }

  #variable({ uses, vocabulary }: Program<S>, name: string): Value | undefined {
    if (!uses.has(name)) return undefined
    const definition = vocabulary.named?.get(name)
    if (definition) return this.#named(definition)
    const value = this.#variables(name)
    if (value === undefined) throw new NoValue(`${name} is not known yet`)
    return fromJson(value, vocabulary.variables[name] ?? "dyn")
  }

  #named(definition: Program<S>): Value {
    let value = this.#namedValues.get(definition)
    if (value === undefined) this.#namedValues.set(definition, (value = this.valueOf(definition)))
    if (value instanceof NoValue) throw value
    return value
  }

  #call({ functions }: Vocabulary<S>, name: string, args: readonly Value[]): Value | undefined {
    const declared = Object.hasOwn(functions, name) ? functions[name] : undefined
    if (!declared) return undefined
    this.spend(stepsPerCall)
    const result = declared.run(this.#state, ...args.map(toJson))
    if (result instanceof NoValue) throw result
    const value = fromJson(result, declared.gives)
    this.spend(sizeOf(value))
    return value
  }
}
