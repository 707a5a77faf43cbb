// Where CSI volumes are attached, according to the VolumeAttachment objects.
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { allowsManyNodes, type VolumeAttachment } from "../../../core/api/rules/csi.ts"
import { allClaimsOf, type Claim, type Volume } from "../../../core/api/rules/volume-matching.ts"
import { derived } from "../../../core/base/memo.ts"
import type { Fact } from "../../protocol/diagram.ts"
import { pluralOf, type ObjectIndex } from "./object-index.ts"

const attachmentsIn = derived((index: ObjectIndex): readonly VolumeAttachment[] =>
  [...index.all].flatMap(([key, object]) =>
    pluralOf(key) === "volumeattachments" ? [object as VolumeAttachment] : [],
  ),
)

export const attachmentsOf = (index: ObjectIndex, volume: string): readonly VolumeAttachment[] =>
  attachmentsIn(index).filter(({ spec }) => spec.source.persistentVolumeName === volume)

const volumeNamed = (index: ObjectIndex, name = ""): Volume | undefined => index.all.get(`persistentvolumes/${name}`)

/** The disks that are attached to a node, by the names of their claims. */
export const disksOn = (index: ObjectIndex, node: string): readonly string[] =>
  attachmentsIn(index)
    .filter(({ spec, status }) => spec.nodeName === node && status?.attached)
    .map(({ spec: { source } }) => source.persistentVolumeName ?? "")
    .map((name) => volumeNamed(index, name)?.spec?.claimRef?.name ?? name)

/** Why a Pod cannot have one of its disks; undefined if it has them all or they are being attached. */
export function attachProblem(pod: Pod, index: ObjectIndex): Fact | undefined {
  for (const claim of allClaimsOf(pod)) {
    const bound: Claim | undefined = index.all.get(`persistentvolumeclaims/${pod.metadata.namespace}/${claim}`)
    const volume = volumeNamed(index, bound?.spec?.volumeName)
    const attachments = volume ? attachmentsOf(index, volume.metadata.name) : []
    const own = attachments.find(({ spec }) => spec.nodeName === pod.spec.nodeName)
    const [other] = own || !volume || allowsManyNodes(volume) ? [] : attachments
    if (other) return { say: "multiAttach", about: { claim, node: other.spec.nodeName } }
    if (own?.status?.attachError?.message) return own.status.attachError.message
  }
  return undefined
}
