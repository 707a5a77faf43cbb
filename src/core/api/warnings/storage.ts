import type { ICSIDriver, ICSIStorageCapacity, IStorageClass } from "kubernetes-models/storage.k8s.io/v1"
import type { IPersistentVolume } from "kubernetes-models/v1"
import { equalJson, type Plain } from "../../base/json.ts"
import { keyWarnings, labelWarnings, termWarnings } from "./node-labels.ts"
import { retiredInPersistentVolumes, sourceWarnings } from "./volumes.ts"

const deprecatedAnnotations: Readonly<Record<string, string>> = {
  "volume.beta.kubernetes.io/storage-class": 'deprecated since v1.8; use "storageClassName" attribute instead',
  "volume.beta.kubernetes.io/mount-options": 'deprecated since v1.31; use "mountOptions" attribute instead',
}

export const persistentVolumeWarnings = ({ metadata, spec = {} }: IPersistentVolume): string[] => [
  ...Object.entries(deprecatedAnnotations)
    .filter(([name]) => metadata?.annotations?.[name] !== undefined)
    .map(([name, reason]) => `metadata.annotations[${name}]: ${reason}`),
  ...(spec.nodeAffinity?.required?.nodeSelectorTerms ?? []).flatMap((term, i) =>
    termWarnings(term, `spec.nodeAffinity.required.nodeSelectorTerms[${i}]`),
  ),
  ...sourceWarnings(spec, "spec", retiredInPersistentVolumes),
]

export const storageClassWarnings = ({ allowedTopologies = [] }: IStorageClass): string[] =>
  allowedTopologies.flatMap(({ matchLabelExpressions = [] }, i) =>
    matchLabelExpressions.flatMap(({ key }, j) =>
      labelWarnings(`allowedTopologies[${i}].matchLabelExpressions[${j}].key`, key),
    ),
  )

export const capacityWarnings = ({ nodeTopology }: ICSIStorageCapacity): string[] => [
  ...(nodeTopology?.matchExpressions ?? []).flatMap(({ key }, i) =>
    keyWarnings(`nodeTopology.matchExpressions[${i}].key`, key),
  ),
  ...Object.keys(nodeTopology?.matchLabels ?? {}).flatMap((label) =>
    labelWarnings(`nodeTopology.matchLabels.${label}`, label),
  ),
]

export function driverWarnings({ spec }: Plain<ICSIDriver>, old: Plain<ICSIDriver> | undefined): string[] {
  const isUnchanged = equalJson(spec.tokenRequests, old?.spec.tokenRequests)
  if (isUnchanged || !spec.tokenRequests?.length || spec.serviceAccountTokenInSecrets !== undefined) return []
  return [
    "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes",
  ]
}
