// Where CSI volumes are attached, according to the VolumeAttachment objects.
import type { VolumeAttachment } from "../../../core/api/rules/csi.ts"
import type { Volume } from "../../../core/api/rules/volume-matching.ts"
import { derived } from "../../../core/base/memo.ts"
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
