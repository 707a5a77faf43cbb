import type { Json, JsonObject } from "../../core/base/json.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import { collectionPath } from "../../core/api/path.ts"
import { readOf, settled, sources, type Controller, type Source, type View } from "./runtime/contract.ts"

interface Namespace extends ApiObject {
  status?: { phase?: string }
}

/** An object that must exist in every namespace. */
interface Provided {
  readonly controller: string
  readonly account: string
  readonly source: Source
  readonly object: JsonObject & { readonly metadata: JsonObject & { readonly name: string } }
  /** Computes more fields of the object from the controller manager's configuration. */
  readonly fields?: (view: View) => JsonObject
  /** The top-level field that the controller restores if it is modified. */
  readonly keeps?: string
  /**
   * Whether the controller tries to recreate the object in a terminating namespace, although the API server rejects
   * that.
   */
  readonly recreatesWhileTerminating?: boolean
}

const isDeleting = ({ status, metadata }: Namespace): boolean =>
  status?.phase === "Terminating" || metadata.deletionTimestamp !== undefined

/**
 * Creates a controller that keeps one object in every namespace that is not terminating. A namespace is reconciled when
 * it is added or changed, when the object is deleted, and, if `keeps` is set, when the object changes.
 */
export function provider({
  controller,
  account,
  source,
  object: fixed,
  fields,
  keeps,
  recreatesWhileTerminating = false,
}: Provided): Controller {
  const { name } = fixed.metadata
  return {
    name: controller,
    account,
    qps: 20,
    burst: 30,
    workers: 1,
    watches: ["namespaces", source],
    wakes(seen) {
      if (seen.source === "namespaces") return seen.object && isDeleting(seen.object) ? [] : [seen.key]
      const metadata = (seen.object ?? seen.before)?.metadata
      return metadata?.name === name && (seen.object === undefined || keeps !== undefined)
        ? [metadata.namespace ?? ""]
        : []
    },
    reconcile(key, view) {
      const namespace = view.get<Namespace>("namespaces", key)
      if (!namespace || (isDeleting(namespace) && !recreatesWhileTerminating)) return settled
      const object: JsonObject = { ...fixed, ...fields?.(view) }
      const present: JsonObject | undefined = view.get<ApiObject>(source, `${key}/${name}`)
      if (present && (keeps === undefined || JSON.stringify(present[keeps]) === JSON.stringify(object[keeps])))
        return settled
      const path = collectionPath(sources[source], key)
      const because = { say: `${controller}/missing`, about: { namespace: key, name }, read: [readOf(namespace)] }
      const sees = { source }
      if (present)
        return {
          type: "write",
          writes: [
            {
              method: "PUT",
              path: `${path}/${name}`,
              body: { ...present, [keeps ?? ""]: object[keeps ?? ""] as Json },
              sees,
            },
          ],
          because,
        }
      return {
        type: "write",
        writes: [{ method: "POST", path, body: { ...object, metadata: { ...fixed.metadata, namespace: key } }, sees }],
        because,
      }
    },
  }
}
