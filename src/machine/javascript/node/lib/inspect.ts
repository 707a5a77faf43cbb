// Formats values as util.inspect and console.log do.
import { Buffer } from "./buffer.ts"

export interface InspectOptions {
  readonly depth?: number | null
  readonly breakLength?: number
  readonly compact?: number
}

interface State {
  readonly depth: number
  readonly breakLength: number
  readonly compact: number
  /** The objects that contain the current value. */
  readonly path: object[]
  readonly circular: object[]
  indent: number
  lastLevel: number
}

type Nested = (value: unknown) => string

interface Shape {
  readonly base?: string
  readonly open?: string
  readonly close?: string
  readonly size?: number
  readonly isList?: boolean
  readonly items?: (nested: Nested) => string[]
}

const custom = Symbol.for("nodejs.util.inspect.custom")
const itemsMax = 100
const escapes: Readonly<Record<string, string>> = {
  "\n": "\\n",
  "\t": "\\t",
  "\r": "\\r",
  "\b": "\\b",
  "\f": "\\f",
  "\\": "\\\\",
}

function quote(text: string): string {
  const mark = ["'", '"', "`"].find((each) => !text.includes(each)) ?? "'"
  const hex = (character: string): string => `\\x${character.charCodeAt(0).toString(16).toUpperCase().padStart(2, "0")}`
  const escaped = text.replace(/[^ -[\]-~\xa0-\uffff]/g, (character) => escapes[character] ?? hex(character))
  return mark + escaped.replaceAll(mark, `\\${mark}`) + mark
}

function primitive(value: unknown): string {
  if (typeof value === "string") return quote(value)
  if (typeof value === "bigint") return `${value}n`
  return Object.is(value, -0) ? "-0" : String(value)
}

const isObject = (value: unknown): value is object =>
  (typeof value === "object" && value !== null) || typeof value === "function"
const plural = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? "" : "s"}`

export function inspect(value: unknown, options?: InspectOptions, depth: number | null = 2): string {
  const state = { depth, breakLength: 80, compact: 3, ...(isObject(options) ? options : {}) }
  return format({ ...state, depth: state.depth ?? Infinity, path: [], circular: [], indent: 0, lastLevel: 0 }, value, 0)
}

function format(state: State, value: unknown, level: number): string {
  if (!isObject(value)) return primitive(value)
  if (custom in value && typeof value[custom] === "function") {
    const shown: unknown = value[custom](state.depth - level, state, inspect)
    if (shown !== value) return typeof shown === "string" ? shown : format(state, shown, level)
  }
  if (state.path.includes(value)) {
    if (!state.circular.includes(value)) state.circular.push(value)
    return `[Circular *${state.circular.indexOf(value) + 1}]`
  }
  if (value instanceof Buffer) {
    const more = value.length > 50 ? ` ... ${plural(value.length - 50, "more byte")}` : ""
    return `<Buffer ${value.toString("hex", 0, 50).replace(/..(?!$)/g, "$& ")}${more}>`
  }
  const name = Object.getPrototypeOf(value) === null ? null : (value.constructor?.name ?? "Object")
  const { base = "", open = "{", close = "}", size = 0, items, isList } = shapeOf(state, value, name)
  const keys = Reflect.ownKeys(value).filter(
    (key) => Object.prototype.propertyIsEnumerable.call(value, key) && !(isList && /^\d+$/.test(String(key))),
  )
  if (value instanceof Error) {
    for (const key of ["name", "message", "stack"])
      if (keys.includes(key) && base.includes(Reflect.get(value, key))) keys.splice(keys.indexOf(key), 1)
    for (const key of ["cause", "errors"]) if (Object.hasOwn(value, key) && !keys.includes(key)) keys.push(key)
  }
  if (keys.length + size === 0) return base || open + close
  if (level > state.depth) return `[${name ?? "Object: null prototype"}]`
  state.path.push(value)
  state.lastLevel = level
  const nested: Nested = (each) => {
    state.indent += 2
    const text = format(state, each, level + 1)
    state.indent -= 2
    return text
  }
  const entries = [...(items?.(nested) ?? []), ...keys.map((key) => property(value, key, nested))]
  state.path.pop()
  const reference = state.circular.includes(value) ? `<ref *${state.circular.indexOf(value) + 1}> ` : ""
  const start = reference + (base ? `${base} ` : "") + open
  const rows = isList && entries.length > 6 ? columns(state, entries, value as ArrayLike<unknown>) : entries
  const width = rows.reduce((sum, row) => sum + row.length + 2, state.indent + start.length + 10 - (base ? 1 : 0))
  const fits = rows === entries && state.lastLevel - level < state.compact && width <= state.breakLength
  const line = `${start} ${rows.join(", ")} ${close}`
  if (fits && !line.includes("\n")) return line
  const margin = `\n${" ".repeat(state.indent)}`
  return `${start}${margin}  ${rows.join(`,${margin}  `)}${margin}${close}`
}

/** What comes before an object's properties: a text of its own, or brackets and items. */
function shapeOf(state: State, value: object, name: string | null): Shape {
  if (Array.isArray(value) || (ArrayBuffer.isView(value) && "length" in value)) {
    const list = value as ArrayLike<unknown>
    const open = name === "Array" ? "[" : `${name}(${list.length}) [`
    return { open, close: "]", size: list.length, isList: true, items: (nested) => listItems(list, nested) }
  }
  if (value instanceof Map || value instanceof Set) {
    const items = (nested: Nested): string[] =>
      value instanceof Map ? Array.from(value, (pair) => pair.map(nested).join(" => ")) : Array.from(value, nested)
    return { open: `${name}(${value.size}) {`, size: value.size, items }
  }
  if (typeof value === "function") return { base: functionName(value) }
  if (value instanceof Error) {
    const stack = value.stack || String(value)
    const named = stack.startsWith("Error") && name?.endsWith("Error") ? stack.replace("Error", name) : stack
    return {
      base: (named.includes("\n    at ") ? named : `[${named}]`).replaceAll("\n", `\n${" ".repeat(state.indent)}`),
    }
  }
  if (value instanceof Date) return { base: Number.isNaN(value.getTime()) ? "Invalid Date" : value.toISOString() }
  if (value instanceof RegExp) return { base: String(value) }
  if ([Number, String, Boolean].some((Type) => value instanceof Type))
    return { base: `[${name}: ${primitive(value.valueOf())}]`, isList: true }
  const hidden = value instanceof Promise ? "<pending>" : /^Weak(Map|Set)$/.test(name ?? "") && "<items unknown>"
  if (hidden) return { open: `${name} {`, size: 1, items: () => [hidden] }
  const tag = Reflect.get(value, Symbol.toStringTag) as string | undefined
  if (name === null) return { open: `[${tag ?? "Object"}: null prototype] {` }
  return { open: tag && tag !== name ? `${name} [${tag}] {` : name === "Object" ? "{" : `${name} {` }
}

function functionName(value: Function): string {
  if (!String(value).startsWith("class"))
    return `[${value.constructor.name}${value.name ? `: ${value.name}` : " (anonymous)"}]`
  const parent = Object.getPrototypeOf(value).name
  return `[class ${value.name || "(anonymous)"}${parent ? ` extends ${parent}` : ""}]`
}

function listItems(list: ArrayLike<unknown>, nested: Nested): string[] {
  const items: string[] = []
  let index = 0
  while (index < list.length && items.length < itemsMax) {
    const start = index
    while (index < list.length && !(index in list)) index++
    items.push(index > start ? `<${plural(index - start, "empty item")}>` : nested(list[index++]))
  }
  return index < list.length ? [...items, `... ${plural(list.length - index, "more item")}`] : items
}

function property(object: object, key: string | symbol, nested: Nested): string {
  const { value, get, set, enumerable } = Object.getOwnPropertyDescriptor(object, key) ?? {}
  const accessors = [get && "Getter", set && "Setter"].filter(Boolean).join("/")
  const isBracketed = typeof key === "symbol" || !enumerable
  const name = isBracketed ? `[${String(key)}]` : /^[a-z_]\w*$/i.test(key) ? key : quote(key)
  return `${name}: ${accessors ? `[${accessors}]` : nested(value)}`
}

/** Arranges many short items in a roughly square block. Returns `entries` itself if they are unsuitable. */
function columns({ indent, breakLength }: State, entries: string[], list: ArrayLike<unknown>): string[] {
  const cells = entries.slice(0, list.length > itemsMax ? -1 : undefined)
  const total = cells.reduce((sum, cell) => sum + cell.length + 2, 0)
  const widest = Math.max(...cells.map((cell) => cell.length)) + 2
  if (widest * 3 + indent >= breakLength || (total / widest <= 5 && widest > 8)) return entries
  const biased = Math.max(widest - 3 - Math.sqrt(widest - total / entries.length), 1)
  const square = Math.round(Math.sqrt(2.5 * biased * cells.length) / biased)
  const count = Math.min(square, Math.floor((breakLength - indent) / widest), 12)
  if (count <= 1) return entries
  const widths = Array.from({ length: count }, (_, column) =>
    Math.max(...cells.filter((__, index) => index % count === column).map((cell) => cell.length)),
  )
  const isNumeric = Array.from(list).every((item) => typeof item === "number" || typeof item === "bigint")
  const pad = (cell: string, column: number): string =>
    isNumeric ? `${cell.padStart(widths[column] ?? 0)}, ` : `${cell}, `.padEnd((widths[column] ?? 0) + 2)
  const rows: string[] = []
  for (let start = 0; start < cells.length; start += count)
    rows.push(
      cells
        .slice(start, start + count)
        .map(pad)
        .join("")
        .replace(/, +$/, ""),
    )
  return [...rows, ...entries.slice(cells.length)]
}

const hasOwnText = (value: object): value is { toString(): string } =>
  typeof value.toString === "function" && !String(value.toString).includes("[native code]")
const numeric =
  (convert: (text: string) => number): Nested =>
  (value) =>
    primitive(typeof value === "bigint" ? value : convert(value as string))

const placeholders: Readonly<Record<string, Nested>> = {
  s: (value) =>
    // oxlint-disable-next-line typescript/no-base-to-string -- hasOwnText has checked that the object has its own text
    typeof value === "string" || (isObject(value) && hasOwnText(value)) ? String(value) : inspect(value, { depth: 0 }),
  d: numeric(Number),
  i: numeric(parseInt),
  f: numeric(parseFloat),
  j: (value) => JSON.stringify(value),
  o: (value) => inspect(value, { depth: 4 }),
  O: (value) => inspect(value),
  c: () => "",
}

function formatAll(...values: unknown[]): string {
  if (typeof values[0] === "string" && values.length > 1)
    values.unshift(
      String(values.shift()).replace(/%([sdifjoOc%])/g, (whole, letter: string) => {
        if (letter === "%") return "%"
        return values.length > 0 ? String(placeholders[letter]?.(values.shift())) : whole
      }),
    )
  return values.map((value) => (typeof value === "string" ? value : inspect(value))).join(" ")
}

inspect.custom = custom
export { formatAll as format }
