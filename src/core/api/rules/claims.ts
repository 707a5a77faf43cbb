import type { IPersistentVolumeClaim, IPersistentVolumeClaimSpec } from "kubernetes-models/v1"
import { compareQuantity } from "../../base/quantity.ts"
import type { FieldError } from "../field-error.ts"
import { forbidden, invalid, malformed, notSupported, oneOf, required } from "../field-error.ts"
import type { Served } from "../meta.ts"
import { isLabel, isSubdomain } from "../names.ts"
import { validateSelector } from "./selector-rules.ts"

export type Claim = Served<IPersistentVolumeClaim>

const accessModes = ["ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"]

/** Validates a PersistentVolumeClaim's spec. Upstream: core validation's ValidatePersistentVolumeClaimSpec. */
export function validateClaimSpec(spec: IPersistentVolumeClaimSpec, path: string): FieldError[] {
  const { accessModes: modes = [], dataSource, dataSourceRef } = spec
  const errors = modes.length ? [] : [required(`${path}.accessModes`, "at least 1 access mode is required")]
  errors.push(...validateSelector(spec.selector, `${path}.selector`), ...accessModeErrors(modes, `${path}.accessModes`))
  const size = spec.resources?.requests?.["storage"]
  if (size === undefined) errors.push(required(`${path}.resources[storage]`))
  else if (compareQuantity(size, 0) <= 0)
    errors.push(invalid(`${path}.resources[storage]`, size, "must be greater than zero"))
  if (spec.storageClassName) errors.push(...malformed(`${path}.storageClassName`, spec.storageClassName, isSubdomain))
  if (spec.volumeMode !== undefined)
    errors.push(...oneOf(`${path}.volumeMode`, spec.volumeMode, ["Block", "Filesystem"]))
  for (const field of ["dataSource", "dataSourceRef"] as const)
    if (spec[field]) errors.push(...sourceErrors(spec[field], `${path}.${field}`))
  // These two errors show the value `{}`, because upstream passes a field path there, which prints that way.
  if (dataSource && dataSourceRef?.namespace)
    errors.push(invalid(path, {}, "may not be specified when dataSourceRef.namespace is specified"))
  else if (dataSource && dataSourceRef && sourceName(dataSource) !== sourceName(dataSourceRef))
    errors.push(invalid(path, {}, "must match dataSourceRef"))
  if (spec.volumeAttributesClassName)
    errors.push(...malformed(`${path}.volumeAttributesClassName`, spec.volumeAttributesClassName, isSubdomain))
  return errors
}

/** Requires known access modes. ReadWriteOncePod cannot be combined with others. */
export function accessModeErrors(modes: readonly string[], path: string): FieldError[] {
  const errors = modes
    .filter((mode) => !accessModes.includes(mode))
    .map((mode) => notSupported(path, mode, accessModes))
  const isContradictory =
    modes.includes("ReadWriteOncePod") &&
    modes.some((mode) => mode !== "ReadWriteOncePod" && accessModes.includes(mode))
  return isContradictory ? [...errors, forbidden(path, "may not use ReadWriteOncePod with other access modes")] : errors
}

const sourceName = ({ apiGroup, kind, name }: { apiGroup?: string; kind?: string; name?: string }): string =>
  JSON.stringify([apiGroup, kind, name])

function sourceErrors(
  source: { name?: string; kind?: string; apiGroup?: string; namespace?: string },
  path: string,
): FieldError[] {
  const errors = [
    ...(source.name ? [] : [required(`${path}.name`)]),
    ...(source.kind ? [] : [required(`${path}.kind`)]),
  ]
  if (!source.apiGroup && source.kind !== "PersistentVolumeClaim") {
    errors.push(
      invalid(path, source.kind ?? "", "must be 'PersistentVolumeClaim' when referencing the default apiGroup"),
    )
  }
  if (source.apiGroup) errors.push(...malformed(`${path}.apiGroup`, source.apiGroup, isSubdomain))
  return source.namespace ? [...errors, ...malformed(`${path}.namespace`, source.namespace, isLabel)] : errors
}

/** Applies the defaults of a PersistentVolumeClaim. Upstream: SetDefaults_PersistentVolumeClaim. */
export function claimDefaults(claim: Claim): void {
  claim.status = { ...claim.status, phase: claim.status?.phase || "Pending" }
  if (claim.spec) claim.spec.volumeMode ??= "Filesystem"
}
