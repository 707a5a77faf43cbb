import type { Registry } from "../../../core/api/registry.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { listAt, textAt, valueAt } from "../../../core/base/json-path.ts"
import { nearest } from "../../../core/base/spelling.ts"
import { fieldMeant, homesBelow, listFor, shapesIn, successorOf, type Struct } from "./shape.ts"

/** How to correct a field. `path` is the field that the sentence is about, or "" if that is not known. */
export interface FieldHint {
  readonly path: string
  readonly text: string
}

/** Explains one of Kubernetes' messages about a document. Undefined if the message is not about this document. */
export function hintFor(document: Json, message: string, registry: Registry): FieldHint | undefined {
  if (!isObject(document)) return undefined
  const kind = registry.byKind(textAt(document, "apiVersion"), textAt(document, "kind"))
  if (!kind) return /no matches for kind|not set|is missing/.test(message) ? typeHint(document, registry) : undefined
  const struct = shapesIn(registry)(kind.apiVersion, kind.kind)
  if (struct?.is !== "struct") return undefined
  const root: Level = { name: "", value: document, struct }
  for (const [, path = ""] of message.matchAll(/unknown field "([^"]+)"/g)) {
    const text = unknownFieldHint(root, path)
    if (text !== undefined) return { path, text }
  }
  return valueHint(document, message)
}

function typeHint(document: JsonObject, registry: Registry): FieldHint | undefined {
  for (const field of ["apiVersion", "kind"]) {
    const typed = field in document ? undefined : nearest(field, Object.keys(document))
    if (typed) return { path: typed, text: `\`${typed}\` is not a field. Did you mean \`${field}\`?` }
  }
  const name = textAt(document, "kind")
  const kinds = registry.kinds.filter(({ verbs }) => verbs.includes("create"))
  const same = kinds.find(({ kind }) => kind === name)
  if (same) return { path: "apiVersion", text: `This cluster serves ${name} as \`apiVersion: ${same.apiVersion}\`.` }
  const meant = nearest(
    name,
    kinds.map(({ kind }) => kind),
  )
  return meant ? { path: "kind", text: `This cluster has no kind \`${name}\`. Did you mean \`${meant}\`?` } : undefined
}

/** A mapping in a document, with its key and its type. */
interface Level {
  readonly name: string
  readonly value: JsonObject
  readonly struct: Struct
}

/** The mapping under a key, or an item of the list under it. */
function enter({ value, struct }: Level, name: string, index: number): Level | undefined {
  const field = struct.field(name)
  const inner = field?.is === "list" ? field.of : field
  const child = value[name]
  const item = Array.isArray(child) ? (child as readonly Json[]).at(index) : child
  return inner?.is === "struct" && isObject(item) ? { name, value: item, struct: inner } : undefined
}

const keysOfItems = (list: Json | undefined): readonly string[] => listAt(list).flatMap((item) => Object.keys(item))

const homesMax = 3

/** For a field that `misplaced.ts` cannot move, because it is misspelt, inside braces, or has no single place. */
function unknownFieldHint(root: Level, path: string): string | undefined {
  const segments = path.split(".")
  const levels = [root]
  let level = root
  for (;;) {
    const [, name = "", index] = /^([^[]*)(?:\[(\d+)\])?$/.exec(segments[0] ?? "") ?? []
    const inner = segments.length > 1 && enter(level, name, Number(index ?? -1))
    if (!inner) break
    levels.push((level = inner))
    segments.shift()
  }
  const key = segments.join(".")
  if (!Object.hasOwn(level.value, key)) return undefined
  if (key.includes("\u00a0")) return "This line has a no-break space (U+00A0). Replace it with a normal space."
  const successor = successorOf(level.struct, key)
  if (successor) return `\`${key}\` is from an earlier version of this API. The field is now \`${successor}\`.`
  const meant =
    fieldMeant(level.struct, key, Object.keys(level.value)) ?? listFor(level.struct, keysOfItems(level.value[key]))
  if (meant) return `\`${key}\` is not a field here. Did you mean \`${meant}\`?`
  const outer = levels.findLastIndex(({ struct }) => struct.field(key))
  const isCollection = typeof level.value[key] === "object"
  if (outer >= 0 && (isCollection || !levels[outer]?.value[key]))
    return `\`${key}\` belongs beside \`${levels[outer + 1]?.name}\`, not inside it.`
  const parent = levels.at(-2)
  const namesake = parent && enter(parent, "containers", 0)?.struct.field(level.name)
  if (namesake?.is === "struct" && namesake.field(key))
    return `\`${key}\` belongs in a container's \`${level.name}\`, and this one is the Pod's.`
  const homes = homesBelow(level.struct, key).map((home) => `\`${home.join(".")}\``)
  const isClear = homes.length > 0 && homes.length <= homesMax
  if (isClear) return `\`${key}\` is not a field here. It belongs under ${homes.join(" or ")}.`
  return `${level.name === "" ? "This kind" : `\`${level.name}\``} has no field \`${key}\`.`
}

const quantityField = /\.(sizeLimit|(requests|limits|hard|capacity|overhead|default|defaultRequest|min|max)\.[^.]+)$/
const quantity = /^[+-]?[\d.]+([numkMGTPE]|[KMGTPE]i|[eE][+-]?\d+)?$/

/** Every value in a document, with its path. */
function valuesIn(value: Json | undefined, path = ""): readonly (readonly [path: string, value: Json])[] {
  if (value === undefined) return []
  const inner = Array.isArray(value)
    ? (value as readonly Json[]).flatMap((item, i) => valuesIn(item, `${path}[${i}]`))
    : Object.entries(isObject(value) ? value : {}).flatMap(([key, child]) =>
        valuesIn(child, path === "" ? key : `${path}.${key}`),
      )
  return [[path, value], ...inner]
}

/** For the first malformed quantity. Kubernetes' message does not name the field. */
function quantityHint(document: Json): FieldHint {
  const [path = "", value] =
    valuesIn(document).find(
      ([at, each]) => typeof each === "string" && quantityField.test(at) && !quantity.test(each),
    ) ?? []
  const example = "a number and a suffix, such as `250m`, `128Mi` or `1Gi`"
  if (typeof value !== "string") return { path, text: `Write each quantity as ${example}.` }
  const [parent, field = ""] = path.split(".").slice(-2)
  const isResource = /^\d/.test(value) || /^(cpu|memory|storage|sizeLimit)$/.test(field)
  const text = isResource
    ? `\`${value}\` is not a quantity. Write ${example}.`
    : `\`${field}\` stands under \`${parent}\`, which holds only quantities. Move it or remove it.`
  return { path, text }
}

/** The exact path of the value that a type error of Go is about. Go leaves out list indexes and the keys of maps. */
function mistypedIn(document: Json, goPath: string, goType: string): string {
  const goTypeOf = (value: Json): string => (Array.isArray(value) ? "array" : (typeof value).replace("boolean", "bool"))
  const isInField = (path: string): boolean => `${path.replaceAll(/\[\d+\]/g, "")}.`.startsWith(`${goPath}.`)
  const candidates = valuesIn(document).filter(([path, value]) => isInField(path) && goTypeOf(value) === goType)
  const depthOf = (path: string): number => path.split(/[.[]/).length
  return candidates.map(([path]) => path).toSorted((a, b) => depthOf(a) - depthOf(b))[0] ?? goPath
}

const generatesSelector = ({ kind, spec }: JsonObject): boolean =>
  kind === "Job" && isObject(spec) && spec["manualSelector"] !== true

function valueHint(document: JsonObject, message: string): FieldHint | undefined {
  const [, found, path = "", type = ""] = /unmarshal (\w+).* field \w+\.(\S+) of type (\S+)/.exec(message) ?? []
  const field = `\`${path.split(".").at(-1)}\``
  const mistyped = mistypedIn(document, path, found ?? "")
  const about = (text: string): FieldHint => ({ path: mistyped, text })
  const given = valuesIn(document).find(([each]) => each === mistyped)?.[1]
  if (found && found !== "array" && type.startsWith("[]"))
    return about(`${field} is a list. Start each of its items with a dash and a space.`)
  if (found === "array") return about(`${field} is not a list. Remove the dash from the lines under it.`)
  if (found === "number" && type === "string" && /name$/i.test(path))
    return about(`${field} takes a name, not a number.`)
  if ((found === "number" || found === "bool") && type === "string")
    return about(
      `${given === undefined ? field : `\`${JSON.stringify(given)}\``} must be a string here. Put it in quotes.`,
    )
  if (found === "string" && type.startsWith("int")) return about(`${field} must be a number, without quotes or a unit.`)
  if (found === "string" && /^(v\d|map)/.test(type))
    return about(`${field} needs \`key: value\` lines under it, with a space after each colon.`)
  const [, requests, cores] =
    /(?:(\S+): )?Invalid value: "(\d{2,})": must be less than or equal to cpu limit/.exec(message) ?? []
  if (cores)
    return {
      path: requests ?? "",
      text: `\`cpu: ${cores}\` means ${cores} whole CPUs, which is above the limit. Did you mean \`${cores}m\`?`,
    }
  const [, custom] = /(\S+) in body must be of type string: "(integer|number|boolean)"/.exec(message) ?? []
  if (custom && /(port|name)$/i.test(custom))
    return { path: custom, text: `\`${custom.split(".").at(-1)}\` takes a name here, not a number.` }
  if (generatesSelector(document) && /`selector`|must be '[\da-f-]{36}'/.test(message))
    return {
      path: "spec.selector",
      text: "Kubernetes generates a Job's selector. Remove `spec.selector`, and every label whose key ends in `controller-uid` or `job-name`.",
    }
  if (message.includes("`selector` does not match template `labels`"))
    return {
      path: "spec.selector",
      text: valueAt(document, ["spec", "selector"])
        ? "Every label in `spec.selector` must also be in the Pod template's labels."
        : "`spec.selector` is missing. It must select the labels of the Pod template.",
    }
  if (message.includes("quantities must match")) return quantityHint(document)
  if (found === "object" && type === "string")
    return about(`${field} holds plain values, but has a \`key: value\` pair nested in it.`)
  if (found === "string" && type === "bool") return about(`${field} must be \`true\` or \`false\`, without quotes.`)
  if (/Invalid value: "[^"]*=[^"]*": (name|prefix) part/.test(message))
    return { path: "", text: "A key cannot contain `=`. In YAML, the key and its value are written separately." }
  if (/lowercase RFC 1123|DNS-1035 label/.test(message))
    return { path: "", text: "This name must consist of lowercase letters, digits and dashes." }
  const [, at = "", value = "", choices = ""] =
    /(?:(\S+): )?Unsupported value: "([^"]*)": supported values: (.*)/.exec(message) ?? []
  const meant = nearest(value, choices.match(/(?<=")\w+(?=")/g) ?? [])
  return meant ? { path: at, text: `Did you mean \`${meant}\` instead of \`${value}\`?` } : undefined
}
