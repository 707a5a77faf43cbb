// Reads the structure of a YAML document from its indentation alone. Unlike a parser, it also reads a text that is
// half typed or wrongly indented.
import type { Shape, ShapeFinder } from "./shape.ts"

/** The document, a field or an item of a list. Rows and columns count from 0. */
export interface Entry {
  readonly type: "document" | "field" | "item"
  /** Empty, unless it is a field. */
  readonly key: string
  /** What follows the key or the dash on its line. Empty if it has entries, or nothing yet. */
  readonly value: string
  readonly row: number
  /** That of the key or the dash. */
  readonly column: number
  /** The row after its last one. */
  end: number
  /** What its value must be. Undefined if the schema has no such entry. */
  readonly shape: Shape | undefined
  readonly parent: Entry | undefined
  readonly children: Entry[]
}

const blankLine = /^\s*(#|$)/
const linePattern = /^( *)(-(?: +|$))?(?:([\w./-]+|"[^"]*"|'[^']*'):(?: +|$))?(.*)$/

export const indentOf = (line: string): number => line.search(/[^ ]|$/)

/** An entry, and then its ancestors. */
export const lineageOf = (entry: Entry | undefined): readonly Entry[] =>
  entry ? [entry, ...lineageOf(entry.parent)] : []

/** All entries in the order of the text, beginning with the document. A line that is none continues the one before. */
export function outlineOf(lines: readonly string[], findShape: ShapeFinder): readonly Entry[] {
  const text = lines.join("\n")
  const topValue = (key: string): string => new RegExp(`^${key}: +["']?([\\w./-]+)`, "m").exec(text)?.[1] ?? ""
  const shape = findShape(topValue("apiVersion"), topValue("kind"))
  const blank = { key: "", value: "", end: 0 }
  let last: Entry = { ...blank, type: "document", row: -1, column: -2, shape, parent: undefined, children: [] }
  const entries = [last]
  const add = (own: Pick<Entry, "type" | "key" | "value" | "row" | "column">): void => {
    const parent = lineageOf(last).find((each) => encloses(each, own))
    last = { ...own, end: 0, shape: shapeWithin(parent?.shape, own), parent, children: [] }
    parent?.children.push(last)
    entries.push(last)
  }
  for (const [row, line] of lines.entries()) {
    const [, indent = "", dash = "", key, rest = ""] = linePattern.exec(line.trimEnd()) ?? []
    const continuesValue = line.trim() !== "" && indent.length > last.column && spansLines(last.value)
    if (!continuesValue) {
      if (blankLine.test(line)) continue
      const value = rest.replace(/^&\S+ *|(^| +)#.*/g, "")
      if (dash !== "") add({ type: "item", key: "", value: key === undefined ? value : "", row, column: indent.length })
      if (key !== undefined)
        add({ type: "field", key: key.replaceAll(/["']/g, ""), value, row, column: indent.length + dash.length })
    }
    for (const entry of lineageOf(last)) entry.end = row + 1
  }
  return entries
}

/** Whether a value is a block of text, or has a bracket or quote that is still open. */
export function spansLines(value: string): boolean {
  const closer = { "[": "]", "{": "}", '"': '"', "'": "'" }[value.charAt(0)]
  return closer === undefined ? /^[|>]/.test(value) : !value.slice(1).endsWith(closer)
}

/** Whether a line below this entry is neither an entry nor a part of its value, so that the outline may be wrong. */
export function precedesUnreadLine({ row, end, value, children }: Entry, lines: readonly string[]): boolean {
  return !spansLines(value) && lines.slice(row + 1, children[0]?.row ?? end).some((line) => !blankLine.test(line))
}

/** A dash may stand directly under the key of its list. */
const encloses = (outer: Entry, { type, column }: Pick<Entry, "type" | "column">): boolean =>
  outer.value === "" &&
  (outer.column < column || (outer.column === column && outer.type === "field" && type === "item"))

export function shapeWithin(outer: Shape | undefined, { type, key }: Pick<Entry, "type" | "key">): Shape | undefined {
  if (outer?.is === "any") return outer
  if (type === "item") return outer?.is === "list" ? outer.of : undefined
  if (outer?.is === "map") return outer.of
  return outer?.is === "struct" ? outer.field(key) : undefined
}

/** The column at which the entries of `parent` start. A new list is indented like the document's first one. */
export function columnWithin(parent: Entry, entries: readonly Entry[]): number {
  const [first] = parent.children
  if (first) return first.column
  if (parent.shape?.is !== "list") return parent.column + 2
  const item = entries.find(({ type, parent: list }) => type === "item" && list?.shape?.is === "list")
  return parent.column + (item?.parent ? item.column - item.parent.column : 0)
}
