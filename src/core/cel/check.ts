import { isMacro } from "./evaluate.ts"
import type { Library } from "./library/index.ts"
import { regexError } from "./library/strings.ts"
import { ExpressionError, type Node } from "./syntax.ts"
import {
  common,
  fits,
  isList,
  isMap,
  isNumber,
  isRecord,
  itemOf,
  listOf,
  nameOf,
  type Signature,
  type Type,
} from "./types.ts"

type Variables = Readonly<Record<string, Type>>
type Call = Extract<Node, { type: "call" }>

/** What an expression may refer to. */
export interface Declarations {
  readonly variables: Variables
  readonly library: Library
  /** Global functions that the host adds to the library. */
  readonly functions?: Readonly<Record<string, Signature>>
  /** See lenient.ts. */
  readonly lenient?: boolean
}

export interface Checked {
  readonly type: Type
  /** The type of each subexpression. */
  readonly types: ReadonlyMap<Node, Type>
  /** Errors with cel-go's messages, ordered by position. */
  readonly errors: readonly ExpressionError[]
  /** The declared variables and functions that the expression refers to. */
  readonly uses: ReadonlySet<string>
}

/**
 * Type-checks a parsed expression. It finds unknown names and fields, and operands that do not match. Unlike cel-go,
 * it leaves the arguments of most library functions to be checked at run time.
 */
export function check(text: string, node: Node, declarations: Declarations): Checked {
  const checker = new Checker(text, declarations)
  const type = checker.typeOf(node, {})
  return { type, types: checker.types, errors: checker.errors.toSorted((a, b) => a.at - b.at), uses: checker.uses }
}

const predicate: Signature = { takes: ["string", "string"], gives: "bool" }
const transform: Signature = { takes: ["string"], gives: "string" }

const methods: Readonly<Record<string, Signature>> = {
  startsWith: predicate,
  endsWith: predicate,
  contains: predicate,
  matches: predicate,
  lowerAscii: transform,
  upperAscii: transform,
  trim: transform,
  charAt: { takes: ["string", "int"], gives: "string" },
  substring: { takes: ["string", "int", "int"], optional: 1, gives: "string" },
  replace: { takes: ["string", "string", "string", "int"], optional: 1, gives: "string" },
  split: { takes: ["string", "string", "int"], optional: 1, gives: listOf("string") },
  find: { takes: ["string", "string"], gives: "string" },
  findAll: { takes: ["string", "string", "int"], optional: 1, gives: listOf("string") },
  join: { takes: [listOf("string"), "string"], optional: 1, gives: "string" },
}

const setPredicate: Signature = { takes: [listOf("dyn"), listOf("dyn")], gives: "bool" }

const namespaced: Readonly<Record<string, Signature>> = {
  "sets.contains": setPredicate,
  "sets.equivalent": setPredicate,
  "sets.intersects": setPredicate,
}

const conversions = ["bool", "bytes", "double", "duration", "int", "string", "timestamp", "type", "uint"]
const namespaces = [
  "base64",
  "cidr",
  "format",
  "google",
  "ip",
  "kubernetes",
  "lists",
  "math",
  "net",
  "optional",
  "sets",
  "strings",
]
const builtinNames = new Set([...conversions, ...namespaces, "list", "map", "null_type"])
const quantifiers = ["all", "exists", "exists_one", "existsOne"]
const ordered: readonly Type[] = ["int", "uint", "double", "string", "bool", "bytes", "timestamp", "duration"]

const arithmetic: readonly (readonly [operators: string, left: string, right: string, gives: string])[] = [
  ["+-*/%", "int", "int", "int"],
  ["+-*/%", "uint", "uint", "uint"],
  ["+-*/", "double", "double", "double"],
  ["+", "string", "string", "string"],
  ["+", "bytes", "bytes", "bytes"],
  ["+-", "timestamp", "duration", "timestamp"],
  ["+", "duration", "timestamp", "timestamp"],
  ["+-", "duration", "duration", "duration"],
  ["-", "timestamp", "timestamp", "duration"],
]

const own = <T>(record: Readonly<Record<string, T>>, name: string): T | undefined =>
  Object.hasOwn(record, name) ? record[name] : undefined

class Checker {
  readonly errors: ExpressionError[] = []
  readonly types = new Map<Node, Type>()
  readonly uses = new Set<string>()
  readonly #text: string
  readonly #declared: Declarations
  readonly #lenient: boolean

  constructor(text: string, declarations: Declarations) {
    this.#text = text
    this.#declared = declarations
    this.#lenient = declarations.lenient ?? false
  }

  /** `bound` holds the variables of the enclosing macros. */
  typeOf(node: Node, bound: Variables): Type {
    const type = this.#infer(node, bound)
    this.types.set(node, type)
    return type
  }

  #infer(node: Node, bound: Variables): Type {
    switch (node.type) {
      case "value":
        if (typeof node.value === "number") return node.whole ? "int" : "double"
        return node.value === null ? "null" : typeof node.value === "boolean" ? "bool" : "string"
      case "name":
        return own(bound, node.name) ?? this.#variable(node.name, node.at)
      case "field": {
        const of = this.typeOf(node.of, bound)
        return node.optional ? "dyn" : this.#field(of, node.field, this.#position(node))
      }
      case "index":
        return this.#index(node, bound)
      case "call":
        return this.#call(node, bound)
      case "list":
        return listOf(this.#items(node.items, bound))
      case "map": {
        const keys = node.entries.map(([key]) => key)
        const values = node.entries.map(([, value]) => value)
        if (node.message !== undefined) {
          for (const value of values) this.typeOf(value, bound)
          return "dyn"
        }
        const map = [this.#items(keys, bound), this.#items(values, bound)] as const
        return this.#lenient ? "dyn" : { map }
      }
      case "optional":
        this.typeOf(node.of, bound)
        return "dyn"
      case "choice": {
        const condition = this.typeOf(node.condition, bound)
        const [yes, no] = [this.typeOf(node.yes, bound), this.typeOf(node.no, bound)]
        if (!fits(condition, "bool") || !(this.#lenient || fits(yes, no)))
          return this.#noOverload(node.at, "_?_:_", [condition, yes, no])
        if (this.#lenient) return common(yes, no)
        return yes === "null" ? no : yes
      }
      case "minus": {
        const of = this.typeOf(node.of, bound)
        const isSigned = of === "dyn" || of === "int" || of === "double" || (this.#lenient && of === "duration")
        return isSigned ? of : this.#noOverload(node.at, "-_", [of])
      }
      case "not": {
        const of = this.typeOf(node.of, bound)
        return fits(of, "bool") ? "bool" : this.#noOverload(node.at, "!_", [of])
      }
      case "both":
      case "either":
        this.#expect(node.left, "bool", bound)
        this.#expect(node.right, "bool", bound)
        return "bool"
      case "operator": {
        const { operator, at } = node
        const [left, right] = [this.typeOf(node.left, bound), this.typeOf(node.right, bound)]
        const name = operator === "in" ? "@in" : `_${operator}_`
        return this.#operator(operator, left, right) ?? this.#noOverload(at, name, [left, right])
      }
    }
  }

  /** Records an error. The faulty part counts as "dyn", so that it causes no further errors. */
  #fail(at: number, message: string): Type {
    this.errors.push(new ExpressionError(message, at))
    return "dyn"
  }

  #noOverload(at: number, name: string, types: readonly Type[], receiver?: Type): Type {
    const applied = `${receiver ? `${nameOf(receiver)}.` : ""}(${types.map(nameOf).join(", ")})`
    return this.#fail(at, `found no matching overload for '${name}' applied to '${applied}'`)
  }

  #undeclared(at: number, name: string): Type {
    return this.#fail(at, `undeclared reference to '${name}'${this.#lenient ? "" : " (in container '')"}`)
  }

  /** cel-go points at the dot of a field and the parenthesis of a call; an author is shown the name. */
  #position({ type, at }: Node): number {
    if (this.#lenient) return at
    return type === "field" ? at - 1 : type === "call" ? this.#text.indexOf("(", at) : at
  }

  #expect(node: Node, requested: Type, bound: Variables): void {
    const found = this.typeOf(node, bound)
    if (!fits(found, requested))
      this.#fail(this.#position(node), `expected type '${nameOf(requested)}' but found '${nameOf(found)}'`)
  }

  /** Kubernetes requires the items of a literal to have one type. */
  #items([first, ...rest]: readonly Node[], bound: Variables): Type {
    const type = first ? this.typeOf(first, bound) : "dyn"
    if (this.#lenient) return rest.map((item) => this.typeOf(item, bound)).reduce(common, type)
    for (const item of rest) this.#expect(item, type, bound)
    return type
  }

  #variable(name: string, at: number): Type {
    const type = own(this.#declared.variables, name)
    if (type === undefined) return builtinNames.has(name) ? "dyn" : this.#undeclared(at, name)
    this.uses.add(name)
    return type
  }

  #field(of: Type, field: string, at: number): Type {
    if (of === "dyn" || of === "null") return "dyn"
    if (isMap(of)) return of.map[1]
    if (!isRecord(of)) return this.#fail(at, `type '${nameOf(of)}' does not support field selection`)
    const type = own(of.fields, field)
    // Escaped names such as `a__dash__b` are resolved at run time.
    if (type || of.open || field.includes("__")) return type ?? "dyn"
    const choices = this.#lenient ? `; ${of.name} has ${Object.keys(of.fields).join(", ")}` : ""
    return this.#fail(at, `undefined field '${field}'${choices}`)
  }

  #index(node: Extract<Node, { type: "index" }>, bound: Variables): Type {
    const [of, index] = [this.typeOf(node.of, bound), this.typeOf(node.index, bound)]
    if (of === "dyn") return "dyn"
    const [key, value] = isList(of) ? ["int", of.list] : isMap(of) ? of.map : []
    if (!key || !value || !fits(key, index, this.#lenient)) return this.#noOverload(node.at, "_[_]", [of, index])
    return node.optional ? "dyn" : value
  }

  #call(node: Call, bound: Variables): Type {
    const { name, on, args } = node
    if (!on && name === "has") return this.#has(node, bound)
    const receiver = on && this.typeOf(on, bound)
    if (receiver && isMacro(name)) return this.#macro(node, receiver, bound)
    const at = this.#position(node)
    const types = args.map((argument) => this.typeOf(argument, bound))
    const { functions = {}, library } = this.#declared
    const declared = on ? undefined : own(functions, name)
    if (declared) {
      this.uses.add(name)
      return this.#apply(declared, types) ?? this.#noOverload(at, name, types)
    }
    if (!Object.keys(library).some((each) => each === name || each.endsWith(`.${name}`))) {
      // A real API server has libraries that we lack, so a method of an unknown type may well exist.
      return receiver === "dyn" && !this.#lenient ? "dyn" : this.#undeclared(at, name)
    }
    const namespace = on?.type === "name" && !own(bound, on.name) && !own(this.#declared.variables, on.name) && on.name
    // `sets.contains(a, b)` is a function in a namespace, and not the string method of that name.
    if (namespace && Object.hasOwn(library, `${namespace}.${name}`)) {
      const signature = own(namespaced, `${namespace}.${name}`)
      if (!signature) return name.startsWith("is") ? "bool" : "dyn"
      return this.#apply(signature, types) ?? this.#noOverload(at, `${namespace}.${name}`, types)
    }
    const type = this.#libraryCall(name, receiver, types)
    if (!type) return this.#noOverload(at, name, types, receiver)
    const pattern = name === "matches" ? args.at(-1) : undefined
    if (pattern?.type === "value" && regexError(String(pattern.value)))
      return this.#fail(pattern.at, "invalid matches argument")
    return type
  }

  #libraryCall(name: string, receiver: Type | undefined, types: readonly Type[]): Type | undefined {
    const all = receiver ? [receiver, ...types] : types
    const [first = "dyn"] = all
    const method = own(methods, name)
    // Of these methods, only `matches` is also a global function.
    if (method) return receiver || this.#lenient || name === "matches" ? this.#apply(method, all) : undefined
    if (name === "size")
      return fits(first, "string") || first === "bytes" || isList(first) || isMap(first) ? "int" : undefined
    if (name === "sum" || name === "min" || name === "max") return itemOf(first)
    if (conversions.includes(name) && (!receiver || this.#lenient)) return name
    if (first === "duration" && name.startsWith("get")) return "int"
    return name.startsWith("is") ? "bool" : "dyn"
  }

  #apply({ takes, optional = 0, gives }: Signature, types: readonly Type[]): Type | undefined {
    if (types.length > takes.length || types.length < takes.length - optional) return undefined
    return types.every((type, i) => fits(type, takes[i] ?? "dyn", this.#lenient)) ? gives : undefined
  }

  #has(call: Call, bound: Variables): Type {
    const [node] = call.args
    if (node?.type === "field") this.#field(this.typeOf(node.of, bound), node.field, this.#position(call))
    else this.#fail(this.#position(node ?? call), "invalid argument to has() macro")
    return "bool"
  }

  #macro(call: Call, range: Type, outer: Variables): Type {
    const { name, args } = call
    const [first, second] = args
    if (first?.type !== "name" || !second)
      return this.#fail(this.#position(call), `${name} takes a variable and an expression, as in ${name}(x, x > 0)`)
    if (range !== "dyn" && !isList(range) && !isMap(range)) {
      const why = "cannot be range of a comprehension (must be list, map, or dynamic)"
      return this.#fail(this.#position(call.on ?? call), `expression of type '${nameOf(range)}' ${why}`)
    }
    const item = isMap(range) ? range.map[0] : itemOf(range)
    const bindsTwo = second.type === "name" && args.length > 2 && name !== "map"
    const bound = { ...outer, ...(bindsTwo ? { [first.name]: "dyn", [second.name]: "dyn" } : { [first.name]: item }) }
    const [body = second, result] = args.slice(bindsTwo ? 2 : 1)
    if (quantifiers.includes(name) || name === "filter" || result) this.#expect(body, "bool", bound)
    if (quantifiers.includes(name)) return "bool"
    if (name === "filter") return listOf(item)
    const made = this.typeOf(result ?? body, bound)
    return name === "map" ? listOf(made) : "dyn"
  }

  #operator(operator: string, a: Type, b: Type): Type | undefined {
    const lenient = this.#lenient
    const isDynamic = a === "dyn" || b === "dyn"
    const areNumbers = isNumber(a) && isNumber(b)
    if (operator === "==" || operator === "!=")
      return fits(a, b, lenient) || (lenient && (a === "null" || b === "null")) ? "bool" : undefined
    if (operator === "in")
      return (isMap(b) ? fits(a, b.map[0], lenient) : fits(listOf(a), b, lenient)) ? "bool" : undefined
    if (["<", "<=", ">", ">="].includes(operator))
      return isDynamic || areNumbers || (a === b && ordered.includes(a)) ? "bool" : undefined
    if (isDynamic) return "dyn"
    const joinsLists = operator === "+" && isList(a) && isList(b)
    if (lenient && (areNumbers || joinsLists)) return common(a, b)
    if (joinsLists && fits(a, b)) return a
    return arithmetic.find(([operators, left, right]) => operators.includes(operator) && left === a && right === b)?.[3]
  }
}
