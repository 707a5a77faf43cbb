// Kustomize's variant of strategic merge. Unlike the API server's, it accepts unknown kinds and fields, and it puts the
// list items of the patch first. Upstream: kyaml's merge2.
import { patchMarker, type PatchField, type PatchSchema } from "../../api/patch/patch-schema.ts"
import { definitionOf, patchSchemaOf } from "../../api/schema/definition.ts"
import { builtIn, compiledTypes } from "../discovery.ts"
import { commandError } from "../../command-kit/errors.ts"
import { deepCopy, isFields, own, put, stringAt, valueAt, type Fields } from "../../command-kit/mutable.ts"

/** Returns the patched object, or undefined if the patch deletes it. */
export function strategicMerge(object: Fields, patch: Fields): Fields | undefined {
  const type = compiledTypes.byKind(stringAt(object, "apiVersion"), stringAt(object, "kind"))
  const schema = type && builtIn(type)?.schema
  return mergeMaps(object, patch, schema ? patchSchemaOf(definitionOf(schema)) : undefined)
}

function mergeMaps(original: unknown, patch: Fields, schema: PatchSchema | undefined): Fields | undefined {
  const directive = stringAt(patch, patchMarker) || "merge"
  if (directive === "delete") return undefined
  if (directive !== "merge" && directive !== "replace") throw commandError(`unknown patch strategy '${directive}'`)
  const merged = isFields(original) && directive === "merge" ? { ...original } : {}
  for (const [key, change] of Object.entries(patch)) {
    if (key === patchMarker) continue
    const value = mergeValues(own(merged, key), change, schema?.field(key))
    if (value === undefined) delete merged[key]
    else put(merged, key, value)
  }
  return merged
}

function mergeValues(original: unknown, patch: unknown, field: PatchField | undefined): unknown {
  if (patch === null) return undefined
  if (isFields(patch)) return mergeMaps(original, patch, field?.schema)
  if (!Array.isArray(patch) || field?.strategy !== "merge") return deepCopy(patch)
  return mergeLists(Array.isArray(original) ? original : [], patch, field)
}

const isListDirective = (item: unknown): boolean =>
  isFields(item) && Object.keys(item).length === 1 && patchMarker in item

function mergeLists(original: unknown[], patch: unknown[], { mergeKey, schema }: PatchField): unknown[] | undefined {
  const directive = stringAt(patch.find(isListDirective), patchMarker)
  if (directive === "delete") return undefined
  const changes = patch.filter((item) => !isListDirective(item))
  const kept = directive === "replace" ? [] : original
  if (mergeKey === "") return [...new Set([...changes, ...kept])]
  const isSameItem = (a: unknown, b: unknown): boolean => {
    // Ports with the same number are different items if their protocols differ.
    const protocols = [a, b].map((item) => stringAt(item, "protocol") || "TCP")
    return valueAt(a, mergeKey) === valueAt(b, mergeKey) && protocols[0] === protocols[1]
  }
  const changed = changes.flatMap((change) => {
    if (!isFields(change) || valueAt(change, mergeKey) === undefined)
      throw commandError(`a list item in the patch lacks its merge key "${mergeKey}": ${JSON.stringify(change)}`)
    const before = kept.find((item) => isSameItem(item, change))
    return mergeMaps(before, change, schema) ?? []
  })
  return [...changed, ...kept.filter((item) => !changes.some((change) => isSameItem(item, change)))]
}
