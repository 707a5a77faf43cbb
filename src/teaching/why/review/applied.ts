import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import { readDocuments } from "../../../core/api/yaml.ts"
import { equalJson, isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { nameOf, textAt, valueAt } from "../../../core/base/json-path.ts"
import { lastApplied, withoutLastApplied } from "../../../commands/kubectl/last-applied.ts"
import type { ClusterSnapshot } from "../../diagnosis/facts/snapshot.ts"

/** Whether each object of a manifest is as it was last applied, from this file or from anywhere else. */
export function isApplied(manifest: string, cluster: ClusterSnapshot): boolean {
  const objects = readDocuments(manifest).documents.flatMap(({ value }) => (isObject(value) ? [value] : []))
  const matchesCluster = (object: JsonObject): boolean => {
    const type = builtinRegistry.byKind(textAt(object, "apiVersion"), textAt(object, "kind"))
    const namespace = textAt(object, "metadata", "namespace") || undefined
    const namesakes = type ? cluster.list(type.plural, namespace).filter((live) => nameOf(live) === nameOf(object)) : []
    return namesakes.some((live) => equalJson(comparable(object), comparable(appliedTo(live))))
  }
  return objects.length > 0 && objects.every(matchesCluster)
}

/** The annotation can hold anything, and every JSON text is YAML. */
function appliedTo(live: JsonObject): JsonObject {
  const value = readDocuments(lastApplied(live) ?? "").documents[0]?.value
  return isObject(value) ? value : {}
}

/** kubectl adds the namespace and an empty map of annotations. */
function comparable(object: JsonObject): Json {
  const metadata = valueAt(withoutLastApplied(object), ["metadata"])
  return { ...object, metadata: { ...(isObject(metadata) && metadata), namespace: "" } }
}
