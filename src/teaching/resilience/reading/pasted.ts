// Reads what people paste: manifests with anything around them.
import { positionsIn } from "../../../core/api/yaml-positions.ts"
import { readToolDocuments } from "../../../core/api/yaml.ts"
import { stepsTo } from "../../../core/base/field-path.ts"
import { helmAdvice, helmLineIn } from "../../../core/base/helm-template.ts"
import { listAt, textAt, valueAt } from "../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { derived } from "../../../core/base/memo.ts"
import type { DocumentText } from "../../../core/base/yaml-split.ts"
import { SecretFilter } from "../../../world/secrets/filter.ts"
import { kindOf } from "../manifest.ts"
import { containersOf, podSpecOf } from "../pod-specs.ts"
import { blocksIn, type Block } from "./manifest-blocks.ts"

/** An object of the text. */
export interface Source {
  readonly object: JsonObject
  readonly document: Block
  /** Its place in a List, such as "items[2]", or "". */
  readonly item: string
}

/** Says that some lines were not tested, and why. */
export interface Notice {
  readonly line: number
  readonly text: string
}

export interface Pasted {
  readonly sources: readonly Source[]
  /** The documents that are not valid YAML, or not objects. */
  readonly unreadable: readonly Block[]
  /** The lines around the manifests. They may be a command's output. */
  readonly others: readonly DocumentText[]
  readonly notices: readonly Notice[]
}

/** Such as those of Jinja. */
const otherTemplate = /: +\{\{|^\s*\{[{%]/

export function readPasted(text: string): Pasted {
  const { blocks, others } = blocksIn(text)
  const [sources, unreadable, notices]: [Source[], Block[], Notice[]] = [[], [], []]
  for (const document of blocks) {
    const { documents, problem } = readToolDocuments(document.text)
    const value = documents[0]?.value
    const notice = whyNotTested(document, value, problem !== undefined)
    if (notice) notices.push(notice)
    else if (isObject(value)) sources.push(...itemsOf(value).map((item) => ({ ...item, document })))
    else if (problem || value !== undefined) unreadable.push(document)
  }
  const helmLine = others.find((each) => helmLineIn(each.text) !== undefined)?.line
  if (blocks.length === 0 && helmLine !== undefined) notices.push({ line: helmLine, text: helmAdvice })
  return { sources, unreadable, others, notices: notices.filter((each, i) => each.text !== notices[i - 1]?.text) }
}

/** Takes the text's Secrets and passwords out of a log line or an error. */
export function secretHider({ sources, unreadable, others }: Pasted): (message: string) => string {
  const objects = sources.map(({ object }) => JSON.stringify(object))
  const filter = SecretFilter.of(...objects, ...[...unreadable, ...others].map(({ text }) => text))
  return (message) => filter.hide(message)
}

function whyNotTested({ text, line }: Block, value: Json | undefined, isInvalid: boolean): Notice | undefined {
  // The values of a ConfigMap or an annotation may be templates for another program.
  const name = valueAt(value, ["metadata", "name"]) ?? ""
  const images = containersOf(podSpecOf(isObject(value) ? value : {}) ?? {}).map(({ image = "" }) => image)
  const hasActions = [name, ...images].some(
    (each) => isObject(each) || (typeof each === "string" && each.includes("{{")),
  )
  const helmLine = isInvalid || hasActions ? helmLineIn(text) : undefined
  if (helmLine !== undefined) return { line: line + helmLine - 1, text: helmAdvice }
  const index = isInvalid ? text.split("\n").findIndex((each) => otherTemplate.test(each)) : -1
  if (index >= 0)
    return {
      line: line + index,
      text: "This is a template, which is not YAML yet. Fill in its values, and test the result.",
    }
  if (/^metadata:\s*\n(name|labels):/m.test(text) && !/^ +\S/m.test(text))
    return { line, text: "This manifest has lost its indentation, which YAML needs. Copy it again from its file." }
  if (kindOf(isObject(value) ? value : {}) === "Kustomization" && !/toolkit/.test(textAt(value, "apiVersion")))
    return { line, text: "This is a kustomization. Render it with `kubectl kustomize FOLDER`, and test the output." }
  return undefined
}

const itemsOf = (value: JsonObject): readonly Omit<Source, "document">[] =>
  kindOf(value).endsWith("List") && Array.isArray(value["items"])
    ? listAt(value, "items").map((object, i) => ({ object: { ...typeOfItems(value), ...object }, item: `items[${i}]` }))
    : [{ object: withName(value), item: "" }]

/** The items of a typed list, such as a ServiceList, need no kind of their own. */
const typeOfItems = (list: JsonObject): JsonObject =>
  kindOf(list) === "List" ? {} : { apiVersion: textAt(list, "apiVersion"), kind: kindOf(list).replace(/List$/, "") }

/** `kubectl create` would generate the rest of the name, but the test applies its objects. */
export function withName(object: JsonObject): JsonObject {
  const { metadata } = object
  const prefix = textAt(metadata, "generateName")
  return isObject(metadata) && prefix !== "" && !metadata["name"]
    ? { ...object, metadata: { ...metadata, name: `${prefix}test` } }
    : object
}

const positionsOf = derived((document: Block) => positionsIn(document.text))

/**
 * The line that has a field, or else its nearest ancestor. A list's item may be given by its name, as in
 * "spec.containers[web].image".
 */
export function lineOf({ object, document, item }: Source, path: string): number {
  const steps = stepsTo(object, path).map((step) => (typeof step === "number" ? `[${step}]` : `.${step}`))
  const place = (item + (steps.join("") || ".kind")).replace(/^\./, "")
  return document.line + positionsOf(document)(place).line - 1
}
