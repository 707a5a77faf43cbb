import type { Instant } from "../../core/base/instant.ts"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import { applyMerge } from "../../core/api/patch/json-merge.ts"
import { isFailure } from "../../core/api/status.ts"
import { resourcesOf } from "../../kubernetes/apiserver/resources.ts"
import { serveSnapshot, type ObjectSnapshot } from "../../kubernetes/apiserver/snapshot-reads.ts"
import type { Json } from "../../core/base/json.ts"
import type { Outcome, Request } from "../../machine/command-kit/effects.ts"

const resources = resourcesOf(builtinRegistry)

/** Serves reads from a fixed set of objects. It answers merge patches, but does not store their result. */
export function snapshotServer(objects: readonly ApiObject[], now = 0 as Instant): (request: Request) => Outcome {
  const snapshot: ObjectSnapshot = {
    revision: "",
    under: ({ kind }, namespace) =>
      objects.filter(
        (object) =>
          object.kind === kind.kind &&
          (!kind.namespaced || namespace === "" || object.metadata.namespace === namespace),
      ),
    at: (resource, namespace, name) =>
      snapshot.under(resource, namespace).find(({ metadata }) => metadata.name === name),
  }
  return ({ method, path, headers, body }) => {
    const response = serveSnapshot(
      resources,
      snapshot,
      { method: method === "PATCH" ? "GET" : method, path, headers },
      now,
    )
    return method === "PATCH" && !isFailure(response.body)
      ? { ...response, body: applyMerge(response.body, body as Json) }
      : response
  }
}
