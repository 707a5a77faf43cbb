import { deepFreeze } from "../../base/freeze.ts"
import { fingerprint } from "../../base/hash.ts"
import type { Json } from "../../base/json.ts"
import type { Kind } from "../kind.ts"
import { crdLifecycle } from "../custom-resources/definition-lifecycle.ts"
import type { Registry } from "../registry.ts"
import { nameOfKind, schemaName } from "./names.ts"
import { routesOf } from "./operations.ts"
import { info, pathItem, security } from "./path-items.ts"
import { swagger } from "./swagger.ts"
import { contentHash } from "./schemas.ts"
import { builtinSchemas, type Schema } from "./texts.ts"

/** Schemas that every document includes. */
const commonSchemas = [
  "meta/v1/Status",
  "meta/v1/DeleteOptions",
  "meta/v1/Patch",
  "meta/v1/WatchEvent",
  "meta/v1/APIResourceList",
].map(schemaName)

/** Documents are cached per registry. */
const cache = new WeakMap<Registry, Map<string, Json>>()

function once(registry: Registry, name: string, make: () => Json): Json {
  const known = cache.get(registry) ?? new Map<string, Json>()
  cache.set(registry, known)
  const document = known.get(name) ?? deepFreeze(make())
  known.set(name, document)
  return document
}

/** The document names, such as "api/v1" and "apis/apps/v1", in registry order. */
const namesOf = ({ kinds }: Registry): readonly string[] => [...new Set(kinds.map(documentOf))]
const documentOf = ({ group, version }: Kind): string => (group === "" ? `api/${version}` : `apis/${group}/${version}`)

/** `/openapi/v3`: the index of documents. Their URLs change with their content, because clients cache them forever. */
export function openApiIndex(registry: Registry): Json {
  return once(registry, "", () => {
    const customContent = (name: string): string =>
      registry.kinds
        .flatMap((kind) =>
          kind.defined && documentOf(kind) === name
            ? [JSON.stringify([kind.defined.openApi({}), kind.subresources])]
            : [],
        )
        .join()
    const pathOf = (name: string): Json => ({
      serverRelativeURL: `/openapi/v3/${name}?hash=${fingerprint(`${contentHash} ${name} ${registry.kinds.length} ${customContent(name)}`, 8).toUpperCase()}`,
    })
    return { paths: Object.fromEntries(namesOf(registry).map((name) => [name, pathOf(name)])) }
  })
}

/** `/openapi/v3/apis/apps/v1`: the paths and schemas of one group version, or undefined if it is not served. */
export function openApiV3(registry: Registry, name: string): Json | undefined {
  const kinds = registry.kinds.filter((kind) => documentOf(kind) === name)
  if (kinds.length === 0) return undefined
  return once(registry, name, () => ({
    openapi: "3.0.0",
    info,
    paths: Object.fromEntries(kinds.flatMap(routesOf).map((route) => [route.path, pathItem(route)])),
    components: { schemas: schemasOf(kinds), securitySchemes: security },
  }))
}

/** `/openapi/v2`: everything in one Swagger document, which has `definitions` instead of component schemas. */
export function openApiV2(registry: Registry): Json {
  return once(registry, "v2", () => swagger(registry.kinds.flatMap(routesOf), schemasOf(registry.kinds)))
}

/** The schemas of these kinds and of all the types they reference, sorted by name. */
function schemasOf(kinds: readonly Kind[]): Readonly<Record<string, Schema>> {
  const built = builtinSchemas()
  const schemas = kinds.some(({ defined }) => defined) ? { ...built, ...crdLifecycle.schemas(kinds, built) } : built
  const own = new Map<string, Kind>()
  for (const kind of kinds) for (const name of [nameOfKind(kind), `${nameOfKind(kind)}List`]) own.set(name, kind)
  const found = new Map<string, Schema>()
  const take = (name: string): void => {
    const schema = schemas[name]
    if (!schema || found.has(name)) return
    found.set(name, schema)
    for (const [, ref = ""] of JSON.stringify(schema).matchAll(/"#\/components\/schemas\/([^"]+)"/g)) take(ref)
  }
  for (const name of [
    ...own.keys(),
    ...commonSchemas,
    ...kinds
      .flatMap(routesOf)
      .flatMap(({ operations }) => operations.flatMap(({ body, response }) => [body ?? "", response ?? ""])),
  ])
    take(name)
  const ofKind = (name: string, schema: Schema): Schema => {
    const kind = own.get(name)
    return kind
      ? {
          ...schema,
          "x-kubernetes-group-version-kind": [
            { group: kind.group, kind: name.endsWith("List") ? kind.listKind : kind.kind, version: kind.version },
          ],
        }
      : schema
  }
  return Object.fromEntries(
    [...found].sort(([a], [b]) => (a < b ? -1 : 1)).map(([name, schema]) => [name, ofKind(name, schema)]),
  )
}
