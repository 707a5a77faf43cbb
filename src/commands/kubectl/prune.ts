import type { ApiObject } from "../../core/api/meta.ts"
import { objectPath } from "../../core/api/path.ts"
import type { ResourceType } from "../../core/api/resource-type.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { Run } from "../../machine/command-kit/effects.ts"
import type { Call } from "./command.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import type { Flag } from "../../machine/command-kit/flags.ts"
import { lastAppliedAnnotation } from "./last-applied.ts"
import { logWarning, report, type DryRun } from "./output.ts"
import { deleteOptionsOf } from "./removal.ts"

// `kubectl apply --prune`: deletes objects that an earlier apply created and that the manifests no longer hold.

export const pruneFlags: readonly Flag[] = [
  { name: "prune", type: "bool" },
  { name: "prune-allowlist", type: "list" },
  { name: "all", type: "bool" },
]

const defaultAllowlist: readonly string[] = [
  ...["ConfigMap", "Endpoints", "PersistentVolumeClaim", "Pod", "ReplicationController", "Secret", "Service"].map(
    (kind) => `core/v1/${kind}`,
  ),
  "batch/v1/Job",
  "batch/v1/CronJob",
  "networking.k8s.io/v1/Ingress",
  ...["DaemonSet", "Deployment", "ReplicaSet", "StatefulSet"].map((kind) => `apps/v1/${kind}`),
  "core/v1/Namespace",
  "core/v1/PersistentVolume",
]

export function checkPruneFlags({ flags }: Call): void {
  const hasSelector = flags.text("selector") !== ""
  if (flags.bool("all") && hasSelector) throw commandError("cannot set --all and --selector at the same time")
  if (!flags.bool("prune")) return
  if (flags.bool("force")) throw commandError("--force cannot be used with --prune")
  if (flags.given("applyset")) return
  if (!flags.bool("all") && !hasSelector)
    throw commandError(
      "all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector",
    )
  if (flags.bool("server-side"))
    throw commandError("--prune is in alpha and doesn't currently work on objects created by server-side apply")
}

/** The kinds to prune, namespaced ones first. */
export function* prunableKinds(call: Call): Run<readonly ResourceType[]> {
  const given = call.flags.list("prune-allowlist")
  const kinds: ResourceType[] = []
  for (const name of given.length > 0 ? given : defaultAllowlist) {
    const [group, version, kind, ...rest] = name.split("/")
    if (kind === undefined || rest.length > 0)
      throw commandError(`invalid GroupVersionKind format: ${name}, please follow <group/version/kind>`)
    const apiVersion = group === "core" || group === "" ? `${version}` : `${group}/${version}`
    const found = yield* call.discovery.find((types) => types.byKind(apiVersion, kind))
    if (!found) throw commandError(`no matches for kind "${kind}" in version "${apiVersion}"`)
    kinds.push(found)
  }
  return kinds.toSorted((a, b) => Number(b.namespaced) - Number(a.namespaced))
}

export function* prune(
  call: Call,
  kinds: readonly ResourceType[],
  applied: readonly JsonObject[],
  dryRun: DryRun,
): Run<void> {
  if (!call.flags.given("prune-allowlist"))
    yield* logWarning(
      "prune.go:71",
      "Deprecated: kubectl apply will no longer prune non-namespaced resources by default when used with the --namespace flag in a future release. To preserve the current behaviour, list the resources you want to target explicitly in the --prune-allowlist flag.",
    )
  const kept = (applied as readonly ApiObject[]).map(({ metadata }) => metadata)
  const uids = new Set(kept.map(({ uid }) => uid))
  const namespaces = new Set(kept.flatMap(({ namespace }) => (namespace ? [namespace] : [])))
  const labelSelector = call.flags.text("selector")
  for (const kind of kinds) {
    for (const namespace of kind.namespaced ? namespaces : [""]) {
      const { items } = yield* call.client.list(kind, namespace, labelSelector ? { labelSelector } : {})
      for (const item of items) {
        const { uid, annotations } = item.metadata
        if (!uids.has(uid) && annotations?.[lastAppliedAnnotation] !== undefined)
          yield* pruneObject(call, kind, item, dryRun)
      }
    }
  }
}

export function* pruneObject(call: Call, kind: ResourceType, object: ApiObject, dryRun: DryRun): Run<void> {
  const { namespace = "", name } = object.metadata
  const options = { ...deleteOptionsOf(call), ...(dryRun === "server" && { dryRun: ["All"] }) }
  if (dryRun !== "client") yield* call.client.send("DELETE", objectPath(kind, namespace, name), options)
  yield* report(call, kind, object, "pruned", dryRun)
}
