// Changes values in YAML text, and leaves its comments, its other fields and their layout as they are.
import {
  isAlias,
  isCollection,
  isMap,
  isNode,
  isScalar,
  isSeq,
  parseDocument,
  visit,
  type Document,
  type Node,
  type ScalarTag,
  type Tags,
  type YAMLMap,
  type YAMLSeq,
} from "yaml"
import { equalJson, isObject, type Json, type JsonObject } from "../../../core/base/json.ts"

export type Path = readonly (string | number)[]

/** Sets the value at a path, or removes it if `value` is undefined. The index after a list's last item appends. */
export type Edit = readonly [path: Path, value: Json | undefined]

/** The library would print 010 as 10, and 1e3 as 1e+3. */
const printingAsTyped = (tags: Tags): Tags =>
  tags.map((tag) => {
    if (typeof tag === "string" || tag.collection || !/:(int|float)$/.test(tag.tag)) return tag
    const { stringify } = tag
    return { ...tag, stringify: (node, ...rest) => node.source ?? stringify?.(node, ...rest) ?? "" } satisfies ScalarTag
  })

/** With `compat`, strings such as "no" are quoted, which Kubernetes would read as booleans. */
const parse = (text: string): Document.Parsed =>
  parseDocument(text, { compat: "yaml-1.1", merge: true, customTags: printingAsTyped })

/** As for the engine, the choice 1.30 of an experiment's setting is that text. */
function keepChoicesAsTyped(document: Document): void {
  const settings = document.getIn(["spec", "experiment", "settings"])
  for (const { value: setting } of isMap(settings) ? settings.items : []) {
    if (!isMap(setting) || !setting.has("choices")) continue
    visit(setting, {
      Scalar(_, scalar) {
        if (typeof scalar.value === "number" && String(scalar.value) !== scalar.source) scalar.value = scalar.source
      },
    })
  }
}

/** The mapping that a text holds. An empty text is an empty mapping. Undefined if it is not valid YAML, or no mapping. */
export function readYaml(text: string): JsonObject | undefined {
  const document = parse(text)
  if (document.errors.length > 0) return undefined
  keepChoicesAsTyped(document)
  try {
    const value: unknown = document.toJS() ?? {}
    return isObject(value) ? value : undefined
  } catch {
    // An alias has no anchor, or expands too often.
    return undefined
  }
}

/** Applies the edits in order. Text that `readYaml` cannot read is returned as it is. */
export function editYaml(text: string, edits: readonly Edit[]): string {
  if (!readYaml(text)) return text
  const document = parse(text)
  const style = { indentSeq: /^( *)\S+:\n\1 +- /m.test(text), flowCollectionPadding: false, lineWidth: 58 }
  const before = document.toString(style)
  for (const [path, value] of edits) {
    if (!isMap(document.contents)) document.contents = document.createNode({}) as never
    expandAliases(document, path)
    if (value === undefined) remove(document, path)
    else set(document, path, value)
    for (const node of path.map((_, i) => document.getIn(path.slice(0, i + 1), true)))
      if (value !== undefined && isCollection(node) && !fitsOneLine(node)) node.flow = false
  }
  const after = document.toString(style)
  const restored = withOriginalLayout(text, before, after)
  return equalJson(readYaml(restored), readYaml(after)) ? restored : after
}

/** Replaces the aliases on a path, and those that refer into it, with copies. An edit then changes one place only. */
function expandAliases(document: Document, path: Path): void {
  const onPath = path.map((_, i) => document.getIn(path.slice(0, i + 1), true))
  const target = onPath.at(-1)
  const affected = new Set<unknown>(onPath)
  if (isNode(target)) visit(target, { Node: (_, node) => void affected.add(node) })
  let isExpanded = false
  visit(document, {
    Alias(_, alias) {
      const source = alias.resolve(document)
      if (!source || !(affected.has(alias) || affected.has(source))) return undefined
      isExpanded = true
      return document.createNode(source.toJS(document), { aliasDuplicateObjects: false })
    },
  })
  if (isExpanded && onPath.some(isAlias)) expandAliases(document, path)
}

function set(document: Document, path: Path, value: Json): void {
  const [parentPath, key] = [path.slice(0, -1), path.at(-1) as string | number]
  const parent = document.getIn(parentPath, true)
  if (!(typeof key === "number" ? isSeq(parent) : isMap(parent)) || !isCollection(parent))
    return set(document, parentPath, typeof key === "number" ? [value] : { [key]: value })
  const old = parent.get(key, true)
  if (isCollection(old) && isMap(old) === isObject(value) && typeof value === "object" && value !== null) {
    // Merge, so that the comments inside stay.
    const entries = Array.isArray(value) ? [...(value as readonly Json[]).entries()] : Object.entries(value)
    const oldKeys = isMap(old) ? old.items.map((pair) => String(pair.key)) : [...old.items.keys()]
    for (const gone of oldKeys.toReversed()) if (!entries.some(([each]) => each === gone)) old.delete(gone)
    for (const [each, item] of entries) set(document, [...path, each], item)
    return
  }
  if (isScalar(old) && old.value === value) return
  const node = nodeOf(document, value)
  if (isNode(old)) Object.assign(node, { comment: old.comment, commentBefore: old.commentBefore })
  if (parent.items.length === 0 && isCollection(node)) parent.flow = false
  const isNew = !parent.has(key)
  parent.set(key, node)
  if (isNew && isMap(parent) && parentPath.join() === "spec") moveIntoOrder(parent)
}

const specOrder =
  "title description minutes exam knowledge seed cluster params addons manifests traffic timeline experiment goals hints debrief".split(
    " ",
  )

/** Moves the last field of a scenario's `spec` to where a reader expects it. */
function moveIntoOrder({ items }: YAMLMap): void {
  const ranks = items.map(({ key }) => specOrder.indexOf(String(key)))
  const rank = ranks.at(-1) ?? -1
  const later = ranks.findIndex((each) => each > rank)
  if (rank >= 0 && later >= 0) items.splice(later, 0, ...items.splice(-1))
}

const flowCharactersMax = 44

function fitsOneLine(collection: YAMLMap | YAMLSeq): boolean {
  const text = JSON.stringify(collection)
  const listsMappings = isSeq(collection) && collection.items.some(isMap)
  return text.length <= flowCharactersMax && !text.includes("\\n") && !listsMappings
}

/** A new node, in which short collections take one line, and text of several lines is not folded. */
function nodeOf(document: Document, value: Json): Node {
  const node = document.createNode(value, { aliasDuplicateObjects: false })
  visit(node, {
    Collection: (_, collection) => void (collection.flow = fitsOneLine(collection)),
    Scalar(_, scalar) {
      if (typeof scalar.value === "string" && scalar.value.trim().includes("\n")) scalar.type = "BLOCK_LITERAL"
    },
  })
  return node
}

/** Mappings that mean nothing when they are empty, unlike `exam: {}`. */
const prunedKeys: readonly unknown[] = ["with", "target"]

function remove(document: Document, path: Path): void {
  const parentPath = path.slice(0, -1)
  const parent = document.getIn(parentPath, true)
  if (!isCollection(parent)) return
  parent.delete(path.at(-1))
  if (parent.items.length === 0 && (isSeq(parent) || prunedKeys.includes(parentPath.at(-1))))
    remove(document, parentPath)
}

/** An entry of a mapping or an item of a list, as a range of the text. */
interface Entry {
  readonly start: number
  readonly end: number
  readonly children: readonly Entry[]
}

function entriesOf(node: unknown, text: string): readonly Entry[] {
  if (!isCollection(node) || node.flow) return []
  const parts = isMap(node)
    ? node.items.map(({ key, value }) => [key, value ?? key])
    : node.items.map((item) => [item, item])
  return parts.flatMap(([first, last]) => {
    if (!isNode(first) || !isNode(last) || !first.range || !last.range) return []
    const children = entriesOf(last, text)
    const start = first.range[0]
    const end = children.at(-1)?.end ?? start + text.slice(start, last.range[1]).trimEnd().length
    return [{ start, end, children }]
  })
}

const outline = (text: string): readonly Entry[] => entriesOf(parse(text).contents, text)
const columnOf = (text: string, offset: number): number => offset - text.lastIndexOf("\n", offset - 1)

/**
 * Printing a document folds its lines again. This gives each entry of `after` that the edits did not change the text
 * that it had in `original`. `before` is the original as it is printed.
 */
function withOriginalLayout(original: string, before: string, after: string): string {
  const keyOf = (text: string, { start, end }: Entry): string => `${columnOf(text, start)} ${text.slice(start, end)}`
  const originals = new Map<string, string>()
  const collect = (printed: readonly Entry[], written: readonly Entry[]): void => {
    for (const [i, entry] of printed.entries()) {
      const own = written[i]
      if (!own || columnOf(original, own.start) !== columnOf(before, entry.start)) continue
      originals.set(keyOf(before, entry), original.slice(own.start, own.end))
      collect(entry.children, own.children)
    }
  }
  collect(outline(before), outline(original))
  let [result, position] = ["", 0]
  const restore = (entry: Entry): void => {
    const text = originals.get(keyOf(after, entry))
    if (text === undefined) return entry.children.forEach(restore)
    result += after.slice(position, entry.start) + text
    position = entry.end
  }
  outline(after).forEach(restore)
  return result + after.slice(position)
}

/** The first and last line of the value at a path, counted from 1. */
export function linesAt(text: string, path: Path): readonly [first: number, last: number] | undefined {
  const node = parse(text).getIn(path, true)
  if (!isNode(node) || !node.range) return undefined
  const lineOf = (part: string): number => part.split("\n").length
  return [lineOf(text.slice(0, node.range[0])), lineOf(text.slice(0, node.range[1]).trimEnd())]
}
