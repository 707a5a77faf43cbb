// Sets a container's variable in the text of a manifest, as `kubectl set env` does in the cluster. Only that entry is
// spliced in, so every other character stays as it was written.
import { isMap, isNode, isPair, isScalar, isSeq, parseDocument, type YAMLMap, type YAMLSeq } from "yaml"
import { splitDocuments } from "../../../core/base/yaml-split.ts"

export interface NamedContainer {
  readonly kind: string
  readonly name: string
  readonly namespace: string
  readonly container: string
  /** Whether another namespace has a workload of this name, which a manifest without a namespace may then be for. */
  readonly hasNamesake?: boolean
}

type Collection = YAMLMap | YAMLSeq

/** An entry of a mapping or an item of a list, in both styles. */
interface Entry {
  readonly lines: readonly string[]
  readonly flow: string
}

const startOf = (item: unknown): number =>
  isPair(item) ? startOf(item.key) : isNode(item) ? (item.range?.[0] ?? 0) : 0

/** Where its last value ends, before any comment. */
function endOf(item: unknown, text: string): number {
  if (isPair(item)) return Math.max(endOf(item.key, text) + 1, endOf(item.value, text))
  if ((isMap(item) || isSeq(item)) && !item.flow) return endOf(item.items.at(-1), text)
  return isNode(item) ? text.slice(0, item.range?.[1]).trimEnd().length : 0
}

const columnOf = (text: string, offset: number): number => offset - text.lastIndexOf("\n", offset - 1) - 1
const lineEndAfter = (text: string, offset: number): number => offset + text.slice(offset).search(/\r?\n|$/)
const spliced = (text: string, start: number, end: number, part: string): string =>
  text.slice(0, start) + part + text.slice(end)

const indented = (text: string, lines: readonly string[], column: number): string =>
  lines.map((line) => (text.includes("\r\n") ? "\r\n" : "\n") + " ".repeat(column) + line).join("")

const asItem = (lines: readonly string[]): readonly string[] => lines.map((line, i) => (i === 0 ? "- " : "  ") + line)

function append(text: string, collection: Collection, { lines, flow }: Entry): string {
  const end = endOf(collection.items.at(-1), text)
  if (collection.flow) return spliced(text, end, end, `, ${flow}`)
  const lineEnd = lineEndAfter(text, end)
  return spliced(
    text,
    lineEnd,
    lineEnd,
    indented(text, isSeq(collection) ? asItem(lines) : lines, columnOf(text, startOf(collection))),
  )
}

function replace(text: string, collection: Collection, item: unknown, { lines, flow }: Entry): string {
  const isFlow = collection.flow === true || (isMap(item) && item.flow === true)
  const part = isFlow ? flow : indented(text, lines, columnOf(text, startOf(item))).trimStart()
  return spliced(text, startOf(item), endOf(item, text), part)
}

/** The collection must have another item. */
function remove(text: string, { items, flow }: Collection, item: unknown): string {
  const index = (items as readonly unknown[]).indexOf(item)
  if (index === 0) return spliced(text, startOf(item), startOf(items[1]), "")
  const [before, end] = [endOf(items[index - 1], text), endOf(item, text)]
  return flow
    ? spliced(text, before, end, "")
    : spliced(text, text.slice(0, startOf(item)).search(/\r?\n.*$/), lineEndAfter(text, end), "")
}

function containerIn(
  text: string,
  { kind, name, namespace, container, hasNamesake }: NamedContainer,
): YAMLMap | undefined {
  const document = parseDocument(text, { version: "1.1", uniqueKeys: false, logLevel: "silent" })
  const isMeant =
    document.errors.length === 0 && document.get("kind") === kind && document.getIn(["metadata", "name"]) === name
  if (!isMeant || (document.getIn(["metadata", "namespace"]) ?? (hasNamesake ? "default" : namespace)) !== namespace)
    return undefined
  const podSpec = [...(kind === "CronJob" ? ["spec", "jobTemplate"] : []), "spec", "template", "spec"]
  return ["containers", "initContainers"]
    .map((list) => document.getIn([...podSpec, list]))
    .flatMap((list) => (isSeq(list) ? list.items : []))
    .filter(isMap)
    .find((each) => each.get("name") === container)
}

/** A value, or a function of the one that the text has. Undefined removes the variable. */
type Change = string | undefined | ((written: string | undefined) => string | undefined)

function inDocument(text: string, target: NamedContainer, name: string, change: Change): string {
  const container = containerIn(text, target)
  const field = container?.items.find(({ key }) => isScalar(key) && key.value === "env")
  const list: unknown = field?.value
  // What has an anchor, or comes through an alias or a merge key, belongs to other containers too.
  const isMerged = container?.items.some(({ key }) => isScalar(key) && key.source === "<<")
  if (
    !container ||
    container.anchor ||
    (isMerged && !field) ||
    (isNode(list) && !isScalar(list) && (!isSeq(list) || list.anchor))
  )
    return text
  const items = isSeq(list) ? list.items : []
  const known = items.find((item) => isMap(item) && item.get("name") === name)
  const present = isMap(known) ? known.get("value") : undefined
  const value = typeof change === "function" ? change(typeof present === "string" ? present : undefined) : change
  if (value === undefined) {
    if (!known || !isSeq(list)) return text
    return items.length > 1 ? remove(text, list, known) : remove(text, container, field)
  }
  // A word alone could be read as a number or a boolean.
  const isPlain = /^[a-z][\w./-]*[:=,][\w./:=,-]*\w$/i.test(value)
  const written = isPlain ? value : JSON.stringify(value)
  const old = isMap(known) ? known.items.find(({ key }) => isScalar(key) && key.value === "value") : undefined
  if (isMap(known) && old)
    return replace(text, known, old, { lines: [`value: ${written}`], flow: `"value": ${JSON.stringify(value)}` })
  const variable = {
    lines: [`name: ${name}`, `value: ${written}`],
    flow: `{"name": ${JSON.stringify(name)}, "value": ${JSON.stringify(value)}}`,
  }
  if (isSeq(list) && items.length > 0)
    return known ? replace(text, list, known, variable) : append(text, list, variable)
  // The new list is indented as that of the containers is.
  const indent = /^( *)(containers|initContainers):\s*\n\1- /m.test(text) ? "" : "  "
  const whole = {
    lines: ["env:", ...asItem(variable.lines).map((line) => indent + line)],
    flow: `"env": [${variable.flow}]`,
  }
  return field ? replace(text, container, field, whole) : append(text, container, whole)
}

/** A text that lacks the container stays as it is. */
export function withVariable(text: string, target: NamedContainer, name: string, change: Change): string {
  let [changed, position] = ["", 0]
  for (const document of splitDocuments(text).map((each) => each.text.trimEnd())) {
    const start = text.indexOf(document, position)
    if (start < 0) continue
    changed +=
      text.slice(position, start) +
      (document.includes(target.name) ? inDocument(document, target, name, change) : document)
    position = start + document.length
  }
  return changed + text.slice(position)
}
