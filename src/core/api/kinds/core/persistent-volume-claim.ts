import { compareQuantity, wholeValue } from "../../../base/quantity.ts"
import { forbidden, invalid, malformed, notSupported, oneOf, required, type FieldError } from "../../field-error.ts"
import { defineKind } from "../../kind.ts"
import { immutable } from "../../metadata.ts"
import { isQualifiedName } from "../../names.ts"
import { claimDefaults, validateClaimSpec, type Claim } from "../../rules/claims.ts"
import { ageColumn, nameColumn, wide } from "../columns.ts"
import { changeForbidden } from "../update-diff.ts"
import { accessModesText, phaseOf, storageClassOf } from "./volume-columns.ts"

type Spec = NonNullable<Claim["spec"]>

const classAnnotation = "volume.beta.kubernetes.io/storage-class"

export const persistentVolumeClaim = defineKind<Claim>({
  kind: "PersistentVolumeClaim",
  version: "v1",
  plural: "persistentvolumeclaims",
  shortNames: ["pvc"],
  subresources: ["status"],
  notSimulated: {
    "spec.volumeAttributesClassName": "volume attributes are not applied",
    "spec.dataSource": "volumes are not populated from a data source",
    "spec.dataSourceRef": "volumes are not populated from a data source",
  },
  columns: [
    nameColumn,
    { name: "Status", of: phaseOf },
    { name: "Volume", of: ({ spec }) => spec?.volumeName ?? "" },
    {
      name: "Capacity",
      of: ({ spec, status }) => (spec?.volumeName ? String(status?.capacity?.["storage"] ?? "0") : ""),
    },
    { name: "Access Modes", of: ({ spec, status }) => (spec?.volumeName ? accessModesText(status?.accessModes) : "") },
    { name: "StorageClass", description: "StorageClass of the pvc", of: storageClassOf },
    {
      name: "VolumeAttributesClass",
      description: "VolumeAttributesClass of the pvc",
      of: ({ spec }) => spec?.volumeAttributesClassName ?? "<unset>",
    },
    ageColumn,
    wide("VolumeMode", ({ spec }) => spec?.volumeMode ?? "<unset>"),
  ],
  defaults: claimDefaults,
  isStoredWithoutStatus: true,
  prepareForCreate(draft) {
    claimDefaults(draft)
    if (draft.spec) alignSources(draft.spec, undefined)
  },
  prepareForUpdate(draft, old) {
    if (draft.spec) alignSources(draft.spec, old.spec)
  },
  validate(claim, old, { subresource }) {
    if (subresource === "status") return statusErrors(claim)
    const errors = validateClaimSpec(claim.spec ?? {}, "spec")
    return old ? [...errors.filter((error) => !wasAlreadyInvalid(error, old)), ...changeErrors(claim, old)] : errors
  },
  warnings: ({ metadata }) =>
    metadata.annotations?.[classAnnotation] === undefined
      ? []
      : [`metadata.annotations[${classAnnotation}]: deprecated since v1.8; use "storageClassName" attribute instead`],
})

/** An update may keep an invalid data source group or selector that predates their validation. */
const wasAlreadyInvalid = ({ field }: FieldError, old: Claim): boolean =>
  /^spec\.(dataSource(Ref)?\.apiGroup|selector)/.test(field) &&
  validateClaimSpec(old.spec ?? {}, "spec").some((error) => error.field === field)

/**
 * Keeps dataSource and dataSourceRef in sync. A dataSource that names neither a claim nor a snapshot is dropped, unless
 * dataSourceRef is set or the old claim already had a source. Upstream: KEP 1495.
 */
function alignSources(spec: Spec, old: Spec | undefined): void {
  if (spec.dataSourceRef?.namespace && !old?.dataSourceRef) delete spec.dataSourceRef
  const { dataSource, dataSourceRef } = spec
  const isClaimOrSnapshot =
    dataSource &&
    (dataSource.apiGroup
      ? `${dataSource.apiGroup}/${dataSource.kind}` === "snapshot.storage.k8s.io/VolumeSnapshot"
      : dataSource.kind === "PersistentVolumeClaim")
  if (dataSource && !isClaimOrSnapshot && !dataSourceRef && !old?.dataSource && !old?.dataSourceRef)
    delete spec.dataSource
  if (spec.dataSource && !dataSourceRef) spec.dataSourceRef = { ...spec.dataSource }
  else if (dataSourceRef && !dataSource && !dataSourceRef.namespace) spec.dataSource = { ...dataSourceRef }
}

const storageOf = (spec: Spec | undefined): string | number => spec?.resources?.requests?.["storage"] ?? 0

const immutableText =
  "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims"

/** Rejects changes to the immutable parts of a claim. Upstream: ValidatePersistentVolumeClaimUpdate. */
function changeErrors(claim: Claim, old: Claim): FieldError[] {
  const [spec = {}, before = {}] = [claim.spec, old.spec]
  const isSmaller =
    compareQuantity(storageOf(spec), storageOf(before)) < 0 &&
    compareQuantity(storageOf(spec), old.status?.capacity?.["storage"] ?? 0) <= 0
  return [
    ...classErrors(claim, old),
    ...changeForbidden("PersistentVolumeClaimSpec", "spec", immutableText, comparable(claim, old), {
      ...before,
      volumeName: before.volumeName || spec.volumeName || "",
    }),
    ...(isSmaller ? [forbidden("spec.resources.requests.storage", "field can not be less than status.capacity")] : []),
    ...immutable("volumeMode", spec.volumeMode, before.volumeMode),
    ...attributesErrors(
      spec.volumeAttributesClassName,
      before.volumeAttributesClassName,
      old.status?.currentVolumeAttributesClassName,
    ),
  ]
}

/** Whether the update moves the storage class from the legacy annotation to its field. */
function movesClass({ metadata, spec }: Claim, old: Claim): boolean {
  const [was, is] = [old.metadata.annotations?.[classAnnotation], metadata.annotations?.[classAnnotation]]
  return (
    was !== undefined &&
    old.spec?.storageClassName === undefined &&
    spec?.storageClassName === was &&
    (is === undefined || is === was)
  )
}

function classErrors(claim: Claim, old: Claim): FieldError[] {
  const [is = "", was = ""] = [claim, old].map(({ metadata }) => metadata.annotations?.[classAnnotation])
  return movesClass(claim, old) ? [] : immutable(`metadata.annotations.${classAnnotation}`, is, was)
}

/** The new spec with its mutable fields reset to their old values, for comparison. */
function comparable(claim: Claim, old: Claim): Spec {
  const { spec = {} } = claim
  const {
    storageClassName: wasClass,
    volumeAttributesClassName: wasAttributes,
    resources: wasResources,
  } = old.spec ?? {}
  const compared = { ...spec }
  const keep = (field: "storageClassName" | "volumeAttributesClassName", value: string | undefined): void => {
    if (value === undefined) delete compared[field]
    else compared[field] = value
  }
  const annotated = old.metadata.annotations?.[classAnnotation]
  const isFirstClass =
    wasClass === undefined &&
    spec.storageClassName !== undefined &&
    (annotated === undefined || annotated === spec.storageClassName)
  if (movesClass(claim, old) || isFirstClass) keep("storageClassName", wasClass)
  if (claim.status?.phase !== "Bound") return compared
  keep("volumeAttributesClassName", wasAttributes)
  const storage = wasResources?.requests?.["storage"]
  if (spec.resources?.requests && storage !== undefined)
    compared.resources = { ...spec.resources, requests: { ...spec.resources.requests, storage } }
  return compared
}

function attributesErrors(
  now: string | undefined,
  before: string | undefined,
  current: string | undefined,
): FieldError[] {
  if (now === before || current === undefined || now) return []
  return [
    forbidden(
      "spec.volumeAttributesClassName",
      `update to ${now === undefined ? "nil" : "empty string"} is forbidden when status.currentVolumeAttributesClassName is not nil`,
    ),
  ]
}

const resizeStates = [
  "ControllerResizeInProgress",
  "ControllerResizeInfeasible",
  "NodeResizePending",
  "NodeResizeInProgress",
  "NodeResizeInfeasible",
].toSorted()

/** Validates an update of a claim's status. Upstream: ValidatePersistentVolumeClaimStatusUpdate. */
function statusErrors({ spec, status }: Claim): FieldError[] {
  const amounts = (field: "capacity" | "allocatedResources", check: (name: string) => FieldError[]): FieldError[] =>
    Object.entries(status?.[field] ?? {}).flatMap(([name, amount]) => {
      const errors = check(name)
      return errors.length || wholeValue(amount) >= 0
        ? errors
        : [invalid(`status.${field}[${name}]`, wholeValue(amount), "must be a valid resource quantity")]
    })
  const states = Object.entries(status?.allocatedResourceStatuses ?? {})
  return [
    ...(spec?.accessModes?.length ? [] : [required("Spec.accessModes")]),
    ...amounts("capacity", () => []),
    ...states.flatMap(([name, state]) => [
      ...resourceNameErrors(name, "status.allocatedResourceStatuses"),
      ...(resizeStates.includes(state) ? [] : [notSupported("status.allocatedResourceStatuses", name, resizeStates)]),
    ]),
    ...amounts("allocatedResources", (name) => resourceNameErrors(name, "status.allocatedResources")),
  ]
}

function resourceNameErrors(name: string, at: string): FieldError[] {
  const errors = malformed(at, name, isQualifiedName)
  return errors.length || (name.includes("/") && !name.includes("kubernetes.io/"))
    ? errors
    : oneOf(at, name, ["storage"])
}
