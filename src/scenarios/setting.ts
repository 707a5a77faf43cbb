import { kinds } from "./conditions/objects.ts"
import type { StoreSight } from "./conditions/sight.ts"
import { builtinRegistry } from "../api/kinds/index.ts"
import type { ApiObject } from "../api/meta.ts"
import { listAt, numberAt, textAt } from "../base/json-path.ts"
import type { JsonObject } from "../base/json.ts"
import type { Kind } from "../api/kind.ts"

/** Workloads in these namespaces belong to the cluster itself, and are not waited for. */
const systemNamespaces: readonly string[] = ["kube-system", "kube-public", "kube-node-lease"]

const named = (name: string): readonly Kind[] => [builtinRegistry.byName(name)].filter((kind) => kind !== undefined)
const deployments = named("deployments.apps")

/**
 * Whether the applied workloads are up: every Deployment is fully rolled out and available, and every Pod is ready or
 * has succeeded.
 */
export function isSet(store: StoreSight): boolean {
  const own = (kind: Kind): readonly JsonObject[] =>
    store
      .objects(kind)
      .filter(isOwn)
      .map((object) => object as unknown as JsonObject)
  return deployments.flatMap(own).every(isAvailable) && own(kinds.pods).every(isDone)
}

const isOwn = ({ metadata }: ApiObject): boolean => !systemNamespaces.includes(metadata.namespace ?? "")

const isAvailable = (deployment: JsonObject): boolean =>
  numberAt(deployment, "status", "observedGeneration") === numberAt(deployment, "metadata", "generation") &&
  numberAt(deployment, "status", "availableReplicas") === numberAt(deployment, "spec", "replicas") &&
  numberAt(deployment, "status", "updatedReplicas") === numberAt(deployment, "spec", "replicas")

const isDone = (pod: JsonObject): boolean =>
  textAt(pod, "status", "phase") === "Succeeded" ||
  listAt(pod, "status", "conditions").some(({ type, status }) => type === "Ready" && status === "True")
