import { operateLeniently, widened } from "./lenient.ts"
import { celString } from "./library/conversions.ts"
import type { Library } from "./library/index.ts"
import { checked } from "./library/lists.ts"
import { insideOf, isOptional } from "./library/optionals.ts"
import { negative, operate, sizeOf } from "./operators.ts"
import { ExpressionError, parse, type Node, type Operator } from "./syntax.ts"
import type { Type } from "./types.ts"
import {
  isFields,
  isList,
  listOf,
  noOverload,
  NoValue,
  NoValueYet,
  optionalOf,
  Unmeasured,
  type Key,
  type Spend,
  type Value,
} from "./values.ts"

/** Variable bindings, as a linked list with the innermost first. */
export interface Bindings {
  readonly name: string
  readonly value: Value
  readonly outer: Bindings | undefined
}

const typeNames = new Set(
  "bool bytes double duration int list map null_type string timestamp type uint google.protobuf.Duration google.protobuf.Timestamp net.IP net.CIDR kubernetes.Quantity kubernetes.URL kubernetes.Semver".split(
    " ",
  ),
)

/**
 * Macros that evaluate an expression for each item of a list or map, or for the value of an optional. They bind one
 * variable (a list item, a map key or the optional's value) or two (an index or key, and its value).
 */
const macros = new Set(
  "all exists exists_one existsOne filter map transformList transformMap transformMapEntry optMap optFlatMap".split(
    " ",
  ),
)

const comparisons: ReadonlySet<Operator> = new Set(["==", "!=", "<", "<=", ">", ">="])

export const isMacro = (name: string): boolean => macros.has(name)

/** An expression that can be evaluated. */
export interface Expression {
  readonly text: string
  readonly node: Node
  readonly library: Library
}

/**
 * Parses an expression. If it calls functions that `library` lacks, returns their names instead. If it does not parse,
 * returns a list that holds only `text`.
 */
export function readExpression(text: string, library: Library): Expression | readonly string[] {
  try {
    const node = parse(text)
    const unknown = [...new Set(callsIn(node, library))].filter(
      (name) => name !== "has" && !isMacro(name) && !Object.hasOwn(library, name),
    )
    return unknown.length > 0 ? unknown : { text, node, library }
  } catch (error) {
    if (error instanceof ExpressionError) return [text]
    throw error
  }
}

function callsIn(node: Node, library: Library): readonly string[] {
  const parts = Object.values(node)
    .flatMap((part: unknown) => (Array.isArray(part) ? part.flat() : [part]))
    .filter((part): part is Node => typeof part === "object" && part !== null && "at" in part)
  return [
    ...(node.type === "call" ? [nameOfCall(node, undefined, library)] : []),
    ...parts.flatMap((part) => callsIn(part, library)),
  ]
}

/** The called name: "sets.contains" for a namespaced function, "contains" for a method. */
function nameOfCall(
  { name, on }: Extract<Node, { type: "call" }>,
  names: Bindings | undefined,
  library: Library,
): string {
  const whole = on && `${chainOf(on, names) ?? ""}.${name}`
  return whole !== undefined && Object.hasOwn(library, whole) ? whole : name
}

/**
 * The dotted name that a node spells, such as "google.protobuf.Duration". Undefined if the node is not such a name, or
 * if its first identifier is a bound variable.
 */
function chainOf(node: Node, names: Bindings | undefined): string | undefined {
  if (node.type === "name") return find(node.name, names) ? undefined : node.name
  const outer = node.type === "field" && !node.optional ? chainOf(node.of, names) : undefined
  return outer === undefined || node.type !== "field" ? undefined : `${outer}.${node.field}`
}

function find(name: string, names: Bindings | undefined): Bindings | undefined {
  let found = names
  while (found && found.name !== name) found = found.outer
  return found
}

/** Hooks with which the caller of `evaluate` (the host) adds its own variables and functions. */
export interface Host {
  /** Enables the relaxed CEL rules that lessons and scenarios use. See `lenient.ts`. */
  readonly lenient?: boolean
  /**
   * The type that the checker inferred for each subexpression. Lenient mode uses it to convert an int where a double or
   * duration is expected.
   */
  readonly types?: ReadonlyMap<Node, Type>
  /** Reads a variable that is not among the bound names; undefined if the host has no such variable. */
  readonly variable?: (name: string) => Value | undefined
  /** Calls a global function; undefined if the host has no such function. */
  readonly call?: (name: string, args: readonly Value[]) => Value | undefined
}

/**
 * Evaluates an expression, or throws a {@link NoValue}. `spend` receives the cost of each step and may throw to abort.
 */
export function evaluate(expression: Expression, names: Bindings | undefined, spend: Spend, host: Host = {}): Value {
  return new Evaluator(expression, spend, host).run(expression.node, names)
}

class Evaluator {
  readonly #text: string
  readonly #library: Library
  readonly #spend: Spend
  readonly #host: Host

  constructor({ text, library }: Expression, spend: Spend, host: Host) {
    this.#text = text
    this.#library = library
    this.#spend = spend
    this.#host = host
  }

  run(node: Node, names: Bindings | undefined): Value {
    // Lenient mode charges for the items that it visits, but not for each syntax node. The parser limits the number of
    // nodes, so the uncharged work per item is bounded.
    if (this.#host.lenient) return widened(this.#value(node, names), this.#host.types?.get(node))
    this.#spend(1)
    return this.#value(node, names)
  }

  #value(node: Node, names: Bindings | undefined): Value {
    switch (node.type) {
      case "value":
        return typeof node.value === "number" && node.whole ? checkedLiteral(this.#text.slice(node.at)) : node.value
      case "name":
        return this.#name(node.name, names)
      case "field":
        return typeNamed(chainOf(node, names) ?? "") ?? this.#field(node, names)
      case "index":
        return this.#at(this.run(node.of, names), this.run(node.index, names), node.optional === true)
      case "call":
        return this.#call(node, names)
      case "list":
        return listOf(node.items.flatMap((item) => this.#item(item, names)))
      case "optional":
        throw noOverload()
      case "map":
        return new Map(node.entries.map(([key, value]) => [this.run(key, names) as Key, this.run(value, names)]))
      case "choice":
        return this.run(this.#boolean(node.condition, names) ? node.yes : node.no, names)
      case "both":
      case "either":
        return this.#logic(node, names)
      case "not":
        return !this.#boolean(node.of, names)
      case "minus":
        return negative(this.run(node.of, names))
      case "operator":
        return this.#operator(node, names)
    }
  }

  #operator({ operator, left, right }: Extract<Node, { type: "operator" }>, names: Bindings | undefined): Value {
    const apply = this.#host.lenient ? operateLeniently : operate
    try {
      return apply(operator, this.run(left, names), this.run(right, names), this.#spend)
    } catch (error) {
      if (error instanceof Unmeasured && comparisons.has(operator)) return false
      throw error
    }
  }

  #name(name: string, names: Bindings | undefined): Value {
    const found = find(name, names)
    const value = found ? found.value : this.#host.variable?.(name)
    if (value !== undefined) return value
    const type = typeNamed(name)
    if (!type) throw new NoValue(`undeclared reference to '${name}' (in container '')`)
    return type
  }

  #item(node: Node, names: Bindings | undefined): readonly Value[] {
    if (node.type !== "optional") return [this.run(node, names)]
    const inside = insideOf(this.run(node.of, names))
    return inside === undefined ? [] : [inside]
  }

  #boolean(node: Node, names: Bindings | undefined): boolean {
    const value = this.run(node, names)
    if (typeof value !== "boolean") throw noOverload()
    return value
  }

  /** `&&` and `||`. Either operand can decide the result, even if the other is an error. */
  #logic({ type, left, right }: Extract<Node, { type: "both" | "either" }>, names: Bindings | undefined): boolean {
    return (
      this.#any([left, right], (side) => this.#boolean(side, names) === (type === "either")) === (type === "either")
    )
  }

  /**
   * Whether `holds` is true for any item. An evaluation error from one item is rethrown only if `holds` is true for no
   * other item.
   */
  #any<T>(all: Iterable<T>, holds: (one: T) => boolean): boolean {
    let failed: NoValue | undefined
    for (const one of all) {
      try {
        if (holds(one)) return true
      } catch (error) {
        if (!(error instanceof NoValue)) throw error
        failed = error
      }
    }
    if (failed) throw failed
    return false
  }

  #field({ of, field, optional }: Extract<Node, { type: "field" }>, names: Bindings | undefined): Value {
    return this.#at(this.run(of, names), field, optional === true)
  }

  #at(whole: Value, key: Value, isOptionalPlace: boolean): Value {
    if (isOptional(whole)) return whole.value === undefined ? whole : optionalOf(lookUp(whole.value, key))
    const found = lookUp(whole, key)
    if (isOptionalPlace) return optionalOf(found)
    if (found === undefined)
      throw new NoValue(isList(whole) ? `index out of bounds: ${celString(key)}` : `no such key: ${celString(key)}`)
    return found
  }

  #call(node: Extract<Node, { type: "call" }>, names: Bindings | undefined): Value {
    const { on, args } = node
    const name = nameOfCall(node, names, this.#library)
    if (!on && name === "has") return this.#has(args[0], names)
    if (on && macros.has(name)) return this.#macro(name, this.run(on, names), args, names)
    const given = [...(on && name === node.name ? [on] : []), ...args].map((part) => this.run(part, names))
    // `startsWith` and `endsWith` read only as many characters as their argument has, so charge for the argument and
    // not for the receiver.
    const read = name === "startsWith" || name === "endsWith" ? given.slice(1) : given
    for (const value of read) this.#spend(sizeOf(value))
    const hosted = on ? undefined : this.#host.call?.(name, given)
    if (hosted !== undefined) return hosted
    const known = Object.hasOwn(this.#library, name) ? this.#library[name] : undefined
    if (!known) throw noOverload()
    return known(given, this.#spend)
  }

  #has(node: Node | undefined, names: Bindings | undefined): boolean {
    if (node?.type !== "field") throw noOverload()
    if (this.#host.lenient) return this.#hasValue(node, names)
    const whole = this.run(node.of, names)
    // A null field counts as absent.
    return (lookUp(isOptional(whole) ? (whole.value ?? new Map()) : whole, node.field) ?? null) !== null
  }

  #hasValue(node: Node, names: Bindings | undefined): boolean {
    try {
      this.run(node, names)
      return true
    } catch (error) {
      if (error instanceof NoValue && !(error instanceof NoValueYet)) return false
      throw error
    }
  }

  #macro(name: string, on: Value, args: readonly Node[], outer: Bindings | undefined): Value {
    const [first, second, ...rest] = args
    if (first?.type !== "name" || !second) throw noOverload()
    if (name === "optMap" || name === "optFlatMap") {
      const inside = insideOf(on)
      const made = inside === undefined ? on : this.run(second, { name: first.name, value: inside, outer })
      return inside === undefined || name === "optFlatMap" ? made : optionalOf(made)
    }
    const isTwo = second.type === "name" && rest.length > 0 && name !== "map"
    const [body, ...more] = isTwo ? rest : [second, ...rest]
    if (!body) throw noOverload()
    const all = entriesOf(on)
    this.#spend(all.length / 10)
    const each = all.map(([key, value]): Entry => ({
      key,
      value,
      names: isTwo
        ? { name: second.name, value, outer: { name: first.name, value: key, outer } }
        : { name: first.name, value: isFields(on) ? key : value, outer },
    }))
    return this.#comprehension(name, on, each, body, more[0])
  }

  /**
   * Evaluates a comprehension macro. With `more`, `body` is the filter and `more` the transform. Without it, `body` is
   * the predicate or transform.
   */
  #comprehension(name: string, on: Value, all: readonly Entry[], body: Node, more: Node | undefined): Value {
    const holds = ({ names }: Entry): boolean => this.#boolean(body, names)
    const picked = (): readonly Entry[] => (more ? all.filter(holds) : all)
    const made = ({ names }: Entry): Value => this.run(more ?? body, names)
    switch (name) {
      case "all":
        return !this.#any(all, (entry) => !holds(entry))
      case "exists":
        return this.#any(all, holds)
      case "exists_one":
      case "existsOne":
        return all.filter(holds).length === 1
      case "filter":
        return isFields(on)
          ? listOf(all.filter(holds).map(({ key }) => key))
          : listOf(all.filter(holds).map(({ value }) => value))
      case "transformMap":
        return new Map(picked().map((entry) => [entry.key, made(entry)]))
      case "transformMapEntry":
        return new Map(picked().flatMap((entry) => entriesOf(made(entry))))
      default:
        return listOf(picked().map(made))
    }
  }
}

interface Entry {
  readonly key: Key
  readonly value: Value
  readonly names: Bindings
}

const longNames: Readonly<Record<string, string>> = {
  duration: "google.protobuf.Duration",
  timestamp: "google.protobuf.Timestamp",
}

const typeNamed = (name: string): Value | undefined =>
  typeNames.has(name) ? { is: "type", value: longNames[name] ?? name } : undefined

const checkedLiteral = (text: string): bigint => checked(BigInt(/^(?:0x[\da-f]+|\d+)/i.exec(text)?.[0] ?? "0"))

/** Escapes for field names that are not identifiers, as in `a__dash__b`. */
const escapes: Readonly<Record<string, string>> = { dot: ".", dash: "-", slash: "/", underscores: "__" }
const nameOf = (field: string): string =>
  field
    .replaceAll(/__(dot|dash|slash|underscores)__/g, (_, sign: string) => escapes[sign] ?? "")
    .replace(/^__(\w+)__$/, "$1")

function lookUp(whole: Value, key: Value): Value | undefined {
  if (isFields(whole))
    return typeof key === "string" && !whole.has(key) ? whole.get(nameOf(key)) : whole.get(key as Key)
  if (isList(whole) && (typeof key === "bigint" || Number.isInteger(key))) return whole.items[Number(key)]
  throw noOverload()
}

function entriesOf(value: Value): readonly (readonly [Key, Value])[] {
  if (isFields(value)) return [...value]
  if (isList(value)) return value.items.map((item, i) => [BigInt(i), item])
  throw noOverload()
}
