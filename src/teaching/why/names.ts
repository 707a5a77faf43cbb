import { builtinRegistry } from "../../core/api/kinds/index.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { listAt, nameOf, textAt } from "../../core/base/json-path.ts"
import type { Read } from "../../core/sim/types.ts"

/** The key of an object by its kind: "pods/default/web-5d7f-x2k", "nodes/node-2". */
function keyFor(kind: string, namespace: string | undefined, name: string): string {
  const plural = builtinRegistry.byName(kind.toLowerCase())?.plural ?? `${kind.toLowerCase()}s`
  return namespace === undefined || namespace === "" ? `${plural}/${name}` : `${plural}/${namespace}/${name}`
}

export const keyOfRead = ({ kind, namespace, name, customResource }: Read): string =>
  customResource ? [customResource, namespace, name].filter(Boolean).join("/") : keyFor(kind, namespace, name)

export const keyOfObject = (object: JsonObject): string =>
  keyFor(textAt(object, "kind"), textAt(object, "metadata", "namespace"), nameOf(object))

/** The key of an object's controller, or "". For an EndpointSlice this is its Service. */
export function ownerOf(object: JsonObject): string {
  const owner = listAt(object, "metadata", "ownerReferences").find(({ controller }) => controller === true)
  return owner
    ? keyFor(
        textAt(owner, "kind"),
        textAt(owner, "kind") === "Node" ? "" : textAt(object, "metadata", "namespace"),
        textAt(owner, "name"),
      )
    : ""
}
