import {
  Document,
  isCollection,
  isMap,
  isNode,
  isScalar,
  isSeq,
  Pair,
  parseAllDocuments,
  Scalar,
  visit,
  YAMLMap,
  YAMLSeq,
} from "yaml"
import type { ScalarTag, Tags } from "yaml"
import { isObject, type Json } from "../../../../core/base/json.ts"
import { isArray } from "../jq/values.ts"

export class YamlError extends Error {}

export interface Style {
  readonly indent: number
  /** Whether to drop the input's flow style and quotes, as `-P` does. */
  readonly isPretty: boolean
}

/** Strings that kubectl, which reads YAML 1.1, takes for booleans unless they are quoted. */
const oldBoolean = /^(y|yes|n|no|on|off)$/i

/** Prints numbers as they were written. Otherwise the file mode `0644`, which is octal to kubectl, would become 644. */
const withNumbersAsWritten = (tags: Tags): Tags =>
  tags.map((tag) => {
    if (typeof tag === "string" || tag.collection || !/:(int|float)$/.test(tag.tag)) return tag
    const stringify: ScalarTag["stringify"] = (node, ...rest) => node.source ?? tag.stringify?.(node, ...rest) ?? ""
    return { ...tag, stringify }
  })

/** Inside brackets, Go's parser refuses an unquoted string that contains "?" or starts with a colon. */
function quoteForGo(node: Scalar, parents: readonly unknown[]): void {
  const isPlain = typeof node.value === "string" && (node.type ?? "PLAIN") === "PLAIN"
  if (isPlain && /^:|\?/.test(String(node.value)) && parents.some((each) => isCollection(each) && each.flow === true))
    node.type = "QUOTE_SINGLE"
}

/** A YAML document whose comments, quotes and anchors are kept in whatever an expression leaves unchanged. */
export class SourceDocument {
  readonly value: Json
  readonly #document: Document
  readonly #nodes = new Map<Json, unknown>()
  readonly #values = new Map<unknown, Json>()

  /** A text without documents counts as one empty document. Throws a `YamlError` if the text is invalid. */
  static allIn(text: string): readonly SourceDocument[] {
    const documents: readonly Document[] = parseAllDocuments(text, { prettyErrors: true })
    return (documents.length > 0 ? documents : [new Document()]).map((document) => new SourceDocument(document))
  }

  private constructor(document: Document) {
    const [error] = document.errors
    if (error) throw new YamlError(error.message.replace(/:?\n.*/s, ""))
    this.#document = document
    try {
      this.value = (document.toJS() ?? null) as Json
    } catch (thrown) {
      // An alias without an anchor, or so many aliases that expanding them would exhaust memory.
      throw new YamlError((thrown as Error).message)
    }
    this.#remember(document.contents, this.value)
  }

  #remember(node: unknown, value: Json): void {
    this.#values.set(node, value)
    if (isSeq(node) && isArray(value)) node.items.forEach((item, i) => this.#remember(item, value[i] ?? null))
    else if (isMap(node) && isObject(value))
      for (const pair of node.items) this.#remember(pair.value, value[String(pair.key)] ?? null)
    else return
    this.#nodes.set(value, node)
  }

  /** A result of an expression, as YAML. */
  print(value: Json, { indent, isPretty }: Style): string {
    const isPart = value !== this.value && this.#nodes.has(value)
    const output = new Document(undefined, { customTags: withNumbersAsWritten })
    output.contents = this.#nodeOf(value, isPart ? undefined : this.#document.contents, isPretty) as Scalar
    if (!isPart) Object.assign(output, { commentBefore: this.#document.commentBefore, comment: this.#document.comment })
    visit(output, { Scalar: (_, node, parents) => quoteForGo(node, parents) })
    return output.toString({ indent, lineWidth: 0, flowCollectionPadding: false, verifyAliasOrder: false })
  }

  /** `before` is the node that was at the value's position. */
  #nodeOf(value: Json, before: unknown, isPretty: boolean): unknown {
    if (!isPretty && isNode(before) && this.#values.get(before) === value) return before
    const old = this.#nodes.get(value) ?? before
    const node = isArray(value) ? new YAMLSeq() : isObject(value) ? new YAMLMap() : new Scalar(value)
    if (isSeq(node) && isArray(value))
      node.items = value.map((item, i) => this.#nodeOf(item, isSeq(old) ? old.items[i] : undefined, isPretty))
    if (isMap(node) && isObject(value)) {
      const pairs = new Map((isMap(old) ? old.items : []).map((pair) => [String(pair.key), pair]))
      node.items = Object.entries(value).map(([key, item]) => {
        const pair = pairs.get(key)
        const name = pair && !isPretty ? pair.key : this.#nodeOf(key, pair?.key, true)
        return new Pair(name, this.#nodeOf(item, pair?.value, isPretty))
      })
    }
    if (!isNode(old)) return node
    Object.assign(node, { comment: old.comment, commentBefore: old.commentBefore, spaceBefore: old.spaceBefore })
    if (isScalar(old)) {
      const keepsQuotes = typeof value === "string" && (!isPretty || oldBoolean.test(value))
      return Object.assign(
        node,
        keepsQuotes && { type: old.type },
        old.value === value && { source: old.source },
        !isPretty && { anchor: old.anchor },
      )
    }
    if (isPretty) return node
    return Object.assign(
      node,
      "items" in old && isSeq(old) === isSeq(node) && { flow: old.flow && old.items.length > 0, anchor: old.anchor },
    )
  }
}
