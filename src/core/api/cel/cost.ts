import type { Node } from "../../cel/syntax.ts"
import { isSingleSchema, type Schema } from "../custom-resources/structural-schema.ts"

// The worst-case cost of a validation rule, which the API server estimates from the schema when a CRD is written.
// https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#resource-use-by-validation-functions
// Functions that are not listed here cost one unit, so the estimate can be lower than a real server's.

export const requestBytesMax = 3 * 1024 * 1024
const contentBytesMax = requestBytesMax - 2
const bytesPerCharacter = 4
const listCreationCost = 10
const mapCreationCost = 30

/** The bounds on a value that are known before the rule runs. */
interface Bound {
  readonly form: "string" | "list" | "map" | "other"
  /** Its maximum length. */
  readonly size: number
  /** The bounds of a list's items or a map's values. */
  readonly item?: Bound
  readonly schema?: Schema
}

interface Estimate {
  readonly cost: number
  readonly bound: Bound
}

type Variables = ReadonlyMap<string, Bound>
type Call = Extract<Node, { type: "call" }>

const scalar: Bound = { form: "other", size: 1 }
const unknown: Bound = { form: "other", size: 0 }
const text = (size: number): Bound => ({ form: "string", size })
const times = (a: number, b: number): number => (a === 0 || b === 0 ? 0 : a * b)
const scan = (size: number): number => Math.ceil(size * 0.1)
const sum = (estimates: readonly Estimate[]): number => estimates.reduce((total, { cost }) => total + cost, 0)
const largest = (bounds: readonly Bound[]): Bound =>
  bounds.reduce((a, b) => (b.size > a.size ? b : a), bounds[0] ?? unknown)

const timeFormats: Readonly<Record<string, { readonly min: number; readonly max: number }>> = {
  duration: { min: 3, max: 32 },
  date: { min: 12, max: 12 },
  "date-time": { min: 21, max: 32 },
}

/** The fewest bytes of JSON that a value of the schema takes. */
export function bytesMin({ type, format = "", properties = {}, required = [] }: Schema): number {
  if (type === "string") return timeFormats[format]?.min ?? 2
  if (type === "boolean") return 4
  if (type !== "object") return type === "array" ? 2 : 1
  return Object.entries(properties)
    .filter(([name, property]) => required.includes(name) && property.default === undefined)
    .reduce((bytes, [name, property]) => bytes + name.length + bytesMin(property) + 4, 2)
}

function boundOf(schema: Schema): Bound {
  const { type, format = "", items, additionalProperties: values, maxLength } = schema
  if (type === "array" && isSingleSchema(items)) {
    const size = schema.maxItems ?? Math.floor(contentBytesMax / (bytesMin(items) + 1))
    return { form: "list", size, item: boundOf(items) }
  }
  if (isSingleSchema(values)) {
    const size = schema.maxProperties ?? Math.floor(contentBytesMax / (bytesMin(values) + 6))
    return { form: "map", size, item: boundOf(values) }
  }
  if (type !== "string" && !schema["x-kubernetes-int-or-string"]) return { ...unknown, schema }
  const time = timeFormats[format]
  if (time) return { form: "other", size: time.max }
  if (maxLength !== undefined) return text(format === "byte" ? maxLength : maxLength * bytesPerCharacter)
  const choices = (schema.enum ?? []).map((choice) => (typeof choice === "string" ? choice.length : 0))
  return text(choices.length > 0 ? Math.max(...choices) : contentBytesMax)
}

/** The maximum cost of one evaluation of a rule on a value of the schema. */
export function estimateCost(rule: Node, schema: Schema): number {
  const self = boundOf(schema)
  return estimate(rule, new Map(Object.entries({ self, oldSelf: self }))).cost
}

function estimate(node: Node, variables: Variables): Estimate {
  const of = (inner: Node): Estimate => estimate(inner, variables)
  switch (node.type) {
    case "value":
      return { cost: 0, bound: typeof node.value === "string" ? text(node.value.length) : scalar }
    case "name":
      return { cost: 1, bound: variables.get(node.name) ?? unknown }
    case "field": {
      const { cost, bound } = of(node.of)
      const { properties = {} } = bound.schema ?? {}
      const property = Object.hasOwn(properties, node.field) ? properties[node.field] : undefined
      return { cost: cost + 1, bound: property && !node.optional ? boundOf(property) : unknown }
    }
    case "index": {
      const container = of(node.of)
      return { cost: container.cost + of(node.index).cost + 1, bound: container.bound.item ?? unknown }
    }
    case "list": {
      const items = node.items.map(of)
      const item = largest(items.map(({ bound }) => bound))
      return { cost: sum(items) + listCreationCost, bound: { form: "list", size: items.length, item } }
    }
    case "map":
      return {
        cost: sum(node.entries.flat().map(of)) + mapCreationCost,
        bound: { form: "map", size: node.entries.length },
      }
    case "optional":
      return of(node.of)
    case "choice": {
      const [yes, no] = [of(node.yes), of(node.no)]
      return { cost: of(node.condition).cost + Math.max(yes.cost, no.cost), bound: largest([yes.bound, no.bound]) }
    }
    case "both":
    case "either":
      return { cost: of(node.left).cost + of(node.right).cost, bound: scalar }
    case "not":
    case "minus":
      return { cost: of(node.of).cost + 1, bound: scalar }
    case "operator": {
      const [left, right] = [of(node.left), of(node.right)]
      const own = operatorEstimate(node.operator, left.bound, right.bound)
      return { cost: left.cost + right.cost + own.cost, bound: own.bound }
    }
    case "call":
      return macroEstimate(node, variables) ?? callEstimate(node, variables)
  }
}

function operatorEstimate(operator: string, left: Bound, right: Bound): Estimate {
  if (operator === "in") return { cost: right.form === "list" ? right.size : 1, bound: scalar }
  if (operator === "+" && (left.form === "string" || left.form === "list")) {
    const size = left.size + right.size
    return { cost: left.form === "list" ? 1 : scan(size), bound: { ...left, size } }
  }
  const scans = operator === "==" || operator === "!=" || (left.form === "string" && /[<>]/.test(operator))
  return { cost: scans ? scan(Math.min(left.size, right.size)) : 1, bound: scalar }
}

/** A macro's fixed cost and cost per item, excluding its own expressions. */
const macros: ReadonlyMap<string, { readonly once: number; readonly each: number }> = new Map([
  ["all", { once: 1, each: 3 }],
  ["exists", { once: 1, each: 4 }],
  ["exists_one", { once: 2, each: 2 }],
  ["map", { once: 11, each: 12 }],
  ["filter", { once: 11, each: 13 }],
])

function macroEstimate({ name, on, args: [variable, ...body] }: Call, variables: Variables): Estimate | undefined {
  if (name === "has" && variable?.type === "field")
    return { cost: estimate(variable.of, variables).cost, bound: scalar }
  const macro = macros.get(name)
  if (!macro || !on || variable?.type !== "name") return undefined
  const range = estimate(on, variables)
  const item = range.bound.form === "map" ? text(0) : (range.bound.item ?? unknown)
  const steps = body.map((step) => estimate(step, new Map(variables).set(variable.name, item)))
  const cost = range.cost + macro.once + times(range.bound.size, macro.each + sum(steps))
  if (name !== "map" && name !== "filter") return { cost, bound: scalar }
  return {
    cost,
    bound: { form: "list", size: range.bound.size, item: name === "map" ? (steps.at(-1)?.bound ?? item) : item },
  }
}

function callEstimate({ name, on, args }: Call, variables: Variables): Estimate {
  const operands = [...(on ? [on] : []), ...args].map((operand) => estimate(operand, variables))
  const own = functionEstimate(name, operands[0]?.bound ?? unknown, operands[1]?.bound ?? unknown)
  return { cost: sum(operands) + own.cost, bound: own.bound }
}

function functionEstimate(name: string, first: Bound, second: Bound): Estimate {
  const searchCost = times(scan(first.size + 1), Math.ceil(second.size / 4))
  switch (name) {
    case "startsWith":
    case "endsWith":
      return { cost: scan(second.size), bound: scalar }
    case "contains":
      return { cost: times(scan(first.size), scan(second.size)), bound: scalar }
    case "matches":
      return { cost: searchCost, bound: scalar }
    case "find":
    case "findAll":
      return { cost: searchCost, bound: name === "find" ? first : { form: "list", size: first.size } }
    case "lowerAscii":
    case "upperAscii":
    case "substring":
    case "trim":
      return { cost: scan(first.size), bound: first }
    case "replace":
      return { cost: scan(2 * first.size), bound: first }
    case "split":
      return { cost: scan(2 * first.size), bound: { form: "list", size: first.size } }
    case "join": {
      const size = times(first.size, first.item?.size ?? 0) + times(Math.max(first.size - 1, 0), second.size)
      return { cost: scan(size), bound: text(size) }
    }
    case "isSorted":
    case "sum":
    case "min":
    case "max":
    case "indexOf":
    case "lastIndexOf": {
      const itemCost = 1 + (first.item?.form === "string" ? scan(first.item.size) : 0)
      return { cost: first.form === "list" ? times(first.size, itemCost) : scan(first.size), bound: scalar }
    }
    case "url":
    case "cidr":
    case "ip":
    case "isCIDR":
    case "isIP":
    case "quantity":
    case "isQuantity":
    case "semver":
    case "isSemver":
      return { cost: scan(first.size), bound: scalar }
    case "string":
      return { cost: 1, bound: text(Infinity) }
    case "dyn":
      return { cost: 1, bound: first }
    default:
      return { cost: 1, bound: scalar }
  }
}
