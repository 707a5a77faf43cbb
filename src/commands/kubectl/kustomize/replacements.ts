// `replacements` copy a field of one resource into fields of others.
import { parseDocument, type Document } from "yaml"
import { sorted } from "../../../core/api/go-json.ts"
import type { Json } from "../../../core/base/json.ts"
import type { Run } from "../../../machine/command-kit/effects.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { deepCopy, isFields, own, put, stringAt, type Fields } from "../../../machine/command-kit/mutable.ts"
import { compileRegexp } from "../../../machine/command-kit/regexp.ts"
import { decodeReplacements, type Replacement, type ReplacementOptions, type Selector } from "./kustomization.ts"
import { loadFile, type Root } from "./loader.ts"
import { parseYaml } from "./parse.ts"
import { isSelected, type Resource } from "./resource.ts"

const defaultFieldPath = "metadata.name"

/** Unlike a patch, a replacement finds a resource by any name that it has had. */
const isNamed = (resource: Resource, selector: Selector): boolean =>
  isSelected(resource, selector, resource.previousIds)

/** What a path is followed for. Missing fields of a new target are created. */
type Use = "source" | "target" | "new target"

interface Slot {
  readonly value: unknown
  readonly set: (value: unknown) => void
}

/** Splits `spec.containers.[name=web].image` at the dots that are neither in brackets nor escaped. */
const segmentsOf = (path: string): string[] =>
  (path.match(/\[[^\]]*\]|(?:\\\.|[^.])+/g) ?? []).map((segment) => segment.replaceAll("\\.", "."))

function childSlots(parent: unknown, segment: string, use: Use): Slot[] {
  const bare = segment.replace(/^\[(.*)\]$/, "$1")
  if (isFields(parent))
    return use === "new target" || Object.hasOwn(parent, bare)
      ? [{ value: own(parent, bare), set: (value) => put(parent, bare, value) }]
      : []
  if (!Array.isArray(parent)) return []
  const items = parent as unknown[]
  const [, key, requested] = /^\[(.*?)=(.*)\]$/.exec(segment) ?? []
  // In a target, the value is a regular expression that may match anywhere.
  const isRequested = (text: string): boolean =>
    use === "source"
      ? text === requested
      : compileRegexp(requested ?? "", commandError)
          .matcher(text)
          .find()
  const isMatch = (item: unknown, index: number): boolean =>
    key === undefined
      ? segment === "*" || segment === String(index)
      : isRequested(key ? stringAt(item, key) : String(item))
  if (use === "new target" && !items.some(isMatch)) {
    if (key) items.push({ [key]: requested })
    else if (segment === String(items.length)) items.push(undefined)
  }
  return items.flatMap((item, index) =>
    isMatch(item, index) ? [{ value: item, set: (value: unknown) => void (items[index] = value) }] : [],
  )
}

function slotsAt(parent: unknown, [segment = "", ...rest]: readonly string[], use: Use): Slot[] {
  const slots = childSlots(parent, segment, use)
  if (rest.length === 0) return slots
  return slots.flatMap(({ value, set }) => {
    if (typeof value === "string") return slotsInText(value, set, rest, use)
    const child = value ?? (/^(\d+|\[.*=.*\])$/.test(rest[0] ?? "") ? [] : {})
    if (use === "new target") set(child)
    return slotsAt(child, rest, use)
  })
}

/** A path may lead on into a string that holds JSON or YAML, such as a file in a ConfigMap. */
function slotsInText(text: string, setText: Slot["set"], path: readonly string[], use: Use): Slot[] {
  const document = parseDocument(text)
  if (document.errors.length > 0) return []
  const data: unknown = document.toJS()
  const written = (): string => {
    if (/^\s*[[{]/.test(text))
      return JSON.stringify(sorted(data as Json), null, /\n/.test(text) && / {2}/.test(text) ? 2 : 0)
    copyChanges(document, [], document.toJS(), data)
    return document.toString({ indentSeq: false, lineWidth: 0 }).trim()
  }
  return slotsAt(data, path, use).map(({ value, set }) => ({
    value,
    set(replacement) {
      set(replacement)
      setText(written())
    },
  }))
}

/** Sets only the values that differ, so that the document keeps its comments and quotes. */
function copyChanges(document: Document, path: readonly string[], before: unknown, after: unknown): void {
  if (typeof before === "object" && before && typeof after === "object" && after)
    for (const [key, value] of Object.entries(after))
      copyChanges(document, [...path, key], own(before as Fields, key), value)
  else if (before !== after) document.setIn(path, after)
}

function scalarText(value: unknown): string {
  if (typeof value === "string" || typeof value === "number" || typeof value === "boolean") return String(value)
  if (value === undefined || value === null) return ""
  throw commandError("delimiter option can only be used with scalar nodes")
}

function sourceValueOf({ source, sourceValue }: Replacement, resources: readonly Resource[]): unknown {
  if (sourceValue !== undefined) return sourceValue
  if (!source) throw commandError("replacements must specify a source and at least one target")
  const { fieldPath = defaultFieldPath, options: { delimiter, index = 0 } = {} } = source
  const label = `${source.kind ?? "[noKind]"}.${source.version ?? "[noVer]"}.${source.group ?? "[noGrp]"}/${source.name ?? "[noName]"}.${source.namespace ?? "[noNs]"}`
  const [found, ...others] = resources.filter((resource) => isNamed(resource, source))
  if (!found) throw commandError(`nothing selected by ${label}:${fieldPath}`)
  if (others.length > 0) throw commandError(`multiple matches for selector ${label}:${fieldPath}`)
  const value = slotsAt(found.object, segmentsOf(fieldPath), "source")[0]?.value ?? null
  if (value === null) throw commandError(`fieldPath \`${fieldPath}\` is missing for replacement source ${label}`)
  if (!delimiter) return value
  const part = scalarText(value).split(delimiter)[index]
  if (part === undefined) throw commandError(`options.index ${index} is out of bounds for value ${scalarText(value)}`)
  return part
}

function replaced(current: unknown, value: unknown, { delimiter, index = 0 }: ReplacementOptions): unknown {
  if (delimiter) {
    const parts = scalarText(current).split(delimiter)
    if (index < 0) parts.unshift(scalarText(value))
    else parts[Math.min(index, parts.length)] = scalarText(value)
    return parts.join(delimiter)
  }
  // A scalar keeps the type of the field that it replaces.
  if (typeof value === "object") return deepCopy(value)
  if (typeof current === "string") return scalarText(value)
  const text = scalarText(value)
  if (typeof current === "boolean" || typeof current === "number" || current === undefined)
    return /^(true|false|0|-?[1-9]\d{0,14})$/.test(text) ? (JSON.parse(text) as unknown) : value
  return value
}

export function* applyReplacements(resources: readonly Resource[], root: Root, entry: Replacement): Run<void> {
  const replacements = entry.path
    ? decodeReplacements(parseYaml(yield* loadFile(root, entry.path), entry.path)[0] ?? [])
    : [entry]
  for (const replacement of replacements) {
    if (!replacement.targets) throw commandError("replacements must specify a source and at least one target")
    const value = sourceValueOf(replacement, resources)
    for (const { select, reject = [], fieldPaths = [defaultFieldPath], options = {} } of replacement.targets) {
      if (!select) throw commandError("target must specify resources to select")
      for (const resource of resources) {
        if (!isNamed(resource, select) || reject.some((selector) => isNamed(resource, selector))) continue
        for (const path of fieldPaths) {
          const slots = slotsAt(resource.object, segmentsOf(path), options.create ? "new target" : "target")
          if (slots.length === 0) throw commandError(`unable to find field "${path}" in replacement target`)
          for (const slot of slots) slot.set(replaced(slot.value, value, options))
        }
      }
    }
  }
}
