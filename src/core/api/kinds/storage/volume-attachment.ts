import type { IVolumeAttachment } from "kubernetes-models/storage.k8s.io/v1"
import { forbidden, invalid, malformed, required, tooLong, type FieldError } from "../../field-error.ts"
import { byteLength } from "../../go-text.ts"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { isSubdomain } from "../../names.ts"
import { accessModeErrors } from "../../rules/claims.ts"
import { driverName } from "../../rules/drivers.ts"
import { ageColumn, nameColumn } from "../columns.ts"
import { volumeSourceErrors } from "../core/volume-source-validation.ts"
import { immutableForm } from "../internal-form.ts"

type Attachment = Served<IVolumeAttachment>
type Source = Attachment["spec"]["source"]

export const volumeAttachment = defineKind<Attachment>({
  kind: "VolumeAttachment",
  group: "storage.k8s.io",
  version: "v1",
  plural: "volumeattachments",
  namespaced: false,
  subresources: ["status"],
  columns: [
    nameColumn,
    { name: "Attacher", format: "name", of: ({ spec }) => spec.attacher },
    { name: "PV", of: ({ spec }) => spec.source.persistentVolumeName ?? "" },
    { name: "Node", of: ({ spec }) => spec.nodeName },
    { name: "Attached", type: "boolean", of: ({ status }) => status?.attached ?? false },
    ageColumn,
  ],
  validate({ spec, status }, old) {
    const name = spec.source?.persistentVolumeName
    return [
      ...driverName(spec.attacher ?? "", "spec.attacher"),
      ...sourceErrors(spec.source ?? {}, "spec.source"),
      ...malformed("spec.nodeName", spec.nodeName ?? "", isSubdomain),
      ...volumeErrorErrors(status?.attachError, "status.attachError"),
      ...volumeErrorErrors(status?.detachError, "status.detachError"),
      ...(name === undefined ? [] : malformed("spec.source.persistentVolumeName", name, isSubdomain)),
      ...(old ? immutableForm("VolumeAttachmentSpec", "spec", spec, old.spec) : []),
    ]
  },
})

function sourceErrors({ inlineVolumeSpec: inline, persistentVolumeName: name }: Source, at: string): FieldError[] {
  const one = "must specify exactly one of inlineVolumeSpec and persistentVolumeName"
  if (inline) return name === undefined ? inlineErrors(inline, `${at}.inlineVolumeSpec`) : [forbidden(at, one)]
  if (name === undefined) return [required(at, one)]
  return name ? [] : [required(`${at}.persistentVolumeName`, "must specify non empty persistentVolumeName")]
}

/** Validates an inline volume, which exists for one Pod and may specify little besides its CSI driver. */
function inlineErrors(spec: NonNullable<Source["inlineVolumeSpec"]>, at: string): FieldError[] {
  const unwanted = (field: "claimRef" | "capacity" | "nodeAffinity" | "storageClassName"): FieldError[] =>
    spec[field] ? [forbidden(`${at}.${field}`, "may not be specified in the context of inline volumes")] : []
  const { accessModes = [], persistentVolumeReclaimPolicy: policy, volumeMode } = spec
  return [
    ...unwanted("claimRef"),
    ...unwanted("capacity"),
    ...(spec.csi ? [] : [required(`${at}.csi`, "has to be specified in the context of inline volumes")]),
    ...(accessModes.length ? accessModeErrors(accessModes, `${at}.accessModes`) : [required(`${at}.accessModes`)]),
    ...(policy && policy !== "Retain"
      ? [forbidden(`${at}.persistentVolumeReclaimPolicy`, "may only be Retain in the context of inline volumes")]
      : []),
    ...unwanted("nodeAffinity"),
    ...volumeSourceErrors(spec, "", at),
    ...unwanted("storageClassName"),
    ...(volumeMode && volumeMode !== "Filesystem"
      ? [
          forbidden(
            `${at}.volumeMode`,
            "may not specify volumeMode other than Filesystem in the context of inline volumes",
          ),
        ]
      : []),
  ]
}

const messageBytesMax = 1_024

function volumeErrorErrors(error: { message?: string; errorCode?: number } | undefined, at: string): FieldError[] {
  return [
    ...(byteLength(error?.message ?? "") > messageBytesMax ? [tooLong(`${at}.message`, 256 * 1_024)] : []),
    ...((error?.errorCode ?? 0) < 0
      ? [invalid(`${at}.errorCode`, error?.errorCode, "must be between 0 and 2147483647, inclusive")]
      : []),
  ]
}
