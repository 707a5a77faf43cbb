import type { IRuntimeClass } from "kubernetes-models/node.k8s.io/v1"
import type { INode, IPersistentVolumeClaim, IResourceQuota, ISecret, IServiceAccount } from "kubernetes-models/v1"
import { bytesIn } from "../../base/base64.ts"
import { compareQuantity } from "../../base/quantity.ts"
import type { Kind } from "../kind.ts"
import type { ApiObject } from "../meta.ts"
import { endpointSliceWarnings, endpointsWarnings, networkPolicyWarnings, serviceWarnings } from "./networking.ts"
import { labelWarnings } from "./node-labels.ts"
import { capacityWarnings, driverWarnings, persistentVolumeWarnings, storageClassWarnings } from "./storage.ts"
import { claimWarnings } from "./volumes.ts"
import { statefulSetWarnings, workloadWarnings } from "./workloads.ts"

// The warnings that Kubernetes returns for accepted objects: deprecated fields and likely mistakes.

const nodeWarnings = ({ spec }: INode): string[] => [
  ...(spec?.configSource ? ["spec.configSource: the feature is removed"] : []),
  ...(spec?.externalID ? ["spec.externalID: this field is deprecated, and is unused by Kubernetes"] : []),
]

function quotaWarnings({ spec }: IResourceQuota, old: unknown): string[] {
  const hard = old ? {} : (spec?.hard ?? {})
  return ["cpu", "memory", "storage", "ephemeral-storage"].flatMap((resource) => {
    const isBare = hard[`requests.${resource}`] === undefined && (resource === "cpu" || resource === "memory")
    const name = isBare ? resource : `requests.${resource}`
    const [request, limit] = [hard[name], hard[`limits.${resource}`]]
    if (request === undefined || limit === undefined || compareQuantity(request, limit) <= 0) return []
    return [`ResourceQuota ${name} (${request}) should be less than limits.${resource} (${limit})`]
  })
}

/** Checks only that both parts are PEM, not that the key matches the certificate. */
function secretWarnings({ type, data = {} }: ISecret): string[] {
  if (type !== "kubernetes.io/tls") return []
  const isPem = (key: string): boolean => bytesIn(data[key] ?? "").includes("-----BEGIN ")
  const missing = !isPem("tls.crt") ? "certificate" : isPem("tls.key") ? undefined : "key"
  return missing ? [`tls: failed to find any PEM data in ${missing} input`] : []
}

const mountableSecrets = "kubernetes.io/enforce-mountable-secrets"
const limitsSecrets = (account: IServiceAccount | undefined): boolean =>
  account?.metadata?.annotations?.[mountableSecrets] !== undefined

function serviceAccountWarnings(account: IServiceAccount, old: IServiceAccount | undefined): string[] {
  if (!limitsSecrets(account) || limitsSecrets(old)) return []
  return [
    `metadata.annotations[${mountableSecrets}]: deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets`,
  ]
}

const bySchema: Readonly<Record<string, (object: never, old: never) => string[]>> = {
  "apps/v1/StatefulSet": statefulSetWarnings,
  "discovery.k8s.io/v1/EndpointSlice": endpointSliceWarnings,
  "networking.k8s.io/v1/NetworkPolicy": networkPolicyWarnings,
  "node.k8s.io/v1/RuntimeClass": ({ scheduling }: IRuntimeClass) =>
    Object.keys(scheduling?.nodeSelector ?? {}).flatMap((label) => labelWarnings("scheduling.nodeSelector", label)),
  "storage.k8s.io/v1/CSIDriver": driverWarnings,
  "storage.k8s.io/v1/CSIStorageCapacity": capacityWarnings,
  "storage.k8s.io/v1/StorageClass": storageClassWarnings,
  "v1/Endpoints": endpointsWarnings,
  "v1/Node": nodeWarnings,
  "v1/PersistentVolume": persistentVolumeWarnings,
  "v1/PersistentVolumeClaim": ({ spec }: IPersistentVolumeClaim) => claimWarnings(spec, "spec"),
  "v1/ResourceQuota": quotaWarnings,
  "v1/Secret": secretWarnings,
  "v1/Service": serviceWarnings,
  "v1/ServiceAccount": serviceAccountWarnings,
}

/** The texts of the Warning headers for a valid object. `old` is set for updates. */
export const warningsOf = (kind: Kind, object: ApiObject, old?: ApiObject): string[] => [
  ...(kind.podSpec ? workloadWarnings(kind, object, old) : []),
  ...kind.warnings(object, old),
  ...(bySchema[kind.schema]?.(object as never, old as never) ?? []),
]
