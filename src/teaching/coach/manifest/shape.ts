// What a schema says about the structure of a manifest, for built-in and custom kinds alike.
import type { Registry } from "../../../core/api/registry.ts"
import {
  definitionAt,
  definitionOf,
  isDefined,
  type Definition,
  type FieldType,
} from "../../../core/api/schema/definition.ts"
import { isObject, type Json } from "../../../core/base/json.ts"
import { textsAt } from "../../../core/base/json-path.ts"
import { nearest } from "../../../core/base/spelling.ts"

export interface Struct {
  readonly is: "struct"
  readonly names: readonly string[]
  readonly required: readonly string[]
  readonly field: (name: string) => Shape | undefined
}

export type Shape =
  | Struct
  | { readonly is: "list" | "map"; readonly of: Shape }
  | { readonly is: "string" | "quantity" | "scalar" | "any" }

export type ShapeFinder = (apiVersion: string, kind: string) => Shape | undefined

export const isScalar = (shape: Shape | undefined): boolean =>
  shape?.is === "string" || shape?.is === "quantity" || shape?.is === "scalar"

const structOf = ({ fields }: Definition): Struct => ({
  is: "struct",
  names: [...fields.keys()],
  required: [...fields.values()].filter(({ required }) => required).map(({ name }) => name),
  field(name) {
    const type = fields.get(name)?.type
    return type && shapeOfType(type)
  },
})

function shapeOfType(type: FieldType): Shape {
  if (type.is === "ref") return structOf(definitionAt(type.number))
  if (type.is === "list" || type.is === "map") return { is: type.is, of: shapeOfType(type.of) }
  return { is: type.is === "string" || type.is === "quantity" || type.is === "any" ? type.is : "scalar" }
}

function shapeOfOpenApi(schema: Json | undefined): Shape {
  if (!isObject(schema) || schema["x-kubernetes-preserve-unknown-fields"]) return { is: "any" }
  const { type, properties, items, additionalProperties } = schema
  if (isObject(properties)) {
    const field = (name: string): Shape | undefined =>
      Object.hasOwn(properties, name) ? shapeOfOpenApi(properties[name]) : undefined
    return { is: "struct", names: Object.keys(properties), required: textsAt(schema, "required"), field }
  }
  if (type === "array") return { is: "list", of: shapeOfOpenApi(items) }
  if (isObject(additionalProperties)) return { is: "map", of: shapeOfOpenApi(additionalProperties) }
  return { is: type === undefined || type === "object" ? "any" : type === "string" ? "string" : "scalar" }
}

export const builtinShape: ShapeFinder = (apiVersion, kind) =>
  isDefined(`${apiVersion}/${kind}`) ? structOf(definitionOf(`${apiVersion}/${kind}`)) : undefined

export const shapesIn =
  (registry: Registry): ShapeFinder =>
  (apiVersion, kind) => {
    const custom = registry.byKind(apiVersion, kind)?.defined
    if (!custom) return builtinShape(apiVersion, kind)
    const root = shapeOfOpenApi(custom.openApi({ apiVersion: {}, kind: {}, metadata: {} }))
    if (root.is !== "struct") return root
    return {
      ...root,
      field: (name) => (name === "metadata" ? builtinShape("meta/v1", "ObjectMeta") : root.field(name)),
    }
  }

/** The field that an unknown key is a misspelling of, among those that the mapping does not have yet. */
export function fieldMeant({ names, required }: Struct, key: string, present: readonly string[]): string | undefined {
  const absent = names.filter((name) => !present.includes(name))
  // Such as `port` for `containerPort`.
  const longer = absent.find((name) => required.includes(name) && name.toLowerCase().endsWith(key.toLowerCase()))
  return nearest(key, absent) ?? longer
}

/** Fields of removed API versions, and the paths that have replaced them. */
const successors: ReadonlyMap<string, string> = new Map([
  ["backend", "defaultBackend"],
  ["serviceName", "service.name"],
  ["servicePort", "service.port"],
  ["targetAverageUtilization", "target.averageUtilization"],
  ["targetAverageValue", "target.averageValue"],
  ["targetValue", "target.value"],
  ["metricName", "metric.name"],
])

/** What has replaced a key in this mapping, if the key is from an earlier version of its API. */
export function successorOf(struct: Struct, key: string): string | undefined {
  const path = successors.get(key)
  const [first = "", second] = path?.split(".") ?? []
  const field = struct.field(first)
  return field?.is === "struct" && (second === undefined || field.field(second)) ? path : undefined
}

/** The one list of a mapping whose items have all these keys. It tells what a list with an unknown name was meant to be. */
export function listFor(struct: Struct, itemKeys: readonly string[]): string | undefined {
  const [only, other] = struct.names.filter((name) => {
    const list = struct.field(name)
    const item = list?.is === "list" ? list.of : undefined
    return item?.is === "struct" && itemKeys.length > 0 && itemKeys.every((key) => item.field(key))
  })
  return other === undefined ? only : undefined
}

const depthMax = 4

/** The paths to the nearest nested mappings that can have this key. */
export function homesBelow(struct: Struct, key: string): readonly (readonly string[])[] {
  // A selector and a container's resources hold no values themselves, only maps of them.
  const maps = struct.names.filter((name) => struct.field(name)?.is === "map")
  const hasOnlyCollections = struct.names.every((name) => ["map", "list"].includes(struct.field(name)?.is ?? ""))
  if (hasOnlyCollections && maps.length > 0) return maps.map((name) => [name])
  let places = [{ path: [] as readonly string[], struct }]
  for (let depth = 0; depth < depthMax; depth++) {
    places = places.flatMap((place) =>
      place.struct.names.flatMap((name) => {
        const field = /^(status|initContainers|ephemeralContainers)$/.test(name) ? undefined : place.struct.field(name)
        const inner = field?.is === "list" ? field.of : field
        return inner?.is === "struct" ? [{ path: [...place.path, name], struct: inner }] : []
      }),
    )
    const homes = places.filter((place) => place.struct.field(key))
    if (homes.length > 0) return homes.map(({ path }) => path)
  }
  return []
}
