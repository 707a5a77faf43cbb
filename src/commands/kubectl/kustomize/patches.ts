import { applyJsonPatch } from "../../../core/api/patch/json-patch.ts"
import { PatchError } from "../../../core/api/patch/patch-schema.ts"
import type { Json } from "../../../core/base/json.ts"
import type { Run } from "../../../machine/command-kit/effects.ts"
import { withContext } from "../../../machine/command-kit/error-context.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { childOf, deepCopy, isFields, stringAt, type Fields } from "../../../machine/command-kit/mutable.ts"
import type { Patch } from "./kustomization.ts"
import { isInline, loadFile, type Root } from "./loader.ts"
import { schemaOf } from "./openapi.ts"
import { parseYaml, withNulls } from "./parse.ts"
import { allIds, idOf, idText, isSelected, parseObjects, sameId, type Resource } from "./resource.ts"
import { strategicMerge } from "./strategic-merge.ts"

/** Applies an entry of `patches`: a JSON patch if it is a list, and strategic merge patches otherwise. */
export function* applyPatch(resources: Resource[], root: Root, entry: Patch): Run<void> {
  const { path, patch, target, options = {} } = entry
  if (!path === !patch) throw commandError("a patch must specify exactly one of patch and path")
  const text = path
    ? yield* withContext(`failed to get the patch file from path(${path})`, loadFile(root, path))
    : (patch ?? "").trim()
  const source = path ? `[path: "${path}"]` : `[patch: ${JSON.stringify(text.trim())}]`
  const selected = target && resources.filter((resource) => isSelected(resource, target))
  const [first] = parseYaml(text, path ?? "patch")
  if (first === undefined) return
  if (Array.isArray(first)) {
    // A JSON patch that starts with a bracket is read as JSON, not as YAML.
    if (text.trim().startsWith("[") && !isJson(text))
      throw commandError(`unable to parse SM or JSON patch from ${source}`)
    if (!selected) throw commandError(`must specify a target for JSON patch ${source}`)
    for (const resource of selected) jsonPatch(resource, withNulls(first) as Json)
    return
  }
  if (stringAt(first, "kind") === "" || stringAt(first, "metadata", "name") === "")
    throw commandError(`unable to parse SM or JSON patch from ${source}`)
  const patches = parseObjects(text, path ?? "patch")
  if (selected && patches.length > 1)
    throw commandError(
      `Multiple Strategic-Merge Patches in one \`patches\` entry is not allowed to set \`patches.target\` field: ${source}`,
    )
  for (const each of patches)
    for (const resource of selected ?? [namedBy(each, resources)]) mergePatch(resources, root, resource, each, options)
}

/** Applies `patchesStrategicMerge`, whose entries are file names or the patches themselves. */
export function* applyMergePatches(resources: Resource[], root: Root, entries: readonly string[]): Run<void> {
  for (const entry of entries)
    for (const patch of parseObjects(isInline(entry) ? entry : yield* loadFile(root, entry), entry))
      mergePatch(resources, root, namedBy(patch, resources), patch, {})
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}

function namedBy(patch: Fields, resources: readonly Resource[]): Resource {
  const id = idOf({ object: patch })
  const [found, ...others] = resources.filter((resource) => allIds(resource).some((other) => sameId(other, id)))
  if (found && others.length === 0) return found
  const text = idText(id)
  throw commandError(
    `no resource matches strategic merge patch "${text}": ${found ? "multiple" : "no"} matches for Id ${text}; failed to find unique target for patch ${text}`,
  )
}

function jsonPatch(resource: Resource, operations: Json): void {
  resource.previousIds.push(idOf(resource))
  try {
    const patched = deepCopy(applyJsonPatch(withNulls(resource.object) as Json, operations))
    if (!isFields(patched)) throw commandError("the result of a JSON patch must be an object")
    resource.object = patched
  } catch (error) {
    throw error instanceof PatchError ? commandError(error.message) : error
  }
}

function mergePatch(
  resources: Resource[],
  root: Root,
  resource: Resource,
  patch: Fields,
  options: Patch["options"] & {},
): void {
  const id = idOf(resource)
  const merged = strategicMerge(resource.object, patch, schemaOf(id, root.options.openapi))
  if (!merged) {
    resources.splice(resources.indexOf(resource), 1)
    return
  }
  if (options.allowNameChange || options.allowKindChange) resource.previousIds.push(id)
  const metadata = childOf(merged, "metadata")
  merged["apiVersion"] = stringAt(resource.object, "apiVersion")
  if (!options.allowKindChange) merged["kind"] = id.kind
  if (!options.allowNameChange) metadata["name"] = id.name
  if (id.namespace === "") delete metadata["namespace"]
  else metadata["namespace"] = id.namespace
  resource.object = merged
}
