import type { ICSINode, IStorageClass, IVolumeAttributesClass } from "kubernetes-models/storage.k8s.io/v1"
import type { IPersistentVolume } from "kubernetes-models/v1"
import { flagText } from "../../../core/api/kinds/columns.ts"
import { accessModesText, storageClassOf } from "../../../core/api/kinds/core/volume-columns.ts"
import type { Served } from "../../../core/api/meta.ts"
import { isDefaultClass } from "../../../core/api/rules/default-class.ts"
import { plainDescriber, type Describer } from "./describer.ts"
import { dateText, goList, mapText, metaLines, sinceText, type Lines } from "./text.ts"
import { sourceLines } from "./volumes.ts"

const volumeDescriber = plainDescriber<Served<IPersistentVolume>>("PersistentVolume", "", true, (volume, now) => {
  const { metadata, spec, status } = volume
  const { claimRef } = spec ?? {}
  return [
    `Name:\t${metadata.name}`,
    ...metaLines(volume),
    `Finalizers:\t${goList(metadata.finalizers)}`,
    `StorageClass:\t${storageClassOf(volume)}`,
    `Status:\t${metadata.deletionTimestamp ? `Terminating (lasts ${sinceText(metadata.deletionTimestamp, now)})` : (status?.phase ?? "")}`,
    `Claim:\t${claimRef ? `${claimRef.namespace ?? ""}/${claimRef.name ?? ""}` : ""}`,
    `Reclaim Policy:\t${spec?.persistentVolumeReclaimPolicy ?? ""}`,
    `Access Modes:\t${accessModesText(spec?.accessModes)}`,
    ...(spec?.volumeMode ? [`VolumeMode:\t${spec.volumeMode}`] : []),
    `Capacity:\t${spec?.capacity?.["storage"] ?? "0"}`,
    ...affinityLines(spec?.nodeAffinity),
    `Message:\t${status?.message ?? ""}`,
    "Source:",
    ...volumeSourceLines(spec ?? {}),
  ]
})

function volumeSourceLines({ csi, local, hostPath, nfs, ...spec }: NonNullable<IPersistentVolume["spec"]>): Lines {
  if (hostPath) return sourceLines({ name: "", hostPath })
  if (nfs) return sourceLines({ name: "", nfs })
  if (local)
    return [
      "    Type:\tLocalVolume (a persistent volume backed by local storage on a node)",
      `    Path:\t${local.path}`,
    ]
  if (!csi) return unknownSource(Object.keys(spec))
  const attributes = Object.entries(csi.volumeAttributes ?? {})
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => `${key}=${value}`)
  return [
    "    Type:\tCSI (a Container Storage Interface (CSI) volume source)",
    `    Driver:\t${csi.driver}`,
    `    FSType:\t${csi.fsType ?? ""}`,
    `    VolumeHandle:\t${csi.volumeHandle}`,
    `    ReadOnly:\t${csi.readOnly ?? false}`,
    ...(attributes.length === 0
      ? ["    VolumeAttributes:\t<none>"]
      : attributes.map((text, i) => `    ${i === 0 ? "VolumeAttributes:" : "    "}\t    ${text}`)),
  ]
}

/** The fields of a PersistentVolume's spec that are not volume sources. */
const ownFields: readonly string[] = [
  "accessModes",
  "capacity",
  "claimRef",
  "mountOptions",
  "nodeAffinity",
  "persistentVolumeReclaimPolicy",
  "storageClassName",
  "volumeAttributesClassName",
  "volumeMode",
]

/**
 * Describes a volume source that has no format of its own here, such as a cloud disk or a legacy volume type. Only its
 * type is printed.
 */
function unknownSource(fields: readonly string[]): Lines {
  const source = fields.find((field) => !ownFields.includes(field))
  return [source === undefined ? "  <unknown>" : `    Type:\t${source}`]
}

function affinityLines(affinity: NonNullable<IPersistentVolume["spec"]>["nodeAffinity"]): Lines {
  if (!affinity?.required) return ["Node Affinity:\t<none>"]
  // `nodeSelectorTerms` is required by its type, but kubectl may be given an object that lacks it.
  const { nodeSelectorTerms: terms = [] } = affinity.required as Partial<typeof affinity.required>
  if (terms.length === 0) return ["Node Affinity:\t", "  Required Terms:\t<none>"]
  return [
    "Node Affinity:\t",
    "  Required Terms:\t",
    ...terms.flatMap(({ matchExpressions = [] }, i) => termLines(`    Term ${i}:`, matchExpressions)),
  ]
}

interface Requirement {
  readonly key: string
  readonly operator?: string
  readonly values?: readonly string[]
}

const termLines = (title: string, requirements: readonly Requirement[]): Lines =>
  requirements.length === 0
    ? [`${title}\t<none>`]
    : requirements.map(
        ({ key, operator = "In", values = [] }, i) =>
          `${i === 0 ? title : "    "}\t${key} ${operator.toLowerCase()}${values.length > 0 ? ` [${values.join(", ")}]` : ""}`,
      )

const storageClassDescriber = plainDescriber<Served<IStorageClass>>(
  "StorageClass",
  "storage.k8s.io",
  true,
  (storageClass) => {
    const {
      metadata,
      provisioner,
      parameters,
      allowVolumeExpansion,
      mountOptions = [],
      reclaimPolicy,
      volumeBindingMode,
      allowedTopologies,
    } = storageClass
    return [
      `Name:\t${metadata.name}`,
      `IsDefaultClass:\t${isDefaultClass(storageClass) ? "Yes" : "No"}`,
      `Annotations:\t${mapText(metadata.annotations)}`,
      `Provisioner:\t${provisioner}`,
      `Parameters:\t${mapText(parameters)}`,
      `AllowVolumeExpansion:\t${flagText(allowVolumeExpansion)}`,
      ...(mountOptions.length === 0
        ? ["MountOptions:\t<none>"]
        : ["MountOptions:", ...mountOptions.map((option) => `  ${option}`)]),
      ...(reclaimPolicy ? [`ReclaimPolicy:\t${reclaimPolicy}`] : []),
      ...(volumeBindingMode ? [`VolumeBindingMode:\t${volumeBindingMode}`] : []),
      ...(allowedTopologies
        ? [
            "AllowedTopologies:\t",
            ...allowedTopologies.flatMap(({ matchLabelExpressions = [] }, i) =>
              termLines(`  Term ${i}:`, matchLabelExpressions),
            ),
          ]
        : []),
    ]
  },
)

const attributesClassDescriber = plainDescriber<Served<IVolumeAttributesClass>>(
  "VolumeAttributesClass",
  "storage.k8s.io",
  true,
  ({ metadata, driverName, parameters }) => [
    `Name:\t${metadata.name}`,
    `Annotations:\t${mapText(metadata.annotations)}`,
    `DriverName:\t${driverName}`,
    `Parameters:\t${mapText(parameters)}`,
  ],
)

const csiNodeDescriber = plainDescriber<Served<ICSINode>>("CSINode", "storage.k8s.io", true, (node) => [
  `Name:\t${node.metadata.name}`,
  ...metaLines(node),
  `CreationTimestamp:\t${dateText(node.metadata.creationTimestamp)}`,
  "Spec:",
  ...(node.spec.drivers ? ["  Drivers:"] : []),
  ...(node.spec.drivers ?? []).flatMap(({ name, nodeID, allocatable, topologyKeys }) => [
    `    ${name}:`,
    `      Node ID:\t${nodeID}`,
    ...(allocatable?.count === undefined ? [] : ["      Allocatables:", `        Count:\t${allocatable.count}`]),
    ...(topologyKeys ? [`      Topology Keys:\t${goList(topologyKeys)}`] : []),
  ]),
])

export const storageDescribers: readonly Describer[] = [
  volumeDescriber,
  storageClassDescriber,
  attributesClassDescriber,
  csiNodeDescriber,
]
