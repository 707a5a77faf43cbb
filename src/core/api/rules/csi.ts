// Names and object shapes that the components of CSI storage share.
import { sha256 } from "@noble/hashes/sha2.js"
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js"
import { memoised } from "../../base/memo.ts"
import type { ApiObject } from "../meta.ts"
import type { Claim, Volume } from "./volume-matching.ts"

/** The simulated cloud's drivers: zonal disks, and file shares that any number of nodes can mount. */
export const diskDriver = "disk.csi.orrery.dev"
export const fileDriver = "file.csi.orrery.dev"
export const isCloudDriver = (name: string | undefined): boolean => name === diskDriver || name === fileDriver

export const zoneLabel = "topology.kubernetes.io/zone"
export const outOfServiceTaint = "node.kubernetes.io/out-of-service"

/** Annotations on a claim: the node that the scheduler chose, and the responsible provisioner. */
export const selectedNodeAnnotation = "volume.kubernetes.io/selected-node"
export const provisionerAnnotation = "volume.kubernetes.io/storage-provisioner"
/** On a volume: the provisioner that created it. */
export const provisionedByAnnotation = "pv.kubernetes.io/provisioned-by"

export const selectedNodeOf = ({ metadata }: Claim): string | undefined =>
  metadata.annotations?.[selectedNodeAnnotation]

export type CsiSource = NonNullable<NonNullable<Volume["spec"]>["csi"]>

export interface VolumeAttachment extends ApiObject {
  readonly spec: {
    readonly attacher: string
    readonly nodeName: string
    readonly source: { readonly persistentVolumeName?: string }
  }
  readonly status?: {
    readonly attached?: boolean
    readonly attachError?: { readonly message?: string }
    readonly detachError?: { readonly message?: string }
  }
}

export interface CsiDriver extends ApiObject {
  readonly spec?: { readonly attachRequired?: boolean; readonly fsGroupPolicy?: string }
}

export interface NodeDriver {
  readonly name: string
  readonly nodeID: string
  readonly topologyKeys?: readonly string[] | null
  readonly allocatable?: { readonly count?: number }
}

export interface CsiNode extends ApiObject {
  readonly spec?: { readonly drivers?: readonly NodeDriver[] | null }
}

/** The fields of a Node's status that list volumes by their unique names. */
export interface NodeVolumes {
  readonly volumesAttached?: readonly { readonly name: string }[]
  readonly volumesInUse?: readonly string[]
}

export const driverOn = (node: CsiNode | undefined, driver: string): NodeDriver | undefined =>
  node?.spec?.drivers?.find(({ name }) => name === driver)

/** A driver without a CSIDriver object is assumed to attach its volumes. */
export const needsAttach = (driver: CsiDriver | undefined): boolean => driver?.spec?.attachRequired !== false

/** The name under which a Node's status lists a volume. */
export const uniqueVolumeName = ({ driver, volumeHandle }: CsiSource): string =>
  `kubernetes.io/csi/${driver}^${volumeHandle}`

export const sha256Hex = memoised((text) => bytesToHex(sha256(utf8ToBytes(text))))

export const attachmentName = ({ driver, volumeHandle }: CsiSource, node: string): string =>
  `csi-${sha256Hex(volumeHandle + driver + node)}`

const multiNodeModes: readonly string[] = ["ReadWriteMany", "ReadOnlyMany"]

export const allowsManyNodes = ({ spec }: Volume | Claim): boolean =>
  spec?.accessModes?.some((mode) => multiNodeModes.includes(mode)) === true
