import { EVENT_ID, parseEvents, YAMLException } from "js-yaml"
import { normalizeYaml } from "../base/yaml-normalize.ts"

/** A position in a text. Lines and columns start at 1. */
export interface YamlPosition {
  readonly line: number
  readonly column: number
}

/**
 * Locates the fields of a single YAML document by paths such as "spec.timeline[2].at". A missing field resolves to its
 * nearest existing ancestor. The text should already have been parsed, because invalid YAML yields no positions.
 */
export function positionsIn(text: string): (path: string) => YamlPosition {
  const offsets = new Map<string, number>()
  const { text: normalized, sourceOffset } = normalizeYaml(text)
  try {
    collectOffsets(normalized, offsets)
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error
  }
  return (path) => {
    const known = [...path.matchAll(/\.|\[|$/g)]
      .map(({ index }) => path.slice(0, index))
      .findLast((above) => offsets.has(above))
    return positionAt(text, sourceOffset(offsets.get(known ?? "") ?? 0))
  }
}

/** A mapping or list that is being parsed. */
interface OpenCollection {
  readonly path: string
  /** The key whose value comes next, or undefined if a key comes next. A list uses `count` instead. */
  key: string | undefined
  count: number
  readonly isList: boolean
}

function collectOffsets(text: string, offsets: Map<string, number>): void {
  const open: OpenCollection[] = []
  for (const event of parseEvents(text, {})) {
    if (event.type === EVENT_ID.POP) {
      open.pop()
      continue
    }
    if (event.type === EVENT_ID.DOCUMENT) {
      open.push({ path: "", key: "", count: 0, isList: false })
      continue
    }
    const parent = open.at(-1)
    const start =
      event.type === EVENT_ID.SCALAR
        ? event.valueStart
        : event.type === EVENT_ID.ALIAS
          ? event.anchorStart
          : event.start
    const path = parent
      ? take(
          parent,
          offsets,
          event.type === EVENT_ID.SCALAR ? text.slice(event.valueStart, event.valueEnd) : undefined,
          start,
        )
      : ""
    if (event.type === EVENT_ID.MAPPING || event.type === EVENT_ID.SEQUENCE)
      open.push({ path: path ?? "", key: undefined, count: 0, isList: event.type === EVENT_ID.SEQUENCE })
  }
}

/**
 * The path of the next node in a collection, or undefined if that node is a key. A field's position is that of its key.
 */
function take(
  parent: OpenCollection,
  offsets: Map<string, number>,
  scalar: string | undefined,
  start: number,
): string | undefined {
  const { path, key, isList } = parent
  if (isList) {
    const item = `${path}[${parent.count++}]`
    offsets.set(item, start)
    return item
  }
  if (key === undefined) {
    parent.key = scalar ?? ""
    offsets.set(path === "" ? parent.key : `${path}.${parent.key}`, start)
    return undefined
  }
  parent.key = undefined
  return path === "" ? key : `${path}.${key}`
}

/** The line and column of an offset. */
export function positionAt(text: string, offset: number): YamlPosition {
  const before = text.slice(0, offset)
  return { line: before.split("\n").length, column: offset - before.lastIndexOf("\n") }
}
