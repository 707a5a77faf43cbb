// Kustomize's variant of strategic merge. Unlike the API server's, it accepts unknown kinds and fields, and it puts the
// list items of the patch first. Upstream: kyaml's merge2.
import { patchMarker, type PatchField, type PatchSchema } from "../../../core/api/patch/patch-schema.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { deepCopy, isFields, own, put, stringAt, valueAt, type Fields } from "../../../machine/command-kit/mutable.ts"

/** Returns the patched object, or undefined if the patch deletes it. */
export const strategicMerge = (object: Fields, patch: Fields, schema: PatchSchema | undefined): Fields | undefined =>
  mergeMaps(object, patch, schema)

/** Also visits what the patch leaves alone, and removes keys without a value and repeated list items there. */
function mergeMaps(original: unknown, patch: Fields, schema: PatchSchema | undefined): Fields | undefined {
  const directive = stringAt(patch, patchMarker) || "merge"
  if (directive === "delete") return undefined
  if (directive !== "merge" && directive !== "replace") throw commandError(`unknown patch strategy '${directive}'`)
  const merged = isFields(original) && directive === "merge" ? { ...original } : {}
  for (const key of new Set([...Object.keys(merged), ...Object.keys(patch)])) {
    if (key === patchMarker) continue
    const [before, field] = [own(merged, key), schema?.field(key)]
    const value = Object.hasOwn(patch, key) ? mergeValues(before, patch[key], field) : unpatched(before, field)
    if (value === undefined) delete merged[key]
    else put(merged, key, value)
  }
  return merged
}

function unpatched(value: unknown, field: PatchField | undefined): unknown {
  if (isFields(value)) return mergeMaps(value, {}, field?.schema)
  if (field?.strategy !== "merge") return value
  return Array.isArray(value) ? mergeLists(value, [], field) : (value ?? undefined)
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
  // An item of the patch that lacks the merge key is dropped without an error, unless the list is new.
  const isUsable = (change: unknown): boolean => kept.length === 0 || valueAt(change, mergeKey) !== undefined
  const isIn = (list: readonly unknown[], item: unknown): boolean => list.some((other) => isSameItem(item, other))
  // Where protocols are part of the key, patched items keep their place.
  const hasTwoKeys = [...kept, ...changes].some((item) => valueAt(item, "protocol") !== undefined)
  const items = [...changes.filter((change) => isUsable(change) && !(hasTwoKeys && isIn(kept, change))), ...kept]
  return items
    .filter((item, index) => valueAt(item, mergeKey) === undefined || !isIn(items.slice(0, index), item))
    .flatMap((item) => {
      if (valueAt(item, mergeKey) === undefined) return [item]
      const change = changes.find((other) => isSameItem(item, other)) as Fields | undefined
      const before = kept.filter((other) => isSameItem(item, other))
      return before.length > 1 ? [before.at(-1)] : (mergeMaps(before[0], change ?? {}, schema) ?? [])
    })
}
