import type { Json, JsonObject } from "../../../../core/base/json.ts"
import { formats, natives, prelude } from "./library.ts"
import { parse, type Node } from "./parse.ts"
import {
  bounded,
  deletePath,
  described,
  entriesOf,
  index,
  isTrue,
  JqError,
  JqLimit,
  operate,
  setPath,
  typeOf,
} from "./values.ts"

/** A value and, while a path expression is evaluated, where it is in the input. */
interface Item {
  readonly value: Json
  readonly path?: readonly Json[]
}

type Items = Generator<Item, void>
type NodeOf<Type extends Node["type"]> = Node & { readonly type: Type }

/** A linked list of variables ("$name") and functions ("name/arity"). */
interface Scope {
  readonly name: string
  readonly value?: Json
  /** `scope` is where an argument was written; a definition runs in the scope that holds it. */
  readonly closure?: { readonly parameters: readonly string[]; readonly body: Node; readonly scope?: Scope | undefined }
  readonly outer: Scope | undefined
}

const stepsMax = 1_000_000
/** Keeps a recursive program within the JavaScript stack. */
const depthMax = 600

const defined = ({ name, parameters, body }: NodeOf<"define">, outer: Scope | undefined): Scope => ({
  name: `${name}/${parameters.length}`,
  closure: { parameters, body },
  outer,
})

/** The functions that a text defines. */
function definitionsIn(source: string): Scope | undefined {
  let scope: Scope | undefined
  for (let node = parse(source); node.type === "define"; node = node.rest) scope = defined(node, scope)
  return scope
}

const library = definitionsIn(prelude)

function find(scope: Scope | undefined, name: string): Scope | undefined {
  let found = scope
  while (found && found.name !== name) found = found.outer
  return found
}

/** The outputs of a program for one input. */
export function* evaluate(program: Node, input: Json, variables: JsonObject): Generator<Json, void> {
  let scope = library
  for (const [name, value] of entriesOf(variables)) scope = { name: `$${name}`, value, outer: scope }
  for (const { value } of new Evaluator(variables).run(program, { value: input }, scope, 0)) yield value
}

class Evaluator {
  readonly #globals: JsonObject
  #steps = 0

  constructor(globals: JsonObject) {
    this.#globals = globals
  }

  #step(depth: number): void {
    if (++this.#steps > stepsMax || depth > depthMax) throw new JqLimit("a computation this long is not simulated")
  }

  *run(node: Node, input: Item, scope: Scope | undefined, depth: number): Items {
    this.#step(depth)
    const run = (child: Node, item = input, inner = scope): Items => this.run(child, item, inner, depth + 1)
    const plain = { value: input.value }
    switch (node.type) {
      case "identity":
        return yield input
      case "literal":
        return yield { value: node.value }
      case "variable": {
        const value = find(scope, node.name)?.value ?? (node.name === "$ENV" ? this.#globals["ENV"] : null)
        if (!find(scope, node.name) && node.name !== "$ENV") throw new JqLimit(`${node.name} is not defined`)
        return yield { value: value ?? null }
      }
      case "format":
        return yield { value: format(node.name, input.value) }
      case "string": {
        const nodes = node.parts.filter((part) => typeof part !== "string")
        for (const values of combinations(nodes.toReversed(), (part) => run(part, plain)))
          yield {
            value: bounded(
              node.parts
                .map((part) => (typeof part === "string" ? part : format(node.format, values.pop() ?? null)))
                .join(""),
            ),
          }
        return
      }
      case "index":
        for (const target of run(node.target))
          for (const { value: key } of run(node.key, plain)) yield below(target, key, index(target.value, key))
        return
      case "slice":
        for (const { value } of run(node.target))
          for (const [from = null, to = null] of combinations([node.from, node.to], (part) => run(part, plain)))
            yield { value: slice(value, from, to) }
        return
      case "iterate":
        for (const target of run(node.target))
          for (const [key, value] of entriesOf(target.value)) {
            this.#step(depth)
            yield below(target, key, value)
          }
        return
      case "array":
        return yield { value: Array.from(run(node.target, plain), ({ value }) => value) }
      case "object":
        for (const values of combinations(node.entries.flat(), (part) => run(part, plain)))
          yield { value: objectOf(values) }
        return
      case "if":
        for (const { value } of run(node.test, plain)) yield* run(isTrue(value) ? node.yes : node.no)
        return
      case "try": {
        const { items, error } = attempt(run(node.body))
        yield* items
        if (error) yield* run(node.handler, { value: error.value })
        return
      }
      case "bind":
        for (const { value } of run(node.source, plain))
          yield* run(node.body, input, { name: node.name, value, outer: scope })
        return
      case "reduce":
      case "foreach": {
        const [start, update, extract] = node.steps
        if (!start || !update) throw new JqLimit(`${node.type} needs a start and an update`)
        for (let state of run(start)) {
          for (const { value } of run(node.source, plain)) {
            const inner = { name: node.name, value, outer: scope }
            const states: readonly Item[] = [...run(update, state, inner)]
            if (node.type === "foreach") for (const each of states) yield* extract ? run(extract, each, inner) : [each]
            state = states.at(-1) ?? { value: null }
          }
          if (node.type === "reduce") yield state
        }
        return
      }
      case "define":
        return yield* run(node.rest, input, defined(node, scope))
      case "binary":
        return yield* binary(node, input, run)
      case "call":
        return yield* this.#call(node, input, scope, depth + 1)
    }
  }

  *#call({ name, args }: NodeOf<"call">, input: Item, scope: Scope | undefined, depth: number): Items {
    const signature = `${name}/${args.length}`
    const valuesOf = (nodes: readonly Node[]): Generator<Json[], void> =>
      combinations(nodes, (node) => this.run(node, { value: input.value }, scope, depth))
    const found = find(scope, signature)
    if (found?.closure) {
      const { parameters, body } = found.closure
      for (const values of valuesOf(args.filter((_, i) => parameters[i]?.startsWith("$")))) {
        let inner = "scope" in found.closure ? found.closure.scope : found
        for (const [i, parameter] of parameters.entries()) {
          inner = {
            name: `${parameter.replace("$", "")}/0`,
            closure: { parameters: [], body: args[i] as Node, scope },
            outer: inner,
          }
          if (parameter.startsWith("$")) inner = { name: parameter, value: values.shift() ?? null, outer: inner }
        }
        yield* this.run(body, input, inner, depth)
      }
      return
    }
    const [first, second] = args as readonly [Node, Node]
    const native = natives.get(signature)
    if (native) for (const [a = null, b = null] of valuesOf(args)) yield { value: native(input.value, a, b) }
    else if (signature === "path/1")
      for (const item of this.run(first, { value: input.value, path: [] }, scope, depth)) yield { value: pathOf(item) }
    else if (signature === "limit/2")
      for (const [count] of valuesOf([first])) yield* limited(this.run(second, input, scope, depth), Number(count))
    else if (signature === "range/2")
      for (const [from, to] of valuesOf(args))
        for (let value = Number(from); value < Number(to); value++) {
          this.#step(depth)
          yield { value }
        }
    else if (signature !== "empty/0") throw new JqLimit(`${signature} is not defined, or is not simulated`)
  }
}

function* binary(
  { operator, left, right }: NodeOf<"binary">,
  input: Item,
  run: (node: Node, item: Item) => Items,
): Items {
  const plain = { value: input.value }
  if (operator === "|") for (const item of run(left, input)) yield* run(right, item)
  else if (operator === ",") for (const side of [left, right]) yield* run(side, input)
  else if (operator === "//") {
    const present = attempt(run(left, input)).items.filter(({ value }) => isTrue(value))
    yield* present.length > 0 ? present : run(right, input)
  } else if (operator === "and" || operator === "or")
    for (const first of run(left, plain)) {
      const decides = isTrue(first.value) === (operator === "or")
      for (const { value } of decides ? [first] : run(right, plain)) yield { value: isTrue(value) }
    }
  else if (operator === "|=")
    yield updated(run(left, { ...plain, path: [] }), input.value, (value) => run(right, { value }).next().value?.value)
  else if (/^([-+*/%]|\/\/)?=$/.test(operator))
    for (const { value } of run(right, plain))
      yield updated(run(left, { ...plain, path: [] }), input.value, (old) => {
        if (operator === "//=") return isTrue(old) ? old : value
        return operator === "=" ? value : operate(operator.slice(0, -1), old, value)
      })
  else
    for (const b of run(right, plain))
      for (const a of run(left, plain)) yield { value: operate(operator, a.value, b.value) }
}

/** The input with each target replaced, or deleted if `change` produces no output. */
function updated(targets: Items, whole: Json, change: (old: Json) => Json | undefined): Item {
  let value = whole
  const deleted: (readonly Json[])[] = []
  for (const path of Array.from(targets, pathOf)) {
    const next = change(path.reduce<Json>(index, value))
    if (next === undefined) deleted.unshift(path)
    else value = setPath(value, path, next)
  }
  return { value: deleted.reduce<Json>(deletePath, value) }
}

/** Every choice of one output per node; the last node varies fastest. */
function* combinations([node, ...rest]: readonly Node[], run: (node: Node) => Items): Generator<Json[], void> {
  if (!node) return yield []
  for (const { value } of run(node)) for (const others of combinations(rest, run)) yield [value, ...others]
}

/** The outputs up to the first error. */
function attempt(source: Items): { readonly items: readonly Item[]; readonly error?: JqError } {
  const items: Item[] = []
  try {
    for (const item of source) items.push(item)
    return { items }
  } catch (error) {
    if (!(error instanceof JqError)) throw error
    return { items, error }
  }
}

function* limited(items: Items, count: number): Items {
  let left = count
  if (left <= 0) return
  for (const item of items) {
    yield item
    if (--left <= 0) return
  }
}

const below = ({ path }: Item, key: Json, value: Json): Item => (path ? { value, path: [...path, key] } : { value })

function pathOf({ path, value }: Item): readonly Json[] {
  if (!path) throw new JqError(`Invalid path expression with result ${JSON.stringify(value)}`)
  return path
}

function format(name: string, value: Json): string {
  const write = formats.get(name)
  if (!write) throw new JqLimit(`@${name} is not a valid format, or is not simulated`)
  return bounded(write(value))
}

function slice(value: Json, from: Json, to: Json): Json {
  if (value === null) return null
  if (typeof value !== "string" && !Array.isArray(value)) throw new JqError(`Cannot index ${typeOf(value)} with object`)
  return value.slice(Number(from ?? 0), Number(to ?? value.length))
}

function objectOf(keysAndValues: readonly Json[]): Json {
  const entries: (readonly [string, Json])[] = []
  for (let i = 0; i < keysAndValues.length; i += 2) {
    const key = keysAndValues[i] ?? null
    if (typeof key !== "string") throw new JqError(`Cannot use ${described(key)} as object key`)
    entries.push([key, keysAndValues[i + 1] ?? null])
  }
  return Object.fromEntries(entries)
}
