import { isMap, isNode, isScalar, isSeq, parseDocument, type Node, type Pair } from "yaml"
import { followPath, segmentsOf } from "../../../core/base/field-path.ts"
import type { Json } from "../../../core/base/json.ts"
import { normalizeYaml } from "../../../core/base/yaml-normalize.ts"
import { splitDocuments } from "../../../core/base/yaml-split.ts"

/** A range within one line. Lines and columns are 1-based, and `endColumn` is exclusive. */
export interface TextRange {
  readonly line: number
  readonly column: number
  readonly endColumn: number
}

/** Locates a field of a document by its Kubernetes field path. `line` is the document's first line, after its `---`. A field with a plain value is located at that value, unless `isKey` is set. */
export type FieldLocator = (line: number, path: string, isKey?: boolean) => TextRange

/**
 * Locates the fields that messages refer to. Each document is parsed once, on first use. A missing field maps to its
 * nearest existing ancestor: "spec.selector: Required value" is marked at `spec`. This module is loaded only when there
 * is something to mark.
 */
export function createFieldLocator(text: string): FieldLocator {
  const sources = new Map(splitDocuments(text).map((document) => [document.line, document.text]))
  const documents = new Map<number, FieldLocator>()
  return (line, path, isKey) => {
    const find = documents.get(line) ?? findIn(sources.get(line) ?? "", line)
    documents.set(line, find)
    return find(line, path, isKey)
  }
}

/** Line numbers, which start at 1. */
export type LineRange = readonly [first: number, last: number]

/** The lines of a field, in the first document that has it. */
export function linesOfField(text: string, path: readonly string[]): LineRange | undefined {
  for (const { line, text: source } of splitDocuments(text)) {
    const node = parseDocument(source, parseOptions).getIn(path, true)
    if (!isNode(node)) continue
    const lineCount = source.slice(0, rangeOf(node)[1]).trimEnd().split("\n").length
    return [findIn(source, line)(line, path.join("."), true).line, line + lineCount - 1]
  }
  return undefined
}

interface Named {
  readonly kind: string
  readonly name: string
  readonly namespace: string
}

/** Where a text has a field of an object, and that object. Undefined if none of its documents is that object. */
export function fieldOfObject(
  text: string,
  { kind, name, namespace }: Named,
  path: string,
): (TextRange & { readonly object: Json }) | undefined {
  const own = splitDocuments(text).find(({ text: source }) => {
    const document = parseDocument(source, parseOptions)
    const written = document.getIn(["metadata", "namespace"]) ?? namespace
    return (
      document.get("kind") === kind &&
      document.getIn(["metadata", "name"]) === name &&
      (namespace === "" || written === namespace)
    )
  })
  if (!own) return undefined
  return { ...findIn(own.text, own.line)(own.line, inItsList(own.text, path)), object: valueOf(own.text) }
}

function valueOf(source: string): Json {
  try {
    return JSON.parse(JSON.stringify(parseDocument(source, parseOptions).toJS())) as Json
  } catch {
    // A text that is being edited may have an alias without its anchor, or one that contains itself.
    return null
  }
}

/** An admission plugin names a container without saying that it is an init container. */
function inItsList(source: string, path: string): string {
  const segments = segmentsOf(path)
  const at = segments.indexOf("containers")
  const list: unknown = parseDocument(source, parseOptions).getIn([...segments.slice(0, at), "initContainers"])
  const isInit =
    at >= 0 && isSeq(list) && list.items.some((each) => isMap(each) && each.get("name") === segments[at + 1])
  return isInit ? path.replace("containers[", "initContainers[") : path
}

const parseOptions = { version: "1.1", strict: false, uniqueKeys: false, logLevel: "silent" } as const

function findIn(source: string, first: number): FieldLocator {
  const own = source.split("\n")
  const { text, sourceOffset } = normalizeYaml(source)
  const starts = [0]
  for (const line of own) starts.push((starts.at(-1) ?? 0) + line.length + 1)
  const { contents } = parseDocument(text, parseOptions)
  const data = dataOf(contents)
  const placeAt = (from: number, to: number): TextRange => {
    const index = Math.max(
      0,
      starts.findLastIndex((start) => start <= from),
    )
    const end = Math.min(to, (starts[index] ?? 0) + (own[index]?.length ?? 0))
    const column = from - (starts[index] ?? 0) + 1
    return { line: first + index, column, endColumn: Math.max(column + 1, column + end - from) }
  }
  return (_, path, isKey = false) => {
    const found = contents && rangeOfField(contents, data, path, isKey)
    return found
      ? placeAt(sourceOffset(found[0]), sourceOffset(found[1]))
      : placeAt(firstText(own, starts), firstText(own, starts) + 1)
  }
}

type Range = readonly [from: number, to: number]

/** A document as a whole is marked at its first key. */
const firstKey = (node: Node): Range => (isMap(node) && node.items[0] ? rangeOf(node.items[0].key) : rangeOf(node))

const rangeOf = (node: unknown): Range => {
  const range = (node as Node | null)?.range
  return range ? [range[0], range[1]] : [0, 1]
}

function firstText(lines: readonly string[], starts: readonly number[]): number {
  const index = lines.findIndex((line) => /^\s*[^\s#]/.test(line))
  return index < 0 ? 0 : (starts[index] ?? 0) + (lines[index]?.search(/\S/) ?? 0)
}

/** A node as plain data. Unlike the library's conversion, it takes a text with errors, and does not follow aliases. */
function dataOf(node: unknown): Json {
  if (isSeq(node)) return node.items.map(dataOf)
  if (isMap(node)) return Object.fromEntries(node.items.map((pair) => [keyOf(pair), dataOf(pair.value)]))
  return isScalar(node) ? String(node.value) : null
}

const keyOf = ({ key }: Pair): string => (isScalar(key) ? String(key.value) : "")

/** The range of a field's plain value or key, or else that of its nearest ancestor. */
function rangeOfField(root: Node, data: Json, path: string, isKey: boolean): Range {
  const { steps, isFound } = followPath(data, path)
  let node: unknown = root
  let range = firstKey(root)
  for (const step of steps) {
    // Of duplicate keys the last wins, as in Kubernetes.
    const pair: Pair | undefined = isMap(node) ? node.items.findLast((each) => keyOf(each) === step) : undefined
    node = isSeq(node) ? node.items[Number(step)] : pair?.value
    range = pair ? rangeOf(pair.key) : firstKey(node as Node)
  }
  return isFound && !isKey && isScalar(node) && node.value !== null ? rangeOf(node) : range
}
