// Compares what is declared in two clusters, or in one cluster at two times.
import { isObject, type JsonObject } from "../../core/base/json.ts"
import { textAt } from "../../core/base/json-path.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { pageKey } from "../cluster/etcd-keys.ts"
import { etcdSnapshot } from "../cluster/observe.ts"
import { isManaged, isStaticPod, mappingAt } from "../scenarios/preserve/inventory.ts"
import { differingFields, type FieldDifference } from "./fields.ts"

/** By keys such as "deployments/default/web". */
export type StoredObjects = ReadonlyMap<string, JsonObject>

export interface ObjectDifference {
  readonly key: string
  /** As {@link declarationOf} gives them. One is undefined if the object was created or deleted. */
  readonly before: JsonObject | undefined
  readonly after: JsonObject | undefined
  /** Empty if the object was created or deleted. */
  readonly fields: readonly FieldDifference[]
}

/** Every object but the Events. Empty while etcd is down. */
export function storedObjects(kernel: Kernel): StoredObjects {
  const { changes = [] } = etcdSnapshot(kernel) ?? {}
  return new Map(
    changes.flatMap(({ key, object }) =>
      object && object["kind"] !== "Event" ? [[pageKey(key), object] as const] : [],
    ),
  )
}

/** Components keep their own records in these kinds. */
const bookkeepingKinds = /^(Lease|IPAddress|RangeAllocation|CSINode|CSIStorageCapacity|VolumeAttachment|)$/

/** Whether a person or a deployment tool wrote the object, and no controller derives it from another. */
export const isDeclared = (object: JsonObject): boolean =>
  !isManaged(object) && !isStaticPod(object) && !bookkeepingKinds.test(textAt(object, "kind"))

const bookkeepingAnnotations =
  /^(deployment\.kubernetes\.io\/revision|deprecated\.daemonset\.|kubectl\.kubernetes\.io\/last-applied|argocd\.argoproj\.io\/(refresh|tracking-id))/

/** An object without its status, and without what the API server and controllers note in its metadata. */
function declarationOf(object: JsonObject): JsonObject {
  const { status: _status, operation: _operation, metadata, ...rest } = object
  const { name = "", namespace, labels, finalizers, deletionTimestamp } = isObject(metadata) ? metadata : {}
  const annotations = Object.entries(mappingAt(object, "metadata", "annotations")).filter(
    ([key]) => !bookkeepingAnnotations.test(key),
  )
  const { apiVersion = "", kind = "" } = rest
  return {
    apiVersion,
    kind,
    metadata: {
      name,
      ...(namespace !== undefined && { namespace }),
      ...(labels !== undefined && { labels }),
      ...(annotations.length > 0 && { annotations: Object.fromEntries(annotations) }),
      ...(deletionTimestamp !== undefined && { deletionTimestamp, finalizers: finalizers ?? [] }),
    },
    ...rest,
  }
}

/** The declared objects that differ, in the order of their keys. */
export function differingObjects(before: StoredObjects, after: StoredObjects): readonly ObjectDifference[] {
  return [...new Set([...before.keys(), ...after.keys()])].sort().flatMap((key): readonly ObjectDifference[] => {
    const versions = [before.get(key), after.get(key)]
    if (versions[0] === versions[1] || !versions.some((each) => each && isDeclared(each))) return []
    const [old, current] = versions.map((each) => each && declarationOf(each))
    const fields = old && current ? [...differingFields(old, current)] : []
    return old && current && fields.length === 0 ? [] : [{ key, before: old, after: current, fields }]
  })
}
