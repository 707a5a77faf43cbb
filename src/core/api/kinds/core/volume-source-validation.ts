import type { IPersistentVolumeSpec } from "kubernetes-models/v1"
import type { FieldError } from "../../field-error.ts"
import { forbidden, invalid, malformed, oneOf, required, requiredFormat } from "../../field-error.ts"
import { isLabel, isSubdomain } from "../../names.ts"
import { driverName } from "../../rules/drivers.ts"
import { noBacksteps } from "../../rules/paths.ts"
import { legacyVolumeErrors } from "./pod/legacy-volumes.ts"
import type { Volume } from "./pod/types.ts"
import { hostPathErrors, nfsErrors } from "./pod/volumes.ts"

// The volume sources, in the order in which the server checks them. If a PersistentVolume sets several, all but the
// first are reported as forbidden.
const sources = [
  "hostPath",
  "gcePersistentDisk",
  "awsElasticBlockStore",
  "glusterfs",
  "flocker",
  "nfs",
  "rbd",
  "quobyte",
  "cephfs",
  "iscsi",
  "cinder",
  "fc",
  "flexVolume",
  "azureFile",
  "vsphereVolume",
  "photonPersistentDisk",
  "portworxVolume",
  "azureDisk",
  "scaleIO",
  "local",
  "storageos",
  "csi",
] as const satisfies readonly (keyof IPersistentVolumeSpec)[]
type SourceName = (typeof sources)[number]
type Source = Readonly<Record<string, unknown>>

/** Requires exactly one valid volume source. Upstream: the middle of ValidatePersistentVolumeSpec. */
export function volumeSourceErrors(spec: IPersistentVolumeSpec, name: string, at: string): FieldError[] {
  const [first, ...others] = sources.filter((source) => spec[source] !== undefined)
  if (!first) return [required(at, "must specify a volume type")]
  return [
    ...sourceErrors(spec, first, name, at),
    ...others.flatMap((source) => secondSourceErrors(spec, source, name, at)),
  ]
}

/** Forbids a second source. Upstream omits this check for flexVolume. */
function secondSourceErrors(spec: IPersistentVolumeSpec, source: SourceName, name: string, at: string): FieldError[] {
  if (source === "flexVolume") return sourceErrors(spec, source, name, at)
  return [forbidden(`${at}.${source === "cephfs" ? "cephFS" : source}`, "may not specify more than 1 volume type")]
}

function sourceErrors(spec: IPersistentVolumeSpec, source: SourceName, name: string, at: string): FieldError[] {
  const path = `${at}.${source}`
  const { hostPath, nfs, local, csi } = spec
  if (source === "hostPath" && hostPath) return hostPathErrors(hostPath, path)
  if (source === "nfs" && nfs) return nfsErrors(nfs, path)
  if (source === "csi" && csi) return csiErrors(csi, path)
  if (source === "local" && local) {
    const errors = local.path ? noBacksteps(`${path}.path`, local.path) : [required(`${path}.path`)]
    return spec.nodeAffinity
      ? errors
      : [...errors, required(`${at}.nodeAffinity`, "Local volume requires node affinity")]
  }
  const value = spec[source] as Source
  if (source === "iscsi") return iscsiErrors(value, name, path)
  return [...legacyVolumeErrors({ ...spec, name }, source, at), ...persistentOnlyErrors(source, value, path)]
}

const secrets = [
  "controllerPublishSecretRef",
  "controllerExpandSecretRef",
  "nodePublishSecretRef",
  "nodeExpandSecretRef",
] as const

function csiErrors(csi: NonNullable<IPersistentVolumeSpec["csi"]>, at: string): FieldError[] {
  return [
    ...driverName(csi.driver ?? "", `${at}.driver`),
    ...(csi.volumeHandle ? [] : [required(`${at}.volumeHandle`)]),
    ...secrets.flatMap((field) => {
      const secret = csi[field]
      return secret
        ? [
            ...requiredFormat(`${at}.${field}.name`, secret.name, isSubdomain),
            ...requiredFormat(`${at}.${field}.namespace`, secret.namespace, isLabel),
          ]
        : []
    }),
  ]
}

/** Checks that apply to the sources of PersistentVolumes but not to those of Pod volumes. */
function persistentOnlyErrors(source: SourceName, value: Source, at: string): FieldError[] {
  const secret = value["secretRef"] as { name?: string; namespace?: string } | undefined
  switch (source) {
    case "cinder":
    case "storageos":
      return secret
        ? (["name", "namespace"] as const).flatMap((field) =>
            secret[field] ? [] : [required(`${at}.secretRef.${field}`)],
          )
        : []
    case "azureFile":
      return value["secretNamespace"] === "" ? [required(`${at}.secretNamespace`)] : []
    case "glusterfs": {
      const namespace = value["endpointsNamespace"] as string | undefined
      if (namespace === "")
        return [
          invalid(`${at}.endpointsNamespace`, "", "if the endpointnamespace is set, it must be a valid namespace name"),
        ]
      return namespace ? malformed(`${at}.endpointsNamespace`, namespace, isLabel) : []
    }
    case "azureDisk":
      return azureDiskErrors(value as { kind?: string; cachingMode?: string; diskURI?: string }, at)
    default:
      return []
  }
}

const managedDisks = "/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}"
const blobDisks = "https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd"

function azureDiskErrors(
  {
    kind,
    cachingMode,
    diskURI = "",
  }: { readonly kind?: string; readonly cachingMode?: string; readonly diskURI?: string },
  at: string,
): FieldError[] {
  const isManaged = kind === "Managed"
  const fits = kind === undefined || diskURI.startsWith(isManaged ? "/subscriptions/" : "https://")
  return [
    ...(cachingMode === undefined ? [] : oneOf(`${at}.cachingMode`, cachingMode, ["None", "ReadOnly", "ReadWrite"])),
    ...(kind === undefined ? [] : oneOf(`${at}.kind`, kind, ["Dedicated", "Managed", "Shared"])),
    ...(fits ? [] : oneOf(`${at}.diskURI`, diskURI, [isManaged ? managedDisks : blobDisks])),
  ]
}

function iscsiErrors(value: Source, name: string, at: string): FieldError[] {
  const {
    targetPortal = "",
    initiatorName,
    secretRef,
  } = value as { targetPortal?: string; initiatorName?: string; secretRef?: { name?: string } }
  const isLong = initiatorName !== undefined && `${name}:${targetPortal}`.length > 64
  const why =
    "Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified."
  const errors = legacyVolumeErrors(
    { iscsi: value, name: "" } as unknown as Volume,
    "iscsi",
    at.slice(0, -".iscsi".length),
  )
  return [
    ...errors,
    ...(isLong ? [invalid(`${at}.targetportal`, targetPortal, why)] : []),
    ...(secretRef && !secretRef.name ? [required(`${at}.secretRef.name`)] : []),
  ]
}
