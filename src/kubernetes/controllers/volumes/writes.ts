// Requests and Events that the volume controllers have in common.
import { keyOf, type ApiObject } from "../../../core/api/meta.ts"
import { objectPath } from "../../../core/api/path.ts"
import type { Json } from "../../../core/base/json.ts"
import { involving } from "../../client/event-correlation.ts"
import { sources, type Source, type ControllerEvent, type Write } from "../runtime/contract.ts"

export const pathOf = (source: Source, { metadata }: ApiObject, subresource = ""): string =>
  objectPath(sources[source], metadata.namespace ?? "", metadata.name, subresource)

export const mergePatch = (source: Source, object: ApiObject, patch: object, subresource = ""): Write => ({
  method: "PATCH",
  merges: true,
  path: pathOf(source, object, subresource),
  body: patch as Json,
  sees: { source, key: keyOf(object) },
})

export const deletion = (source: Source, object: ApiObject): Write => ({
  method: "DELETE",
  path: pathOf(source, object),
  sees: { source, key: keyOf(object) },
})

export const hasFinalizer = ({ metadata }: ApiObject, finalizer: string): boolean =>
  metadata.finalizers?.includes(finalizer) === true

/** Adds or removes a finalizer. It conflicts if the object has changed since it was read. */
export function setFinalizer(source: Source, object: ApiObject, finalizer: string, isDesired: boolean): Write {
  const { finalizers = [], resourceVersion } = object.metadata
  const others = finalizers.filter((each) => each !== finalizer)
  return mergePatch(source, object, {
    metadata: { resourceVersion, finalizers: isDesired ? [...others, finalizer] : others },
  })
}

/** Builds the Events of one component. */
export const eventsOf =
  (component: string) =>
  (object: ApiObject, type: "Normal" | "Warning", reason: string, message: string): ControllerEvent => ({
    component,
    draft: { involved: involving(object, object.metadata), type, reason, message },
  })
