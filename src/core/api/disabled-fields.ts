import { isObject, type Json } from "../base/json.ts"
import { derived } from "../base/memo.ts"
import type { Kind } from "./kind.ts"
import type { ApiObject } from "./meta.ts"

// Fields behind feature gates that are off by default in Kubernetes 1.36. The API server drops them without a warning.
// A path passes through lists without an index.

const containers = ["containers", "initContainers", "ephemeralContainers"]

const inPodSpec: readonly string[] = [
  "schedulingGroup",
  "volumes.projected.sources.clusterTrustBundle",
  "volumes.projected.sources.podCertificate",
  ...containers.map((list) => `${list}.lifecycle.stopSignal`),
]

const deviceAttributes = ["ints", "bools", "strings", "versions"].map((list) => `spec.devices.attributes.*.${list}`)

const bySchema: Readonly<Record<string, readonly string[]>> = {
  "coordination.k8s.io/v1/Lease": ["spec.strategy", "spec.preferredHolder"],
  "resource.k8s.io/v1/ResourceSlice": ["spec.devices.nodeAllocatableResourceMappings", ...deviceAttributes],
  "storage.k8s.io/v1/CSIDriver": ["spec.preventPodSchedulingIfMissing"],
  "v1/Pod": ["status.nodeAllocatableResourceClaimStatuses"],
}

const pathsOf = derived(({ schema, podSpec }: Kind): readonly (readonly string[])[] =>
  [...(bySchema[schema] ?? []), ...(podSpec ? inPodSpec.map((path) => `${podSpec}.${path}`) : [])].map((path) =>
    path.split("."),
  ),
)

export function dropDisabledFields(kind: Kind, draft: ApiObject): void {
  for (const path of pathsOf(kind)) drop(draft, path, 0)
}

function drop(value: Json | undefined, path: readonly string[], depth: number): void {
  if (Array.isArray(value)) for (const item of value as readonly Json[]) drop(item, path, depth)
  if (!isObject(value)) return
  const name = path[depth] as string
  if (name === "*") drop(Object.values(value), path, depth + 1)
  else if (value[name] === undefined) return
  else if (depth < path.length - 1) drop(value[name], path, depth + 1)
  else delete (value as Record<string, Json>)[name]
  // A lifecycle that held only a stop signal is dropped too.
  if (name === "lifecycle" && Object.keys(value[name] ?? {}).length === 0) delete (value as Record<string, Json>)[name]
}
