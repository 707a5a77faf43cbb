// The parts of an expression with their values, for explaining a result.
import type { Json } from "../base/json.ts"
import { isMacro, type Bindings } from "./evaluate.ts"
import { toJson } from "./json.ts"
import type { Evaluation, Program } from "./program.ts"
import type { Node } from "./syntax.ts"
import { isFields, isList, NoValue, type Value } from "./values.ts"

interface Scope<S> {
  readonly evaluation: Evaluation<S>
  readonly program: Program<S>
  /** The variables of the macros around a node, as terms and as the evaluator takes them. */
  readonly variables: ReadonlyMap<string, Term<S>>
  readonly bindings: Bindings | undefined
}

/** An item of a list that the expression does not spell out, such as one of the Pods that a function returns. */
interface Item<S> {
  readonly type: "item"
  readonly list: Term<S>
  readonly index: number
  readonly value: Value
}

/**
 * A part of an expression. A term is never a named value, a macro's variable or a `?:`, but what that stands for, so a
 * value can be traced to the call that read it. Reading its parts throws a `NoValue` once the fuel is used up.
 */
export class Term<S> {
  readonly node: Node | Item<S>
  readonly #scope: Scope<S>
  #value: Value | NoValue | undefined

  private constructor(node: Node | Item<S>, scope: Scope<S>) {
    this.node = node
    this.#scope = scope
  }

  /** The whole of a program. */
  static of<S>(program: Program<S>, evaluation: Evaluation<S>): Term<S> {
    return Term.#resolve(program.root, { evaluation, program, variables: new Map(), bindings: undefined })
  }

  static #resolve<S>(node: Node, scope: Scope<S>): Term<S> {
    // Named values that use each other can stand for a tree of any size.
    scope.evaluation.spend(1)
    if (node.type === "choice") {
      const condition = Term.#resolve(node.condition, scope)
      return condition.error ? condition : Term.#resolve(condition.value ? node.yes : node.no, scope)
    }
    if (node.type !== "name") return new Term(node, scope)
    const definition = scope.program.vocabulary.named?.get(node.name)
    return (
      scope.variables.get(node.name) ?? (definition ? Term.of(definition, scope.evaluation) : new Term(node, scope))
    )
  }

  /** Undefined if it has an error. */
  get value(): Value | undefined {
    const result = this.#evaluate()
    return result instanceof NoValue ? undefined : result
  }

  get error(): NoValue | undefined {
    const result = this.#evaluate()
    return result instanceof NoValue ? result : undefined
  }

  /** Null if it has an error, or is an empty optional. */
  get json(): Json {
    return toJson(this.value ?? null)
  }

  /** The name of the global function that it calls, or "". */
  get function(): string {
    return this.node.type === "call" && !this.node.on ? this.node.name : ""
  }

  /** The name of the method or macro that it calls, or "". */
  get method(): string {
    return this.node.type === "call" && this.node.on ? this.node.name : ""
  }

  /** What it is computed from. A call's receiver comes first, and the body of a macro is left out. */
  get operands(): readonly Term<S>[] {
    const { node } = this
    return node.type === "item" ? [node.list] : operandsOf(node).map((operand) => Term.#resolve(operand, this.#scope))
  }

  /** The items of a list, or the keys of a map. */
  get items(): readonly Term<S>[] {
    const { node, value = null, method, cases } = this
    if (node.type === "list" && node.items.every(({ type }) => type !== "optional")) return this.operands
    if (node.type === "operator" && isList(value)) return this.operands.flatMap(({ items }) => items)
    const [optional, fallback] = method === "orValue" ? this.operands : []
    if (fallback && optional?.json === null) return fallback.items
    if (cases && method === "map") return cases.map(({ body }) => body)
    if (cases && method === "filter") return cases.filter(({ body }) => body.value === true).map(({ item }) => item)
    const values = isList(value) ? value.items : isFields(value) ? [...value].map(([key]) => key) : []
    return values.map((each, index) => new Term({ type: "item", list: this, index, value: each }, this.#scope))
  }

  /** For a macro such as `list.all(x, body)`, the body for each item. Undefined if the list has an error. */
  get cases(): readonly { readonly item: Term<S>; readonly body: Term<S> }[] | undefined {
    const { node } = this
    if (node.type !== "call" || !node.on || !isMacro(node.name)) return undefined
    const [variable, body, more] = node.args
    const list = Term.#resolve(node.on, this.#scope)
    if (variable?.type !== "name" || !body || more || list.error) return undefined
    return list.items.map((item) => {
      const variables = new Map(this.#scope.variables).set(variable.name, item)
      const bindings = { name: variable.name, value: item.value ?? null, outer: this.#scope.bindings }
      return { item, body: Term.#resolve(body, { ...this.#scope, variables, bindings }) }
    })
  }

  #evaluate(): Value | NoValue {
    const { node } = this
    const { evaluation, program, bindings } = this.#scope
    return (this.#value ??= node.type === "item" ? node.value : evaluation.valueOf(program, node, bindings))
  }
}

function operandsOf(node: Node): readonly Node[] {
  switch (node.type) {
    case "value":
    case "name":
      return []
    case "field":
    case "optional":
    case "not":
    case "minus":
      return [node.of]
    case "index":
      return [node.of, node.index]
    case "call":
      if (!node.on) return node.args
      return isMacro(node.name) ? [node.on] : [node.on, ...node.args]
    case "list":
      return node.items
    case "map":
      return node.entries.map(([, value]) => value)
    case "choice":
      return [node.condition, node.yes, node.no]
    case "both":
    case "either":
    case "operator":
      return [node.left, node.right]
  }
}
